package io.revtree.service;

import io.revtree.Commit;
import io.revtree.ConfigException;
import io.revtree.FieldPath;
import io.revtree.internal.bridge.Heirs;
import io.revtree.internal.bridge.Heritage;
import io.revtree.service.value.SourceMap;
import io.revtree.store.StoreException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The warnings about the {@link EmptyLists} of a write that lie over inherited values. An author who sets {@code ntp_servers=[]} means
 * "none", but the node then inherits the servers of its layers.
 */
public final class EmptyListWarnings {

    public static final int WARNINGS_MAX = 10;

    /** The full names of the types that inherit. */
    private final Set<String> heirTypes;

    private final TreeState state;

    private EmptyListWarnings(Set<String> heirTypes, TreeState state) {
        this.heirTypes = heirTypes;
        this.state = state;
    }

    /** Returns an outcome with the warnings for the texts of its write. */
    public static Outcome ofTexts(Stream<SourceMap> texts, Outcome outcome, TreeService tree, TreeState before) {
        return addTo(outcome, before, tree::at, lists -> texts.forEach(lists::addText));
    }

    /**
     * Returns an outcome with the warnings for its write. A dry run is judged by the layers before it.
     *
     * @param states returns the state of a commit
     * @param search adds the empty lists of the write; it is called only if the schema has inheritance
     */
    public static Outcome addTo(
            Outcome outcome, TreeState before, Function<String, TreeState> states, Consumer<EmptyLists> search) {
        Set<String> heirTypes = before.schema().layers().keySet();
        if (heirTypes.isEmpty()) {
            return outcome;
        }
        try {
            EmptyLists lists = new EmptyLists(before.schema());
            search.accept(lists);
            List<EmptyLists.Place> places = lists.places();
            Commit made = outcome.commit();
            TreeState state = made == null || places.isEmpty()
                    ? before
                    : states.apply(made.id().toString());
            EmptyListWarnings warnings = new EmptyListWarnings(heirTypes, state);
            return outcome.warning(places.stream()
                    .flatMap(place -> warnings.of(place.path(), place.field()).stream())
                    .limit(WARNINGS_MAX)
                    .toList());
        } catch (ConfigException | StoreException e) {
            return outcome; // a commit that has landed must not appear to fail
        }
    }

    private Optional<String> of(String path, String field) {
        return ownSource(path, field)
                .map(layer -> "the node inherits the values of " + layer)
                .or(() -> sourceOfHeirs(path, field).map(layer -> "its heirs inherit the values of " + layer))
                .map(effect -> path + " " + field + ": an empty list or map cannot override, so " + effect
                        + "; to allow that, give the field the type google.protobuf.ListValue, or Struct for a map");
    }

    /** Returns the layer from which a node inherits a field. */
    private Optional<String> ownSource(String path, String field) {
        if (!heirTypes.contains(state.place(path).type().getFullName())) {
            return Optional.empty();
        }
        Heritage heritage = LayerLookup.heritage(state, path);
        return heritage == null
                ? Optional.of("its layers")
                : layersWith(heritage, field).findFirst();
    }

    /** Returns a weaker layer from which the heirs of a layer inherit a field. The first heirs stand for all. */
    private Optional<String> sourceOfHeirs(String layer, String field) {
        if (!LayerLookup.canOverride(state, layer)) {
            return Optional.empty();
        }
        Heirs heirs = state.heirs(layer);
        if (heirs == null) {
            return Optional.of("weaker layers"); // it may get heirs later
        }
        return heirs.all().paths().stream()
                .flatMap(heir -> Stream.ofNullable(LayerLookup.heritage(state, heir)))
                .flatMap(heritage -> layersWith(heritage, field)
                        .filter(other -> heritage.layers().indexOf(other)
                                < heritage.layers().indexOf(layer)))
                .findFirst();
    }

    private static Stream<String> layersWith(Heritage heritage, String field) {
        return heritage.values().stream()
                .filter(value -> FieldPath.parse(value.field()).startsWith(FieldPath.parse(field)))
                .map(Heritage.Offered::layer);
    }
}

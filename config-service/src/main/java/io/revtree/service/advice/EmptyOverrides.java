package io.revtree.service.advice;

import io.revtree.FieldPath;
import io.revtree.internal.bridge.Heirs;
import io.revtree.internal.bridge.Heritage;
import io.revtree.service.EmptyLists;
import io.revtree.service.TreeState;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.Edit;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The advice about the {@link EmptyLists} of a write that lie over inherited values. An author who sets {@code ntp_servers=[]} means
 * "none", but the node then inherits the servers of its layers.
 */
final class EmptyOverrides {

    private final TreeState state;

    private EmptyOverrides(TreeState state) {
        this.state = state;
    }

    static Stream<Advice> advice(AdvisedWrite write) {
        if (write.schema().layers().isEmpty()) {
            return Stream.empty();
        }
        EmptyLists lists = new EmptyLists(write.schema());
        for (Edit edit : write.intent().edits()) {
            if (edit instanceof Edit.Update update) {
                lists.addPatch(
                        update.patch(), write.typeOf(edit), () -> write.nodesOf(edit.path(), LayerLookup.NODES_MAX));
            }
        }
        write.firstChanges().forEach(lists::addChange);
        return Stream.concat(write.options().input().emptyLists().stream(), lists.places().stream())
                .distinct()
                .flatMap(list -> new EmptyOverrides(write.after()).of(list.path(), list.field()).stream());
    }

    private Optional<Advice> of(String path, String field) {
        return ownSource(path, field)
                .map(layer -> "the node inherits the values of " + layer)
                .or(() -> sourceOfHeirs(path, field).map(layer -> "its heirs inherit the values of " + layer))
                .map(
                        effect -> AdviceCode.EMPTY_LIST.at(
                                path + " " + field,
                                path + " " + field + ": an empty list or map cannot override, so " + effect
                                        + "; to allow that, give the field the type google.protobuf.ListValue, or Struct for a map"));
    }

    /** Returns the layer from which a node inherits a field. */
    private Optional<String> ownSource(String path, String field) {
        if (!state.schema().layers().containsKey(state.place(path).type().getFullName())) {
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

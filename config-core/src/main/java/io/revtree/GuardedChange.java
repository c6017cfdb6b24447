package io.revtree;

import com.google.protobuf.ByteString;
import io.revtree.internal.bridge.ChangedPlace;
import io.revtree.internal.bridge.CommitGuard;
import io.revtree.internal.check.hooks.Guard;
import io.revtree.internal.check.secrets.InheritedSecrets;
import io.revtree.internal.check.secrets.SecretRoutes;
import io.revtree.internal.check.secrets.TreeSecrets;
import io.revtree.internal.proto.evolution.LackedFields;
import io.revtree.internal.proto.extension.SchemaStep;
import io.revtree.internal.tree.diff.ChangeSearch;
import io.revtree.internal.tree.inherit.EffectiveChange;
import io.revtree.internal.tree.inherit.EffectiveNode;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodeWalk;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The change of a commit as its guard sees it.
 *
 * @param secrets those that heirs can gain; null for none
 * @param schemaStep null if the author keeps the schema
 * @param skipped the places whose own changes are not held against the author
 */
record GuardedChange(
        EffectiveChange trees,
        @Nullable TreeSecrets secrets,
        @Nullable SchemaStep schemaStep,
        Predicate<ConfigPath> skipped,
        Guard.Rollbacks rollbacks)
        implements CommitGuard.Change {

    @Override
    public boolean changesSchema() {
        return schemaStep != null;
    }

    /** A program with newer protos can have stored values under the new numbers, which the extension would bring to the devices. */
    @Nullable
    String beyondExtension() {
        String declared = schemaStep == null ? null : schemaStep.beyondExtension();
        if (schemaStep == null || declared != null) {
            return declared;
        }
        LackedFields added = new LackedFields(schemaStep.newer(), schemaStep.older());
        Set<String> stored = new TreeSet<>();
        new NodeWalk(
                        trees.after().context().rootType(),
                        type -> !added.reachableFrom(type.descriptor().getFields())
                                .isEmpty())
                .between(null, trees.before(), pair -> {
                    Node node = Objects.requireNonNull(pair.after());
                    stored.addAll(added.in(node.type().fullName(), ByteString.copyFrom(node.own())));
                });
        return stored.isEmpty()
                ? null
                : "adds " + stored.iterator().next() + ", under whose number stored nodes have values";
    }

    @Override
    public @Nullable String firstChange(Region in, Region notIn) {
        return Objects.toString(
                ChangeSearch.first(trees.before(), trees.after(), in.set(), notIn.set(), skipped), null);
    }

    @Override
    public @Nullable String firstEffectiveChange(Region in, Region notIn) {
        String own = firstChange(in, notIn);
        return own != null || !trees.inherits()
                ? own
                : Objects.toString(
                        ChangeSearch.first(
                                trees.effectiveBefore(),
                                trees.effectiveAfter(),
                                in.set(),
                                notIn.set(),
                                skipped.and(this::inheritsAlike)),
                        null);
    }

    /** Returns the places with own changes, and then those that only inherit one. */
    Collection<ChangedPlace> places(Region in) {
        Map<ConfigPath, ChangedPlace> found = new LinkedHashMap<>();
        ChangeSearch.forEach(
                trees.before(), trees.after(), in.set(), skipped, path -> found.put(path, place(path, true)));
        if (trees.inherits()) {
            ChangeSearch.forEach(
                    trees.effectiveBefore(),
                    trees.effectiveAfter(),
                    in.set(),
                    skipped.and(this::inheritsAlike),
                    path -> found.putIfAbsent(path, place(path, false)));
        }
        return found.values();
    }

    private ChangedPlace place(ConfigPath path, boolean isOwn) {
        return new ChangedPlace(
                path,
                isOwn,
                region -> trees.after().rootIn(region.set()).at(path).has(),
                region -> !trees.inherits()
                        || trees.after().isContainer(path)
                        || trees.isReadableIn(
                                LazyPath.of(trees.after().context().rootType(), path), region.set()));
    }

    /** A hook's edit of an heir must not hide what the author has changed in its layers. */
    private boolean inheritsAlike(ConfigPath path) {
        if (trees.after().isContainer(path)) {
            return false;
        }
        LazyPath place = LazyPath.of(trees.after().context().rootType(), path);
        EffectiveNode before = trees.heirBefore(place);
        EffectiveNode after = trees.heirAfter(place);
        return before == null
                || after == null
                || Arrays.equals(
                        before.withoutOwn().fields(), after.withoutOwn().fields());
    }

    @Override
    public @Nullable String firstGainedLayer(Region readable, Region revealable) {
        List<String> found = new ArrayList<>(1);
        if (readable != Region.ALL || (secrets != null && revealable != Region.ALL)) {
            trees.forEachHeir(pair -> {
                EffectiveNode after = found.isEmpty() ? trees.heirAfter(pair.place()) : null;
                if (after != null) {
                    gained(trees.heirBefore(pair.place()), after, readable.set(), revealable.set())
                            .limit(1)
                            .forEach(found::add);
                }
            });
        }
        return found.isEmpty() ? null : found.get(0);
    }

    private Stream<String> gained(
            @Nullable EffectiveNode before, EffectiveNode after, NodeSet readable, NodeSet revealable) {
        List<LazyPath> known = before == null ? List.of() : before.layers();
        Stream<LazyPath> layers = after.layersOutside(readable).filter(layer -> !known.contains(layer));
        Map<ByteString, LazyPath> ofSecrets = InheritedSecrets.layersOf(secrets, after);
        ofSecrets.values().removeIf(layer -> layer.isIn(readable) && layer.isIn(revealable));
        if (!ofSecrets.isEmpty()) {
            InheritedSecrets.layersOf(secrets, before).forEach(ofSecrets::remove);
        }
        // The author need not know the name of a hidden layer that the heir had before.
        return Stream.concat(
                layers.map(LazyPath::toString),
                ofSecrets.values().stream().map(layer -> layer.isIn(readable) ? layer.toString() : ""));
    }

    void checkRollbacks(Region protect, Region readable) {
        if (trees.inherits()) {
            rollbacks.check(trees, protect.set(), readable.set());
        }
    }

    boolean mayUncoverSecret(Supplier<Stream<ConfigDiff>> waiting) {
        return secrets != null
                && trees.inherits()
                && new SecretRoutes(secrets)
                        .cross(
                                trees,
                                () -> waiting.get().map(diff -> diff.asChange().trees()));
    }
}

package io.revtree;

import com.google.protobuf.Message;
import io.revtree.internal.bridge.Heirs;
import io.revtree.internal.bridge.Heritage;
import io.revtree.internal.check.secrets.InheritedSecrets;
import io.revtree.internal.check.secrets.TreeSecrets;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.inherit.EffectiveNode;
import io.revtree.internal.tree.inherit.EffectiveTree;
import io.revtree.internal.tree.inherit.LayerUses;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.path.Projection;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The inherited values of one state for a reader who sees a region. A read that needs a hidden layer is refused, since a part of the
 * values would pass for all of them. Thread-safe.
 *
 * @param whole the state with its own values and its hidden nodes
 * @param refusal returns the exception for an action that the reader may not take
 */
record EffectiveReads(
        EffectiveTree effective, Tree whole, NodeSet visible, Function<String, RuntimeException> refusal) {

    static final Function<String, RuntimeException> OUTSIDE_OF_REGION = action ->
            new IllegalArgumentException("the region does not let its reader " + action + "; add that layer to it");

    /** Refuses unless all layers of the visible heirs at a path and below it are visible. */
    void requireWithin(ConfigPath path) {
        if (visible != NodeSet.ALL) {
            effective.heirsWithin(Projection.of(whole, visible), path).forEach(this::require);
        }
    }

    /** Returns a visible heir, unless one of its layers is hidden; null for any other node. */
    @Nullable
    EffectiveNode heir(ConfigPath path) {
        EffectiveNode heir = effective.heir(LazyPath.of(whole, path));
        if (heir == null || !heir.place().isIn(visible)) {
            return null;
        }
        require(heir);
        return heir;
    }

    private void require(EffectiveNode heir) {
        require(heir, visible, refusal);
    }

    /** Refuses a visible heir with a hidden layer. */
    static void require(EffectiveNode heir, NodeSet visible, Function<String, RuntimeException> refusal) {
        if (heir.place().isIn(visible)) {
            refuseAny(heir.layersOutside(visible), "read ", heir, refusal);
        }
    }

    private static void refuseAny(
            Stream<LazyPath> layers, String action, EffectiveNode heir, Function<String, RuntimeException> refusal) {
        layers.findFirst().ifPresent(layer -> {
            throw refusal.apply(action + layer + ", from which " + heir.place() + " inherits");
        });
    }

    /**
     * Returns hooks that check each node before others see it.
     *
     * @param secrets those that the other hooks reveal; null for none
     * @param plain the nodes at which they do so
     */
    @Nullable
    ReadHooks checking(@Nullable ReadHooks others, @Nullable TreeSecrets secrets, NodeSet plain) {
        if (visible == NodeSet.ALL && (secrets == null || plain == NodeSet.ALL)) {
            return others;
        }
        return new CheckingHooks(others, path -> {
            EffectiveNode heir = heir(path);
            if (heir != null && heir.place().isIn(plain)) {
                refuseAny(
                        InheritedSecrets.layersOf(secrets, heir).values().stream()
                                .filter(layer -> !layer.isIn(plain)),
                        "reveal the secrets of ",
                        heir,
                        refusal);
            }
        });
    }

    private record CheckingHooks(@Nullable ReadHooks others, Consumer<ConfigPath> check) implements ReadHooks {

        @Override
        public ReadHooks belowSegment(String segment) {
            return new CheckingHooks(ReadHooks.below(others, segment), check);
        }

        @Override
        public Message seen(Message own, NodeType type, @Nullable ChildField child, Supplier<ConfigPath> path) {
            check.accept(path.get());
            return others == null ? own : others.seen(own, type, child, path);
        }
    }

    /** Returns the layers of a node with their values; null unless it is a visible heir. */
    @Nullable
    Heritage heritage(ConfigPath path) {
        EffectiveNode heir = heir(path);
        if (heir == null) {
            return null;
        }
        Set<FieldPath> inherited = heir.origins().stream()
                .filter(origin -> !origin.node().equals(heir.place()))
                .map(origin -> origin.value().path())
                .collect(Collectors.toSet());
        return new Heritage(
                heir.layers().stream().map(LazyPath::toString).toList(),
                heir.pairedFields(),
                heir.withoutOwn().origins().stream()
                        .map(origin -> new Heritage.Offered(
                                origin.value().path().toString(),
                                origin.value().pointer(),
                                origin.value().json(),
                                origin.node().toString(),
                                !inherited.contains(origin.value().path())))
                        .toList());
    }

    /** Returns the heirs of a node; null if the reader sees none. */
    @Nullable
    Heirs heirs(ConfigPath path) {
        LayerUses found = new LayerUses(effective, LazyPath.of(whole, path), heir -> heir.isReadableIn(visible));
        return found.heirs().size() == 0
                ? null
                : new Heirs(
                        some(found.heirs()),
                        found.uses().stream()
                                .map(use -> new Heirs.Use(
                                        use.value().path().toString(),
                                        use.value().pointer(),
                                        some(use.inheriting()),
                                        some(use.overriding())))
                                .toList());
    }

    private static Heirs.Some some(LayerUses.Count count) {
        return new Heirs.Some(count.size(), count.first());
    }
}

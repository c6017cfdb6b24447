package io.revtree.internal.check.rules;

import io.revtree.FieldPath;
import io.revtree.Violation;
import io.revtree.internal.tree.inherit.EffectiveChange;
import io.revtree.internal.tree.inherit.EffectiveNode;
import io.revtree.internal.tree.inherit.EffectiveTree;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rule on the layers of an heir, and the part that layers have in its other violations. */
final class LayerRules {

    static final String RULE = "inherits";

    private LayerRules() {}

    /** Checks the layers of a node. */
    static void check(NodePair pair, @Nullable EffectiveTree state, Consumer<Finding> out) {
        Node node = pair.after();
        EffectiveNode heir = node == null || state == null ? null : state.heir(pair.place());
        String problem = heir == null ? null : heir.problem();
        if (node != null && problem != null) {
            out.accept(new Finding(pair.place(), node, FieldPath.NODE, RULE, problem, List.of(), null));
        }
    }

    /** Returns a violation with the layers that give the judged values, or have given them. A caller must be able to read all layers then. */
    static Violation explained(Violation violation, Finding found, EffectiveChange change) {
        EffectiveNode heir = change.heirAfter(found.place());
        if (heir == null) {
            return violation;
        }
        boolean isOfLayers = found.rule().equals(RULE);
        EffectiveNode earlier = change.heirBefore(found.place());
        Map<FieldPath, LazyPath> origins = origins(isOfLayers ? null : heir, found);
        Map<FieldPath, LazyPath> lost = origins(isOfLayers ? null : earlier, found);
        lost.keySet().removeAll(origins.keySet());
        String layers = named("inherited from", origins, heir) + named("no longer inherited from", lost, heir);
        if (layers.isEmpty() && !isOfLayers) {
            return violation;
        }
        Stream<String> all = Stream.of(heir, earlier == null ? heir : earlier)
                .flatMap(node -> node.layers().stream())
                .map(LazyPath::toString);
        return new Violation(
                violation.path(),
                violation.field(),
                violation.rule(),
                violation.message() + layers,
                violation.value(),
                Stream.concat(violation.related().stream(), all).distinct().toList());
    }

    private static Map<FieldPath, LazyPath> origins(@Nullable EffectiveNode heir, Finding found) {
        List<FieldPath> judged = found.judged().isEmpty() ? List.of(found.field()) : found.judged();
        Map<FieldPath, LazyPath> origins = new LinkedHashMap<>();
        for (EffectiveNode.Origin origin : heir == null ? List.<EffectiveNode.Origin>of() : heir.origins()) {
            if (judged.stream().anyMatch(origin::overlaps)) {
                origins.put(origin.value().path(), origin.node());
            }
        }
        return origins;
    }

    private static String named(String words, Map<FieldPath, LazyPath> origins, EffectiveNode heir) {
        List<String> layers = origins.values().stream()
                .filter(node -> !node.equals(heir.place()))
                .map(LazyPath::toString)
                .distinct()
                .toList();
        return layers.isEmpty() ? "" : "; " + words + " " + String.join(", ", layers);
    }
}

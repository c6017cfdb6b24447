package io.revtree.internal.check.secrets;

import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * A commit that has marked fields or changed the key. It has changed no value, so it tells without a private key which old and new
 * bytes have the same value.
 *
 * @param secrets those of the commit's schema, whose context both trees have
 */
public record Resealing(TreeSecrets secrets, Tree before, Tree after) {

    /** Passes on the old and the new form of each secret in a node, and in its containers without keys. */
    void forEachAt(LazyPath node, BiConsumer<SecretValue, SecretValue> forms) {
        LazyPath place = node.typedBy(secrets.context().rootType());
        if (place == null) {
            return;
        }
        for (NodePair each : secrets.nodesAt(after, Map.of(place, false))) {
            List<SecretValue> was = secrets.in(each.place(), each.place().in(before));
            List<SecretValue> now = secrets.in(each.place(), each.after());
            for (int i = 0; i < Math.min(was.size(), now.size()); i++) {
                if (was.get(i).field().equals(now.get(i).field())) {
                    forms.accept(was.get(i), now.get(i));
                }
            }
        }
    }
}

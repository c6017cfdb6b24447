package io.revtree.internal.check.gate;

import com.google.protobuf.ByteString;
import io.revtree.TypeMismatchException;
import io.revtree.internal.proto.evolution.LackedFields;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.internal.tree.walk.NodeWalk;
import java.util.SortedSet;

/**
 * The check that a program sets no field which the stored schema could not take over from it. Rules and other readers would not see the
 * value. The cost follows the change.
 */
public final class UnstoredFieldCheck {

    private UnstoredFieldCheck() {}

    /**
     * Checks the change between two hashed trees with the program's types.
     *
     * @throws TypeMismatchException if a changed node has such a value
     */
    public static void refuseValues(LackedFields unstored, Tree before, Tree after) {
        new NodeWalk(after.context().rootType(), type -> true).between(before, after, pair -> check(unstored, pair));
    }

    private static void check(LackedFields unstored, NodePair changed) {
        LazyPath place = changed.place();
        Node node = changed.after();
        if (node == null) {
            return;
        }
        String holder = place.isRoot() ? "" : place.field().descriptor().getFullName();
        if (unstored.all().contains(holder)) {
            throw refusal(place, holder);
        }
        if (!changed.keepsOwn()) {
            SortedSet<String> set = unstored.in(node.type().fullName(), ByteString.copyFrom(node.own()));
            if (!set.isEmpty()) {
                throw refusal(place, set.first());
            }
        }
    }

    private static TypeMismatchException refusal(LazyPath place, String field) {
        return new TypeMismatchException(
                place.toString(),
                "uses " + field
                        + ", which the stored schema cannot take over. If a migration has dropped it, leave it unset. If its name has another number"
                        + " there, choose a new name. Otherwise first store a schema that has the fields of both");
    }
}

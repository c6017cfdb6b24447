package io.revtree.internal.check.gate;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.wire.WireCursor;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodeWalk;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The check of a schema that puts existing fields into one oneof. Protobuf reads only one of their values, so the next edit of a node that
 * has two would lose the other, and no diff would show that.
 */
public final class OneofCheck {

    private OneofCheck() {}

    /** Checks all nodes of a hashed tree, by its types. */
    public static void checkAll(Tree tree) {
        walk(tree).between(null, tree, pair -> check(pair.place(), Objects.requireNonNull(pair.after())));
    }

    /** Checks the earlier states of the nodes whose own fields a change edits. */
    public static void checkEdited(Tree before, Tree after) {
        walk(after).between(before, after, pair -> {
            Node old = pair.before();
            if (old != null && pair.after() != null && !pair.keepsOwn()) {
                check(pair.place(), old);
            }
        });
    }

    private static NodeWalk walk(Tree tree) {
        return new NodeWalk(tree.context().rootType(), type -> true);
    }

    private static void check(LazyPath place, Node node) {
        byte[] own = node.own();
        check(place, place.type().descriptor(), own, 0, own.length);
    }

    private static void check(LazyPath place, Descriptor type, byte[] own, int from, int to) {
        Map<OneofDescriptor, FieldDescriptor> set = new HashMap<>();
        for (WireCursor cursor = new WireCursor(own, from, to); cursor.next(); ) {
            FieldDescriptor field = type.findFieldByNumber(cursor.number());
            if (field == null || cursor.wireType() != field.getLiteType().getWireType()) {
                continue;
            }
            OneofDescriptor oneof = field.getRealContainingOneof();
            FieldDescriptor other = oneof == null ? null : set.put(oneof, field);
            if (oneof != null && other != null && other != field) {
                throw new SchemaMismatchException(
                        place + " has values in both " + other.getName() + " and " + field.getName()
                                + ", and the oneof " + oneof.getFullName()
                                + " would lose one; first clear one of them in all such nodes, as with revtree set");
            }
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                check(place, field.getMessageType(), own, cursor.from(), cursor.end());
            }
        }
    }
}

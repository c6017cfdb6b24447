package io.revtree.internal.check.gate;

import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.TypeMismatchException;
import io.revtree.internal.proto.schema.RemovedField;
import io.revtree.internal.proto.schema.RemovedValues;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The check that no commit gives a removed field a value, as a program with an older schema could. The value would be stored, but no reader
 * would see it. The cost follows the change.
 */
public final class RemovedFieldCheck {

    private final RemovedValues removed;

    private RemovedFieldCheck(RemovedValues removed) {
        this.removed = removed;
    }

    /**
     * Checks the change between two hashed trees of one context.
     *
     * @param schema the schema that the commit links
     * @throws TypeMismatchException if a node has gained such a value
     */
    public static void refuseValues(TreeSchema schema, Tree before, Tree after) {
        new RemovedFieldCheck(schema.removedValues())
                .check(
                        LazyPath.root(after.context().rootType()),
                        schema.root().descriptor(),
                        before.root(),
                        after.root());
    }

    private void check(LazyPath place, Descriptor type, @Nullable Node before, @Nullable Node after) {
        if (after == null || (before != null && after.isSameAs(before))) {
            return;
        }
        List<RemovedValues.Value> values = removed.in(type, after.own());
        if (!values.isEmpty() && before != null) {
            // An Any whose type was unknown at the migration has kept its values. They must not block other edits.
            values.removeAll(new HashSet<>(removed.in(type, before.own())));
        }
        if (!values.isEmpty()) {
            throw refusal(place, values.get(0).field());
        }
        for (Child child : after.childArray()) {
            RemovedField field = removed.field(type, child.number());
            if (field != null) {
                throw refusal(place, field);
            }
            // Children that the program does not know come from a commit, which was checked or converted.
            Descriptor below = removed.affectedIn(type, child.number());
            if (below != null && child instanceof Child.Single single) {
                Node was = before == null ? null : before.single(single.field());
                check(place.child(single.field(), null), below, was, single.node());
            } else if (below != null && child instanceof Child.Many many) {
                Container.differences(before == null ? null : before.container(many.field()), many.container())
                        .forEachRemaining(
                                each -> check(place.child(many.field(), each.key()), below, each.left(), each.right()));
            }
        }
    }

    private static TypeMismatchException refusal(LazyPath place, RemovedField field) {
        return new TypeMismatchException(
                place.toString(),
                "has a value in %s (field %s), which a migration has removed; leave it unset, and give the program the branch's schema. If the node was read before the migration, read it again"
                        .formatted(field, field.number()));
    }
}

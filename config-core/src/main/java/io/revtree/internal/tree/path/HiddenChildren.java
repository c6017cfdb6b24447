package io.revtree.internal.tree.path;

import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.TreeContext;
import org.jspecify.annotations.Nullable;

/**
 * Check of an edit that takes nodes from a tree with a newer schema. Children that the edited tree's schema lacks would
 * be stored, but no read, difference or event would show them.
 */
public final class HiddenChildren {

    private HiddenChildren() {}

    /**
     * Returns the edited tree.
     *
     * @param source the context of the tree that nodes were taken from
     * @throws SchemaMismatchException if the edit has brought children that the schema lacks
     */
    public static Tree refuse(Tree before, Tree after, TreeContext source) {
        TreeContext own = after.context();
        if (own != source && !own.rootType().covers(source.rootType())) {
            refuse(before.root(), after.root(), source.rootType());
        }
        return after;
    }

    @SuppressWarnings("ReferenceEquality") // a shortcut for a shared child
    private static void refuse(@Nullable Node before, @Nullable Node after, NodeType source) {
        if (after == null || after == before || (before != null && after.isSameAs(before))) {
            return;
        }
        for (Child child : after.childArray()) {
            ChildField field = source.child(child.number());
            Child was = before == null ? null : before.child(child.number());
            if (field == null || child == was) {
                continue;
            }
            if (child instanceof Child.Single single) {
                refuse(was instanceof Child.Single old ? old.node() : null, single.node(), field.type());
            } else if (child instanceof Child.Many many) {
                Container.differences(was instanceof Child.Many old ? old.container() : null, many.container())
                        .forEachRemaining(difference -> refuse(difference.left(), difference.right(), field.type()));
            } else if (!Child.isSame(was, child)) {
                throw new SchemaMismatchException("the change has children in " + field
                        + ", which the schema of this branch lacks; merge the branch that has them, or store its schema"
                        + " here first, with revtree schema --schema FILE");
            }
        }
    }
}

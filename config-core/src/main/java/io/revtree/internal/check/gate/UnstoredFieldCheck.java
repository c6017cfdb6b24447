package io.revtree.internal.check.gate;

import com.google.protobuf.ByteString;
import io.revtree.TypeMismatchException;
import io.revtree.internal.proto.evolution.LackedFields;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.Arrays;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The check that a program sets no field which the stored schema could not take over from it. Rules and other readers would not see the
 * value. The cost follows the change.
 */
public final class UnstoredFieldCheck {

    private final LackedFields unstored;

    private UnstoredFieldCheck(LackedFields unstored) {
        this.unstored = unstored;
    }

    /**
     * Checks the change between two hashed trees with the program's types.
     *
     * @throws TypeMismatchException if a changed node has such a value
     */
    public static void refuseValues(LackedFields unstored, Tree before, Tree after) {
        new UnstoredFieldCheck(unstored).check(LazyPath.root(after.context().rootType()), before.root(), after.root());
    }

    private void check(LazyPath place, @Nullable Node before, @Nullable Node after) {
        if (after == null || (before != null && after.isSameAs(before))) {
            return;
        }
        if (before == null || !Arrays.equals(before.own(), after.own())) {
            SortedSet<String> set = unstored.in(after.type().fullName(), ByteString.copyFrom(after.own()));
            if (!set.isEmpty()) {
                throw refusal(place, set.first());
            }
        }
        for (Child child : after.childArray()) {
            if (child instanceof Child.Single single) {
                checkChild(
                        place.child(single.field(), null),
                        single.field(),
                        before == null ? null : before.single(single.field()),
                        single.node());
            } else if (child instanceof Child.Many many) {
                Container.differences(before == null ? null : before.container(many.field()), many.container())
                        .forEachRemaining(each -> checkChild(
                                place.child(many.field(), each.key()), many.field(), each.left(), each.right()));
            }
        }
    }

    private void checkChild(LazyPath place, ChildField field, @Nullable Node before, @Nullable Node after) {
        String name = field.descriptor().getFullName();
        if (unstored.all().contains(name) && after != null && (before == null || !after.isSameAs(before))) {
            throw refusal(place, name);
        }
        check(place, before, after);
    }

    private static TypeMismatchException refusal(LazyPath place, String field) {
        return new TypeMismatchException(
                place.toString(),
                "uses " + field
                        + ", which the stored schema cannot take over. If a migration has dropped it, leave it unset. If its name has another number"
                        + " there, choose a new name. Otherwise first store a schema that has the fields of both");
    }
}

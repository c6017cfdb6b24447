package io.revtree.internal.workflow.reconciler.input;

import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.diff.DiffScope;
import io.revtree.internal.tree.diff.PatternScope;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The listing of the targets in a damaged tree. It skips a damaged object, and goes on with the next one. The scope of the pattern reports
 * each target when it is asked for its path, so no target is read. For one use by one thread.
 */
public final class ReadableTargets {

    private boolean isComplete = true;

    private ReadableTargets() {}

    /** Passes on the paths of the targets, and returns false if damage may hide further ones. */
    public static boolean list(TargetPattern pattern, Tree tree, Consumer<String> targets) {
        ReadableTargets listing = new ReadableTargets();
        listing.enter(PatternScope.ofRoot(pattern.pattern(), path -> targets.accept(path.toString())), tree::root);
        return listing.isComplete;
    }

    private void enter(@Nullable DiffScope scope, Supplier<@Nullable Node> lookup) {
        try {
            Node node = scope == null ? null : lookup.get();
            if (scope != null && node != null) {
                node.type().children().forEach(field -> enter(scope.below(field), node, field));
            }
        } catch (CorruptObjectException e) {
            isComplete = false;
        }
    }

    private void enter(@Nullable DiffScope scope, Node node, ChildField field) {
        if (field.form() == ChildField.Form.SINGLE) {
            enter(scope, () -> node.single(field));
        } else if (scope != null && field.form() == ChildField.Form.KEYED) {
            var children = node.containerOrEmpty(field).stored();
            children.forEachReadableKey(
                    key -> enter(scope.below(field, field.key().format(key)), () -> children.get(key)),
                    () -> isComplete = false);
        }
    }
}

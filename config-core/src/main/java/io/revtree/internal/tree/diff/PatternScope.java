package io.revtree.internal.tree.diff;

import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.tree.pattern.PatternState;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Scope of a diff that finds the nodes of a pattern which may differ, themselves or below. It enters only paths that can lead to one.
 */
public record PatternScope(PatternState<?> state, ConfigPath path, Consumer<ConfigPath> matches) implements DiffScope {

    /** Returns the scope of the root, after passing on the root if it matches. */
    public static DiffScope ofRoot(PathPattern pattern, Consumer<ConfigPath> matches) {
        PatternState<?> start = pattern.start();
        if (start.isMatch()) {
            matches.accept(ConfigPath.ROOT);
        }
        return new PatternScope(start, ConfigPath.ROOT, matches);
    }

    @Override
    public @Nullable DiffScope below(String segment) {
        return step(state.below(List.of(segment)), segment, true);
    }

    @Override
    public @Nullable DiffScope below(ChildField field) {
        return step(state.below(field), field.name(), !field.isContainer());
    }

    @Override
    public @Nullable DiffScope below(ChildField container, String segment) {
        return step(state.below(container, segment), segment, true);
    }

    private @Nullable DiffScope step(PatternState<?> next, String segment, boolean isNode) {
        if (next.isEmpty()) {
            return null;
        }
        ConfigPath below = path.with(segment);
        if (isNode && next.isMatch()) {
            matches.accept(below);
        }
        return next.leadsOn() ? new PatternScope(next, below, matches) : null;
    }

    @Override
    public void accept(NodeChange change) {
        // the node was passed on when it was entered
    }
}

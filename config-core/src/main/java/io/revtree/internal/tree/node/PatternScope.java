package io.revtree.internal.tree.node;

import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.ChildField;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Scope of a diff that finds the nodes of a pattern which may differ, themselves or below. It enters only paths that can lead to one.
 */
public final class PatternScope implements DiffScope {

    private final PathPattern pattern;
    private final long positions;
    private final ConfigPath path;
    private final Consumer<ConfigPath> matches;

    private PatternScope(PathPattern pattern, long positions, ConfigPath path, Consumer<ConfigPath> matches) {
        this.pattern = pattern;
        this.positions = positions;
        this.path = path;
        this.matches = matches;
    }

    /** Returns the scope of the root, after passing on the root if it matches. */
    public static DiffScope ofRoot(PathPattern pattern, Consumer<ConfigPath> matches) {
        if (pattern.accepts(pattern.start())) {
            matches.accept(ConfigPath.ROOT);
        }
        return new PatternScope(pattern, pattern.start(), ConfigPath.ROOT, matches);
    }

    @Override
    public @Nullable DiffScope below(String segment) {
        return step(pattern.advance(positions, segment), segment, true);
    }

    @Override
    public @Nullable DiffScope below(ChildField field) {
        return step(pattern.advance(positions, field::isNamed), field.name(), !field.isContainer());
    }

    @Override
    public @Nullable DiffScope below(ChildField container, String segment) {
        return step(pattern.advance(positions, container.key().spellings(segment)::contains), segment, true);
    }

    private @Nullable DiffScope step(long next, String segment, boolean isNode) {
        if (next == 0) {
            return null;
        }
        ConfigPath below = path.with(segment);
        if (isNode && pattern.accepts(next)) {
            matches.accept(below);
        }
        boolean leadsOn = pattern.advance(next, any -> true) != 0;
        return leadsOn ? new PatternScope(pattern, next, below, matches) : null;
    }

    @Override
    public void accept(NodeChange change) {
        // the node was passed on when it was entered
    }
}

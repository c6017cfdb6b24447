package io.revtree.internal.history.watch;

import io.revtree.internal.tree.pattern.PathPattern;
import java.util.LinkedHashSet;
import java.util.Set;

/** Pattern of one or more listeners. */
final class WatchedPattern {

    private final PathPattern pattern;
    private final long since;

    /** Listeners with this pattern. Used by the thread of the {@link BranchPoller} alone. */
    final Set<ListenerRegistration> registrations = new LinkedHashSet<>();

    /**
     * Creates a pattern without listeners.
     *
     * @param since number of the first feed entry that is matched against it
     */
    WatchedPattern(PathPattern pattern, long since) {
        this.pattern = pattern;
        this.since = since;
    }

    PathPattern pattern() {
        return pattern;
    }

    long since() {
        return since;
    }
}

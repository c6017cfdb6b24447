package io.revtree.service.summary;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The moves of a change, which also hold for everything below the moved nodes. Immutable. */
final class MovedPaths {

    private final Map<String, String> moves;
    private final Set<String> targets;

    /** @param moves the new path by the old path */
    MovedPaths(Map<String, String> moves) {
        this.moves = moves;
        this.targets = Set.copyOf(moves.values());
    }

    /** Returns the old path of the nearest moved node at or above an old path; null if there is none. */
    @Nullable
    String sourceOf(String path) {
        return nearest(path, moves.keySet());
    }

    /** Returns whether a new path is at or below a moved node. */
    boolean isArrival(String path) {
        return nearest(path, targets) != null;
    }

    /** Returns the new path for an old one. */
    String follow(String path) {
        String source = sourceOf(path);
        return source == null ? path : moves.get(source) + path.substring(source.length());
    }

    private static @Nullable String nearest(String path, Set<String> paths) {
        for (String at = path; !at.isEmpty(); at = at.substring(0, at.lastIndexOf('/'))) {
            if (paths.contains(at)) {
                return at;
            }
        }
        return null;
    }
}

package io.revtree.schema;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The path in a {@code refers_to}: absolute, or relative to the node with any {@code ..} at its start. */
final class ReferencePath {

    private static final String UP = "..";

    private ReferencePath() {}

    /** Returns why a text is not such a path, with the remedy; null if it is one. */
    static @Nullable String problem(String path) {
        boolean isAbsolute = path.startsWith("/");
        List<String> down = segments(path).stream()
                .dropWhile(segment -> !isAbsolute && segment.equals(UP))
                .toList();
        String fault = down.contains("*") || down.contains("**")
                ? "has a wildcard"
                : down.contains("") || down.contains(".") || down.contains(UP)
                        ? "is not the path of a container"
                        : null;
        return fault == null
                ? null
                : "its refers_to %s %s; name one container, like /profiles or ../../vlans".formatted(path, fault);
    }

    private static List<String> segments(String path) {
        return List.of(path.substring(path.startsWith("/") ? 1 : 0).split("/", -1));
    }
}

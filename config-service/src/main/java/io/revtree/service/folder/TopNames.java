package io.revtree.service.folder;

import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.service.shape.InferredNames;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names at the top of a folder that spell a child field of the root otherwise, as {@code edge-nodes} spells {@code edge_nodes}. A
 * directory keeps its name, since its program may need that. The patterns of the manifest begin with it. Immutable.
 */
public final class TopNames {

    /** The names, as segments of a path, by their fields. */
    private final Map<String, String> names = new HashMap<>();

    private TopNames() {}

    /** Returns the child field of the root that has a name in any spelling; null if there is none. */
    public static @Nullable String field(Schema schema, String name) {
        PathDeclaration root = PathDeclaration.of(schema, ConfigPath.ROOT);
        if (root.child(name) != null) {
            return name;
        }
        String folded = InferredNames.folded(InferredNames.snake(name));
        return root.children().stream()
                .map(PathDeclaration::name)
                .filter(each -> InferredNames.folded(each).equals(folded))
                .findFirst()
                .orElse(null);
    }

    /** Returns the names with which some patterns begin. */
    static TopNames of(Schema schema, List<String> patterns) {
        TopNames top = new TopNames();
        top.add(schema, patterns.stream().map(TopNames::first));
        return top;
    }

    /** Returns the names of a folder's files and directories, and for the other fields those of some patterns. */
    static TopNames of(Schema schema, List<String> patterns, Collection<String> files) {
        TopNames top = new TopNames();
        top.add(
                schema,
                files.stream()
                        .map(file -> file.contains("/") ? file.split("/", 2)[0] : FileNames.withoutEnding(file))
                        .distinct()
                        .filter(name -> !FileNames.ROOT.equals(name) && !Manifest.FILE.equals(name + ".yaml"))
                        .map(name -> FileNames.segmentOf(Objects.requireNonNull(name)))
                        .filter(Objects::nonNull));
        top.add(schema, patterns.stream().map(TopNames::first));
        return top;
    }

    private void add(Schema schema, Stream<String> segments) {
        segments.distinct().forEach(segment -> {
            String field = fieldOf(schema, segment);
            if (field != null) {
                names.putIfAbsent(field, segment);
            }
        });
    }

    private static @Nullable String fieldOf(Schema schema, String segment) {
        return segment.isEmpty() || segment.contains("*")
                ? null
                : field(schema, segment.replaceAll("%\\p{XDigit}{2}", "_"));
    }

    /** Returns patterns as the tree knows them. */
    public static List<String> canonical(Schema schema, List<String> patterns) {
        return renamed(patterns, name -> Objects.requireNonNullElse(fieldOf(schema, name), name));
    }

    /** Returns canonical patterns as the manifest has them. */
    List<String> spelled(List<String> patterns) {
        return renamed(patterns, this::name);
    }

    /** Returns the name for a child field of the root. */
    String name(String field) {
        return names.getOrDefault(field, field);
    }

    /** Returns the field for a name at the top of the folder, which is that name unless it is another spelling. */
    String fieldFor(String segment) {
        for (Map.Entry<String, String> name : names.entrySet()) {
            if (name.getValue().equals(segment)) {
                return name.getKey();
            }
        }
        return segment;
    }

    private static List<String> renamed(List<String> patterns, UnaryOperator<String> names) {
        return patterns.stream()
                .map(pattern -> pattern.startsWith("/")
                        ? "/" + names.apply(first(pattern))
                                + pattern.substring(1 + first(pattern).length())
                        : pattern)
                .toList();
    }

    private static String first(String pattern) {
        return pattern.startsWith("/") ? pattern.split("/", 3)[1] : "";
    }
}

package io.revtree.cli.folder;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.Schema;
import io.revtree.schema.ChildField;
import io.revtree.schema.Key;
import io.revtree.schema.NodeType;
import io.revtree.service.value.SchemaPlace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A node or a container on the way to the files of a folder. The levels of all patterns form a trie with one way for each path. Immutable. */
final class Level {

    private static final String ANY = "*";

    /** The type of the node, or of the container's children. */
    final NodeType type;

    /** The same type, with the descriptor that the tree's messages have. */
    final Descriptor descriptor;

    /** The last field of the path; null for the root. */
    final @Nullable ChildField field;

    final boolean isContainer;

    /** Whether the node has a file of its own. */
    final boolean isFile;

    /** The levels of the fields or keys that patterns name. */
    final Map<String, Level> named = new TreeMap<>();

    /** The level of all other keys; null if no pattern has a wildcard here. */
    final @Nullable Level others;

    /** @param rests the segments of the patterns that lead here, from here on */
    private Level(
            NodeType type,
            Descriptor descriptor,
            @Nullable ChildField field,
            boolean isContainer,
            List<List<String>> rests) {
        this.type = type;
        this.descriptor = descriptor;
        this.field = field;
        this.isContainer = isContainer;
        this.isFile = rests.contains(List.<String>of());
        for (List<String> rest : rests) {
            if (!rest.isEmpty() && !rest.get(0).equals(ANY)) {
                named.computeIfAbsent(rest.get(0), segment -> step(segment, rests));
            }
        }
        this.others = after(ANY, rests).isEmpty() ? null : step(ANY, rests);
    }

    /**
     * Returns the level of the root.
     *
     * @throws InvalidPathException for a pattern whose nodes cannot have files
     */
    static Level root(Schema schema, List<String> patterns) {
        NodeType root = SchemaPlace.of(schema, ConfigPath.ROOT).type();
        return new Level(
                root,
                schema.root(),
                null,
                false,
                patterns.stream().map(pattern -> segments(root, pattern)).toList());
    }

    private Level step(String segment, List<List<String>> rests) {
        if (isContainer) {
            return new Level(type, descriptor, field, false, after(segment, rests));
        }
        ChildField child = Objects.requireNonNull(type.child(segment));
        Descriptor childType = descriptor.findFieldByNumber(child.number()).getMessageType();
        return new Level(child.type(), childType, child, child.isContainer(), after(segment, rests));
    }

    private static List<List<String>> after(String segment, List<List<String>> rests) {
        return rests.stream()
                .filter(rest -> !rest.isEmpty()
                        && (rest.get(0).equals(segment) || rest.get(0).equals(ANY)))
                .map(rest -> rest.subList(1, rest.size()))
                .toList();
    }

    /** Returns the segments of a pattern, with keys in their canonical spelling. */
    private static List<String> segments(NodeType root, String pattern) {
        List<String> segments = new ArrayList<>();
        NodeType type = root;
        ChildField container = null;
        for (String segment : ConfigPath.parse(pattern).segments()) {
            if (segment.equals("**")) {
                throw new InvalidPathException(
                        pattern, "a folder cannot be split by **; give a pattern for each level, with * for keys");
            }
            if (container != null) {
                segments.add(segment.equals(ANY) ? ANY : literal(container, segment, pattern));
                container = null;
                continue;
            }
            ChildField child = type.child(segment);
            if (child == null) {
                String names = type.children().stream().map(ChildField::name).collect(Collectors.joining(", "));
                throw new InvalidPathException(
                        pattern,
                        type.fullName() + " has no child field '" + segment + "'; "
                                + (names.isEmpty() ? "it has no children" : "it has " + names));
            }
            if (child.form() == ChildField.Form.LISTED) {
                throw new InvalidPathException(
                        pattern,
                        "the children in " + segment + " have no keys to name files by; split at the node above them");
            }
            segments.add(child.name());
            type = child.type();
            container = child.isContainer() ? child : null;
        }
        if (container != null) {
            throw new InvalidPathException(pattern, "it is a container; write " + pattern + "/* for its children");
        }
        return segments;
    }

    private static String literal(ChildField container, String segment, String pattern) {
        Key key = segment.contains(ANY) ? null : container.key().parse(segment);
        if (key == null) {
            throw new InvalidPathException(
                    pattern, "a key is * alone, or " + container.key().expected());
        }
        return container.key().format(key);
    }

    /** Returns the level of a field or of a canonical key; null if no pattern leads there. */
    @Nullable
    Level below(String segment) {
        return named.getOrDefault(segment, others);
    }

    /** Returns the fields that have the key of a child at this level; none for the root and for a single child. */
    List<FieldDescriptor> keyFields() {
        return field == null
                ? List.of()
                : field.key().fieldNames().stream()
                        .map(descriptor::findFieldByName)
                        .toList();
    }

    /** Returns the key of a child at this level, as a path has it. */
    String keyOf(Message child) {
        ChildField container = Objects.requireNonNull(field);
        return container.key().format(SchemaPlace.keyOf(container, child, 0, container.name()));
    }
}

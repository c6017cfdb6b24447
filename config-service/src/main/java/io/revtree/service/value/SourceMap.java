package io.revtree.service.value;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.Schema;
import io.revtree.Violation;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.json.ValuePositions;
import io.revtree.internal.proto.value.NestedValue;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Map from the nodes and values of a tree to their places in the text that they were read from. A map does no work until its first
 * look-up, which makes one pass through the text. Not thread-safe.
 *
 * <p>The messages that were read have their children and elements in the order of the text, so a look-up walks down both side by side.
 */
public final class SourceMap {

    private final Source source;
    private final ConfigPath path;
    private final List<Message> nodes;

    /** Returns the node at the path, for its declaration and the positions of the whole text. */
    private final BiFunction<PathDeclaration, ValuePositions, Part> reader;

    private @Nullable Part top;

    /**
     * A text that has been read.
     *
     * @param name the name of its file
     * @param text the text
     * @param schema the schema by which it was read
     */
    public record Source(String name, JsonSource text, Schema schema) {

        /** Returns the map of a text that is the node at a canonical path, with everything below it. */
        public SourceMap ofNode(ConfigPath path, Message node) {
            return new SourceMap(this, path, List.of(node), (place, written) -> new Node(schema, place, node, written));
        }

        /** Returns the map of a text that lists all children of a container. */
        public SourceMap ofChildren(ConfigPath container, List<Message> children) {
            return new SourceMap(
                    this,
                    container,
                    children,
                    (place, written) -> new Container(schema, place, children, written.elements(), 0));
        }

        /**
         * Returns the map of a text that is a new child.
         *
         * @param siblings returns the number of children that the container had
         */
        public SourceMap ofAdded(ConfigPath container, Message child, LongSupplier siblings) {
            return new SourceMap(
                    this,
                    container,
                    List.of(child),
                    (place, written) ->
                            new Container(schema, place, List.of(child), List.of(written), siblings.getAsLong()));
        }

        /** Returns the map of a text that is the node at a place, or the only child of the container there. */
        public SourceMap of(ConfigPath place, boolean isContainer, Message node) {
            return isContainer ? ofAdded(place, node, () -> 0) : ofNode(place, node);
        }

        /** Returns the map of a text with some fields of a node. The other fields have no location. */
        public SourceMap ofFields(ConfigPath path, Message fields) {
            return new SourceMap(
                    this,
                    path,
                    List.of(fields),
                    (place, written) -> new Fields(new FieldPositions(NodeValues.of(schema, fields)), written));
        }

        /**
         * Returns the map of a text that is one value of a node.
         *
         * @param place the place of the value in the node before the edit
         * @param value the value that was read
         */
        public SourceMap ofValue(ConfigPath path, NestedValue place, @Nullable Object value) {
            return new SourceMap(
                    this,
                    path,
                    List.of(),
                    (_, written) -> new Value(
                            new FieldPositions(NodeValues.of(schema, place.replacedBy(value))),
                            place.pathByPositions(),
                            written));
        }
    }

    private SourceMap(
            Source source,
            ConfigPath path,
            List<Message> nodes,
            BiFunction<PathDeclaration, ValuePositions, Part> reader) {
        this.source = source;
        this.path = path;
        this.nodes = nodes;
        this.reader = reader;
    }

    /** Returns the place of the text: a node, or the container of its nodes. */
    public ConfigPath path() {
        return path;
    }

    /** Returns the top nodes of the text; none for a single value. */
    public List<Message> nodes() {
        return nodes;
    }

    public JsonSource text() {
        return source.text;
    }

    /**
     * Returns the location of a violation's value, or of the innermost value around it if the text lacks the field.
     *
     * @return null if the text does not have the node
     */
    public @Nullable SourceLocation locate(Violation violation) {
        return locate(violation, false);
    }

    /**
     * Returns a location as {@link #locate(Violation)} does, for a text that may have been merged with other commits. These can move
     * the elements of a list, so a path with a position only has a location if the text has the violation's value there.
     */
    public @Nullable SourceLocation locate(Violation violation, boolean isMerged) {
        ConfigPath node;
        try {
            node = ConfigPath.parse(violation.path());
        } catch (InvalidPathException e) {
            return null; // a program's check can name anything
        }
        if (!node.startsWith(path)) {
            return null;
        }
        if (top == null) {
            top = reader.apply(PathDeclaration.of(source.schema, path), source.text.positions());
        }
        Part part = top;
        Iterator<String> below = node.segments().listIterator(path.segments().size());
        boolean hasPosition = false;
        while (part != null && below.hasNext()) {
            hasPosition |= part instanceof Container container && container.isList;
            part = part.child(below.next());
        }
        if (isMerged && part instanceof Node reached && reached.mayBeAnother(violation, hasPosition)) {
            return null;
        }
        ValuePositions found = part == null ? null : part.find(violation.field());
        return found == null ? null : new SourceLocation(source.name, found.position());
    }

    /** The part of the text that a path of the tree names. */
    private interface Part {

        /** Returns the part at the next segment of a path; null if the text does not have it. */
        default @Nullable Part child(String segment) {
            return null;
        }

        /** Returns the positions for a field path; null if the text says nothing about it. */
        default @Nullable ValuePositions find(String field) {
            return null;
        }
    }

    private static final class Node implements Part {
        private final Schema schema;
        private final PathDeclaration declared;
        private final Message message;
        private final ValuePositions written;
        private final FieldPositions values;
        private final Map<String, Part> children = new HashMap<>();

        Node(Schema schema, PathDeclaration declared, Message message, ValuePositions written) {
            this.schema = schema;
            this.declared = declared;
            this.message = message;
            this.written = written;
            this.values = new FieldPositions(NodeValues.of(schema, message));
        }

        @Override
        public @Nullable Part child(String segment) {
            PathDeclaration child = declared.child(segment);
            if (child == null) {
                return null;
            }
            FieldDescriptor field = child.fieldIn(message);
            ValuePositions member = FieldPositions.member(written, field);
            return member == null
                    ? null
                    : children.computeIfAbsent(
                            segment,
                            _ -> message.getField(field) instanceof List<?> list
                                    ? new Container(schema, child, list, member.elements(), 0)
                                    : new Node(schema, child, (Message) message.getField(field), member));
        }

        @Override
        public ValuePositions find(String field) {
            return values.follow(values.way(field), written);
        }

        /** Returns whether a violation is at a position, and its value is not known to be the one in the text. */
        boolean mayBeAnother(Violation violation, boolean hasPosition) {
            Deque<NestedValue> way = values.way(violation.field());
            if (!hasPosition && way.stream().allMatch(value -> value.position() < 0)) {
                return false;
            }
            String refused = violation.value();
            if (refused == null || way.isEmpty()) {
                return true;
            }
            String own = way.getLast().orDefault().json();
            return refused.endsWith("…")
                    ? !own.startsWith(refused.substring(0, refused.length() - 1))
                    : !own.equals(refused);
        }
    }

    private static final class Container implements Part {
        private final Schema schema;
        private final PathDeclaration declared;
        private final boolean isList;
        private final List<?> messages;
        private final List<ValuePositions> written;
        private final Map<String, Integer> positions = new HashMap<>();
        private final Map<Integer, Part> children = new HashMap<>();

        /** Indexes children by key. Without keys, the first one has the position {@code first}. */
        Container(Schema schema, PathDeclaration declared, List<?> messages, List<ValuePositions> written, long first) {
            this.schema = schema;
            this.declared = declared;
            this.messages = messages;
            this.written = written;
            this.isList = declared.keyFields().isEmpty();
            for (int i = 0; i < written.size(); i++) {
                Message child = (Message) messages.get(i);
                positions.put(declared.keyOf(child, (int) first + i, declared.name()), i);
            }
        }

        @Override
        public @Nullable Part child(String segment) {
            Integer position = positions.get(segment);
            return position == null
                    ? null
                    : children.computeIfAbsent(
                            position, i -> new Node(schema, declared, (Message) messages.get(i), written.get(i)));
        }
    }

    private record Fields(FieldPositions values, ValuePositions written) implements Part {

        @Override
        public @Nullable ValuePositions find(String field) {
            Deque<NestedValue> way = values.way(field);
            ValuePositions member = way.isEmpty() ? null : values.part(way.pop(), written);
            return member == null ? null : values.follow(way, member);
        }
    }

    private record Value(FieldPositions values, FieldPath place, ValuePositions written) implements Part {

        @Override
        public @Nullable ValuePositions find(String field) {
            Deque<NestedValue> way = values.way(field);
            if (way.isEmpty() || !way.getLast().pathByPositions().startsWith(place)) {
                return null;
            }
            place.steps().forEach(_ -> way.pop());
            return values.follow(way, written);
        }
    }
}

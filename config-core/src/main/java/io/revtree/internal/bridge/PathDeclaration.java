package io.revtree.internal.bridge;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.Schema;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.ResolvedPath;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The declaration of a path in a schema: its last field, and the child fields below it. It tells the keys of children before they are in a
 * tree. A container and its children have the same declaration. Thread-safe.
 */
public final class PathDeclaration {

    private final NodeType type;

    /** Null for the root. */
    private final @Nullable ChildField field;

    private PathDeclaration(NodeType type, @Nullable ChildField field) {
        this.type = type;
        this.field = field;
    }

    /** Returns the declaration of a canonical path. */
    public static PathDeclaration of(Schema schema, ConfigPath path) {
        return Objects.requireNonNull(find(schema, path));
    }

    /** Returns the declaration of a canonical path, or null if the schema lacks one of its fields under that name. */
    public static @Nullable PathDeclaration find(Schema schema, ConfigPath path) {
        PathDeclaration at = new PathDeclaration(Bridge.CORE.compiled(schema).root(), null);
        List<String> segments = path.segments();
        for (int i = 0; i < segments.size(); i += at.isContainer() ? 2 : 1) {
            at = at.child(segments.get(i));
            if (at == null) {
                return null;
            }
        }
        return at;
    }

    /** Returns a path as a schema spells it, or throws {@link io.revtree.NodeNotFoundException} if that has no such place. */
    public static ConfigPath canonicalPath(Schema schema, String path) {
        return ResolvedPath.of(Bridge.CORE.compiled(schema).root(), ConfigPath.parse(path))
                .spelled();
    }

    /** Returns whether a canonical path leads through a container without keys, so that it can come to name another node. */
    public static boolean hasPosition(Schema schema, ConfigPath path) {
        return Stream.iterate(path, place -> !place.isRoot(), ConfigPath::above)
                .anyMatch(place -> of(schema, place).field().form() == ChildField.Form.LISTED);
    }

    private static PathDeclaration of(ChildField field) {
        return new PathDeclaration(field.type(), field);
    }

    /** Returns the child field with a name; null if there is none. */
    public @Nullable PathDeclaration child(String name) {
        ChildField child = type.child(name);
        return child == null ? null : of(child);
    }

    /** Returns all child fields. */
    public List<PathDeclaration> children() {
        return type.children().stream().map(PathDeclaration::of).toList();
    }

    /** Returns the type of the node, or of each child of the container. */
    public Descriptor type() {
        return type.descriptor();
    }

    /** Returns the name of the last field. */
    public String name() {
        return field().name();
    }

    /** Returns the last field, as a message of the parent has it. */
    public FieldDescriptor fieldIn(MessageOrBuilder parent) {
        return parent.getDescriptorForType().findFieldByNumber(field().number());
    }

    /** Returns whether the last field is a container. */
    public boolean isContainer() {
        return field != null && field.isContainer();
    }

    /** Returns the names of the fields with a child's key; none unless this is a container with keys. */
    public List<String> keyFields() {
        return field == null ? List.of() : field.key().fieldNames();
    }

    /** Returns the form of a key in words, for errors. */
    public String expectedKey() {
        return field().key().expected();
    }

    /**
     * Returns the key of a child as a path has it.
     *
     * @param position the position of the child, which is its key in a container without keys
     * @param name the name of the child in errors
     */
    public String keyOf(Message child, int position, String name) {
        return field().key().format(key(child, position, name));
    }

    /** Returns the key of a child as people read it, without escapes. */
    public String keyText(Message child) {
        return field().key().text(key(child, 0, name()));
    }

    /** Returns the canonical spelling of a segment of a path; null if it is not a key, or has a bad escape. */
    public @Nullable String canonicalKey(String segment) {
        try {
            Key key = field().key().parse(segment);
            return key == null ? null : field().key().format(key);
        } catch (InvalidPathException e) {
            return null;
        }
    }

    /** Returns a node with the children of all containers below it in the order that a tree gives them. */
    public Message sorted(Message node) {
        Message.Builder sorted = node.toBuilder();
        for (PathDeclaration child : children()) {
            FieldDescriptor held = child.fieldIn(node);
            if (node.getField(held) instanceof List<?> children) {
                sorted.setField(
                        held,
                        children.stream()
                                .map(each -> Map.entry(
                                        child.key((Message) each, 0, child.name()), child.sorted((Message) each)))
                                .sorted(Map.Entry.comparingByKey())
                                .map(Map.Entry::getValue)
                                .toList());
            } else if (node.hasField(held)) {
                sorted.setField(held, child.sorted((Message) node.getField(held)));
            }
        }
        return sorted.buildPartial();
    }

    private Key key(Message child, int position, String name) {
        return field().key().isPosition() ? Key.ofPosition(position) : field().keyOf(child, name);
    }

    private ChildField field() {
        return Objects.requireNonNull(field);
    }
}

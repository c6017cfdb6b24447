package io.revtree.internal.proto.schema;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.key.KeyShape;
import io.revtree.internal.proto.wire.Canonical;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A field whose values are nodes of their own: a single child or a container. Thread-safe; only its names grow. */
public final class ChildField {

    /** Cardinality and addressing of a field's children. */
    public enum Form {
        /** One child, addressed by the field's name. */
        SINGLE,
        /** A container with keys; its children are in the order of their keys. */
        KEYED,
        /** A container without keys; its children are addressed by position, in the order in which they were added. */
        LISTED
    }

    private final FieldDescriptor descriptor;
    private final NodeType type;
    private final Form form;
    private volatile KeyShape key;
    private volatile List<String> names;

    ChildField(FieldDescriptor descriptor, KeyShape key, NodeType type) {
        this.descriptor = descriptor;
        this.key = key;
        this.names = List.of(descriptor.getName());
        this.type = type;
        this.form = descriptor.isRepeated() ? key.isPosition() ? Form.LISTED : Form.KEYED : Form.SINGLE;
    }

    /** Returns the descriptor of the field in the parent's message. */
    public FieldDescriptor descriptor() {
        return descriptor;
    }

    /** Returns the field's number. */
    public int number() {
        return descriptor.getNumber();
    }

    /** Returns the field's proto name, which paths use. */
    public String name() {
        return descriptor.getName();
    }

    /**
     * Returns the field's name, and then those that it has in other schemas that this process has used. Paths, patterns and hooks
     * with such a name go on working after a renaming.
     */
    public List<String> names() {
        return names;
    }

    /** Adds the names of another version of this field and of its keys, unless they are taken. For one thread at a time. */
    void rememberNamesOf(ChildField other) {
        Stream<String> free = other.names.stream()
                .filter(name -> descriptor.getContainingType().findFieldByName(name) == null);
        names = Stream.concat(names.stream(), free).distinct().toList();
        key = key.withNamesOf(other.key);
    }

    /** Returns what a look-up finds under the field's name, or else under one of its other names; null for nothing. */
    public <T> @Nullable T lookUp(Function<String, @Nullable T> byName) {
        for (String name : names) {
            T found = byName.apply(name);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /** Returns how many children the field has, and how they are addressed. */
    public Form form() {
        return form;
    }

    /** Returns whether the field is a container. */
    public boolean isContainer() {
        return form != Form.SINGLE;
    }

    /**
     * Returns the shape of the children's keys; {@link KeyShape#POSITION} for a single child and for a container
     * without keys.
     */
    public KeyShape key() {
        return key;
    }

    /** Returns the key in a child of a container with keys, whose path is for errors. */
    public Key keyOf(Message child, String path) {
        return key.keyOf(Canonical.encode(type.shape(), child.toByteArray()), path);
    }

    /** Returns the type of the children. */
    public NodeType type() {
        return type;
    }

    /** Returns the form and the key, for people. */
    public String described() {
        return switch (form) {
            case SINGLE -> "a single child";
            case KEYED -> "a container by key " + key;
            case LISTED -> "a container by position";
        };
    }

    /** Returns the full name of the field. */
    @Override
    public String toString() {
        return descriptor.getFullName();
    }
}

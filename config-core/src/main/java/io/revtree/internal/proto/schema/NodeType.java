package io.revtree.internal.proto.schema;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.wire.MessageShape;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/** A message type that is a node of the tree, with its children and the form of its own fields. Thread-safe. */
public final class NodeType {

    private final Message defaultInstance;
    private final Parser<? extends Message> parser;
    private final MessageShape shape;
    private final boolean atomic;
    private final List<ChildField> children = new ArrayList<>();
    private final List<ChildField> inNameOrder = new ArrayList<>();
    private final Map<String, ChildField> byName = new HashMap<>();

    /** The types that passed {@link #checkReads}, which a commit may ask and which takes long for a large schema. */
    private final Set<NodeType> readable = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private Map<String, Descriptor> anyTypes = Map.of();
    private MigrationLog migrations = MigrationLog.NONE;
    private volatile @Nullable JsonCodec codec;

    NodeType(Message defaultInstance, MessageShape shape, boolean atomic) {
        this.defaultInstance = defaultInstance;
        this.parser = defaultInstance.getParserForType();
        this.shape = shape;
        this.atomic = atomic;
    }

    /**
     * Sets the children, once and before anyone else sees the type. It is a separate step because types can contain
     * each other.
     */
    void complete(List<ChildField> found) {
        for (ChildField child : found) {
            children.add(child);
            byName.put(child.name(), child);
        }
        children.sort(Comparator.comparingInt(ChildField::number));
        inNameOrder.addAll(children);
        inNameOrder.sort(Comparator.comparing(ChildField::name));
    }

    /** Sets the types that {@link #anyTypes} returns, before anyone else sees the root's type. */
    void allowInAny(Map<String, Descriptor> types) {
        anyTypes = types;
    }

    /** Sets the log that {@link #migrations} returns, before anyone else sees the root's type. */
    void setMigrations(MigrationLog log) {
        migrations = log;
    }

    /** Returns the migrations of the stored schema that this type was read from. Only the type of the root has them. */
    public MigrationLog migrations() {
        return migrations;
    }

    /**
     * Gives the child fields at and below this type their {@link ChildField#names} in another version of it.
     * For one thread at a time.
     */
    public void rememberNamesOf(NodeType other) {
        rememberNamesOf(other, new HashSet<>());
    }

    private void rememberNamesOf(NodeType other, Set<List<NodeType>> visited) {
        if (!visited.add(List.of(this, other))) {
            return;
        }
        for (ChildField child : children) {
            ChildField there = other.child(child.number());
            if (there == null) {
                continue;
            }
            // With another type too, it may be an unrelated field that another branch has given the same number.
            if (there.type().fullName().equals(child.type().fullName())) {
                child.rememberNamesOf(there);
            }
            child.type().rememberNamesOf(there.type(), visited);
        }
    }

    /** Returns whether this root's type has all fields and enum values of another one, and all its types for an Any. */
    public boolean covers(NodeType other) {
        return SchemaExtension.missing(this, other).isEmpty()
                && (anyTypes.keySet().containsAll(other.anyTypes.keySet())
                        || !SchemaExtension.missing(other, this).isEmpty());
    }

    /**
     * Checks that trees with another root's type can be read by this one.
     *
     * @throws SchemaMismatchException if the two contradict each other, with all differences
     */
    public void checkReads(NodeType other) {
        if (readable.contains(other)) {
            return;
        }
        List<String> differences = new SchemaDifferences("one", "the other").of(other, this);
        if (!differences.isEmpty()) {
            throw new SchemaMismatchException("the schemas of the two revisions contradict each other: "
                    + String.join("; ", differences) + "; export both to compare them");
        }
        readable.add(other);
    }

    /**
     * Returns the types, by their full names, that an Any in the tree can hold besides those that the root's file
     * imports. Only the type of the root has them.
     */
    public Map<String, Descriptor> anyTypes() {
        return anyTypes;
    }

    /** Returns the JSON codec for all messages of the tree that has this type as its root. */
    public JsonCodec codec() {
        JsonCodec made = codec;
        if (made == null) {
            made = new JsonCodec(descriptor(), anyTypes);
            codec = made;
        }
        return made;
    }

    /** Returns the message type. It is the generated one if the schema was compiled with a generated prototype. */
    public Descriptor descriptor() {
        return defaultInstance.getDescriptorForType();
    }

    /** Returns the full name of the message type. */
    public String fullName() {
        return descriptor().getFullName();
    }

    /** Returns the empty message of the class that reads return. */
    public Message defaultInstance() {
        return defaultInstance;
    }

    /** Returns the child fields in ascending order of their numbers. */
    public List<ChildField> children() {
        return Collections.unmodifiableList(children);
    }

    /** Returns the child fields in the order of their names. */
    public List<ChildField> childrenByName() {
        return Collections.unmodifiableList(inNameOrder);
    }

    /** Returns the child field with a proto name or one of its other names, or null if there is none. */
    public @Nullable ChildField child(String name) {
        ChildField named = byName.get(name);
        return named != null
                ? named
                : children.stream()
                        .filter(child -> child.names().contains(name))
                        .findFirst()
                        .orElse(null);
    }

    /** Returns the child field with a number, or null if there is none. */
    public @Nullable ChildField child(int number) {
        for (ChildField child : children) {
            if (child.number() == number) {
                return child;
            }
        }
        return null;
    }

    /** Returns the wire format of the type's messages. */
    public MessageShape shape() {
        return shape;
    }

    /** Returns whether any two different changes of a node's own fields conflict. */
    public boolean isAtomic() {
        return atomic;
    }

    /** Returns whether a message has this type, whatever its class. */
    public boolean accepts(Message message) {
        Descriptor given = message.getDescriptorForType();
        return given == descriptor() || given.getFullName().equals(fullName());
    }

    /**
     * Parses a message; required fields may be missing. Throws CorruptObjectException if the bytes are not a message of
     * this type.
     */
    public Message parse(byte[] wire) {
        return parse(wire, 0, wire.length);
    }

    /** Parses a message as {@link #parse(byte[])} does, from {@code length} bytes starting at {@code from}. */
    public Message parse(byte[] wire, int from, int length) {
        try {
            return parser.parsePartialFrom(wire, from, length);
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptObjectException("the bytes are not a message of type %s".formatted(fullName()), e);
        }
    }

    /** Returns the full name of the message type. */
    @Override
    public String toString() {
        return fullName();
    }
}

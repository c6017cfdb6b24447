package io.revtree.internal.proto.value;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.FieldValue;
import io.revtree.InvalidPathException;
import io.revtree.TypeMismatchException;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.JsonSink;
import io.revtree.internal.proto.json.JsonSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A value inside a node, with the way to it. It unpacks an Any and finds its parts only when they are asked for, and then keeps them, so a
 * walk costs what it visits. Thread-safe.
 */
public final class NestedValue implements FieldValue {

    static final String TOO_DEEP =
            "the value would nest too deeply for protobuf, which reads at most 100 nested messages, or 33 nested objects of free JSON";

    /** The path of a fault at the node itself, whose field path is empty. */
    public static final String NODE_NAME = "the node";

    /** The most levels that an edit adds: as many as protobuf reads. */
    private static final int NEW_LEVELS_MAX = 100;

    final ValueTypes types;

    /** The number of messages from the outermost Any to here; 0 outside of an Any. */
    final int anyDepth;

    /** The parts that this value is one of; null for the node. */
    private final @Nullable Parts owner;

    /** The name among the members of the owner, or the position among its elements. */
    private final Object key;

    /** The field that has this value or element; null for a node, for the message in an Any and for an unknown field. */
    private final @Nullable FieldDescriptor field;

    private final @Nullable Object value;

    /** Set for a child node inside the message of another node: paths begin here. */
    private final boolean isNode;

    private volatile @Nullable Parts parts;

    NestedValue(Parts owner, Object key, @Nullable FieldDescriptor field, @Nullable Object value) {
        this(owner.whole.types, owner.anyDepthOfParts(), owner, key, field, value, false);
    }

    private NestedValue(
            ValueTypes types,
            int anyDepth,
            @Nullable Parts owner,
            Object key,
            @Nullable FieldDescriptor field,
            @Nullable Object value,
            boolean isNode) {
        this.types = types;
        this.anyDepth = anyDepth;
        this.owner = owner;
        this.key = key;
        this.field = field;
        this.value = value;
        this.isNode = isNode;
    }

    /** Returns a node as a value. */
    public static NestedValue of(ValueTypes types, Message node) {
        return new NestedValue(types, 0, null, "", null, node, true);
    }

    /** Returns this value as a node of its own: the paths of its parts begin here, while their pointers stay. */
    NestedValue asNode() {
        return new NestedValue(types, anyDepth, owner, key, field, value, true);
    }

    /** Returns this place without a value. */
    public NestedValue unset() {
        return holding(null);
    }

    /** Returns this place with another value, which the values above it do not have. */
    public NestedValue holding(@Nullable Object other) {
        return new NestedValue(types, anyDepth, owner, key, field, other, isNode);
    }

    /**
     * Refuses a path that begins with a field for children, which the message of a node lacks.
     *
     * @return this value, which is a node
     * @throws InvalidPathException if the path does so
     */
    public NestedValue refusingChildren(FieldPath path) {
        if (!path.steps().isEmpty() && structure() instanceof MessageFields) {
            NestedValue first = at(new FieldPath(path.steps().subList(0, 1)));
            if (first.holdsChildren()) {
                throw new InvalidPathException(
                        path.toString(),
                        first.key + " is a child of the node, not one of its own fields; it has a path of its own");
            }
        }
        return this;
    }

    /** Returns whether this is a field for the children of a node. */
    public boolean holdsChildren() {
        return field != null && owner != null && owner.whole.isNode && types.holdsChildren(field);
    }

    /** Returns the path with positions in the place of merge keys, which an edit of a key does not change. */
    public FieldPath pathByPositions() {
        Deque<FieldPath.Step> steps = new ArrayDeque<>();
        for (NestedValue place = this; !place.isNode && place.owner != null; place = place.owner.whole) {
            steps.push(
                    place.key instanceof Integer position
                            ? new FieldPath.Index(position)
                            : new FieldPath.Key(place.key.toString()));
        }
        return new FieldPath(List.copyOf(steps));
    }

    /** Returns whether this place holds free JSON: a Struct, a ListValue or a Value. */
    public boolean isFree() {
        return isOfType(Parts.STRUCT) || isOfType(Parts.LIST) || isOfType(Parts.VALUE);
    }

    /** Returns whether this place holds an Any. */
    public boolean isAny() {
        return isOfType(Parts.ANY);
    }

    private boolean isOfType(String name) {
        Descriptor type = messageType();
        return type != null && type.getFullName().equals(name);
    }

    /** Returns whether this place is at or below a field that is marked as secret. */
    public boolean isSecret() {
        for (NestedValue place = this; place != null; place = place.above()) {
            if (place.field != null && types.secretFields().contains(place.field.getFullName())) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether this place is sealed: a text at or below a mark, or a list of texts. */
    public boolean isSecretText() {
        return isSecret() && isText();
    }

    /** Returns whether this place has a string or bytes, also in a wrapper or in free JSON, or a list of them. */
    public boolean isText() {
        if (isOfType(Parts.VALUE)) {
            return !(value instanceof Message free)
                    || free.hasField(free.getDescriptorForType().findFieldByName("string_value"));
        }
        return isOfType("google.protobuf.StringValue")
                || isOfType("google.protobuf.BytesValue")
                || (field != null
                        && (field.getJavaType() == FieldDescriptor.JavaType.STRING
                                || field.getJavaType() == FieldDescriptor.JavaType.BYTE_STRING));
    }

    /** Returns whether this is an entry of a map or a member of a Struct. */
    public boolean isEntry() {
        return owner instanceof MapEntries;
    }

    /** Returns this value, or the default of a field without presence in a message that is set: 0, an empty text, an empty list. */
    public NestedValue orDefault() {
        boolean hasDefault = value == null
                && field != null
                && !field.hasPresence()
                && owner instanceof MessageFields
                && owner.whole.value != null;
        if (!hasDefault) {
            return this;
        }
        return holding(isWholeList() ? List.of() : Objects.requireNonNull(field).getDefaultValue());
    }

    /**
     * Reads a value for this place.
     *
     * @return the value for {@link #replacedBy}; null for JSON's null in a field that cannot hold it
     * @throws InvalidJsonException if the JSON does not fit
     */
    public @Nullable Object read(JsonSource json) {
        try {
            return readQuoting(json);
        } catch (InvalidJsonException e) {
            throw isSecret() ? e.unquoted() : e;
        }
    }

    private @Nullable Object readQuoting(JsonSource json) {
        if (field != null) {
            return types.codec().readValue(json, field, position() >= 0 || isEntry());
        }
        Descriptor type = messageType();
        if (type == null) {
            throw refusal("the schema does not have this field; add it there first");
        }
        return types.codec().read(json, type);
    }

    /** Returns the codec for the messages of the schema. */
    public JsonCodec codec() {
        return types.codec();
    }

    /**
     * Returns the value at a path below this one. It is unset where a field, entry or member is absent, also on the way.
     *
     * @throws InvalidPathException if the type has no such field, or a list has no such element
     */
    public NestedValue at(FieldPath path) {
        return find(path, false);
    }

    /** Returns a place as {@link #at} does, to give it a value: {@code [+]} is a new element, and a null in free JSON can get members. */
    public NestedValue toEdit(FieldPath path) {
        return find(path, true);
    }

    /** Returns a place as {@link #toEdit} does, with a new element for each one that is missing: a file may be ahead of the tree. */
    public NestedValue toEditWithNewElements(FieldPath path) {
        FieldPath found = FieldPath.NODE;
        for (FieldPath.Step step : path.steps()) {
            boolean isElement = step instanceof FieldPath.Index || step instanceof FieldPath.Match;
            found = found.with(isElement && !has(found.with(step)) ? new FieldPath.Append() : step);
        }
        return toEdit(found);
    }

    private boolean has(FieldPath path) {
        try {
            NestedValue found = toEdit(path);
            return found.value != null || found.isEntry();
        } catch (InvalidPathException e) {
            return false;
        }
    }

    private NestedValue find(FieldPath path, boolean isEdited) {
        NestedValue found = this;
        Deque<FieldPath.Step> rest = new ArrayDeque<>(path.steps());
        while (!rest.isEmpty()) {
            FieldPath.Step step = rest.element();
            if (step instanceof FieldPath.Each) {
                throw found.refusal("only a search takes [*]; name one element");
            }
            if (isEdited && found.value == null && rest.size() > NEW_LEVELS_MAX) {
                throw found.refusal(TOO_DEEP);
            }
            if (step instanceof FieldPath.Append && !isEdited) {
                throw found.refusal("only an edit takes [+]; name an element that exists");
            }
            if (isEdited
                    && found.isFree()
                    && found.structure() == null
                    && found.element().isJsonNull()) {
                found = found.unset();
            }
            if (step instanceof FieldPath.Append && found.value == null && found.isOfType(Parts.VALUE)) {
                found = found.holding(JavaValues.EMPTY_LIST);
            }
            Parts within = found.structure();
            if (within == null) {
                throw found.refusal(found.whyLeaf());
            }
            found = within.take(rest);
        }
        return found;
    }

    private String whyLeaf() {
        if (isFree()) {
            return "is not an object or a list, so it has no parts; end the path here";
        }
        if (!isAny()) {
            return "is a single value, which has no parts; end the path here";
        }
        return value == null
                ? "is unset, so the type of its fields is not known; give the whole value, with its \"@type\""
                : "holds a type that the schema does not have, so it has no fields; add the file of that type to the schema";
    }

    /** Returns the fault of a path that cannot go on from this value. */
    InvalidPathException refusal(String problem) {
        return new InvalidPathException(isNode ? NODE_NAME : path().toString(), problem);
    }

    /**
     * Returns the outermost message with another value in the place of this one. Absent messages on the way are added.
     *
     * @param given as {@link #value} returns it, or as {@link JavaValues} converts it; null clears a field, and removes an entry or element
     * @throws TypeMismatchException if the value does not have the type of this place
     */
    public Message replacedBy(@Nullable Object given) {
        Object newValue = given == null || field == null ? given : JavaValues.forField(field, given);
        if (Objects.equals(newValue, value)) {
            return outermost(); // packing an Any again could change its bytes
        }
        Descriptor type = messageType();
        if (type != null
                && newValue != null
                && !(newValue instanceof Message message
                        && message.getDescriptorForType().getFullName().equals(type.getFullName()))) {
            throw mismatch(type.getFullName(), newValue);
        }
        NestedValue place = this;
        Object changed = newValue;
        try {
            while (place.owner != null) {
                if (changed == null && place.value == null) {
                    return place.outermost();
                }
                changed = place.owner.with(place.key, changed);
                place = place.owner.whole;
            }
        } catch (IllegalArgumentException e) {
            throw mismatch(
                    isWholeList() ? "a List" : String.valueOf(field == null ? null : field.getJavaType()),
                    Objects.requireNonNull(newValue, e::toString));
        }
        return ofSameClass(place.outermost(), changed == null ? ByteString.EMPTY : ((Message) changed).toByteString());
    }

    private Message outermost() {
        NestedValue outer = this;
        while (outer.owner != null) {
            outer = outer.owner.whole;
        }
        return (Message) Objects.requireNonNull(outer.value);
    }

    private Message ofSameClass(Message prototype, ByteString bytes) {
        try {
            return prototype.newBuilderForType().mergeFrom(bytes).buildPartial();
        } catch (InvalidProtocolBufferException e) {
            throw refusal(TOO_DEEP);
        }
    }

    private TypeMismatchException mismatch(String expected, Object given) {
        String type = given instanceof Message message
                ? message.getDescriptorForType().getFullName()
                : given.getClass().getSimpleName();
        return new TypeMismatchException(path().toString(), "takes " + expected + ", not this " + type);
    }

    @Override
    public FieldPath path() {
        Deque<FieldPath.Step> steps = new ArrayDeque<>();
        for (NestedValue place = this; !place.isNode && place.owner != null; place = place.owner.whole) {
            steps.push(place.owner.step(place.key));
        }
        return new FieldPath(List.copyOf(steps));
    }

    @Override
    public String pointer() {
        Deque<String> tokens = new ArrayDeque<>();
        for (NestedValue place = this; place.owner != null; place = place.owner.whole) {
            String token = place.value instanceof UnknownField ? "@unknown" : place.key.toString();
            tokens.push("/" + token.replace("~", "~0").replace("/", "~1"));
        }
        return String.join("", tokens);
    }

    @Override
    public int position() {
        return key instanceof Integer position ? position : -1;
    }

    @Override
    public @Nullable Object value() {
        return value instanceof UnknownField unknown ? unknown.values() : value;
    }

    @Override
    public String json() {
        return element().toString();
    }

    /** Returns the value of {@link #json}. */
    public JsonElement element() {
        return element(types.codec());
    }

    /** Returns the value in the form of another codec. */
    public JsonElement element(JsonCodec codec) {
        if (value == null) {
            return JsonNull.INSTANCE;
        }
        if (value instanceof UnknownField unknown) {
            return unknown.json();
        }
        return value instanceof Message message
                ? codec.element(message)
                : codec.element(Objects.requireNonNull(field), value);
    }

    /** Writes the value in the form of a codec. Unlike an element, a sink learns which names are integers. */
    public void write(JsonCodec codec, JsonSink sink) {
        if (field != null && (value instanceof Message || value instanceof List)) {
            codec.write(field, value, sink);
        } else {
            sink.value(element(codec));
        }
    }

    /** Returns the value without the quotes of a text; the JSON of any other value. */
    public String text() {
        if (value instanceof String text) {
            return text;
        }
        JsonElement json = element();
        return json.isJsonPrimitive() ? json.getAsString() : json.toString();
    }

    @Override
    public List<NestedValue> parts() {
        Parts within = structure();
        return within == null ? List.of() : within.all();
    }

    /** Passes each value without parts at or below this one to an action, in the order of the JSON. An empty message is such a leaf. */
    public void forEachLeaf(Consumer<NestedValue> action) {
        List<NestedValue> all = parts();
        if (all.isEmpty() && value != null) {
            action.accept(this);
        }
        all.forEach(part -> part.forEachLeaf(action));
    }

    /** Returns the field that has this value or element; null for a node, for the message in an Any and for an unknown field. */
    public @Nullable FieldDescriptor field() {
        return field;
    }

    /** Returns whether this is a repeated field or a map as a whole. */
    public boolean isWholeList() {
        return field != null && field.isRepeated() && position() < 0;
    }

    /** Returns the type of a place that holds one message; null for any other place. */
    public @Nullable Descriptor messageType() {
        if (value instanceof Message message) {
            return message.getDescriptorForType();
        }
        return field != null && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && !isWholeList()
                ? field.getMessageType()
                : null;
    }

    /** Returns the value that this one is a part of; null for the node. */
    public @Nullable NestedValue above() {
        return owner == null ? null : owner.whole;
    }

    /** Returns the name among the members of the value above, or the position among its elements. */
    Object key() {
        return key;
    }

    /** Returns the members or elements; null for a single value. An unset value has those that it could have. */
    @Nullable
    Parts structure() {
        Parts found = parts;
        if (found == null) {
            found = Parts.of(this);
            parts = found;
        }
        return found;
    }

    /** Returns an object that is equal for two values with the same encoding. */
    Object content() {
        if (value instanceof Message message) {
            return message.toByteString();
        }
        return value instanceof String || value instanceof ByteString ? value : json();
    }

    /** Returns the value for a line that people read: its JSON, {@code unset}, or an unknown field in protobuf's text format. */
    @Override
    public String toString() {
        return value == null ? "unset" : value instanceof UnknownField ? text() : json();
    }
}

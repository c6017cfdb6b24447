package io.revtree.internal.proto.json;

import com.google.protobuf.ApiProto;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.WrappersProto;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Lookup of fields by the names of JSON members, and of the types that an Any can hold: those of the schema's files, and protobuf's own
 * even if no file imports them. Thread-safe.
 */
final class JsonTypes {

    static final String ANY = "google.protobuf.Any";

    /** The limit for messages nested in an Any. An Any below it is written by its bytes. */
    private static final int DEPTH_MAX = 100;

    private static final List<FileDescriptor> WELL_KNOWN = List.of(
            ApiProto.getDescriptor(),
            DurationProto.getDescriptor(),
            EmptyProto.getDescriptor(),
            FieldMaskProto.getDescriptor(),
            StructProto.getDescriptor(),
            TimestampProto.getDescriptor(),
            WrappersProto.getDescriptor());

    private final Map<String, Descriptor> byName = new HashMap<>();
    private final Map<Descriptor, Map<String, FieldDescriptor>> fields = new ConcurrentHashMap<>();
    private final Map<Descriptor, List<FieldDescriptor>> required = new ConcurrentHashMap<>();

    /** Creates a lookup for the messages in the file of {@code root}, its imports, and {@code others} by name. */
    JsonTypes(Descriptor root, Map<String, Descriptor> others) {
        Set<FileDescriptor> seen = new HashSet<>();
        add(root.getFile(), seen);
        WELL_KNOWN.forEach(file -> add(file, seen));
        others.forEach(byName::putIfAbsent);
    }

    private void add(FileDescriptor file, Set<FileDescriptor> seen) {
        if (seen.add(file)) {
            file.getMessageTypes().forEach(this::add);
            file.getDependencies().forEach(imported -> add(imported, seen));
        }
    }

    private void add(Descriptor type) {
        byName.putIfAbsent(type.getFullName(), type);
        type.getNestedTypes().forEach(this::add);
    }

    /** Returns all types that an Any can hold. */
    Collection<Descriptor> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    /** Returns the type that the URL of an Any names after its last slash; null if the schema does not have it. */
    @Nullable
    Descriptor find(String url) {
        int slash = url.lastIndexOf('/');
        return slash < 0 ? null : byName.get(url.substring(slash + 1));
    }

    /**
     * Returns the message in an Any; null where the schema does not have its type, the bytes are not a message of that type, or it is too deep.
     *
     * @param depth the number of messages from the outermost Any to this one
     */
    @Nullable
    Message unpack(String url, ByteString bytes, int depth) {
        Descriptor type = depth < DEPTH_MAX ? find(url) : null;
        try {
            return type == null ? null : LazyMessage.parse(type, bytes);
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
    }

    /** Returns the name of the type that a mistyped URL probably means; null if there is none. */
    @Nullable
    String nearest(String url) {
        String name = url.substring(url.lastIndexOf('/') + 1);
        if (byName.containsKey(name)) {
            return "type.googleapis.com/" + name;
        }
        // Long packages make unrelated types look alike, so either the package or the rest must be right.
        String prefix = name.substring(0, name.lastIndexOf('.') + 1);
        String simple = name.substring(prefix.length());
        List<String> siblings = byName.keySet().stream()
                .filter(known -> known.startsWith(prefix))
                .map(known -> known.substring(prefix.length()))
                .toList();
        String sibling = Misspelling.nearest(simple, siblings);
        return sibling != null
                ? prefix + sibling
                : Misspelling.nearest(
                        name,
                        byName.keySet().stream()
                                .filter(known -> known.endsWith("." + simple))
                                .toList());
    }

    /** Returns the field that a member of an object stands for. A proto name goes before another field's JSON name. */
    @Nullable
    FieldDescriptor field(Descriptor type, String member) {
        return fields.computeIfAbsent(type, JsonTypes::byMember).get(member);
    }

    /** Returns the name of a field under plain spelling. A JSON name that is the proto name of another field would be read as that one. */
    String spelling(FieldDescriptor field) {
        return field.toProto().hasJsonName() && field.equals(field(field.getContainingType(), field.getJsonName()))
                ? field.getJsonName()
                : field.getName();
    }

    /** Returns the required fields for which null means unset. */
    List<FieldDescriptor> required(Descriptor type) {
        return required.computeIfAbsent(
                type,
                message -> message.getFields().stream()
                        .filter(field -> field.isRequired() && !hasNull(field))
                        .toList());
    }

    /** Returns whether null is a value of the field; for others it means unset. */
    static boolean hasNull(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case MESSAGE -> field.getMessageType().getFullName().equals("google.protobuf.Value");
            case ENUM -> Scalars.isNullValue(field.getEnumType());
            default -> false;
        };
    }

    /** Returns whether a field is a text, in which whatever was written is the value. */
    static boolean isText(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case STRING -> true;
            case MESSAGE -> field.getMessageType().getFullName().equals("google.protobuf.StringValue");
            default -> false;
        };
    }

    private static Map<String, FieldDescriptor> byMember(Descriptor type) {
        Map<String, FieldDescriptor> byMember = new HashMap<>();
        type.getFields().forEach(field -> byMember.put(field.getJsonName(), field));
        type.getFields().forEach(field -> byMember.put(field.getName(), field));
        return byMember;
    }

    /** Returns whether messages of this type are objects with their fields as members. */
    static boolean isObject(Descriptor type) {
        return !isAny(type) && !isWrapper(type) && WellKnownType.of(type) == null;
    }

    static boolean isAny(Descriptor type) {
        return type.getFullName().equals(ANY);
    }

    /** Returns whether this is a type like Int32Value, which holds one scalar. */
    static boolean isWrapper(Descriptor type) {
        return switch (type.getFullName()) {
            case "google.protobuf.BoolValue",
                    "google.protobuf.BytesValue",
                    "google.protobuf.DoubleValue",
                    "google.protobuf.FloatValue",
                    "google.protobuf.Int32Value",
                    "google.protobuf.Int64Value",
                    "google.protobuf.StringValue",
                    "google.protobuf.UInt32Value",
                    "google.protobuf.UInt64Value" -> true;
            default -> false;
        };
    }
}

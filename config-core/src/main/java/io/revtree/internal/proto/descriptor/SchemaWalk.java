package io.revtree.internal.proto.descriptor;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A depth-first walk over two versions of message types, which pairs their fields by number. Each comparison of schemas overrides
 * the steps that it needs. Either version may be the older one; the first gives the order of the fields. Used once.
 */
public abstract class SchemaWalk {

    private final Set<List<String>> visited = new HashSet<>();

    /** Visits two versions of a message, and the types that their common fields hold. */
    public final void walk(Descriptor one, Descriptor other) {
        if (!isFirstVisit(one, other)) {
            return;
        }
        messages(one, other);
        for (FieldDescriptor field : one.getFields()) {
            FieldDescriptor there = other.findFieldByNumber(field.getNumber());
            if (there == null) {
                onlyInFirst(field);
            } else {
                walk(field, there);
            }
        }
        for (FieldDescriptor there : other.getFields()) {
            if (one.findFieldByNumber(there.getNumber()) == null) {
                onlyInSecond(there);
            }
        }
    }

    /** Visits two versions of a field, and their types if both are messages or both are enums. */
    public final void walk(FieldDescriptor one, FieldDescriptor other) {
        if (!fields(one, other) || one.getJavaType() != other.getJavaType()) {
            return;
        }
        if (one.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            walk(one.getMessageType(), other.getMessageType());
        } else if (one.getJavaType() == FieldDescriptor.JavaType.ENUM
                && isFirstVisit(one.getEnumType(), other.getEnumType())) {
            enums(one.getEnumType(), other.getEnumType());
        }
    }

    /** Walks from each message that has the same name in both versions, since an Any finds its type by name. */
    public final void walkByName(Map<String, Descriptor> one, Map<String, Descriptor> other) {
        one.forEach((name, type) -> {
            Descriptor there = other.get(name);
            if (there != null) {
                walk(type, there);
            }
        });
    }

    /** Notes a pair of messages or enums, and returns whether it is new. Types can be recursive. */
    protected boolean isFirstVisit(GenericDescriptor one, GenericDescriptor other) {
        return visited.add(List.of(one.getFullName(), other.getFullName()));
    }

    /** Visits a pair of messages, before their fields. */
    protected void messages(Descriptor one, Descriptor other) {}

    /** Visits two fields with the same number, and returns whether the walk goes on to the types of their values. */
    protected boolean fields(FieldDescriptor one, FieldDescriptor other) {
        return true;
    }

    protected void onlyInFirst(FieldDescriptor field) {}

    protected void onlyInSecond(FieldDescriptor field) {}

    protected void enums(EnumDescriptor one, EnumDescriptor other) {}
}

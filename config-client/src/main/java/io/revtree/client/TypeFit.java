package io.revtree.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The proof that a generated class reads the bytes of the stored types as they are meant. Fields are paired by number, so names may
 * differ, and either side may have further fields.
 */
final class TypeFit {
    static final String UNKNOWN_VALUE = "has a value that its enum lacks";
    private static final String WELL_KNOWN = "google.protobuf.";

    private final Map<String, DescriptorProto> messages = new HashMap<>();
    private final Map<String, List<EnumValueDescriptorProto>> enums = new HashMap<>();
    private final Set<List<Object>> visited = new HashSet<>();

    /** The fields of the class whose names the tree lacks, each with what it gets instead. */
    private final Map<String, String> unmatched = new TreeMap<>();

    /** The migrations that have converted each field of the class that the tree has. */
    private final Map<FieldDescriptor, Set<UninterpretedOption>> conversions = new LinkedHashMap<>();

    /** A field of the class for each number that is another member of its oneof in the tree, by the message and that number. */
    private final Map<List<Object>, FieldDescriptor> alternatives = new HashMap<>();

    final ByteString storedTypes;

    /** @throws IOException if the class does not fit */
    TypeFit(Descriptor own, ByteString storedTypes) throws IOException {
        this.storedTypes = storedTypes;
        FileDescriptorProto file = FileDescriptorProto.parseFrom(storedTypes);
        if (file.getMessageTypeCount() == 0) {
            throw new IOException("the response is damaged: it has a value without types");
        }
        file.getMessageTypeList().forEach(type -> messages.put(type.getName(), type));
        file.getEnumTypeList().forEach(type -> enums.put(type.getName(), type.getValueList()));
        DescriptorProto stored = file.getMessageType(0);
        if (!("." + stored.getName()).endsWith("." + own.getName()) && !isRenamed(own, stored)) {
            throw new IOException("the node is a " + stored.getName() + ", not a " + own.getFullName()
                    + "; check the path and the class");
        }
        compare(own, stored);
    }

    private static boolean isRenamed(Descriptor own, DescriptorProto stored) {
        return !own.getFields().isEmpty()
                && own.getFields().stream()
                        .allMatch(field -> stored.getFieldList().stream()
                                .anyMatch(other -> other.getName().equals(field.getName())
                                        && other.getNumber() == field.getNumber()));
    }

    private void compare(Descriptor own, DescriptorProto stored) throws IOException {
        for (DescriptorProto.ReservedRange freed : stored.getReservedRangeList()) {
            FieldDescriptor field = own.findFieldByNumber(freed.getStart());
            if (field != null) {
                throw misfit(field, "was removed or moved by a migration");
            }
        }
        own.getFields().forEach(field -> unmatched.put(field.getFullName(), "unset"));
        for (FieldDescriptorProto other : stored.getFieldList()) {
            FieldDescriptor field = own.findFieldByNumber(other.getNumber());
            FieldDescriptor namesake = own.findFieldByName(other.getName());
            if (namesake != null && !namesake.equals(field)) {
                throw misfit(namesake, "has another number in the tree");
            } else if (field != null) {
                compare(field, other);
                unmatched.compute(
                        field.getFullName(),
                        (name, was) -> namesake == null ? "the value of " + other.getName() : null);
                if (field.getRealContainingOneof() != null) {
                    compareOneof(field, other, stored);
                }
            }
        }
    }

    /** A class keeps only one member of a oneof, so the tree must not be able to set two. */
    private void compareOneof(FieldDescriptor member, FieldDescriptorProto same, DescriptorProto stored)
            throws IOException {
        for (FieldDescriptorProto other : stored.getFieldList()) {
            FieldDescriptor sibling = member.getContainingType().findFieldByNumber(other.getNumber());
            if (same.hasOneofIndex() && other.hasOneofIndex() && same.getOneofIndex() == other.getOneofIndex()) {
                alternatives.putIfAbsent(List.of(member.getContainingType(), other.getNumber()), member);
            } else if (!member.equals(sibling)
                    && member.getContainingOneof().getFields().contains(sibling)) {
                throw misfit(member, "shares no oneof with " + other.getName() + " in the tree");
            }
        }
    }

    private void compare(FieldDescriptor field, FieldDescriptorProto stored) throws IOException {
        if (field.getType().toProto() != stored.getType()
                || field.isRepeated() != (stored.getLabel() == FieldDescriptorProto.Label.LABEL_REPEATED)) {
            throw misfit(field, "has another type in the tree");
        }
        conversions
                .computeIfAbsent(field, first -> new HashSet<>())
                .addAll(stored.getOptions().getUninterpretedOptionList());
        DescriptorProto message = messages.get(stored.getTypeName()); // absent for children that are not read
        if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
            for (EnumValueDescriptorProto other : enums.getOrDefault(stored.getTypeName(), List.of())) {
                EnumValueDescriptor value = field.getEnumType().findValueByName(other.getName());
                if (value != null && value.getNumber() != other.getNumber()) {
                    throw misfit(field, "has another number for " + value.getName() + " in the tree");
                }
            }
        } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && message != null) {
            // A conversion to or from free JSON can lead to a message whose numbers happen to fit.
            Descriptor own = field.getMessageType();
            if (message.getName().startsWith(WELL_KNOWN) != own.getFullName().startsWith(WELL_KNOWN)) {
                throw misfit(field, "has another type in the tree");
            }
            if (visited.add(List.of(own, message.getName()))) {
                compare(own, message);
            }
        }
    }

    /** Returns the fields that migrations have converted since earlier types. A tree that was restored to before them has none. */
    List<FieldDescriptor> convertedSince(TypeFit earlier) {
        return conversions.entrySet().stream()
                .filter(now -> !earlier.conversions
                        .getOrDefault(now.getKey(), now.getValue())
                        .containsAll(now.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Refuses an unknown field that makes a getter lie: the value of a closed enum, or a member of one of the class's oneofs. */
    void checkUnknown(Descriptor own, int number) throws IOException {
        FieldDescriptor field = own.findFieldByNumber(number);
        FieldDescriptor sibling = alternatives.get(List.of(own, number));
        if (field != null) {
            throw misfit(field, UNKNOWN_VALUE);
        } else if (sibling != null) {
            throw misfit(sibling, "is in a oneof whose member " + number + " is set, which the class lacks");
        }
    }

    /** Such a field may be new or renamed, but also mistyped, or ahead of the migration that fills it. */
    void warnOfOtherNames() {
        if (!unmatched.isEmpty()) {
            Live.LOG.warn("the tree lacks the names of some fields, which are read as follows: {}", unmatched);
        }
    }

    static IOException misfit(FieldDescriptor field, String problem) {
        return new IOException(
                field.getFullName() + " " + problem + "; build the program with the tree's present schema");
    }
}

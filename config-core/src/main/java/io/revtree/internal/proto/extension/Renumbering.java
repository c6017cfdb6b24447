package io.revtree.internal.proto.extension;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.evolution.SchemaUnion;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * An extension that is made again on a schema that has grown meanwhile. Its fields keep their names and types. Each gets the number of its
 * namesake there, or else a free one. Used once.
 */
public final class Renumbering {

    private final SchemaStep extension;
    private final TreeSchema target;

    /** The new numbers, by the full name of the message or enum, a dot, and the name of the field or value. */
    private final Map<String, Integer> numbers = new HashMap<>();

    /** The last number that was given out in each message or enum. */
    private final Map<String, Integer> lastNumbers = new HashMap<>();

    private Renumbering(SchemaStep extension, TreeSchema target) {
        this.extension = extension;
        this.target = target;
    }

    /**
     * Returns the files of a schema with the additions of an extension.
     *
     * @throws SchemaMismatchException if the schema has one of the new names with another type or secret mark
     */
    public static FileDescriptorSet onto(SchemaStep extension, TreeSchema target) {
        Renumbering renumbering = new Renumbering(extension, target);
        extension.newFields().forEach(renumbering::number);
        Map<String, EnumDescriptor> enums = SchemaStep.enumsOf(target);
        extension.newValues().forEach(value -> {
            EnumDescriptor there = enums.get(value.getType().getFullName());
            if (there != null) {
                renumbering.number(value, there);
            }
        });
        TreeSchema both = SchemaUnion.of(target, renumbering.renumbered());
        extension.newFields().forEach(field -> renumbering.checkSame(field, both));
        return both.files();
    }

    private void number(FieldDescriptor field) {
        Descriptor there = target.types.byName().get(field.getContainingType().getFullName());
        if (there == null) {
            return;
        }
        FieldDescriptor namesake = there.findFieldByName(field.getName());
        if (namesake != null) {
            checkSame(field, target);
            numbers.put(field.getFullName(), namesake.getNumber());
            return;
        }
        int number = after(there.getFullName(), there.getFields().stream().mapToInt(FieldDescriptor::getNumber));
        while (!target.isFree(there, number)) {
            number = after(there.getFullName(), IntStream.empty());
        }
        numbers.put(field.getFullName(), number);
    }

    private void number(EnumValueDescriptor value, EnumDescriptor there) {
        EnumValueDescriptor namesake = there.findValueByName(value.getName());
        int number = namesake != null
                ? namesake.getNumber()
                : after(there.getFullName(), there.getValues().stream().mapToInt(EnumValueDescriptor::getNumber));
        while (namesake == null && there.isReservedNumber(number)) {
            number = after(there.getFullName(), IntStream.empty());
        }
        numbers.put(there.getFullName() + "." + value.getName(), number);
    }

    /** Gives out the next number of a type, which follows those that are taken. */
    private int after(String type, IntStream taken) {
        return lastNumbers.merge(type, taken.max().orElse(0) + 1, (last, free) -> Math.max(last + 1, free));
    }

    private TreeSchema renumbered() {
        FileDescriptorSet.Builder edited = extension.newer().files().toBuilder();
        edited.getFileBuilderList()
                .forEach(file -> renumber(
                        file.getPackage().isEmpty() ? "" : file.getPackage() + ".",
                        file.getMessageTypeBuilderList(),
                        file.getEnumTypeBuilderList()));
        FileDescriptorSet files = edited.build();
        Descriptor root = TreeSchema.find(files, extension.newer().root().fullName());
        return TreeSchema.compile(
                DynamicMessage.getDefaultInstance(root), Declarations.NONE, files, (annotated, types) -> annotated);
    }

    private void renumber(
            String scope, List<DescriptorProto.Builder> messages, List<EnumDescriptorProto.Builder> enums) {
        for (DescriptorProto.Builder type : messages) {
            String inner = scope + type.getName() + ".";
            type.getFieldBuilderList()
                    .forEach(
                            field -> field.setNumber(numbers.getOrDefault(inner + field.getName(), field.getNumber())));
            renumber(inner, type.getNestedTypeBuilderList(), type.getEnumTypeBuilderList());
        }
        for (EnumDescriptorProto.Builder type : enums) {
            type.getValueBuilderList()
                    .forEach(value -> value.setNumber(
                            numbers.getOrDefault(scope + type.getName() + "." + value.getName(), value.getNumber())));
        }
    }

    /** A value must neither change its type nor lose its seal on the way. */
    private void checkSame(FieldDescriptor field, TreeSchema schema) {
        String name = field.getFullName();
        FieldDescriptor there = schema.types.field(name);
        if (there == null
                || there.getType() != field.getType()
                || there.isRepeated() != field.isRepeated()
                || !there.toProto().getTypeName().equals(field.toProto().getTypeName())
                || schema.secretFields().contains(name)
                        != extension.newer().secretFields().contains(name)) {
            throw new SchemaMismatchException(name + " has got another type or secret mark meanwhile;"
                    + " reject the proposal, and repeat the command that made it");
        }
    }
}

package io.revtree.internal.bridge;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.revtree.ConfigSnapshot;
import io.revtree.internal.proto.option.Inheritance;
import io.revtree.internal.proto.rewrite.MigrationProtos.Rewrite;
import io.revtree.internal.proto.rewrite.MigrationProtos.Step;
import io.revtree.internal.proto.rewrite.MigrationProtos.Type;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.TreeSchema;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The stored types of a node, from which a reader tells whether its generated class would misread the bytes. "Live values" in
 * docs/reference/server.md has their encoding. Immutable, and cheap to compare.
 */
public record ReaderTypes(TreeSchema schema, NodeType node, boolean hasChildren, boolean isEffective) {

    /** Returns the types of a node that exists. */
    public static ReaderTypes of(ConfigSnapshot state, String path, boolean hasChildren, boolean isEffective) {
        TreeSchema schema = Bridge.CORE.compiled(state.schema());
        NodeType node = schema.root();
        // The path has the names of the program's own schema, which can differ from the stored ones.
        Descriptor named = state.get("/").getDescriptorForType();
        List<String> segments = state.canonicalPath(path).segments();
        for (int i = 0; i < segments.size(); i++) {
            FieldDescriptor field = named.findFieldByName(segments.get(i));
            named = field.getMessageType();
            node = Objects.requireNonNull(node.child(field.getNumber())).type();
            i += field.isRepeated() ? 1 : 0;
        }
        return new ReaderTypes(schema, node, hasChildren, isEffective);
    }

    public byte[] encode() {
        Map<FieldDescriptor, List<Long>> conversions = conversions();
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder();
        Set<String> seen = new HashSet<>();
        Queue<Descriptor> due = new ArrayDeque<>(List.of(node.descriptor()));
        while (!due.isEmpty()) {
            Descriptor type = due.remove();
            boolean omitsChildren = !hasChildren && file.getMessageTypeCount() == 0;
            DescriptorProto.Builder message = file.addMessageTypeBuilder().setName(type.getFullName());
            schema.migrations().freed().stream()
                    .filter(freed -> freed.message().equals(type.getFullName()))
                    .forEach(freed -> message.addReservedRangeBuilder()
                            .setStart(freed.number())
                            .setEnd(freed.number() + 1));
            for (FieldDescriptor field : type.getFields()) {
                FieldDescriptorProto.Builder described = described(
                        field, Stream.concat(conversions.getOrDefault(field, List.of()).stream(), lostLayers(field)));
                if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
                    described.setTypeName(field.getEnumType().getFullName());
                    if (seen.add(described.getTypeName())) {
                        file.addEnumType(
                                field.getEnumType().toProto().toBuilder().setName(described.getTypeName()));
                    }
                } else if (isMessage(field) && !(omitsChildren && node.child(field.getNumber()) != null)) {
                    described.setTypeName(field.getMessageType().getFullName());
                    if (seen.add(described.getTypeName())) {
                        due.add(field.getMessageType());
                    }
                }
                message.addField(described);
            }
        }
        return file.build().toByteArray();
    }

    private static FieldDescriptorProto.Builder described(FieldDescriptor field, Stream<Long> migrations) {
        FieldDescriptorProto.Builder described = FieldDescriptorProto.newBuilder()
                .setName(field.getName())
                .setNumber(field.getNumber())
                .setLabel(field.toProto().getLabel())
                .setType(field.getType().toProto());
        OneofDescriptor oneof = field.getRealContainingOneof();
        if (oneof != null) {
            described.setOneofIndex(oneof.getIndex());
        }
        migrations.forEach(id -> described
                .getOptionsBuilder()
                .addUninterpretedOption(UninterpretedOption.newBuilder().setPositiveIntValue(id)));
        return described;
    }

    /** Returns the ids of the migrations that have converted the values of each field. Types cannot show a mapping of values. */
    private Map<FieldDescriptor, List<Long>> conversions() {
        Map<FieldDescriptor, List<Long>> ids = new HashMap<>();
        int position = 0;
        for (Rewrite rewrite : schema.migrations().rewrites()) {
            long id = id(position++, rewrite.toByteArray());
            ConvertedFields converted = new ConvertedFields(rewrite, new HashSet<>(), new HashSet<>());
            converted.collect(0, schema.root().descriptor());
            if (isEffective) {
                converted.fields.addAll(schema.inheritance().pairs().stream()
                        .filter(pair -> converted.fields.contains(pair.layer()))
                        .map(pair -> pair.heir())
                        .toList());
            }
            converted.fields.forEach(field ->
                    ids.computeIfAbsent(field, first -> new ArrayList<>()).add(id));
        }
        return ids;
    }

    /** Returns an id for each field of a layer that a migration has removed, and that had the name of an heir's field. */
    private Stream<Long> lostLayers(FieldDescriptor field) {
        Inheritance inheritance = schema.inheritance();
        return isEffective
                        && inheritance
                                .layers()
                                .containsKey(field.getContainingType().getFullName())
                ? schema.migrations().freed().stream()
                        .filter(freed -> freed.name().equals(field.getName()) && inheritance.isLayer(freed.message()))
                        .map(freed -> id(freed.number(), freed.message().getBytes(StandardCharsets.UTF_8)))
                : Stream.empty();
    }

    /** A count would not do: a tree that is restored from a backup can get other migrations in the place of the lost ones. */
    private static long id(int position, byte[] content) {
        CRC32 checksum = new CRC32();
        checksum.update(content);
        return (long) position << Integer.SIZE | checksum.getValue();
    }

    private static boolean isMessage(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
    }

    /** The present fields to which one rewrite has written. They are found by number, since names may have changed. */
    private record ConvertedFields(Rewrite rewrite, Set<FieldDescriptor> fields, Set<List<Object>> visited) {
        void collect(int position, Descriptor message) {
            if (!visited.add(List.of(position, message))) {
                return;
            }
            Type type = rewrite.getTypes(position);
            if (type.getIsAny()) {
                fields.addAll(message.getFields());
            }
            type.getHoldersList()
                    .forEach(holder -> descend(holder.getType(), message.findFieldByNumber(holder.getNumber())));
            for (Step step : type.getStepsList()) {
                FieldDescriptor field = find(message, step.getTo().getNumbersList());
                if (field != null) {
                    fields.add(field);
                }
                if (step.hasType()) {
                    descend(step.getType(), field);
                }
            }
        }

        private void descend(int position, @Nullable FieldDescriptor field) {
            if (field != null && isMessage(field)) {
                collect(position, field.getMessageType());
            }
        }

        /** Returns null if a later migration has taken the field away. */
        private static @Nullable FieldDescriptor find(Descriptor message, List<Integer> numbers) {
            FieldDescriptor first = message.findFieldByNumber(numbers.get(0));
            if (first == null || numbers.size() == 1) {
                return first;
            }
            return isMessage(first) ? find(first.getMessageType(), numbers.subList(1, numbers.size())) : null;
        }
    }
}

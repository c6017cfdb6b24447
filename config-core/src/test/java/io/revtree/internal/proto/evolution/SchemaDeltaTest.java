package io.revtree.internal.proto.evolution;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.Schema;
import io.revtree.SchemaChange;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class SchemaDeltaTest {

    private static final TreeSchema BASE = schema("t", file -> {});

    private static TreeSchema schema(String protoPackage, Consumer<FileDescriptorProto.Builder> edit) {
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder()
                .setName("t.proto")
                .setSyntax("proto3")
                .setPackage(protoPackage);
        file.addMessageTypeBuilder().setName("Root");
        addField(file, "name", 1);
        edit.accept(file);
        return Bridge.CORE.compiled(
                Schema.of(FileDescriptorSet.newBuilder().addFile(file).build(), protoPackage + ".Root"));
    }

    private static void addField(FileDescriptorProto.Builder file, String name, int number) {
        file.getMessageTypeBuilder(0)
                .addFieldBuilder()
                .setName(name)
                .setNumber(number)
                .setLabel(FieldDescriptorProto.Label.LABEL_OPTIONAL)
                .setType(FieldDescriptorProto.Type.TYPE_STRING);
    }

    /** Returns the changes of a side that renames the first field, and adds a field, a message and an option of the file. */
    private static List<SchemaDelta> changes(String renamed, String added, String message, String line) {
        TreeSchema side = schema("t", file -> {
            file.getMessageTypeBuilder(0).getFieldBuilder(0).setName(renamed);
            addField(file, added, 20);
            file.addMessageTypeBuilder().setName(message);
            file.getOptionsBuilder().setJavaOuterClassname(message + "Protos");
        });
        return SchemaChanges.deltas(BASE, side, true).stream()
                .map(delta -> new SchemaDelta(delta.edit(), new SchemaChange(line, false)))
                .toList();
    }

    @Test
    void equalChangesMergeHoweverTheirLinesRead() {
        assertThat(SchemaDelta.lost(changes("title", "owner", "A", "one"), changes("title", "owner", "B", "other")))
                .isEmpty();
    }

    @Test
    void differentChangesAreLostAlthoughTheirLinesReadAlike() {
        for (String line : List.of("changed", "+ message t.A", "~ file t.proto")) {
            assertThat(SchemaDelta.lost(changes("title", "owner", "A", line), changes("label", "password", "A", line)))
                    .as(line)
                    .hasSize(2);
        }
    }

    /** Protoc refuses such a package, but protobuf's library accepts it in a descriptor set. */
    @Test
    void aColonInAPackageDoesNotMakeTwoNewFieldsOne() {
        TreeSchema base = schema("a:b", file -> {});
        TreeSchema kept = schema("a:b", file -> addField(file, "owner", 20));
        TreeSchema dropped = schema("a:b", file -> addField(file, "password", 20));

        assertThat(SchemaChanges.lostInMerge(kept, dropped, base))
                .extracting(SchemaChange::text)
                .containsExactly("+ field a:b.Root.password = 20: string");
    }
}

package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.UnknownFieldSet;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests the human-readable description of the changes in a newer version of a schema. */
class SchemaChangesTest {

    private static ProtoFile root(String... fields) {
        return new ProtoFile("proto3").message("Root", fields).message("Limits", "int32 low = 1");
    }

    @Test
    void fieldsAndMessagesThatOnlyBehaveDifferentlyAreListed() {
        Schema older = root(
                        "string name = 1",
                        "string mode = 2",
                        "string host = 3",
                        "string serial = 4",
                        ".t.Limits limits = 5",
                        "repeated .t.Limits past = 6")
                .schema()
                .readOnly("t.Root.host")
                .build();
        Schema newer = root(
                        "optional string name = 1",
                        "string state = 2",
                        "string host = 3",
                        "oneof id string serial = 4",
                        ".t.Limits limits = 5",
                        "repeated .t.Limits past = 6")
                .schema()
                .readOnly("t.Root.state")
                .realTime("t.Root.past")
                .merge("t.Limits", MergePolicy.ATOMIC)
                .build();

        assertThat(older.changesTo(newer))
                .containsExactly(
                        "~ field t.Root.name = 1: optional string; was string",
                        "~ field t.Root.mode = 2: is now called state",
                        "~ field t.Root.state = 2: string, READ_ONLY; was string",
                        "~ field t.Root.host = 3: string; was string, READ_ONLY",
                        "~ field t.Root.serial = 4: oneof string; was string",
                        "~ message t.Limits: merges as ATOMIC; was FIELDS",
                        "~ field t.Root.past = 6: repeated t.Limits, REAL_TIME; was repeated t.Limits");
        assertThat(older.changesTo(older)).isEmpty();
    }

    private static Schema edited(Consumer<FileDescriptorProto.Builder> edit) {
        FileDescriptorSet.Builder files = root("oneof target int32 vlan = 1", "enum.t.Mode mode = 2")
                .enumeration("Mode", "OFF", "ON")
                .schema()
                .build()
                .files()
                .toBuilder();
        edit.accept(files.getFileBuilder(0));
        return Schema.of(files.build(), "t.Root");
    }

    private static List<String> changesBy(Consumer<FileDescriptorProto.Builder> edit) {
        return edited(file -> {}).changesTo(edited(edit));
    }

    private static Schema withRule(int highest) {
        UnknownFieldSet rule = UnknownFieldSet.newBuilder()
                .addField(
                        1159,
                        UnknownFieldSet.Field.newBuilder().addVarint(highest).build())
                .build();
        return edited(file -> file.getMessageTypeBuilder(0)
                .getFieldBuilder(0)
                .getOptionsBuilder()
                .setUnknownFields(rule));
    }

    @Test
    void aChangedCustomOptionIsListed() {
        assertThat(withRule(4094).changesTo(withRule(100)))
                .containsExactly("~ field t.Root.vlan = 1: options [1159: 100]; were [1159: 4094]");
    }

    @Test
    void optionsOfEveryKindOfDeclarationAreListed() {
        assertThat(changesBy(file -> {
                    file.getOptionsBuilder().setJavaPackage("com.example");
                    file.getMessageTypeBuilder(0).getOptionsBuilder().setDeprecated(true);
                    file.getMessageTypeBuilder(0).getFieldBuilder(0).setJsonName("vid");
                    file.getMessageTypeBuilder(0)
                            .getOneofDeclBuilder(0)
                            .getOptionsBuilder()
                            .setUnknownFields(UnknownFieldSet.newBuilder()
                                    .addField(
                                            1159,
                                            UnknownFieldSet.Field.newBuilder()
                                                    .addVarint(1)
                                                    .build())
                                    .build());
                    file.getEnumTypeBuilder(0).getOptionsBuilder().setDeprecated(true);
                    file.getEnumTypeBuilder(0)
                            .getValueBuilder(1)
                            .getOptionsBuilder()
                            .setDeprecated(true);
                }))
                .containsExactlyInAnyOrder(
                        "~ file t.proto: options [java_package: \"com.example\"]; were []",
                        "~ message t.Root: options [deprecated: true]; were []",
                        "~ field t.Root.vlan = 1: options [json_name: \"vid\"]; were []",
                        "~ oneof t.Root.target: options [1159: 1]; were []",
                        "~ enum t.Mode: options [deprecated: true]; were []",
                        "~ enum value t.Mode.ON = 1: options [deprecated: true]; were []");
    }

    @Test
    void aSchemaThatWouldBeStoredAnewNeverLooksUnchanged() {
        assertThat(changesBy(file -> file.getMessageTypeBuilder(0).addReservedName("old")))
                .containsExactly("~ file t.proto: changed in declarations that no stored value depends on");
    }
}

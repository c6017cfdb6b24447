package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import com.google.protobuf.AnyProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.internal.fault.InvalidSchemaException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fields that a schema can mark as secrets. */
class SecretMarksTest {

    private static FileDescriptorProto.Builder file() {
        return new ProtoFile("proto3")
                .message(
                        "Root",
                        "repeated .t.User users = 1",
                        "repeated .t.Route routes = 2",
                        "string token = 3",
                        "repeated bytes keys = 4",
                        "map<string,string> headers = 5",
                        "map<string,int32> counts = 6",
                        "int32 pin = 7",
                        ".t.Limits limits = 8",
                        ".t.Root parent = 9",
                        ".t.User guest = 10",
                        ".t.Table table = 11",
                        ".google.protobuf.Any plugin = 12",
                        ".t.Loop loop = 13")
                .message("User", "string name = 1", "string password = 2", "string mail = 3", "string boss = 4")
                .message("Route", "string prefix = 1", "string token = 2")
                .message("Table", "repeated .t.Route routes = 1")
                .message(
                        "Limits", "int32 most = 1", "map<string,int32> each = 2", ".google.protobuf.FieldMask mask = 3")
                .message("Loop", ".t.Loop next = 1", "map<int32,bytes> values = 2")
                .file()
                .addDependency("google/protobuf/any.proto")
                .addDependency("google/protobuf/field_mask.proto");
    }

    private static Schema.Builder schema(FileDescriptorProto.Builder file) {
        FileDescriptorSet files = FileDescriptorSet.newBuilder()
                .addFile(AnyProto.getDescriptor().toProto())
                .addFile(FieldMaskProto.getDescriptor().toProto())
                .addFile(file)
                .build();
        return Schema.builder(files, "t.Root").child("t.Root.users", "name");
    }

    private static FieldOptions option(int number) {
        return FieldOptions.newBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(
                                number,
                                UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                        .build())
                .build();
    }

    @Test
    void stringsBytesAndMessagesCanBeSecretsWithoutSwitchingRulesOn() {
        List<String> fields = List.of(
                "t.Root.guest",
                "t.Root.headers",
                "t.Root.keys",
                "t.Root.loop",
                "t.Root.plugin",
                "t.Root.token",
                "t.User.password");
        Schema.Builder builder = schema(file());
        fields.forEach(builder::secret);

        Schema schema = builder.build();

        assertThat(schema.secretFields()).containsExactlyElementsOf(fields);
        assertThat(schema.isSecret(schema.root().findFieldByName("token"))).isTrue();
        assertThat(schema.isSecret(schema.root().findFieldByName("pin"))).isFalse();
        assertThat(schema.hasRules()).isFalse();
        assertThat(schema.tree().required()).containsExactly("secrets");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            t.Root.pin                       | this field holds int32; remove the mark
            t.Root.counts                    | this field holds int32; remove the mark
            t.Root.HeadersEntry.key          | mark the map
            google.protobuf.Any.type_url     | mark the field that holds the message
            t.Root.users                     | a child cannot be a secret; mark the fields of its message
            t.User.name                      | it is the key of t.Root.users
            t.Route.prefix                   | it is the merge key of t.Table.routes
            t.Table.routes                   | it is a list with the merge key prefix
            t.User.mail                      | it is a unique field
            t.User.boss                      | it is a reference
            t.Root.table                     | t.Table.routes below it is a list with the merge key prefix
            t.Root.guest                     | t.User.boss below it is a reference
            t.Root.parent                    | t.Root.users below it is a child
            t.Root.limits                    | nothing would be sealed
            t.Root.none                      | no field of the schema's files has this name
            """)
    void aFieldThatCannotBeSealedIsRefusedWithPlaceAndRemedy(String field, String problem) {
        Schema.Builder schema = schema(file())
                .mergeKey("t.Table.routes", "prefix")
                .unique("t.User.mail")
                .refersTo("t.User.boss", "/users")
                .secret(field);

        assertThatThrownBy(schema::build)
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageContainingAll(field + ": ", problem);
    }

    @Test
    void theAnnotationOnAnExtensionIsRefusedBecauseItWouldHaveNoEffect() {
        FileDescriptorProto.Builder file =
                new ProtoFile("proto2").message("Root", "string a = 1").file();
        file.getMessageTypeBuilder(0).addExtensionRangeBuilder().setStart(10).setEnd(20);
        file.addExtensionBuilder()
                .setName("password")
                .setExtendee(".t.Root")
                .setNumber(10)
                .setType(FieldDescriptorProto.Type.TYPE_STRING)
                .setOptions(option(7761781));

        assertThatThrownBy(() ->
                        Schema.of(FileDescriptorSet.newBuilder().addFile(file).build(), "t.Root"))
                .hasMessageContaining("password of t.Root: an extension cannot be a secret");
    }

    @Test
    void sensitiveFieldsBecomeSecretsOnlyOnRequestAndTheOthersAreNamed() {
        FileDescriptorProto.Builder file = file();
        var root = file.getMessageTypeBuilder(0);
        root.getFieldBuilder(2).getOptionsBuilder().setDebugRedact(true);
        root.getFieldBuilder(3).setOptions(option(76569463));
        root.getFieldBuilder(4).setOptions(option(61008053));
        root.getFieldBuilder(6).getOptionsBuilder().setDebugRedact(true);

        Schema plain = schema(file).build();
        Schema marked =
                schema(file).markedSecrets().secret("t.Root.keys", false).build();

        assertThat(plain.tree().required()).isEmpty();
        assertThat(plain.plainSensitiveFields()).hasSize(4).contains(entry("t.Root.token", ""));
        assertThat(marked.secretFields()).containsExactly("t.Root.headers", "t.Root.token");
        assertThat(marked.plainSensitiveFields()).containsOnlyKeys("t.Root.keys", "t.Root.pin");
        assertThat(marked.plainSensitiveFields().get("t.Root.pin")).contains("int32");
    }

    @Test
    void aSchemaThatHasLostItsMarksAndItsKeyHasItsFormerBytes() {
        Schema plain = schema(file()).build();
        Schema sealed = plain.toBuilder().secret("t.Root.token").sealWith("one").build();

        Schema again = sealed.upgradedTo(
                plain.toBuilder().secret("t.Root.token", false).sealWith("").build());

        assertThat(again.tree().storedBody()).isEqualTo(plain.tree().storedBody());
    }

    @Test
    void aKeyIsOneWord() {
        assertThatThrownBy(schema(file()).sealWith("{\"key\":1}")::build)
                .hasMessageContaining("t.Root: its sealing_key is not a public key");
    }
}

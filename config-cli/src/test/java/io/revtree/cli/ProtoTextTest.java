package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.TextFormat;
import io.revtree.Schema;
import io.revtree.cli.proto.Protoc;
import io.revtree.cli.proto.SchemaFolder;
import io.revtree.cli.proto.SchemaSources;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.service.proto.SchemaText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stored files as .proto text, which compiles to the same files. */
class ProtoTextTest {

    private static final String PROTO2 = """
            syntax = "proto2";
            package lab.google;
            import public "google/protobuf/any.proto";
            import "google/protobuf/descriptor.proto";
            import "revtree/merge.proto";
            import "revtree/options.proto";
            option java_package = "lab.x";
            option optimize_for = CODE_SIZE;
            option (team) = "net";
            extend .google.protobuf.FileOptions { optional string team = 50001; }
            extend .google.protobuf.FieldOptions { repeated sint32 limits = 50002; optional double half = 50003; }
            enum Mode { option allow_alias = true; OFF = 0; NONE = 0 [deprecated = true]; LOW = -5; reserved 3, 7 to max; reserved "X"; }
            message Root {
              option (revtree.merge) = ATOMIC;
              required string name = 1 [default = "a \\"b\\"\\n\\\\ \\303\\274", json_name = "titel"];
              optional bytes raw = 2 [default = "\\000\\"\\377"];
              optional float much = 3 [default = inf];
              optional Mode mode = 4 [default = LOW];
              repeated int32 numbers = 5 [packed = true, (limits) = -3, (limits) = 4, (half) = 0.5];
              map<string, .google.protobuf.Any> plugins = 6;
              repeated group Entry = 7 { optional int32 id = 1; optional group Inner = 2 { optional bool on = 1; } }
              repeated Item items = 8 [(revtree.child_node) = {key: "id"}];
              optional Item only = 9 [(revtree.child_node) = {}, (revtree.access) = READ_ONLY];
              oneof choice { Item one = 10; int64 two = 11 [jstype = JS_STRING]; }
              optional Nested.Mode inner = 12;
              reserved 20, 22 to 25, 1000 to max;
              reserved "old", "older";
              extensions 100 to 199, 210;
              extensions 300 [declaration = {number: 300, full_name: ".lab.google.x", type: ".lab.google.Item"}];
              message Nested { enum Mode { A = 0; } optional .lab.google.Mode mode = 1; extend Root { optional int32 deep = 101; } }
            }
            message Item { option deprecated = true; optional string id = 1; optional Root Root = 2; }
            extend Root { optional Item track = 100; repeated group Stop = 102 { optional string at = 1; } }
            service Control {
              option deprecated = true;
              rpc Get(Item) returns (stream Root) { option idempotency_level = NO_SIDE_EFFECTS; }
              rpc Put(stream Item) returns (Item);
            }
            """;

    private static final String PROTO3 = """
            syntax = "proto3";
            import "google/protobuf/timestamp.proto";
            message Root {
              optional int32 level = 1;
              google.protobuf.Timestamp made = 2;
              oneof address { string mac = 3; string ip = 4; }
              message Before {}
              map<int32, Kind> kinds = 5 [deprecated = true];
              repeated int32 plain = 6 [packed = false];
              Kind kind = 7;
              message After {}
            }
            enum Kind { UNKNOWN = 0; ONE = 1; }
            """;

    private static final String EDITION = """
            edition = "2023";
            package lab;
            import "google/protobuf/go_features.proto";
            import "google/protobuf/java_features.proto";
            option features.(pb.go).api_level = API_OPAQUE;
            option features.field_presence = IMPLICIT;
            message Root {
              string name = 1 [features.field_presence = LEGACY_REQUIRED];
              Root child = 2 [features.message_encoding = DELIMITED];
              map<string, string> texts = 3 [features.utf8_validation = NONE];
              bool on = 4 [features = {field_presence: EXPLICIT}];
              reserved old, older;
            }
            enum Mode { option features.enum_type = CLOSED; ON = 1; }
            """;

    private static final String EDITION_2024 = """
            edition = "2024";
            package lab;
            import option "google/protobuf/cpp_features.proto";
            option features.(pb.cpp).enum_name_uses_string_view = false;
            export message Root { string name = 1; local enum Inner { NONE = 0; } }
            local message Other { Root root = 1; }
            """;

    @TempDir
    private Path folder;

    private final SchemaSources files = new SchemaSources(new Protoc(Map.of()));

    private FileDescriptorSet stored(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("a.proto"), text);
        FileDescriptorSet set = files.read(List.of(file), List.of());
        FileDescriptorProto own = set.getFileList().stream()
                .filter(each -> each.getName().equals("a.proto"))
                .findFirst()
                .orElseThrow();
        String root = own.getPackage().isEmpty() ? "Root" : own.getPackage() + ".Root";
        return Schema.of(set, root).files();
    }

    private String text(FileDescriptorSet stored) {
        return SchemaText.joined(
                new SchemaText(stored, files.readStandard(SchemaText.FEATURE_FILES)).of(List.of("a.proto")));
    }

    @ParameterizedTest
    @ValueSource(strings = {PROTO2, PROTO3, EDITION, EDITION_2024})
    @Tag("ci")
    void theTextGivesTheSameFilesAgain(String source) throws IOException {
        FileDescriptorSet stored = stored(source);
        String text = text(stored);
        assertThat(stored(text)).as(text).isEqualTo(stored);
        assertThat(text(stored(text))).isEqualTo(text);
    }

    @Test
    void theExampleSchemaReadsAsItWasWritten() throws IOException {
        FileDescriptorSet stored =
                stored(CommandLineRun.resource("/access/network.proto").replace("message Network", "message Root"));
        assertThat(text(stored))
                .contains("(revtree.child_node) = {key: \"id\"}")
                .doesNotContain("extend", "descriptor.proto");
        assertThat(stored(text(stored))).isEqualTo(stored);
    }

    @Test
    void relativeNamesOfTypesStayAsTheyAre() throws IOException {
        FileDescriptorSet stored = stored(PROTO3);
        String relative = stored.toString().replaceAll("type_name: \"\\.(Root\\.)?", "type_name: \"");

        String text = text(Schema.of(TextFormat.parse(relative, FileDescriptorSet.class), "Root")
                .files());

        assertThat(stored(text)).as(text).isEqualTo(stored);
    }

    @Test
    void anOptionThatNoTextCanExpressIsRefused() throws IOException {
        FileDescriptorSet stored = stored("""
                syntax = "proto2";
                import "google/protobuf/descriptor.proto";
                extend google.protobuf.FieldOptions { optional group Rule = 50001 { optional int32 max = 1; } }
                message Root { optional string name = 1 [(rule) = {max: 3}]; }
                """);
        assertThatThrownBy(() -> text(stored))
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageContainingAll("a.proto", "FieldOptions 50001", "descriptor set");
        assertThat(SchemaFolder.texts(files, Schema.of(stored, "Root")).get("descriptor-set.txtpb"))
                .contains("name: \"Root\"");
    }
}

package io.revtree.cli.proto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.cli.terminal.CommandFault;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests for reading .proto files and descriptor sets. */
@Tag("ci")
class ProtoFilesTest {

    @TempDir
    private Path folder;

    private final SchemaSources files = new SchemaSources(new Protoc(Map.of()));

    @Test
    void theJarContainsACompiler() throws IOException {
        FileDescriptorSet set = read(write("a.proto", "message Root { string name = 1; }"));
        assertThat(set.getFileList()).extracting(FileDescriptorProto::getName).containsExactly("a.proto");
    }

    @Test
    void standardImportsAndAnnotationsAreFoundWithoutAnOption() throws IOException {
        FileDescriptorSet set = read(write("a.proto", """
                import "google/protobuf/any.proto";
                import "google/protobuf/timestamp.proto";
                import "google/protobuf/wrappers.proto";
                import "revtree/options.proto";
                message Root {
                  google.protobuf.Any any = 1;
                  google.protobuf.Timestamp time = 2;
                  google.protobuf.StringValue text = 3;
                  repeated Item items = 4 [(revtree.child_node) = {key: "id"}];
                }
                message Item { string id = 1; }
                """));
        assertThat(set.getFileList())
                .extracting(FileDescriptorProto::getName)
                .contains("google/protobuf/any.proto", "revtree/options.proto", "google/protobuf/descriptor.proto")
                .endsWith("a.proto");
        assertThat(field(set, "a.proto", "items")
                        .getOptions()
                        .getUnknownFields()
                        .hasField(7761772))
                .isTrue();
    }

    @Test
    void annotationsOfAnotherPackageAreKept() throws IOException {
        write("voltha_like/meta.proto", """
                package voltha;
                import "google/protobuf/descriptor.proto";
                message ChildNode { string key = 1; }
                enum Access { CONFIG = 0; READ_ONLY = 1; REAL_TIME = 2; }
                extend google.protobuf.FieldOptions {
                  ChildNode child_node = 7761772;
                  Access access = 7761773;
                }
                """);
        Path main = write("voltha_like/main.proto", """
                package voltha;
                import "voltha_like/meta.proto";
                message Root {
                  repeated Root items = 1 [(child_node) = {key: "id"}];
                  string id = 2 [(access) = READ_ONLY];
                }
                """);
        FileDescriptorSet set = files.read(List.of(main), List.of(folder));
        assertThat(field(set, "voltha_like/main.proto", "items")
                        .getOptions()
                        .getUnknownFields()
                        .getField(7761772)
                        .getLengthDelimitedList())
                .singleElement()
                .satisfies(bytes -> assertThat(bytes.toStringUtf8()).endsWith("id"));
        assertThat(field(set, "voltha_like/main.proto", "id")
                        .getOptions()
                        .getUnknownFields()
                        .getField(7761773)
                        .getVarintList())
                .containsExactly(1L);
    }

    @Test
    void optionalFieldsOneofsAndMapsAreKept() throws IOException {
        FileDescriptorSet set = read(write("a.proto", """
                message Root {
                  optional int32 level = 1;
                  oneof address { string mac = 2; string ip = 3; }
                  map<string, Root> named = 4;
                }
                """));
        DescriptorProto root = set.getFile(0).getMessageType(0);
        assertThat(root.getField(0).getProto3Optional()).isTrue();
        assertThat(root.getOneofDecl(0).getName()).isEqualTo("address");
        assertThat(root.getNestedType(0).getOptions().getMapEntry()).isTrue();
    }

    @Test
    void anErrorMessageHasFileAndLine() throws IOException {
        Path file = write("a.proto", "message Root {\n  strin name = 1;\n}\n");
        assertThatThrownBy(() -> read(file))
                .isInstanceOf(CommandFault.class)
                .hasMessageContaining("a.proto:3:3: \"strin\" is not defined");
    }

    @Test
    void theErrorMessageNamesAMissingImport() throws IOException {
        Path file = write("a.proto", "import \"other/b.proto\";\nmessage Root {}\n");
        assertThatThrownBy(() -> read(file))
                .isInstanceOf(CommandFault.class)
                .hasMessageContaining("a.proto:2: other/b.proto is not found; --include names")
                .hasMessageNotContaining("\n");
    }

    @Test
    void sourcesAndDescriptorSetsCanBeMixed() throws IOException {
        Path source = write("a.proto", "message A {}");
        Path set = folder.resolve("b.desc");
        Files.write(
                set,
                FileDescriptorSet.newBuilder()
                        .addFile(FileDescriptorProto.newBuilder().setName("b.proto"))
                        .build()
                        .toByteArray());
        assertThat(files.read(List.of(set, source), List.of()).getFileList())
                .extracting(FileDescriptorProto::getName)
                .containsExactly("b.proto", "a.proto");
    }

    @Test
    void aFileThatIsNotADescriptorSetIsRefused() throws IOException {
        Path file = Files.writeString(folder.resolve("a.desc"), "hello");
        assertThatThrownBy(() -> read(file))
                .isInstanceOf(CommandFault.class)
                .hasMessageContaining("neither a .proto file nor a FileDescriptorSet");
    }

    @Test
    void anEmptyDescriptorSetIsRefused() throws IOException {
        Path file = Files.writeString(folder.resolve("a.desc"), "");
        assertThatThrownBy(() -> read(file)).isInstanceOf(CommandFault.class).hasMessageContaining("has no file in it");
    }

    @Test
    void theErrorMessageNamesAMissingFile() {
        assertThatThrownBy(() -> read(folder.resolve("absent.proto")))
                .isInstanceOf(CommandFault.class)
                .hasMessageContaining("absent.proto: there is no such file");
    }

    @Test
    void theVariableSelectsTheCompiler() throws IOException {
        Path file = write("a.proto", "message Root {}");
        SchemaSources named = new SchemaSources(new Protoc(Map.of("REVTREE_PROTOC", "/absent/protoc")));
        assertThatThrownBy(() -> named.read(List.of(file), List.of()))
                .isInstanceOf(CommandFault.class)
                .hasMessageContaining("/absent/protoc")
                .hasMessageContaining("set REVTREE_PROTOC");
    }

    @Test
    void platformNamesAreThoseOfTheCompilersArtifacts() {
        assertThat(Protoc.platform("Linux", "amd64")).isEqualTo("linux-x86_64");
        assertThat(Protoc.platform("Linux", "aarch64")).isEqualTo("linux-aarch_64");
        assertThat(Protoc.platform("Mac OS X", "aarch64")).isEqualTo("osx-aarch_64");
        assertThat(Protoc.platform("Windows 11", "amd64")).isEqualTo("windows-x86_64");
    }

    @Test
    void protosThatShipWithTheCompilerAreFound() throws IOException {
        FileDescriptorSet set = read(Files.writeString(folder.resolve("a.proto"), """
                edition = "2023";
                import "google/protobuf/compiler/plugin.proto";
                import "google/protobuf/cpp_features.proto";
                import "google/protobuf/go_features.proto";
                import "google/protobuf/java_features.proto";
                import "google/protobuf/json_enumvalue_options.proto";
                import "google/protobuf/json_options.proto";
                option features.(pb.go).api_level = API_OPAQUE;
                message Root {
                  string name = 1 [features.(pb.cpp).string_type = CORD];
                  google.protobuf.compiler.Version version = 2;
                }
                """));
        assertThat(names(set)).contains("google/protobuf/compiler/plugin.proto").endsWith("a.proto");
    }

    @Test
    void theOrderOfFilesDoesNotMatter() throws IOException {
        Path port = write("api/types/port.proto", "package t; message Port { int32 no = 1; }");
        Path device = write(
                "api/device.proto",
                "package t; import \"types/port.proto\"; message Device { repeated Port ports = 1; }");
        FileDescriptorSet set = files.read(List.of(port, device), List.of());
        assertThat(names(set)).containsExactly("types/port.proto", "device.proto");
        assertThat(files.read(List.of(device, port), List.of())).isEqualTo(set);
    }

    @Test
    void givenFilesFindEachOtherWhereverTheirImportsStart() throws IOException {
        Path port = write("protos/net/port.proto", "package t; message Port { int32 no = 1; }");
        Path device = write(
                "protos/net/device.proto", "package t; import \"net/port.proto\"; message Device { Port p = 1; }");
        assertThat(names(files.read(List.of(device, port), List.of())))
                .containsExactly("net/port.proto", "device.proto");
    }

    @Test
    void theSpellingOfPathsDoesNotMatter() throws IOException {
        Path file = write("protos/net/a.proto", "message Root {}");
        Path here = Path.of("").toAbsolutePath();
        Path relative = here.relativize(folder.resolve("protos"));
        for (Path include : List.of(folder.resolve("protos"), relative, folder.resolve("protos/../protos"))) {
            for (Path given : List.of(
                    file,
                    relative.resolve("net/a.proto"),
                    file.resolveSibling("../net/a.proto"),
                    Path.of("net/a.proto"))) {
                assertThat(names(files.read(List.of(given), List.of(include))))
                        .as("%s in %s", given, include)
                        .containsExactly("net/a.proto");
            }
        }
    }

    @Test
    void foldersCanHaveAnyName() throws IOException {
        for (String name : List.of("@scope", "c:d", "-x", "with space", "süd")) {
            Path file = write(name + "/a.proto", "import \"b.proto\"; message Root { B b = 1; }");
            write(name + "/b.proto", "message B {}");
            assertThat(names(files.read(List.of(file), List.of(folder.resolve(name)))))
                    .as(name)
                    .containsExactly("b.proto", "a.proto");
            assertThat(names(read(file))).as(name).containsExactly("b.proto", "a.proto");
        }
    }

    @Test
    void twoFilesCanHaveOneName() throws IOException {
        Path one = write("x/types.proto", "package x; message Port {}");
        Path other = write("y/types.proto", "package y; message Port {}");
        Path user = write("y/user.proto", "package y; import \"types.proto\"; message User { Port port = 1; }");
        FileDescriptorSet set = files.read(List.of(one, other, user), List.of());
        assertThat(set.getFileList())
                .extracting(FileDescriptorProto::getPackage)
                .containsExactlyInAnyOrder("x", "y", "y");
        assertThat(field(set, "user.proto", "port").getTypeName()).isEqualTo(".y.Port");
    }

    @Test
    void copiesOfAFileAreOneFile() throws IOException {
        Path one = write("x/types.proto", "package x; message Port {}");
        Path copy = write("y/types.proto", "package x; message Port {}");
        Path vendored = write("third_party/google/protobuf/any.proto", "package google.protobuf; message Any {}");
        Path user =
                write("a.proto", "import \"google/protobuf/any.proto\"; message A { google.protobuf.Any any = 1; }");
        FileDescriptorSet set = files.read(List.of(copy, one, vendored, user), List.of());
        assertThat(names(set)).hasSize(3).contains("google/protobuf/any.proto", "a.proto");
    }

    @Test
    void sourcesCanImportFilesOfDescriptorSets() throws IOException {
        Path set = compiled("types.desc", write("lib/types.proto", "package t; message Port {}"));
        Path user = write("a.proto", "import \"types.proto\"; message A { t.Port port = 1; }");
        assertThat(names(files.read(List.of(user, set), List.of()))).containsExactly("types.proto", "a.proto");
    }

    @Test
    void descriptorSetsOfSeveralReleasesCanBeMixed() throws IOException {
        Path user = write(
                "a.proto",
                "import \"google/protobuf/timestamp.proto\"; message A { google.protobuf.Timestamp t = 1; }");
        FileDescriptorSet.Builder older = read(user).toBuilder();
        older.getFileBuilderList().forEach(file -> {
            file.getOptionsBuilder().setGoPackage("github.com/golang/protobuf/ptypes/" + file.getName());
            file.getMessageTypeBuilderList()
                    .forEach(type -> type.getFieldBuilderList().forEach(FieldDescriptorProto.Builder::clearJsonName));
        });
        older.getFileBuilder(1).setName("b.proto").getMessageTypeBuilder(0).setName("B");
        Path set = Files.write(folder.resolve("older.desc"), older.build().toByteArray());
        assertThat(names(files.read(List.of(set, user), List.of())))
                .containsExactlyInAnyOrder("google/protobuf/timestamp.proto", "a.proto", "b.proto");
    }

    @Test
    void positionsAndNotesOfBufMakeNoOtherFile() throws IOException {
        FileDescriptorSet.Builder set = read(write("a.proto", "message A { int32 some_number = 1; }")).toBuilder();
        Path plain = Files.write(folder.resolve("plain.desc"), set.build().toByteArray());
        set.getFileBuilder(0)
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(
                                8042,
                                UnknownFieldSet.Field.newBuilder()
                                        .addLengthDelimited(ByteString.EMPTY)
                                        .build())
                        .build())
                .getSourceCodeInfoBuilder()
                .addLocationBuilder()
                .addSpan(1);
        Path buf = Files.write(folder.resolve("buf.binpb"), set.build().toByteArray());
        assertThat(names(files.read(List.of(plain, buf), List.of()))).containsExactly("a.proto");
        assertThat(read(buf).getFile(0).getUnknownFields().asMap()).isEmpty();
    }

    @Test
    void importsThatADescriptorSetLacksAreAdded() throws IOException {
        FileDescriptorSet set = read(
                write("a.proto", "import \"google/protobuf/any.proto\"; message A { google.protobuf.Any any = 1; }"));
        Path alone = Files.write(
                folder.resolve("alone.desc"),
                FileDescriptorSet.newBuilder().addFile(set.getFile(1)).build().toByteArray());
        assertThat(names(read(alone))).containsExactlyInAnyOrder("google/protobuf/any.proto", "a.proto");
    }

    @Test
    void twoVersionsOfOneFileAreRefusedByTheirPaths() throws IOException {
        Path one = compiled("one.desc", write("x/a.proto", "message A { int32 x = 1; }"));
        Path other = compiled("other.desc", write("y/a.proto", "message A { int32 y = 1; }"));
        assertThatThrownBy(() -> files.read(List.of(other, one), List.of()))
                .isInstanceOf(CommandFault.class)
                .hasMessageContainingAll("a.proto is in ", "one.desc", "other.desc", "leave one of them out");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkSaysHowAFileIsEncoded(String charset) throws IOException {
        String text = "\uFEFFsyntax = \"proto3\";\r\nmessage Root { string name = 1 [json_name = \"süd\"]; }\r\n";
        Path file = Files.write(folder.resolve("a.proto"), text.getBytes(Charset.forName(charset)));
        assertThat(field(read(file), "a.proto", "name").getJsonName()).isEqualTo("süd");
    }

    @Test
    void allFaultsAreShownByThePathsOfTheUser() throws IOException {
        Path types = write("x/types.proto", "package t;\nmessage A { strin a = 1; }\nmessage B { nt32 b = 1; }");
        assertThatThrownBy(() -> files.read(List.of(types), List.of(folder)))
                .isInstanceOf(CommandFault.class)
                .hasMessageContainingAll(types + ":3:", "\"strin\"", types + ":4:", "\"nt32\"")
                .hasMessageNotContainingAny("more)", "proto_path");
    }

    @Test
    void theFolderThatHasAMissingImportIsNamed() throws IOException {
        write("protos/a/b.proto", "message B {}");
        Path file = write(
                "protos/a/c.proto", "/* import \"no.proto\"; */ import // no\n 'a/b.proto'; message C { B b = 1; }");
        assertThatThrownBy(() -> read(file))
                .isInstanceOf(CommandFault.class)
                .hasMessage("%s:3: a/b.proto is not found; --include %s has it", file, folder.resolve("protos"));
    }

    @Test
    void aMissingFolderForTemporaryFilesIsNamed() throws IOException {
        Path file = write("a.proto", "message Root {}");
        withTemporary(
                folder.resolve("absent"),
                () -> assertThatThrownBy(() -> read(file))
                        .isInstanceOf(CommandFault.class)
                        .hasMessageContainingAll(
                                folder.resolve("absent") + ", does not exist", "-Djava.io.tmpdir=DIR"));
    }

    @Test
    void aFolderForTemporaryFilesThatRunsNothingIsNamed() throws IOException {
        Path mounts = Path.of("/proc/mounts");
        assumeThat(mounts).isReadable();
        Path noexec = Files.readAllLines(mounts).stream()
                .map(line -> line.split(" ", -1))
                .filter(mount -> mount[2].equals("tmpfs") && mount[3].contains("noexec"))
                .map(mount -> Path.of(mount[1]))
                .filter(Files::isWritable)
                .findFirst()
                .orElse(folder);
        assumeThat(noexec).as("a folder that is mounted noexec").isNotEqualTo(folder);
        Path file = write("a.proto", "message Root {}");
        withTemporary(
                noexec,
                () -> assertThatThrownBy(() -> read(file))
                        .isInstanceOf(CommandFault.class)
                        .hasMessageContainingAll(noexec.toString(), "noexec", "-Djava.io.tmpdir=DIR"));
    }

    private static void withTemporary(Path temporary, Runnable test) {
        String before = System.getProperty("java.io.tmpdir");
        System.setProperty("java.io.tmpdir", temporary.toString());
        try {
            test.run();
        } finally {
            System.setProperty("java.io.tmpdir", before);
        }
    }

    private Path compiled(String name, Path source) throws IOException {
        return Files.write(folder.resolve(name), read(source).toByteArray());
    }

    private static List<String> names(FileDescriptorSet set) {
        return set.getFileList().stream()
                .map(FileDescriptorProto::getName)
                .filter(name -> !name.endsWith("/descriptor.proto"))
                .toList();
    }

    private FileDescriptorSet read(Path file) {
        return files.read(List.of(file), List.of());
    }

    private Path write(String name, String body) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "syntax = \"proto3\";\n" + body);
    }

    private static FieldDescriptorProto field(FileDescriptorSet set, String file, String name) {
        return set.getFileList().stream()
                .filter(candidate -> candidate.getName().equals(file))
                .flatMap(candidate -> candidate.getMessageTypeList().stream())
                .flatMap(message -> message.getFieldList().stream())
                .filter(field -> field.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }
}

package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.cli.proto.Protoc;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The printed files of a schema, compiled together by a protoc that has only protobuf's own files besides. */
class SchemaFolderTest {

    private static final String RULES = """
            syntax = "proto2";
            package rules;
            import "google/protobuf/descriptor.proto";
            extend google.protobuf.FieldOptions { optional Rule rule = 50001; repeated int32 levels = 50002; }
            message Rule { optional int32 max = 1; }
            """;

    private static final String ITEM = """
            syntax = "proto3";
            package lab;
            import "rules/rules.proto";
            message Item { string id = 1 [(rules.rule).max = 3, (rules.levels) = 1, (rules.levels) = 2]; }
            """;

    private static final String ROOT = """
            edition = "2024";
            package lab;
            import "google/protobuf/any.proto";
            import "item.proto";
            import "revtree/merge.proto";
            import "revtree/options.proto";
            import "rules/rules.proto";
            message Root {
              option (revtree.merge) = ATOMIC;
              repeated Item items = 1 [(revtree.child_node) = {key: "id"}];
              string name = 2 [(rules.rule).max = 9, (revtree.access) = READ_ONLY, (rules.levels) = 4, (rules.levels) = 5];
              google.protobuf.Any plugin = 3;
            }
            """;

    @TempDir
    private Path folder;

    private CommandLineRun revtree;
    private Path out;

    @BeforeEach
    void prepare() {
        revtree = new CommandLineRun(folder);
        out = folder.resolve("printed");
    }

    private void initWithOptions() {
        revtree.file("in/rules/rules.proto", RULES);
        revtree.file("in/item.proto", ITEM);
        revtree.run("init", "--schema", revtree.file("in/root.proto", ROOT).toString(), "--root", "lab.Root")
                .commit();
    }

    /** Compiles the printed files; returns the warnings. */
    private String compile(List<String> names) throws IOException, InterruptedException {
        for (String name : List.of("any", "descriptor", "duration", "empty", "field_mask", "timestamp")) {
            String file = "google/protobuf/" + name + ".proto";
            revtree.file("standard/" + file, CommandLineRun.resource("/" + file));
        }
        Path protoc = folder.resolve("protoc.exe");
        String platform = Protoc.platform(System.getProperty("os.name"), System.getProperty("os.arch"));
        try (InputStream carried = Protoc.class.getResourceAsStream("/io/revtree/cli/protoc/" + platform + ".exe")) {
            Files.copy(carried, protoc);
        }
        assertThat(protoc.toFile().setExecutable(true)).isTrue();
        List<String> command = new ArrayList<>(
                List.of(protoc.toString(), "-Iprinted", "-Istandard", "--include_imports", "-oagain.desc"));
        command.addAll(names);
        ProgramRun run = ProgramRun.of(folder, command, Map.of());
        assertThat(run.code()).as(run.err()).isZero();
        return run.err();
    }

    private void assertCompiledSchemaIsTheStoredOne() throws IOException {
        String again = "rocksdb:" + folder.resolve("again");
        revtree.run("init", "--schema", folder.resolve("again.desc").toString(), "--root", "lab.Root", "--store", again)
                .commit();
        assertThat(stored(again)).isEqualTo(stored("rocksdb:" + revtree.store()));
    }

    private FileDescriptorSet stored(String url) throws IOException {
        Path set = folder.resolve("stored.desc");
        revtree.run("schema", "--descriptor-set", set.toString(), "--store", url)
                .succeeds();
        return FileDescriptorSet.parseFrom(Files.readAllBytes(set));
    }

    @Test
    void filesThatArePrintedOneByOneCompileToTheSameSchema() throws Exception {
        initWithOptions();
        for (String name : List.of(
                "root.proto", "item.proto", "rules/rules.proto", "revtree/options.proto", "revtree/merge.proto")) {
            revtree.file(
                    "printed/" + name, revtree.run("schema", name).succeeds().out());
        }
        compile(List.of("root.proto"));
        assertCompiledSchemaIsTheStoredOne();
    }

    @Test
    void aFolderCompilesToTheSameSchemaAndDeclaresEachOptionOnce() throws Exception {
        initWithOptions();
        List<String> names = revtree.run("schema", "--dir", out.toString()).lines();
        assertThat(names)
                .containsExactlyInAnyOrder(
                        "root.proto",
                        "item.proto",
                        "rules/rules.proto",
                        "revtree/options.proto",
                        "revtree/merge.proto");
        assertThat(compile(names)).isEmpty();
        assertCompiledSchemaIsTheStoredOne();
    }

    @Test
    void theAnnotationsOfNamedChildrenAndTheServiceComeWithTheirFiles() throws Exception {
        Path plain = revtree.file("plain.proto", "syntax = 'proto3'; message Root { Root next = 1; }");
        revtree.run("init", "--schema", plain.toString(), "--root", "Root", "--child", "Root.next")
                .commit();
        List<String> names =
                revtree.run("schema", "--dir", out.toString(), "--with-service").lines();
        assertThat(names).containsExactly("plain.proto", "revtree/options.proto", "revtree/v1/tree.proto");
        assertThat(compile(names)).isEmpty();
        assertThat(revtree.run("schema", "--all").out()).contains("extend google.protobuf.FieldOptions");
        revtree.run("schema", "revtree/options.proto").succeeds();

        revtree.run("schema", "--with-service").fails(2, "--dir");
        revtree.run("schema", "--dir", out.toString(), "plain.proto").fails(2, "--dir");
        revtree.run("schema", "--dir", plain.toString()).fails(1, "cannot be written");
    }

    @Test
    void itsOwnFilesAreReplacedAndSourcesAreNot() {
        String source = "syntax = 'proto3'; message Root {} // why";
        Path plain = revtree.file("sources/plain.proto", source);
        revtree.run("init", "--schema", plain.toString(), "--root", "Root").commit();

        revtree.run("schema", "--dir", out.toString()).succeeds();
        revtree.run("schema", "--dir", out.toString()).succeeds();
        revtree.run("schema", "--dir", folder.resolve("sources").toString()).fails(1, "plain.proto", "another folder");
        assertThat(plain).hasContent(source);
    }

    @Test
    void aFileWhoseNameLeavesTheFolderIsRefused() throws IOException {
        FileDescriptorSet.Builder set = FileDescriptorSet.newBuilder();
        set.addFileBuilder().setName("../outside.proto").addMessageTypeBuilder().setName("Root");
        Path file = Files.write(folder.resolve("odd.desc"), set.build().toByteArray());
        revtree.run("init", "--schema", file.toString(), "--root", "Root").commit();
        revtree.run("schema", "--dir", out.toString()).fails(1, "../outside.proto", "--descriptor-set");
        assertThat(folder.resolve("outside.proto")).doesNotExist();
    }
}

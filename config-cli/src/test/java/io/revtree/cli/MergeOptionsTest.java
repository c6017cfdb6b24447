package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.VersionOne;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deep merges and merge keys, as {@code init} and {@code schema} declare and print them. */
class MergeOptionsTest {

    private static final String RULES = "import \"revtree/rules.proto\";";
    private static final String PLUGIN =
            "message Host { repeated Route routes = 1; } message Route { string name = 1; int32 id = 2; }";

    @TempDir
    private Path folder;

    private CommandLineRun revtree;

    @BeforeEach
    void nothingYet() {
        revtree = new CommandLineRun(folder);
    }

    private String proto(String name, String... lines) {
        return revtree.file(name, "syntax = \"proto3\";\npackage lab;\n" + String.join("\n", lines) + "\n")
                .toString();
    }

    /** Returns an init whose lists are in a file that the root's does not import. */
    private String[] init(String... options) {
        String root = proto("root.proto", "message Root { string name = 1; }");
        List<String> command = List.of("init", "--root", "lab.Root", "--schema", root, proto("host.proto", PLUGIN));
        return Stream.concat(command.stream(), Stream.of(options)).toArray(String[]::new);
    }

    @Test
    void optionsArePrintedKeptByANewerVersionAndSwitchedOff() {
        revtree.run(init("--deep-merge", "--merge-key", "lab.Host.routes=name")).commit();

        String newer = proto("v2/root.proto", "message Root { string name = 1; int32 n = 2; }");
        assertThat(revtree.run("schema", "--schema", newer, proto("v2/host.proto", PLUGIN))
                        .succeeds()
                        .out())
                .doesNotContain("merge");
        assertThat(revtree.run("schema").succeeds().out())
                .contains(RULES, "option (revtree.deep_merge) = true;", "//   lab.Host.routes=name");
        assertThat(revtree.run("schema", "host.proto").succeeds().out()).contains("[(revtree.merge_key) = \"name\"]");

        assertThat(revtree.run("schema", "--no-deep-merge", "--merge-key", "lab.Host.routes=")
                        .succeeds()
                        .out())
                .contains("deep merges are off; were on", "merge key is none; was name");
        assertThat(revtree.run("schema", "--all").succeeds().out()).doesNotContain("revtree");
    }

    @Test
    void switchingOnAsTheManualShowsNeedsAnUpgradeAndWarnsOfOlderPrograms() throws IOException {
        revtree.run(init()).commit();
        try (KvStore store = KvStores.open("rocksdb:" + revtree.store())) {
            VersionOne.mark(store);
        }
        assertThat(revtree.run("schema", "--merge-key", "lab.Host.routes=id", "--dry-run")
                        .err())
                .contains("no effect while deep merges are off");
        assertThat(revtree.run("schema", "--deep-merge").err()).contains("run revtree upgrade");
        assertThat(revtree.run("upgrade").code()).isZero();
        List<String> example = Files.readAllLines(Path.of("../docs/reference/nested.md")).stream()
                .dropWhile(line -> !line.startsWith("revtree schema --deep-merge"))
                .takeWhile(line -> !line.equals("```"))
                .toList();

        var dryRun = revtree.run(example.get(0).substring("revtree ".length()).split(" ", -1));

        assertThat(dryRun.err()).doesNotContain("locks-out-programs");
        assertThat(dryRun.out().lines()).containsExactlyElementsOf(example.subList(1, example.size()));
        assertThat(revtree.run("schema").succeeds().out()).doesNotContain("deep_merge");
    }

    @Test
    void annotationsNeedNoIncludeAndTheirPrintedFormIsTheSameSchema() {
        String root = proto(
                "root.proto",
                RULES,
                "message Root { option (revtree.deep_merge) = true; string name = 1;",
                "  repeated Root parts = 2 [(revtree.merge_key) = \"name\"]; }");
        revtree.run("init", "--root", "lab.Root", "--schema", root).commit();

        String printed = revtree.file(
                        "out/root.proto", revtree.run("schema").succeeds().out())
                .toString();

        revtree.run("schema", "--schema", printed).isNote("nothing changed");
    }

    @Test
    void wrongDeclarationsAreRefused() {
        String root =
                proto("wrong.proto", RULES, "message Root {} message Part { option (revtree.deep_merge) = true; }");

        assertThat(revtree.run("init", "--root", "lab.Root", "--schema", root).err())
                .contains("lab.Part: deep_merge applies to the whole tree; move it to the root message, lab.Root");
        assertThat(revtree.run("schema", "--merge-key", "routes").err()).contains("form pkg.Message.field=key");
        assertThat(revtree.run("schema", "--merge-key", "a.B.c=d", "--merge-key", "a.B.c=e")
                        .err())
                .contains("two keys");
        assertThat(revtree.run("schema", "--deep-merge", "--no-deep-merge").err())
                .contains("contradict each other");
    }
}

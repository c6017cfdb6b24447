package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.CommandLineRun.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The folders that a tree remembers, as the shell shows them. */
class FoldersCommandTest {

    @Test
    void aFolderIsListedNamedAfterAMarkingAndForgottenAsTheManualShows(@TempDir Path folder) throws IOException {
        CommandLineRun revtree = new CommandLineRun(folder).init();
        String config = folder.resolve("config").toString();
        String key = folder.resolve("key").toString();
        revtree.run("export", "--dir", config, "--split", "/devices/*").succeeds();
        assertThat(revtree.run("folders").succeeds().out()).matches("config\t[0-9a-f]{12}\texported\\R");

        revtree.file("config/devices/new.yaml", "snmp_community: public\n");
        assertThat(revtree.run("apply", config).err()).contains("/devices/new snmp_community", "[unmarked-secret]");
        assertThat(revtree.run("keygen", key).code()).isZero();
        Result marked = revtree.run("schema", "--secret", "access.Device.snmp_community", "--seal-with", key);
        assertThat(marked.err())
                .contains("those of the folder config, may have the secrets as they were; export them again");

        String head = marked.out().lines().reduce("", (first, last) -> last);

        List<String> printed = Files.readAllLines(Path.of("../docs/reference/files.md")).stream()
                .filter(line -> line.startsWith("revtree folders"))
                .map(line -> revtree.run(ShownCommand.arguments(line))
                        .succeeds()
                        .out()
                        .strip())
                .toList();
        assertThat(printed)
                .containsExactly("config\t" + head.substring(0, 12) + "\tapplied to main", "forgot the folder config");
        assertThat(revtree.run("folders").succeeds().out()).isEmpty();
        assertThat(revtree.run("folders", "--forget", "config").err()).contains("there is no folder 'config'");
    }

    @Test
    void anExportThroughAServerKeepsItsCommitUnlessTheTokenOnlyReads(@TempDir Path folder) throws IOException {
        try (ServedTree served = new ServedTree(folder, "main")) {
            served.client()
                    .run("export", "--dir", folder.resolve("kept").toString(), "--split", "/devices/*")
                    .succeeds();
            Result ofReader = served.client()
                    .with("REVTREE_TOKEN", served.reader())
                    .run("export", "--dir", folder.resolve("read").toString(), "--split", "/devices/*");

            assertThat(ofReader.code()).isZero();
            assertThat(ofReader.err()).contains("a prune before the first apply can drop the exported commit");
            assertThat(served.direct().run("folders").succeeds().out()).matches("kept\t[0-9a-f]{12}\texported\\R");
        }
    }

    @Test
    @Tag("ci")
    void aBaseWithDriftSurvivesTheRenamingOfAField(@TempDir Path folder) {
        String proto = """
                syntax = "proto3";
                import "revtree/options.proto";
                message Root { repeated Site %s = 1 [(revtree.child_node) = {key: "name"}]; }
                message Site { string name = 1; int32 x = 2; int32 y = 3; }
                """;
        CommandLineRun revtree = new CommandLineRun(folder);
        String schema = folder.resolve("root.proto").toString();
        revtree.file("root.proto", proto.formatted("sites"));
        assertThat(revtree.run("init", "--schema", schema, "--root", "Root").code())
                .isZero();
        revtree.file("old/revtree.yaml", "name: config\npatterns: ['/sites/*']\n");
        revtree.file("old/sites/a.yaml", "x: 1\n");
        revtree.run("apply", folder.resolve("old").toString()).commit();
        revtree.run("set", "/sites/a", "x=9").commit();
        revtree.file("old/sites/a.yaml", "x: 1\ny: 2\n");
        assertThat(revtree.run("apply", folder.resolve("old").toString()).code())
                .isZero();

        revtree.file("root.proto", proto.formatted("places"));
        assertThat(revtree.run("schema", "--schema", schema).code()).isZero();
        revtree.file("new/revtree.yaml", "name: config\npatterns: ['/places/*']\n");
        revtree.file("new/places/a.yaml", "x: 1\ny: 3\n");

        assertThat(revtree.run("plan", folder.resolve("new").toString()).out())
                .contains("/places/a y: 2 -> 3", "/places/a x: 1 -> 9", "1 to change, 0 to remove; 1 node with drift");
    }
}

package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for edit. The editor is a shell script that saves what it is shown. */
class EditTest {

    private static final String OLT = "/devices/olt-1";

    @TempDir
    private Path folder;

    private CommandLineRun revtree;

    @BeforeEach
    void createTree() throws IOException {
        revtree = new CommandLineRun(folder).initSmall();
        revtree.with("TMPDIR", Files.createDirectories(folder.resolve("tmp")).toString());
    }

    /** Sets an editor that runs one shell command each time it is opened, with the file as {@code $1}. */
    private void editor(String... commands) throws IOException {
        Path shown = folder.resolve("shown");
        StringBuilder script = new StringBuilder("n=$(ls '" + shown + "' | wc -l)\ncp \"$1\" '" + shown + "'/$n\n");
        for (int i = 0; i < commands.length; i++) {
            script.append("[ $n != %d ] || { %s; }\n".formatted(i, commands[i]));
        }
        if (Files.exists(shown)) {
            for (int i = 0; Files.deleteIfExists(shown.resolve(String.valueOf(i))); i++) {}
        }
        Files.createDirectories(shown);
        revtree.with("EDITOR", "sh '" + revtree.file("editor.sh", script.toString()) + "'");
    }

    /** Returns the lines that the editor was shown at one of its calls. */
    private List<String> shown(int call) throws IOException {
        return Files.readAllLines(folder.resolve("shown/" + call));
    }

    /** Returns the files that commands have left for the user. */
    private List<String> left() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("tmp"))) {
            return files.map(Path::toString).toList();
        }
    }

    private static String vlan(int vlan) {
        return "sed -i 's/\"vlan\": .*,/\"vlan\": " + vlan + ",/' \"$1\"";
    }

    @Test
    void theChangesBecomeOneCommit() throws IOException {
        editor("sed -i 's/\"vlan\": 5/\"vlan\": 6/; s/\"label\": \"b\"/\"label\": \"c\"/' \"$1\"");
        String id = revtree.run("edit", OLT, "-m", "by hand", "--author", "eve").commit();
        revtree.run("diff", "main~1", "main")
                .prints("~ /devices/olt-1 vlan: 5 -> 6", "~ /devices/olt-1/ports/10 label: \"b\" -> \"c\"");
        assertThat(revtree.run("log", "-n", "1").lines().get(0))
                .startsWith(id.substring(0, 12))
                .endsWith("\teve\tby hand");
        assertThat(left()).isEmpty();
    }

    @Test
    void anUnchangedOrEmptyFileCommitsNothing() throws IOException {
        for (String command : List.of("true", ": > \"$1\"", "rm \"$1\"")) {
            editor(command);
            revtree.run("edit", OLT).isNote("nothing changed");
            assertThat(left()).as(command).isEmpty();
        }
        assertThat(revtree.run("log").lines()).hasSize(2);
    }

    @Test
    void aFaultIsShownOnTopAndTheEditorOpensAgain() throws IOException {
        revtree.onTerminal();
        editor(
                "sed -i 's/\"vlan\": 5,/\"vlan\": five,/' \"$1\"",
                "sed -i 's/five/6/; s/olt-1/olt-9/' \"$1\"",
                vlan(7) + "; sed -i 's/olt-9/olt-1/' \"$1\"");
        revtree.run("edit", OLT).commit();
        int line = shown(1).indexOf("  \"vlan\": five,") + 1;
        assertThat(shown(1).get(0)).startsWith("# NOT COMMITTED: ").contains("line " + line);
        assertThat(shown(2).get(0)).startsWith("# NOT COMMITTED: ").contains("olt-9");
        assertThat(shown(2)).as("each fault replaces the one before").hasSameSizeAs(shown(1));
        assertThat(revtree.run("get", OLT).out()).contains("\"vlan\": 7");
        assertThat(left()).isEmpty();
    }

    @Test
    void aProblemThatTheEditorDoesNotSolveIsTheError() throws IOException {
        revtree.onTerminal();
        String wrong =
                revtree.file("wrong.json", "{\"id\": \"olt-1\", \"vlam\": 6}").toString();
        editor("cp '" + wrong + "' \"$1\"", "cp '" + wrong + "' \"$1\"");
        CommandLineRun.Result same = revtree.run("edit", OLT);
        assertThat(same.code()).isEqualTo(1);
        assertThat(same.err()).contains("vlam", "your text is kept in " + left().get(0));
        Files.delete(Path.of(left().get(0)));
        editor("cp '" + wrong + "' \"$1\"", ": > \"$1\"");
        revtree.run("edit", OLT).fails(1, "vlam");
        assertThat(left()).isEmpty();
    }

    @Test
    void theCommandThatContinuesHasTheStoreAndTheMessage() throws IOException {
        editor(vlan(6));
        String store = "rocksdb:" + revtree.store();
        revtree.with("REVTREE_STORE", "rocksdb:elsewhere");
        assertThat(revtree.run("edit", OLT, "--dry-run", "-m", "by hand", "--store", store)
                        .err())
                .endsWith("revtree edit --resume " + left().get(0) + " -m 'by hand' --store " + store + "\n");
    }

    @Test
    void textThatIsNotCommittedIsKeptAndCanBeResumed() throws IOException {
        editor("sed -i 's/\"vlan\": 5,/\"vlan\": 6/' \"$1\"");
        CommandLineRun.Result refused = revtree.run("edit", OLT);
        String kept = left().get(0);
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).contains("your text is kept in " + kept, "revtree edit --resume " + kept);

        revtree.onTerminal();
        editor("true", "true");
        CommandLineRun.Result givenUp = revtree.run("edit", "--resume", kept);
        assertThat(givenUp.code()).isEqualTo(1);
        assertThat(givenUp.err()).contains(kept, "nothing was committed: the text, line ");
        assertThat(shown(1).get(0)).startsWith("# NOT COMMITTED: ");

        revtree.run("set", OLT, "vendor=other").succeeds();
        editor("sed -i 's/\"vlan\": 6/\"vlan\": 6,/' \"$1\"");
        revtree.run("edit", "--resume", kept).commit();
        revtree.run("diff", "main~2", "main")
                .succeeds()
                .lines()
                .forEach(line -> assertThat(line).contains("/devices/olt-1"));
        assertThat(revtree.run("get", OLT).out()).contains("\"vlan\": 6", "\"vendor\": \"other\"");
        assertThat(left()).isEmpty();
    }

    /** Leaves a file with another VLAN, which was made from the present state. */
    private String editedBefore(int vlan) throws IOException {
        editor(vlan(vlan));
        assertThat(revtree.run("edit", OLT, "--dry-run").code()).isZero();
        return left().get(0);
    }

    @Test
    void aDryRunPrintsTheChangesAndKeepsTheText() throws IOException {
        editor(vlan(6));
        CommandLineRun.Result preview = revtree.run("edit", OLT, "--dry-run");
        assertThat(preview.out()).isEqualTo("~ /devices/olt-1 vlan: 5 -> 6\n");
        assertThat(preview.err()).contains("edit --resume " + left().get(0));
        assertThat(revtree.run("log").lines()).hasSize(2);
        editor("true");
        revtree.run("edit", "--resume", left().get(0)).commit();
        assertThat(revtree.run("get", OLT).out()).contains("\"vlan\": 6");
    }

    @Test
    void conflictsAreShownInPlace() throws IOException {
        String kept = editedBefore(6);
        revtree.run("set", OLT, "vlan=7", "vendor=other").succeeds();
        revtree.onTerminal();
        editor("true", "sed -i '/^<<<<<<</,/^=======/d; /^>>>>>>>/d' \"$1\"");
        revtree.run("edit", "--resume", kept).commit();
        assertThat(shown(1))
                .containsSubsequence(
                        "<<<<<<< main: /devices/olt-1 vlan",
                        "  \"vlan\": 7,",
                        "=======",
                        "  \"vlan\": 6,",
                        ">>>>>>> your edit")
                .contains("  \"vendor\": \"other\",");
        revtree.run("diff", "main~1", "main")
                .prints("\u001b[36m~ /devices/olt-1 vlan\u001b[m: \u001b[31m7\u001b[m -> \u001b[32m6\u001b[m");
    }

    @Test
    void adjacentConflictsAreShownTogether() throws IOException {
        revtree.run("set", OLT, "vendor=old", "model=old").commit();
        editor("sed -i 's/\"old\"/\"mine\"/' \"$1\"");
        assertThat(revtree.run("edit", OLT, "--dry-run").code()).isZero();
        revtree.run("set", OLT, "vendor=", "model=theirs").commit();
        revtree.onTerminal();
        editor("true", "sed -i '/^<<<<<<</,/^=======/d; /^>>>>>>>/d' \"$1\"");
        revtree.run("edit", "--resume", left().get(0)).commit();
        assertThat(shown(1))
                .containsSubsequence(
                        "<<<<<<< main: /devices/olt-1 model, /devices/olt-1 vendor",
                        "  \"model\": \"theirs\",",
                        "=======",
                        "  \"vendor\": \"mine\",",
                        "  \"model\": \"mine\",",
                        ">>>>>>> your edit");
        assertThat(revtree.run("get", OLT).out()).contains("\"vendor\": \"mine\"", "\"model\": \"mine\"");
    }

    @Test
    void yamlIsEditedAndMergedInTheSameWay() throws IOException {
        editor("sed -i 's/^vlan: 5/vlan: 6 # moved/' \"$1\"");
        assertThat(revtree.run("edit", OLT, "--format", "yaml", "--dry-run").out())
                .isEqualTo("~ /devices/olt-1 vlan: 5 -> 6\n");
        assertThat(left()).singleElement().asString().endsWith(".yaml");
        revtree.run("set", OLT, "vlan=7").commit();
        revtree.onTerminal();
        editor("true", "sed -i '/^<<<<<<</,/^=======/d; /^>>>>>>>/d' \"$1\"");
        revtree.run("edit", "--resume", left().get(0)).commit();
        assertThat(shown(1)).containsSubsequence("vlan: 7", "=======", "vlan: 6", ">>>>>>> your edit");
        assertThat(revtree.run("get", OLT).out()).contains("\"vlan\": 6");
    }

    @Test
    void marksOfConflictsCannotBeCommitted() throws IOException {
        String kept = editedBefore(6);
        revtree.run("set", OLT, "vlan=7").succeeds();
        revtree.onTerminal();
        editor("true", "sed -i '/^=======/d' \"$1\"", "true");
        assertThat(revtree.run("edit", "--resume", kept).code()).isEqualTo(1);
        assertThat(shown(2).get(0)).contains("conflict marker", "line ");
        assertThat(revtree.run("get", OLT).out()).contains("\"vlan\": 7");
        assertThat(left()).containsExactly(kept);
    }

    @Test
    void withoutATerminalConflictsArePrintedAndTakeDecidesThem() throws IOException {
        String kept = editedBefore(6);
        revtree.run("set", OLT, "vlan=7").succeeds();
        editor("true");
        revtree.run("edit", "--resume", kept).isConflict("! /devices/olt-1 vlan: base 5, ours 7, theirs 6");
        revtree.run("edit", "--resume", kept, "--take", "theirs").commit();
        assertThat(revtree.run("get", OLT).out()).contains("\"vlan\": 6");
    }

    @Test
    void aTakeThatMissesTheConflictsIsRefusedAndTheTextIsKept() throws IOException {
        String kept = editedBefore(6);
        revtree.run("set", OLT, "vlan=7").succeeds();
        editor("true");
        CommandLineRun.Result refused =
                revtree.run("edit", "--resume", kept, "--take", "ours", "--take", "theirs:/devices/OLT-1");
        assertThat(refused.err()).contains("decides nothing");
        assertThat(left()).containsExactly(kept);
    }

    @Test
    void aNodeThatOthersRemovedIsAConflictToo() throws IOException {
        String kept = editedBefore(6);
        revtree.run("rm", OLT).commit();
        revtree.onTerminal();
        editor("true", "sed -i '/^[<=>]\\{7\\}/d' \"$1\"");
        revtree.run("edit", "--resume", kept).commit();
        assertThat(shown(1)).element(4).isEqualTo("<<<<<<< main: /devices/olt-1");
        assertThat(shown(1)).element(5).isEqualTo("=======");
        assertThat(revtree.run("get", OLT, "--depth", "1").out()).contains("\"vlan\": 6", "\"label\": \"b\"");
    }

    @Test
    void anEditBelowARemovedNodeNeedsADecisionForThatNode() throws IOException {
        editor("sed -i 's/\"label\": \"b\"/\"label\": \"c\"/' \"$1\"");
        assertThat(revtree.run("edit", OLT + "/ports/10", "--dry-run").code()).isZero();
        revtree.run("rm", OLT).commit();
        revtree.onTerminal();
        editor("true");
        CommandLineRun.Result refused = revtree.run("edit", "--resume", left().get(0));
        assertThat(refused.out()).contains("! /devices/olt-1");
        assertThat(refused.err()).contains("--take");
        revtree.run("edit", "--resume", left().get(0), "--take", "theirs").commit();
        assertThat(revtree.run("get", OLT + "/ports/10").out()).contains("\"label\": \"c\"");
    }

    @Test
    void aMissingEditorIsToldAndLeavesNoFile() throws IOException {
        revtree.with("EDITOR", "no-such-editor --wait 2>/dev/null")
                .run("edit", OLT)
                .fails(1, "set EDITOR");
        editor("exit 3");
        revtree.run("edit", OLT).fails(1, "exit code 3", "nothing was committed");
        assertThat(left()).isEmpty();
    }

    @Test
    void theCommandNeedsANodeOrAnEarlierEdit() throws IOException {
        editor(vlan(6));
        revtree.run("edit").fails(2, "PATH", "--resume");
        revtree.run("edit", OLT, "--resume", "x").fails(2, "PATH", "--resume");
        revtree.run("edit", "/devices").fails(1, "/devices is a container", "/devices/KEY");
        revtree.run("edit", "/devices/olt-2").fails(1, "/devices/olt-2");
        revtree.run("edit", "--resume", revtree.file("x.json", "{}").toString()).fails(1, "import");
        revtree.run("branch", "side").prints();
        assertThat(revtree.run("edit", OLT, "--branch", "side", "--dry-run").err())
                .contains(" --branch side\n");
        revtree.run("edit", "--resume", left().get(0)).fails(2, "--branch side");
    }
}

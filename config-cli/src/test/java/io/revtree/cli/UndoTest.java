package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests for undo, and for rm --all. */
@Tag("ci")
class UndoTest {

    @TempDir
    private Path folder;

    private CommandLineRun revtree;

    @BeforeEach
    void createTree() {
        revtree = new CommandLineRun(folder).initSmall();
    }

    @Test
    void undoTakesBackTheNewestChangeOfAPlaceAlone() {
        revtree.run("set", "/devices/olt-1", "vlan=7").commit();
        String file = revtree.file(
                        "olt.json",
                        revtree.run("export")
                                .out()
                                .replace("\"vlan\": 7", "\"vlan\": 8")
                                .replace("small", "big"))
                .toString();
        revtree.run("import", file, "-m", "two places").commit();
        revtree.run("set", "/adapters/xgs", "vendor=v").commit();
        undo("/devices/olt-1");
        revtree.run("diff", "main~1", "main").prints("~ /devices/olt-1 vlan: 8 -> 7");
        assertThat(revtree.run("get", "/").out()).contains("\"name\": \"big\"");
        assertThat(revtree.run("log", "-n", "1").lines().get(0)).matches(".*\tundo [0-9a-f]{12}");
    }

    @Test
    void undoAgainGoesFurtherBack() {
        for (int vlan : new int[] {6, 7, 8}) {
            revtree.run("set", "/devices/olt-1", "vlan=" + vlan).commit();
        }
        undoTo(7);
        undoTo(6);
        revtree.run("set", "/devices/olt-1", "vlan=9").commit();
        undoTo(6);
        undoTo(5);
        undo("/devices/olt-1");
        revtree.run("get", "/devices/olt-1").fails(1, "no such node");
        revtree.run("undo", "/devices/olt-1").fails(1, "nothing is left to undo");
    }

    @Test
    void aPrunedCommitCannotBeUndone() {
        for (int vlan : new int[] {6, 7}) {
            revtree.run("set", "/devices/olt-1", "vlan=" + vlan).commit();
        }
        undoTo(6);
        revtree.run("set", "/", "name=x").commit();
        revtree.run("prune", "--last", "2").succeeds();
        revtree.run("undo", "/devices/olt-1").fails(1, "not in the history", "pruned");
        revtree.run("prune", "--last", "1").succeeds();
        revtree.run("undo", "/devices/olt-1").fails(1, "pruned");
    }

    @Test
    void undoNamesWhatItReverses() {
        String id = revtree.run("set", "/devices/olt-1", "vlan=7").commit().substring(0, 12);
        String what = " 1 change by tester in commit " + id + ": set /devices/olt-1 vlan\n";
        assertThat(revtree.run("undo", "--dry-run").err()).startsWith("revtree: would undo" + what + "change ");
        assertThat(revtree.run("undo").err()).isEqualTo("revtree: undid" + what);
    }

    @Test
    void anUndoneValueDoesNotComeBackByAnUndoAboveOrBelow() {
        for (int vlan : new int[] {6, 7, 8, 9}) {
            revtree.run("set", "/devices/olt-1", "vlan=" + vlan).commit();
        }
        undo();
        undoTo(7);
        undo("/devices");
        hasVlan(6);
        undo();
        hasVlan(5);
    }

    @Test
    void anUndoOfALaterCommitKeepsWhatIsUndoneBelow() {
        revtree.run("set", "/adapters/xgs", "vendor=1").commit();
        revtree.run("set", "/devices/olt-1", "vlan=6").commit();
        revtree.run("set", "/adapters/xgs", "vendor=2").commit();
        revtree.run("set", "/adapters/xgs", "vendor=3").commit();
        undoTo(5);
        for (String vendor : List.of("2", "1", "Söhne")) {
            undo();
            hasVlan(5);
            assertThat(revtree.run("get", "/adapters/xgs").out()).contains("\"vendor\": \"" + vendor);
        }
    }

    @Test
    void aCommitThatChangedOnlyTheSchemaIsNotPassedOver() {
        String newer =
                CommandLineRun.NETWORK_SOURCE.replace("message Network {", "message Network { string owner = 99;");
        revtree.run(
                        "schema",
                        "--schema",
                        revtree.file("v2/network.proto", newer).toString())
                .succeeds();
        revtree.run("undo").fails(1, "changed only the schema", "undo PATH");
        revtree.run("set", "/devices/olt-1", "vlan=6").commit();
        undo();
        revtree.run("undo").fails(1, "changed only the schema");
        undo("/notes");
    }

    @Test
    void undoInAListWithoutKeysDestroysNoOtherElement() {
        revtree.run("set", "/notes/0", "text=edited").commit();
        revtree.run("rm", "/notes/0").commit();
        revtree.run("undo", "/notes/1").fails(1, "/notes/1: ", "revtree undo /notes");
        revtree.run("restore", "/notes/1", "main~1").fails(1, "restore /notes ");
        undo("/notes/0");
        hasNotes("edited", "second");
        undo("/notes/0");
        hasNotes("first", "second");
        revtree.run("add", "/notes", "text=third").commit();
        undo("/notes/2");
        hasNotes("first", "second");
    }

    @Test
    void undoOfOneElementDoesNotTakeBackThatOfAnother() {
        revtree.run("rm", "--all", "/notes").commit();
        undo("/notes/1");
        undo("/notes/0");
        hasNotes("first", "second");
    }

    @Test
    void theEndOfAPrunedHistoryIsNamed() {
        revtree.run("set", "/devices/olt-1", "vlan=6").commit();
        revtree.run("prune", "--last", "1").succeeds();
        undoTo(5);
        revtree.run("undo", "/devices/olt-1").fails(1, "nothing is left to undo; older commits were pruned");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/notes/0", "/devices/olt-1"})
    void anUndoDoesNotPassOverAPrunedChange(String undone) {
        revtree.run("set", "/devices/olt-1", "vlan=6").commit();
        revtree.run("tag", "kept").succeeds();
        revtree.run("set", "/notes/0", "text=edited").commit();
        revtree.run("set", "/devices/olt-1", "vlan=7").commit();
        revtree.run("set", "/devices/olt-1", "vlan=8").commit();
        undo(undone);
        revtree.run("prune", "--last", undone.startsWith("/notes") ? "1" : "2").succeeds();

        revtree.run("undo", "/devices/olt-1").fails(1, "may have been pruned");
    }

    @Test
    void anUndoDoesNotPassOverPrunedChangesThatCancelOut() {
        revtree.run("set", "/devices/olt-1", "vlan=6").commit();
        revtree.run("tag", "kept").succeeds();
        revtree.run("set", "/devices/olt-1", "vlan=7").commit();
        revtree.run("set", "/devices/olt-1", "vlan=6").commit();
        revtree.run("prune", "--last", "1").succeeds();

        revtree.run("undo", "/devices/olt-1").fails(1, "may have been pruned");
        revtree.run("undo", "/devices/olt-1", "vlan").fails(1, "may have been pruned");
    }

    private void hasNotes(String... texts) {
        assertThat(revtree.run("find", "/notes/*").lines())
                .extracting(line -> line.replaceAll(".*\"text\":\"(\\w+)\".*", "$1"))
                .containsExactly(texts);
    }

    private void hasVlan(int vlan) {
        assertThat(revtree.run("get", "/devices/olt-1").out()).contains("\"vlan\": " + vlan);
    }

    private void undo(String... arguments) {
        CommandLineRun.Result result = revtree.run(
                Stream.concat(Stream.of("undo"), Stream.of(arguments)).toArray(String[]::new));
        assertThat(result.code()).as(result.err()).isZero();
        assertThat(result.out()).matches("[0-9a-f]{64}\n");
    }

    private void undoTo(int vlan) {
        undo("/devices/olt-1", "-m", "wrong");
        hasVlan(vlan);
    }

    @Test
    void rmAllEmptiesContainers() {
        revtree.run("rm", "--all", "/devices/olt-1/ports", "/notes").commit();
        revtree.run("ls", "/devices/olt-1/ports").prints();
        revtree.run("ls", "/notes").prints();
        assertThat(revtree.run("ls", "/devices").lines()).hasSize(2);
        revtree.run("rm", "--all", "/devices/olt-1").fails(1, "/devices/olt-1");
    }
}

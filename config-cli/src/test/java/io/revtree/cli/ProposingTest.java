package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.cli.CommandLineRun.Result;
import io.revtree.service.root.RootService;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for the parts of proposals that only the shell has: its question, its lines, and its wait for a confirmation. */
@Tag("ci")
class ProposingTest {

    private static final String OLT = "/devices/olt-1";

    private final CommandLineRun anna;
    private final CommandLineRun ben;

    ProposingTest(@TempDir Path folder) {
        anna = new CommandLineRun(folder).with("REVTREE_AUTHOR", "anna");
        ben = new CommandLineRun(folder).with("REVTREE_AUTHOR", "ben");
    }

    @BeforeEach
    void createTree() {
        anna.initSmall();
    }

    private List<String> review() {
        return anna.run("proposals", "1").lines();
    }

    @Test
    void approveShowsTheChangeAndAsksOnlyOnATerminal() {
        Result proposed = anna.run("set", OLT, "vlan=7", "--propose");
        assertThat(proposed.out()).isEqualTo("1\n");
        assertThat(proposed.err()).contains("revtree proposals 1");
        ben.runWith("y\n", "approve", "1").fails(2, "--expect", "revtree proposals 1");
        ben.run("approve", "1", "--expect", "0f6b1c9e47a2").fails(2, "64 hex digits", "revtree proposals PROPOSAL");
        Result again = anna.run("set", OLT, "vlan=7", "--propose");
        assertThat(again.out()).isEqualTo("1\n");
        assertThat(again.err()).contains("proposed this change already");

        for (String answer : List.of("", "\n", "n\n", "yes please\n")) {
            assertThat(ben.onTerminal().runWith(answer, "approve", "1").code())
                    .as(answer)
                    .isEqualTo(1);
        }
        Result own = anna.onTerminal().runWith("y\n", "approve", "1");
        assertThat(own.code()).isEqualTo(1);
        assertThat(own.err()).doesNotContain("[y/N]");
        assertThat(review()).noneMatch(line -> line.startsWith("approved"));

        Result approved = ben.runWith("y\n", "approve", "1", "--color=never");
        assertThat(approved.out()).contains("~ /devices/olt-1 vlan: 5 -> 7");
        assertThat(approved.err()).contains("[y/N]", "revtree land 1");
        assertThat(review()).anyMatch(line -> line.startsWith("approved by ben"));
    }

    @Test
    void theWordsOfUsersForgeNoLineAndSteerNoTerminal() {
        String forged = "\u001b[2J\nchange " + "0".repeat(64) + "\r\t";
        assertThat(anna.run("set", OLT, "vlan=7", "--propose", "-m", "title\t" + forged)
                        .out())
                .isEqualTo("1\n");
        assertThat(review())
                .filteredOn(line -> line.startsWith("change "))
                .singleElement()
                .asString()
                .doesNotContain("00000000");

        Result rejected = ben.run("reject", "1", "-m", "reason" + forged);
        List<String> listed = anna.run("proposals", "--all").lines();
        assertThat(listed).singleElement().asString().matches("([^\t]+\t){6}title[^\t]*");
        assertThat(rejected.err() + listed + review())
                .contains("rejected by ben: reason")
                .doesNotContain("\u001b", "\r");
    }

    @Test
    void aConflictIsShownAndKeepsTheProposalFromLanding() {
        anna.run("set", OLT, "vlan=7", "--propose");
        ben.run("set", OLT, "vlan=8").commit();

        String conflict = "! /devices/olt-1 vlan: base 5, ours 8, theirs 7";
        assertThat(review()).contains(conflict).noneMatch(line -> line.startsWith("change "));
        anna.run("land", "1").isConflict(conflict);
    }

    @Test
    void landWaitsForTheConfirmationAsOtherCommitsDo() {
        anna.run("set", OLT, "vlan=7", "--propose", "--confirm-within", "1h", "--detach")
                .fails(2, "revtree land");
        anna.run("set", OLT, "vlan=7", "--propose", "--confirm-within", "1h");
        assertThat(review()).contains("deadline 1h after landing");
        anna.run("land", "1", "--detach").fails(1, "Nothing was committed");

        Result takenBack = anna.runWith("rollback\n", "land", "1");
        assertThat(takenBack.code()).as(takenBack.err()).isEqualTo(1);
        assertThat(takenBack.err()).contains("was rolled back");
        assertThat(anna.run("get", OLT).out()).contains("\"vlan\": 5");
    }

    @Test
    void aRepeatedLandKeepsTheDeadlineThatTheFirstHasLeft() {
        anna.run("set", OLT, "vlan=7", "--propose", "--confirm-within", "1h");
        try (KvStore store = KvStores.open("rocksdb:" + anna.store());
                ConfigRoot root = ConfigRoot.load(store)) {
            new RootService(root, false).proposals().land(1, null, 0);
        }

        Result takenBack = anna.onTerminal().runWith("rollback\n", "land", "1");

        assertThat(takenBack.code()).as(takenBack.err()).isEqualTo(1);
        assertThat(anna.run("get", OLT).out()).contains("\"vlan\": 5");
    }

    @Test
    void aFolderAndAnEditAreProposed(@TempDir Path files) {
        Path config = files.resolve("config");
        anna.run("set", OLT, "vlan=6").commit();
        anna.run("export", "--dir", config.toString(), "--split", "/devices/*");
        anna.run("set", OLT, "vlan=5").commit();

        assertThat(anna.run("apply", config.toString(), "--exact", "--propose").out())
                .isEqualTo("1\n");
        assertThat(anna.with("EDITOR", "sed -i s/Faro/Braga/")
                        .run("edit", OLT, "--propose")
                        .out())
                .isEqualTo("2\n");
        assertThat(anna.run("get", OLT).out()).contains("\"vlan\": 5", "Faro");

        assertThat(anna.run("land", "1").err()).contains("[undoes-commit]"); // --exact overwrites the hotfix
        anna.run("land", "2").commit();
        assertThat(anna.run("get", OLT).out()).contains("\"vlan\": 6", "Braga");
    }
}

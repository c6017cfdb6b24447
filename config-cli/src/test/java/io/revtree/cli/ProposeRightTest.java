package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The right {@code propose}. The host n2 and the value {@code note} of the group reach no protected node. */
class ProposeRightTest {

    @TempDir
    Path folder;

    private TwoTeams teams;

    @BeforeEach
    void serve() throws IOException {
        teams = TwoTeams.inferred(folder);
    }

    @AfterEach
    void stop() {
        teams.close();
    }

    @Test
    void aWriterLandsWhatAnotherMayOnlyPropose() {
        assertThat(teams.refusal("ci", "set /hosts/n2 mtu=7")).contains("without the right write", "--propose");

        String id = teams.run("ci", "set /hosts/n2 mtu=7 --propose");

        assertThat(teams.refusal("ci", "land " + id))
                .contains("without the right write; ask somebody who has it to land");
        assertThat(teams.run("ci", "get /hosts/n2 --field mtu")).isEqualTo("1400");
        teams.run("north", "land " + id);
        assertThat(teams.run("ci", "get /hosts/n2 --field mtu")).isEqualTo("7");
    }

    @Test
    void aRefusalNamesTheMissingRight() {
        assertThat(teams.refusal("south", "set /groups/all ntp=x --propose"))
                .contains("/groups/all", "the right propose or write");
        assertThat(teams.refusal("south", "set /groups/all ntp=x"))
                .contains("/groups/all", "for the right write")
                .doesNotContain("--propose");
        assertThat(teams.refusal("north", "set /groups/all ntp=x")).contains("/groups/all", "--propose");
    }

    @Test
    void theProposerCannotExchangeTheChangeBeforeItsLanding() {
        String id = teams.run("north", "set /groups/all ntp=x --propose");

        assertThat(teams.refusal("north", "set /groups/all ntp=y --branch proposals/" + id))
                .contains("propose the new change");
        assertThat(teams.refusal("ci", "branch mine")).contains("may not create");
        teams.run("north", "reject " + id);
    }

    @Test
    void aPipelineProposesAFolderAndASecret() throws Exception {
        Path files = folder.resolve("files");
        teams.run("ops", "export --dir " + files + " --split '/hosts/*' --split '/groups/*'");
        Path host = files.resolve("hosts/n2.yaml");
        Files.writeString(host, Files.readString(host).replace("1400", "1401"));

        assertThat(teams.refusal("ci", "apply " + files)).contains("--propose");
        teams.run("ops", "land " + teams.run("ci", "apply " + files + " --propose"));
        teams.run("ops", "land " + teams.run("ci", "set /hosts/n2 db_password=new-one --propose"));

        assertThat(teams.run("admin", "get /hosts/n2 --reveal")).contains("1401", "new-one");
        assertThat(teams.refusal("ci", "get /hosts/n2 --reveal")).contains("reveal");
    }
}

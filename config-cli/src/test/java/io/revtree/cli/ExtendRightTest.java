package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** New variables of teams with the right {@code extend}. {@link ExtensionLimitsTest} has the changes that it does not allow. */
class ExtendRightTest {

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

    /** Returns the arguments that import a host with further lines. */
    private String importing(String host, String lines) {
        teams.shell.revtree.file(host + ".yaml", "groups: [all]\n" + lines + "\n");
        return "import " + host + ".yaml /hosts/" + host + " --extend";
    }

    private String revealed(String host) {
        return teams.run("admin", "get /hosts/" + host + " --native --reveal --format yaml");
    }

    @Test
    void aTeamAddsVariablesToItsOwnHost() {
        String south = teams.run("admin", "get /hosts/s1 --effective --native");

        teams.run(
                "north",
                importing(
                        "n2",
                        "workers: 4\ndns: [a, b]\nusers: [{name: a, uid: 1}, {name: b, uid: 2}]\nextra: null\nratio: 1.0"));

        assertThat(revealed("n2")).contains("workers: 4", "uid: 2");
        assertThat(teams.run("admin", "get /hosts/s1 --effective --native")).isEqualTo(south);
    }

    @Test
    void theCommandsThatInferPrintsSucceed() {
        teams.shell.revtree.file("later/hosts/n2.yaml", "groups: [all]\nworkers: 4\n");
        teams.run("north", "whoami");

        teams.shell.extend("later/hosts");

        assertThat(revealed("n2")).contains("workers: 4");
    }

    @Test
    void theRightCoversNoData() {
        String schema = teams.run("north", "schema");

        assertThat(teams.refusal("north", importing("s1", "workers: 4"))).contains("may not read /hosts/s1");
        assertThat(teams.refusal("north", importing("n1", "workers: 4"))).contains("/hosts/n1 is protected");
        assertThat(teams.refusal("ops", importing("n2", "workers: 4"))).contains("the right extend");
        assertThat(teams.refusal("north", importing("n2", "ansible_user: root")))
                .contains("ansible_user", "ask an admin");
        assertThat(teams.run("north", "schema")).isEqualTo(schema);
    }

    @Test
    void aReviewHasOneLineForEachVariable() {
        String id =
                teams.run("north", importing("n1", "workers: 4\nsmtp: {port: 25, password: hunter2x}") + " --propose");

        assertThat(teams.run("north2", "proposals " + id).lines().filter(line -> line.startsWith("+ ")))
                .containsExactly(
                        "+ new field smtp in Group, Host: {port: int32, password: secret string}",
                        "+ new field workers in Group, Host: int32");
        assertThat(teams.refusal("north", "land " + id)).contains("needs 1 more approval");
        teams.approve("north2", id);
        assertThat(teams.refusal("ops", "land " + id)).contains("the right extend");
        teams.run("north", "land " + id);
        assertThat(revealed("n1")).contains("hunter2x");
    }

    @Test
    void twoExtensionsThatAreOpenAtOnceBothLand() {
        String north = teams.run("north", importing("n1", "mtu: 1500\nworkers: 4\nsmtp: {port: 25}") + " --propose");
        String south = teams.run(
                "south",
                importing("s1", "mtu: 9000\nzone: b\nworkers: 2\nsmtp: {tls: true, password: hunter2x}")
                        + " --propose");
        teams.approve("north2", north);
        teams.approve("south2", south);
        teams.run("north", "land " + north);
        teams.run("admin", "set /hosts/s1 ntp=hotfix --override");

        String printed =
                teams.refusal("south", "land " + south).replaceFirst("(?s).*run revtree (propose --anew \\d+).*", "$1");
        String anew = teams.run("south", printed);

        assertThat(teams.run("south", "proposals --all")).contains("rejected");
        assertThat(teams.refusal("south", "land " + anew)).contains("needs 1 more approval");
        teams.approve("south2", anew);
        teams.run("south", "land " + anew);
        assertThat(revealed("n1")).contains("workers: 4", "port: 25").doesNotContain("zone", "tls");
        assertThat(revealed("s1"))
                .contains("zone: b", "workers: 2", "tls: true", "password: hunter2x", "ntp: hotfix")
                .doesNotContain("port", "db_password");
    }

    @Test
    void aSecretIsNotProposedAnewIntoAPlainField() {
        String south =
                teams.run("south", importing("s1", "community: public") + " --propose --secret '/hosts/* community'");
        teams.run("north", importing("n2", "workers: 1\ncommunity: sales"));

        assertThat(teams.refusal("south", "propose --anew " + south))
                .contains("community has got another type or secret mark");
        assertThat(teams.run("south", "proposals " + south))
                .contains("another type or secret mark")
                .doesNotContain("--anew");
    }

    @Test
    void aProposalKeepsItsAuthorAndPointsToItsComments() {
        String id = teams.run("north", importing("n1", "zone: a") + " --propose");
        teams.run("north2", "comment " + id + " 'not before Friday'");
        teams.run("north", importing("n2", "workers: 1"));

        assertThat(teams.refusal("north2", "propose --anew " + id)).contains("only north may");
        assertThat(teams.run("north2", "proposals " + teams.run("north", "propose --anew " + id)))
                .contains("replaces proposal " + id + ", which has 1 comment");
    }

    @Test
    void aChangeOfAnotherAuthorIsNotProposedAnew() {
        String id = teams.run("north", importing("n1", "zone: a") + " --propose");
        teams.run("north2", "set /hosts/n1 zone=b --branch proposals/" + id);
        teams.run("north", importing("n2", "workers: 1"));

        assertThat(teams.refusal("north", "propose --anew " + id)).contains("commits of others");
    }

    @Test
    void aProposerWhoCannotLandLearnsTheRemedy() {
        teams.shell.revtree.file("all.yaml", "zone: a\n");
        String id = teams.run("north", "import all.yaml /groups/all --extend --propose");
        teams.run("north", importing("n2", "workers: 1"));

        assertThat(teams.run("north", "proposals " + id)).contains("revtree propose --anew " + id);
    }

    @Test
    void aLaterValueOfTheTargetIsNotOverwritten() {
        String id = teams.run("north", importing("n2", "mtu: 1\nzone: a") + " --propose");
        teams.run("north", importing("n2", "mtu: 2\nworkers: 1"));

        assertThat(teams.attempt("north", "propose --anew " + id).err())
                .contains("/hosts/n2 mtu has also changed on branch 'main'");
        assertThat(teams.run("north", "proposals")).hasLineCount(1).startsWith(id);
    }

    @Test
    void adviceInTheVariableStopsAProposalThatIsMadeAnew() {
        String id = teams.run("north", importing("n2", "zone: a") + " --propose");
        teams.run("north", "set /hosts/n2 ntp=https://u:hunter2x@ntp.example --branch proposals/" + id);
        teams.run("admin", importing("s1", "workers: 1") + " --override");
        teams.shell.revtree.with("REVTREE_FAIL_ON", "unmarked-secret");

        assertThat(teams.refusal("north", "propose --anew " + id))
                .contains("[unmarked-secret]", "leave that out of REVTREE_FAIL_ON");
        assertThat(teams.run("north", "proposals")).hasLineCount(1).startsWith(id);
    }

    @Test
    void aRemovalIsProposedAnewToo() {
        teams.shell.revtree.file("later/hosts/n1.yaml", "groups: [all]\nzone: a\n");
        String id = teams.run("admin", "import later/hosts /hosts --extend --prune --propose");
        teams.run(
                "north",
                "import " + teams.shell.revtree.file("n2.yaml", "groups: [all]\nmtu: 1400\nworkers: 1\n")
                        + " /hosts/n2 --extend");
        teams.run("north", "revert main");

        assertThat(teams.run("admin", "proposals " + teams.run("admin", "propose --anew " + id)))
                .contains("- /hosts/n2", "- /hosts/s1", "zone");
    }
}

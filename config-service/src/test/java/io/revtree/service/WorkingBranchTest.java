package io.revtree.service;

import static io.revtree.service.SealedNetwork.COMMIT;
import static io.revtree.service.SealedNetwork.OTHER;
import static io.revtree.service.SealedNetwork.OWN;
import static io.revtree.service.SealedNetwork.SECRET;
import static io.revtree.service.SealedNetwork.grant;
import static io.revtree.service.SealedNetwork.set;
import static io.revtree.service.SealedNetwork.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigRoot;
import io.revtree.MergeChoice;
import io.revtree.Schema;
import io.revtree.service.access.Grant;
import io.revtree.service.request.Passage;
import io.revtree.service.request.RefCondition;
import io.revtree.service.request.RefKind;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.Write;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A team's own branches: their names, and catching up with the served branch. */
class WorkingBranchTest {

    private static final String WORK = "team/work";
    private static final Write CATCH_UP = new Write.Merge("main");

    private final SealedNetwork network;
    private final ConfigRoot root;
    private final TreeService team;

    WorkingBranchTest(@TempDir Path folder) {
        network = new SealedNetwork(folder);
        root = network.root;
        team = network.team(grant(OWN));
    }

    @AfterEach
    void close() {
        network.close();
    }

    private void assertRefused(String branch, Write write, String words) {
        assertThatThrownBy(() -> write(team, branch, write))
                .isInstanceOf(RequestException.class)
                .hasMessageContaining(words);
    }

    @Test
    void nodesAndSchemasOfTheServedBranchNeedNoRightAndStayHidden() {
        root.branch(WORK, "main");
        int vlan = 10;
        for (Runnable onMain : List.<Runnable>of(
                () -> root.setField(OTHER, "vlan", 9),
                () -> root.remove("/notes/0"),
                network::reseal,
                network::reseal,
                () -> network.upgrade("main", schema -> schema.unique("access.Device.vlan")),
                () -> root.remove(OTHER))) {
            onMain.run();
            assertThat(write(team, WORK, CATCH_UP).changes().shown())
                    .allMatch(change -> change.path().equals(OWN));
            write(team, WORK, set(OWN, "vlan=" + vlan++));
        }
        write(team, "main", new Write.Merge(WORK));

        assertThat(root.at(WORK).revision()).isEqualTo(root.head().revision());
    }

    @Test
    void theyAlsoComeByWayOfAnotherBranch() {
        root.branch(WORK, "main");
        root.setField(OTHER, "vlan", 9);
        root.branch("team/newer", "main").setField(OWN, "vlan", 7);
        root.setField(OTHER, "vlan", 10);

        write(team, WORK, new Write.Merge("team/newer"));

        assertThat(network.revealed(WORK, OTHER).getVlan()).isEqualTo(9);
    }

    @Test
    void nothingElseComesWithoutARight() {
        root.branch(WORK, "main");
        root.branch("release", "main");
        root.branch("team/touched", "main").setField(OTHER, "firmware_version", "2");
        root.branch("team/deep", "main");
        network.upgrade("team/deep", Schema.Builder::deepMerge);
        root.branch("overruled", "main").setField(OTHER, "vlan", 666);
        root.setField(OTHER, "vlan", 9);

        assertRefused(WORK, new Write.CherryPick("main"), "may not");
        root.merge("overruled", conflict -> MergeChoice.OURS);
        assertRefused(WORK, new Write.Merge("overruled"), "may not");
        assertRefused(WORK, new Write.Merge("team/deep"), "change the schema");
        assertRefused("release", CATCH_UP, "may not");
        assertRefused("team/touched", CATCH_UP, "may not");
        assertRefused("overruled", CATCH_UP, "may not write on branch 'overruled'");
        network.reseal();
        assertRefused("team/deep", CATCH_UP, "change the schema");
    }

    @Test
    @Tag("ci")
    void aProposalCatchesUpWithANewKeyAndGetsItsSecretAnew() {
        network.reseal();
        team.head(null).write(set(OWN, SECRET + "=new"), COMMIT.by(Passage.PROPOSAL));
        network.reseal();

        write(team, "proposals/1", CATCH_UP);
        assertThatThrownBy(() -> team.proposals().land(1, null, 0)).hasMessageContaining("set the secret anew");
        write(team, "proposals/1", set(OWN, SECRET + "=new"));
        team.proposals().land(1, null, 0);

        assertThat(network.revealed("main", OWN).getSnmpCommunity()).isEqualTo("new");
    }

    @Test
    void aRefusalNamesTheBranchOfTheProposal() {
        TreeService reader =
                network.team(new Grant(List.of("/**"), List.of(OWN), List.of(), List.of(), List.of("main")));
        reader.head(null).write(set(OWN, "vlan=7"), COMMIT.by(Passage.PROPOSAL));

        assertThatThrownBy(() -> write(reader, "proposals/1", set(OTHER, "vlan=8")))
                .hasMessageContaining("on branch 'proposals/1'");
    }

    @Test
    void aTagCannotTakeANameFromTheBranchesOfOthers() {
        for (String name : List.of("other/next", "staging", "release")) {
            assertThatThrownBy(() -> team.setRef(RefKind.TAG, name, null, RefCondition.NONE))
                    .hasMessageContaining("choose another name");
        }
        for (String name : List.of("v1", "team/v1", "builds/7")) {
            team.setRef(RefKind.TAG, name, null, RefCondition.NONE);
        }
    }
}

package io.revtree.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.CommitId;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Passage;
import io.revtree.service.request.Patch;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.status.DeadlineStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A write names the waiting commits by which alone its values stand. */
class RelianceTest {
    private static final String OLT = "/devices/olt-1";

    private final SmallNetwork network = new SmallNetwork();
    private final ConfigBranch lab = network.root.branch("lab", "main");
    private final CommitId exported = network.root.head().commit().id();
    private final Message old = network.root.getDeep(OLT);
    private final CommitId waiting = network.root
            .with(CommitOptions.standard().confirmWithin(Duration.ofHours(1)))
            .prepare(edit -> {
                edit.setField(OLT, "vlan", 7);
                edit.setField(OLT, "labels.site", "Braga");
            })
            .submit()
            .commit()
            .id();

    @AfterEach
    void close() {
        network.close();
    }

    private void assertRelies(Outcome outcome) {
        assertThat(outcome.reliesOn()).extracting(DeadlineStatus::commit).containsExactly(waiting);
    }

    @Test
    void anEditThatRepeatsAWaitingValueNamesItsCommit() {
        assertRelies(network.set(OLT, "vlan=7"));
        assertRelies(network.set(OLT, "labels.site=Braga", "firmware_version=2"));
        assertRelies(network.write(Write.Edits.of(new Edit.Put(OLT, network.device("olt-1"), false))));
        assertRelies(network.write(new Write.Restore("/devices", "main", null)));
    }

    @Test
    void otherValuesRelyOnNothing() {
        assertThat(network.set(OLT, "labels.rack=r1").reliesOn()).isEmpty();
        assertThat(network.set("/devices/olt-2", "vlan=2").reliesOn()).isEmpty();
        assertThat(network.set(OLT, "vlan=8", "firmware_version=2").reliesOn()).isEmpty();
        assertThat(network.set(OLT, "vlan=8").reliesOn()).isEmpty();
        assertThat(network.set(OLT, "vlan=7", "firmware_version=3").reliesOn()).isEmpty();
    }

    @Test
    void aConfirmedCommitIsNotNamed() {
        network.root.confirmations().confirm(waiting.toString());

        assertThat(network.set(OLT, "vlan=7")).isEqualTo(Outcome.UNCHANGED);
    }

    @Test
    void aMergeAndACherryPickRelyOnlyForTheValuesThatTheyBring() {
        lab.setField(OLT, "firmware_version", "2");
        assertThat(network.write(new Write.Merge("lab")).reliesOn()).isEmpty();

        lab.setField(OLT, "vlan", 7);
        assertRelies(network.write(new Write.CherryPick("lab")));
        assertRelies(network.write(new Write.Merge("lab")));
    }

    @Test
    void aRevertReliesForTheValuesOfEachOfItsCommits() {
        lab.setField(OLT, "vlan", 7);
        lab.setField(OLT, "vlan", 8);
        network.root.setField(OLT, "firmware_version", "2");

        assertRelies(network.write(new Write.Revert(List.of("main", "lab"))));
    }

    @Test
    void aFolderReliesOnTheValuesOfItsFilesButNotOnDrift() {
        assertThat(apply(old).reliesOn()).isEmpty();
        assertRelies(apply(network.root.getDeep(OLT)));
    }

    private Outcome apply(Message file) {
        Folder folder = new Folder("config", List.of(OLT), exported, Map.of(OLT, file));
        WriteOptions options = new WriteOptions(null, false, null, Choices.NONE, 0, null);
        return network.service
                .head(null)
                .apply(folder, ApplyOptions.STANDARD, options, files -> {})
                .outcome();
    }

    @Test
    void aProposalAndItsLandingNameTheCommitToo() {
        WriteOptions proposing = new WriteOptions("raise", false, null, Choices.NONE, 0, null).by(Passage.PROPOSAL);
        for (List<String> values : List.of(List.of("vlan=7"), List.of("vlan=7", "firmware_version=2"))) {
            assertRelies(network.service
                    .head(null)
                    .write(Write.Edits.of(new Edit.Update(OLT, new Patch.Assigned(values))), proposing));
        }

        lab.setField(OLT, "vlan", 7);
        lab.setField(OLT, "firmware_version", "3");
        Proposals proposals = network.service.proposals();
        assertRelies(
                proposals.land(proposals.propose("lab", null, "raise", null).id(), null, 0));
    }
}

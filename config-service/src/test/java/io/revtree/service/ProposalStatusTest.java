package io.revtree.service;

import static io.revtree.service.ReviewedNetwork.FREE;
import static io.revtree.service.ReviewedNetwork.PROTECTED;
import static io.revtree.service.ReviewedNetwork.THIRD;
import static io.revtree.service.ReviewedNetwork.set;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Commit;
import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Port;
import io.revtree.internal.bridge.Bridge;
import io.revtree.service.Proposal.Status;
import io.revtree.service.access.Grant;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Passage;
import io.revtree.service.request.WriteOptions;
import io.revtree.status.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The facts about a proposal beside its change: its status, its commits and its places. */
class ProposalStatusTest {

    private final ReviewedNetwork network = new ReviewedNetwork();
    private final ConfigRoot root = network.root;

    @AfterEach
    void close() {
        network.close();
    }

    private void assertStatus(Status status) {
        assertThat(network.as("bob").list(true, null, true))
                .extracting(Proposal::status)
                .containsExactly(status);
        assertThat(network.as("bob").review(1, 0).proposal().status()).isEqualTo(status);
    }

    @Test
    void theStatusNamesWhatAnOpenProposalLacks() {
        long id = network.propose(PROTECTED);
        assertStatus(Status.NEEDS_APPROVAL);
        network.approve("bob", id);
        assertStatus(Status.READY);
        network.commit("main", "admin", 7, PROTECTED);
        assertStatus(Status.CONFLICTS);
        root.deleteBranch("work");
        assertStatus(Status.BLOCKED);
    }

    @Test
    void aRollbackIsRecordedWithTheProposal() {
        network.commit("work", "anna", 100, FREE);
        network.as("anna").propose("work", null, "try it", new Deadline(Duration.ofHours(1), null));
        Commit landed = requireNonNull(network.as("anna").land(1, null, 0).commit());
        assertStatus(Status.UNCONFIRMED);

        root.confirmations().rollback(landed.id().toString());

        assertStatus(Status.TAKEN_BACK);
        Proposal recorded = network.as("bob").list(true).get(0);
        assertThat(recorded.status()).isEqualTo(Status.TAKEN_BACK);
        assertThat(recorded.state()).isEqualTo(Proposal.State.LANDED);
        assertThat(recorded.reason()).isNull();
        assertThat(requireNonNull(Bridge.CORE.proposalRecords(root).find(1)).getReason())
                .as("the stored form, by which records of earlier releases are recognized")
                .isEqualTo("taken back");
    }

    @Test
    void aReviewReliesOnWaitingCommitsByReadableChangesAlone() {
        String added = "/devices/olt-4";
        Device device = Device.newBuilder()
                .setId("olt-4")
                .addPorts(Port.newBuilder().setPortNo(1))
                .build();
        root.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1)))
                .prepare(edit -> edit.add("/devices", device))
                .submit();
        long id = network.propose(added, FREE);
        network.grants.put("dora", List.of(Grant.reading(added + "/ports/**"), Grant.reading(FREE)));

        Review review = network.as("dora").review(id, 100);

        assertThat(review.hasHidden()).isTrue();
        assertThat(review.change().reliesOn()).isEmpty();
    }

    @Test
    void aPathSelectsByReadableChangesAlone() {
        network.propose(PROTECTED, FREE);
        network.grants.put("dora", List.of(Grant.reading(FREE + "/**")));

        assertThat(network.as("bob").list(false, PROTECTED, false)).hasSize(1);
        assertThat(network.as("bob").list(false, THIRD, false)).isEmpty();
        assertThat(network.as("dora").list(false, "/devices", false)).hasSize(1);
        assertThat(network.as("dora").list(false, PROTECTED, false)).isEmpty();
    }

    @Test
    void aReviewHasTheReadableMessagesAndAuthorsOfItsCommits() {
        String message = "Relabel\n\nDo not land before Friday.";
        network.service("anna")
                .head(null)
                .write(
                        set(FREE, "vlan=9"),
                        new WriteOptions(message, false, null, Choices.NONE, 0, null).by(Passage.PROPOSAL));
        network.commit("main", "admin", 7, PROTECTED);
        network.commit("proposals/1", "bob", 8, THIRD);
        network.grants.put("dora", List.of(Grant.reading(THIRD + "/**")));

        List<Commit> commits = network.as("cleo").review(1, 0).commits();
        assertThat(commits).extracting(Commit::author).containsExactly("bob", "anna");
        assertThat(commits.get(1).message()).isEqualTo(message);
        assertThat(network.as("dora").review(1, 0).commits().get(1).message()).isEmpty();

        network.as("anna").land(1, null, 0);
        assertThat(network.as("cleo").review(1, 0).commits()).isEqualTo(commits);
        assertThat(network.as("dora").review(1, 0).commits().get(1).message()).isEmpty();
    }

    @Test
    void manyCommitsDoNotDisplaceTheFirstOne() {
        long id = network.propose(FREE);
        IntStream.rangeClosed(1, 101).forEach(vlan -> network.commit("work", "bob", vlan, FREE));

        Review review = network.as("cleo").review(id, 0);

        assertThat(review.commitCount()).isEqualTo(102);
        assertThat(review.commits())
                .hasSize(100)
                .last()
                .extracting(Commit::author)
                .isEqualTo("anna");
    }

    @Test
    void aReaderOfAPartSeesTheSchemaChangeButNoMoveToAHiddenPlace() {
        root.branch("work", "main").transactVoid(edit -> edit.move(FREE, "/devices/hidden"));
        try (ConfigRoot other = ConfigRoot.builder(
                        network.store,
                        root.head().schema().toBuilder().deepMerge().build())
                .branch("work")
                .load()) {
            other.upgradeSchema("merge deeply");
        }
        network.as("anna").propose("work", null, "rename", null);
        network.grants.put("dora", List.of(Grant.reading(FREE + "/**")));
        Runnable compare = () -> {
            FirstChanges whole = network.as("bob").review(1, 100).change().changes();
            FirstChanges part = network.as("dora").review(1, 100).change().changes();
            assertThat(whole.moves()).containsEntry(FREE, "/devices/hidden");
            assertThat(part.moves()).isEmpty();
            assertThat(part.schema()).isNotEmpty().isEqualTo(whole.schema());
        };

        compare.run();
        network.as("admin").land(1, null, 0);
        compare.run();
    }
}

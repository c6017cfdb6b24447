package io.revtree;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Empty;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.tree.path.Tree;
import io.revtree.proposal.CommentProtos.StoredComment;
import io.revtree.proposal.ProposalProtos.Approval;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.proposal.ProposalProtos.Login;
import io.revtree.proposal.ProposalProtos.Records;
import io.revtree.proposal.ProposalRecords;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bounds of the records of proposals. The service's tests have their meaning. */
class ProposalRecordsTest {

    private final KvStore store = KvStores.open("memory:" + UUID.randomUUID());
    private final ConfigRoot root = ConfigRoot.create(store, Empty.getDefaultInstance());
    private final ProposalRecords records = Bridge.CORE.proposalRecords(root);

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private Entry open(String proposer) {
        return records.add(Entry.newBuilder()
                .setState(Entry.State.OPEN)
                .setProposer(proposer)
                .build());
    }

    private static Approval approval(int approver, String change) {
        return Approval.newBuilder()
                .setApprover("p" + approver)
                .setChange(change)
                .build();
    }

    @Test
    void theRequiredFeaturesThatRelease06HasStoredAreAccepted() {
        Entry entry = open("anna");
        Tree _ = new SideBranch<Tree>(
                        root.repository(),
                        SideRefs.PROPOSALS,
                        Records.getDefaultInstance(),
                        tree -> tree,
                        (edited, stored) -> edited,
                        tree -> List.of("required_approvers", "withdrawals"))
                .commit(tree -> tree);

        try (ConfigRoot later = ConfigRoot.load(store)) {
            assertThat(Maintenance.verify(later).faults()).isEmpty();
            assertThat(Bridge.CORE.proposalRecords(later).list()).containsExactly(entry);
            Bridge.CORE.proposalRecords(later).approve(entry, approval(1, "first"));
            assertThat(Maintenance.verify(later).faults()).isEmpty();
        }
        assertThat(requireNonNull(records.find(entry.getId())).getApprovalsList())
                .extracting(Approval::getApprover)
                .containsExactly("p1");
    }

    @Test
    void oneProposerCannotFillAllPlaces() {
        for (int i = 0; i < 100; i++) {
            open("anna");
        }

        assertThatThrownBy(() -> open("anna")).hasMessageContaining("anna has 100 open proposals");
        assertThat(open("bob").getId()).isEqualTo(101);
    }

    @Test
    void theProposalsThatEndedFirstAreForgottenAndNoNumberReturns() {
        Entry oldest = open("anna");
        for (int i = 0; i < 200; i++) {
            records.reject(open("anna"), Entry.getDefaultInstance());
        }
        records.reject(oldest, Entry.getDefaultInstance());

        assertThat(records.list())
                .hasSize(200)
                .extracting(Entry::getId)
                .startsWith(1L, 3L)
                .endsWith(201L);
        assertThat(open("anna").getId()).isEqualTo(202);
    }

    @Test
    @Tag("ci")
    void commentsAreBoundedAndEndWithTheMemoryOfTheirProposal() {
        StoredComment comment = StoredComment.newBuilder().setText("x").build();
        Entry full = open("anna");
        Entry kept = open("anna");
        records.comments().add(kept, comment);
        for (int i = 0; i < 1_000; i++) {
            records.comments().add(full, comment);
        }
        assertThatThrownBy(() -> records.comments().add(full, comment)).hasMessageContaining("1000 comments");
        assertThat(records.comments().recent())
                .hasSize(200)
                .allMatch(each -> each.getText().isEmpty());

        records.reject(full, Entry.getDefaultInstance());
        for (int i = 0; i < 200; i++) {
            records.reject(open("anna"), Entry.getDefaultInstance());
        }
        root.prune(Retention.latestAndTagged());
        assertThat(records.comments().on(full)).isEmpty();
        assertThat(records.comments().on(kept)).hasSize(1);
    }

    @Test
    void approvalsOfAnEarlierChangeMakeRoom() {
        Entry entry = open("anna");
        for (int i = 0; i < 32; i++) {
            records.approve(entry, approval(i, "first"));
        }
        Approval large = approval(1, "second").toBuilder()
                .setLogin(Login.newBuilder().addGroups("g".repeat(40_000)))
                .build();

        assertThatThrownBy(() -> records.approve(entry, approval(32, "first"))).hasMessageContaining("32 approvals");
        assertThatThrownBy(() -> records.approve(entry, large)).hasMessageContaining("groups and claims");
        assertThat(requireNonNull(records.approve(entry, approval(32, "second")))
                        .getApprovalsList())
                .hasSize(32)
                .extracting(Approval::getApprover)
                .startsWith("p1")
                .endsWith("p32");
    }
}

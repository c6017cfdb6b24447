package io.revtree.service;

import static io.revtree.service.ReviewedNetwork.COMMIT;
import static io.revtree.service.ReviewedNetwork.DRY_RUN;
import static io.revtree.service.ReviewedNetwork.FREE;
import static io.revtree.service.ReviewedNetwork.PROPOSE;
import static io.revtree.service.ReviewedNetwork.PROTECTED;
import static io.revtree.service.ReviewedNetwork.THIRD;
import static io.revtree.service.ReviewedNetwork.assertRefused;
import static io.revtree.service.ReviewedNetwork.set;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ChangeId;
import io.revtree.ChangeKind;
import io.revtree.Commit;
import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.Retention;
import io.revtree.RuleViolationException;
import io.revtree.UnexpectedChangeException;
import io.revtree.examples.access.Device;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.service.access.Grant;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Passage;
import io.revtree.service.request.RequestException.Reason;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.status.Deadline;
import io.revtree.status.DeadlineStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Writes that open a proposal, on a branch of the service's own. */
class ProposedWriteTest {

    private static final Write RAISE = set(PROTECTED, "vlan=100");

    private final ReviewedNetwork network = new ReviewedNetwork();
    private final ConfigRoot root = network.root;

    ProposedWriteTest() {
        network.grants.put(
                "anna",
                List.of(new Grant(List.of("/**"), List.of(PROTECTED, FREE), List.of(), List.of(), List.of("main"))));
    }

    @AfterEach
    void close() {
        network.close();
    }

    private Outcome write(String branch, Write write, WriteOptions options) {
        return network.service("anna").head(branch).write(write, options);
    }

    @Test
    void aWriterOfTheTargetAloneProposesAddsACommitAndLands() {
        Proposal proposal = requireNonNull(write("main", RAISE, PROPOSE).proposal());
        assertThat(proposal)
                .extracting(Proposal::id, Proposal::title, Proposal::branch, Proposal::into)
                .containsExactly(1L, "raise the vlan", "proposals/1", "main");
        assertThat(network.vlan(PROTECTED)).isEqualTo(1);

        write("proposals/1", set(PROTECTED, "vlan=101"), COMMIT);
        assertRefused(
                Reason.FORBIDDEN, "may not change " + THIRD, () -> write("proposals/1", set(THIRD, "vlan=9"), COMMIT));
        assertRefused(Reason.PROTECTED, PROTECTED, () -> write("main", new Write.Merge("proposals/1"), COMMIT));
        assertRefused(Reason.UNFIT, "belongs to a proposal", () -> write("proposals/1", RAISE, PROPOSE));
        network.approve("bob", 1);
        network.as("anna").land(1, null, 0);

        assertThat(network.vlan(PROTECTED)).isEqualTo(101);
        assertThat(root.branches()).containsOnlyKeys("main");
    }

    @Test
    void aChangeThatIsProposedAgainGetsTheOpenProposal() {
        Proposal first = write("main", RAISE, PROPOSE).proposal();
        write("main", set(FREE, "vlan=5"), COMMIT);

        Outcome again = write("main", RAISE, PROPOSE);

        assertThat(again).isEqualTo(Outcome.UNCHANGED.of(requireNonNull(first)));
        assertThat(network.as("anna").propose("proposals/1", null, "again", null))
                .isEqualTo(first);
        assertThat(root.branches()).containsOnlyKeys("main", "proposals/1");
    }

    @Test
    void openProposalsOfOtherNodesCostNoTrialMerge() {
        AtomicInteger checks = new AtomicInteger();
        ConfigRoot checked =
                network.open(ConfigRoot.builder(network.store).check((commit, out) -> checks.incrementAndGet()));
        TreeService anna = network.service(checked, "anna");
        anna.head(null).write(RAISE, PROPOSE);
        int withoutOpenProposal = checks.getAndSet(0);

        anna.head(null).write(set(FREE, "vlan=5"), PROPOSE);

        assertThat(checks.get()).isPositive().isEqualTo(withoutOpenProposal);
    }

    @Test
    void aRepeatedChangeIsFoundAlthoughAHookAddsToItAndAPartHasLanded() {
        network.grants.put(
                "anna", List.of(new Grant(List.of("/**"), List.of("/**"), List.of(), List.of(), List.of("main"))));
        root.proxy(THIRD).before(ChangeKind.UPDATE, change -> root.setField("/", "name", "stamped"));
        Proposal first = write("main", set(FREE, "vlan=5"), PROPOSE).proposal();
        write("proposals/1", set(THIRD, "vlan=9"), COMMIT);
        write("main", set(FREE, "vlan=5"), COMMIT);

        Outcome again = write("main", set(THIRD, "vlan=9"), PROPOSE);

        assertThat(again).isEqualTo(Outcome.UNCHANGED.of(requireNonNull(first)));
    }

    @Test
    void anotherProposerDeadlineOrChangeGetsANewProposal() {
        WriteOptions withDeadline = PROPOSE.confirming(new Deadline(Duration.ofMinutes(10), null));
        write("main", RAISE, PROPOSE);

        network.service("bob").head(null).write(RAISE, PROPOSE);
        write("main", RAISE, withDeadline);
        write("proposals/1", set(PROTECTED, "vlan=101"), COMMIT);
        write("main", RAISE, PROPOSE);
        network.as("anna").reject(4, null);
        write("main", RAISE, PROPOSE);

        assertThat(network.as("anna").list(false)).map(Proposal::id).containsExactly(5L, 3L, 2L, 1L);
    }

    @Test
    void aRejectionDeletesTheBranch() {
        write("main", RAISE, PROPOSE);

        network.as("anna").reject(1, null);

        assertThat(root.branches()).containsOnlyKeys("main");
        assertThat(network.as("anna").review(1, 10).change().changes().count()).isEqualTo(1);
    }

    @Test
    void aDryRunAndARefusedOrEmptyWriteLeaveNothing() {
        ConfigRoot checked = network.open(
                ConfigRoot.builder(network.store).check((commit, out) -> out.add(FREE, "vlan", "frozen", "is frozen")));

        assertThat(write("main", RAISE, DRY_RUN).kind()).isEqualTo(Outcome.Kind.PREVIEWED);
        assertThat(write("main", set(PROTECTED, "vlan=1"), PROPOSE)).isEqualTo(Outcome.UNCHANGED);
        assertRefused(Reason.FORBIDDEN, THIRD, () -> write("main", set(THIRD, "vlan=9"), PROPOSE));
        assertRefused(
                Reason.MALFORMED,
                "cannot ignore the tree's rules",
                () -> write("main", RAISE, PROPOSE.waiving(true, false)));
        assertThatThrownBy(() -> network.service(checked, "anna").head(null).write(RAISE, PROPOSE))
                .isInstanceOf(RuleViolationException.class);

        assertThat(root.branches()).containsOnlyKeys("main");
        assertThat(Maintenance.deletedBranches(root)).isEmpty();
        assertThat(requireNonNull(write("main", RAISE, PROPOSE).proposal()).id())
                .isEqualTo(1);
    }

    @Test
    void theChangeIdOfTheDryRunIsThatOfTheProposal() {
        ChangeId seen = requireNonNull(write("main", RAISE, DRY_RUN).changeId());

        assertThatThrownBy(() -> write("main", set(PROTECTED, "vlan=5"), PROPOSE.expecting(seen)))
                .isInstanceOf(UnexpectedChangeException.class);
        write("main", RAISE, PROPOSE.expecting(seen));

        assertThat(network.change(1)).isEqualTo(seen);
    }

    @Test
    void aBranchThatOnlyHasSuchANameGetsNoRightsAndIsKept() {
        network.commit("proposals/1", "bob", 7, FREE);
        root.tag("proposals/2");
        network.as("bob").propose("proposals/1", null, "by hand", null);

        assertRefused(Reason.FORBIDDEN, "may not write", () -> write("proposals/1", RAISE, COMMIT));
        assertThat(requireNonNull(write("main", RAISE, PROPOSE).proposal()).branch())
                .isEqualTo("proposals/3");
        network.as("bob").land(1, null, 0);
        assertThat(root.findBranch("proposals/1")).isNotNull();
    }

    @Test
    void theDeadlineBelongsToTheLandingAndItsApprovalsAreUsedUp() {
        Deadline deadline = new Deadline(Duration.ofMinutes(10), null);
        assertThat(requireNonNull(write("main", RAISE, PROPOSE.confirming(deadline))
                                .proposal())
                        .deadline())
                .isEqualTo(deadline);
        assertThat(root.confirmations().unconfirmed()).isEmpty();
        network.approve("bob", 1);

        Outcome landed = network.as("anna").land(1, null, 0);
        assertThat(requireNonNull(landed.deadline()).state()).isEqualTo(DeadlineStatus.State.WAITING);
        Outcome again = network.as("anna").land(1, null, 0);
        assertThat(again.kind()).isEqualTo(Outcome.Kind.UNCHANGED);
        assertThat(again.deadline()).extracting(DeadlineStatus::state).isEqualTo(DeadlineStatus.State.WAITING);
        root.confirmations().rollback(requireNonNull(landed.commit()).id().toString());

        assertRefused(
                Reason.PROPOSAL_CONFLICT,
                "was rolled back",
                () -> network.as("anna").land(1, null, 0));
        assertThat(network.vlan(PROTECTED)).isEqualTo(1);
    }

    @Test
    void aLandingIsConfirmedAfterItsBranchWasDeleted() {
        Commit proposed =
                requireNonNull(write("main", RAISE, PROPOSE.confirming(new Deadline(Duration.ofMinutes(10), null)))
                        .commit());
        network.approve("bob", 1);
        network.as("anna").land(1, null, 0);

        network.service("anna").confirmations().confirm(null);

        assertThat(root.refresh().commit().parents()).contains(proposed.id());
        assertThat(network.vlan(PROTECTED)).isEqualTo(100);
    }

    @Test
    void aProposedFolderBecomesTheBaseByItsLanding() {
        String exported = root.head().commit().id().toString();
        assertRefused(
                Reason.MALFORMED,
                "with a deadline",
                () -> apply(exported, 100, PROPOSE.confirming(new Deadline(Duration.ofMinutes(1), null))));

        for (int vlan : List.of(100, 1)) { // without the new base, the second would look like no change
            long id = requireNonNull(apply(exported, vlan, PROPOSE).proposal()).id();
            assertThat(apply(exported, vlan, PROPOSE).proposal())
                    .extracting(Proposal::id)
                    .isEqualTo(id);
            network.approve("cleo", id);
            network.as("bob").land(id, null, 0);
            root.prune(Retention.lastCommits(100));

            assertThat(network.vlan(PROTECTED)).isEqualTo(vlan);
        }
    }

    @Test
    void theDryRunOfAFolderIsRefusedWhereItsCommitWouldBe() {
        String exported = root.head().commit().id().toString();
        WriteOptions dryRun = new WriteOptions(null, true, null, Choices.NONE, 10, null);

        assertRefused(Reason.PROTECTED, "is protected", () -> apply(exported, 100, dryRun));
        assertThat(apply(exported, 100, dryRun.by(Passage.PROPOSAL)).kind()).isEqualTo(Outcome.Kind.PREVIEWED);
    }

    private Outcome apply(String exported, int vlan, WriteOptions options) {
        Device device = ((Device) root.at(exported).getDeep(PROTECTED))
                .toBuilder().setVlan(vlan).build();
        Folder folder = new Folder(
                "site", List.of(PROTECTED), root.at(exported).commit().id(), Map.of(PROTECTED, device));
        return network.service("bob")
                .head(null)
                .apply(folder, ApplyOptions.STANDARD, options, done -> {})
                .outcome();
    }
}

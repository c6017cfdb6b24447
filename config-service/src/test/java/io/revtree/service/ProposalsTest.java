package io.revtree.service;

import static io.revtree.service.ReviewedNetwork.FREE;
import static io.revtree.service.ReviewedNetwork.PROPOSE;
import static io.revtree.service.ReviewedNetwork.PROTECTED;
import static io.revtree.service.ReviewedNetwork.THIRD;
import static io.revtree.service.ReviewedNetwork.approving;
import static io.revtree.service.ReviewedNetwork.assertRefused;
import static io.revtree.service.ReviewedNetwork.set;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ChangeId;
import io.revtree.ChangeKind;
import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.ConfigRoot;
import io.revtree.Conflict;
import io.revtree.Maintenance;
import io.revtree.MergeConflictException;
import io.revtree.Retention;
import io.revtree.RevisionNotFoundException;
import io.revtree.RuleViolationException;
import io.revtree.Schema;
import io.revtree.UnexpectedChangeException;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.commit.refs.RefWriter;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Protection;
import io.revtree.service.request.RequestException.Reason;
import io.revtree.service.root.RootService;
import io.revtree.status.Deadline;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Who may propose, see, approve, land and reject. */
class ProposalsTest {

    private final ReviewedNetwork network = new ReviewedNetwork();
    private final ConfigRoot root = network.root;

    @AfterEach
    void close() {
        network.close();
    }

    private void assertNeeds(int approvals, long id) {
        assertThat(network.as("anna").review(id, 0).approvalsMissing()).isEqualTo(approvals);
        assertRefused(
                Reason.FORBIDDEN,
                "needs " + approvals + " more approval",
                () -> network.as("anna").land(id, null, 0));
        assertThat(network.vlan(PROTECTED)).isNotEqualTo(100);
    }

    private @Nullable String whyVoid(long id) {
        return network.as("admin").review(id, 0).approvals().get(0).whyVoid();
    }

    @Test
    void anApprovedProposalLandsAsOneMergeCommitThatNamesItsApprovers() {
        long id = network.propose(PROTECTED);
        Commit before = root.head().commit();
        assertNeeds(1, id);

        assertThat(network.approve("bob", id).whyNotLand()).isNull();
        Outcome landed = network.as("anna").land(id, null, 100);
        Commit commit = requireNonNull(landed.commit());

        assertThat(commit.parents())
                .containsExactly(before.id(), root.at("work").commit().id());
        assertThat(commit.author()).isEqualTo("anna");
        assertThat(commit.message()).isEqualTo("raise the vlan (proposal 1)\n\nProposed-by: anna\nApproved-by: bob");
        assertThat(network.vlan(PROTECTED)).isEqualTo(100);
        assertThat(network.as("bob").list(false)).isEmpty();
        assertThat(network.as("bob").list(true)).containsExactly(landed.proposal());
        assertThat(network.as("bob").land(id, null, 0))
                .isEqualTo(Outcome.UNCHANGED.of(requireNonNull(landed.proposal())));
        Review review = network.as("bob").review(id, 100);
        assertThat(review.change().changes().shown())
                .extracting(ConfigChange::path)
                .containsExactly(PROTECTED);
        assertThat(whyVoid(id)).isNull();
        assertThat(network.audit).hasSize(2);
        assertThat(network.audit.get(0)).startsWith("bob approval").contains("proposal=1");
        assertThat(network.audit.get(1))
                .startsWith("anna landing")
                .contains("approvers=bob", commit.id().toString());
    }

    @Test
    void aProposalThatIsEditedAfterItsApprovalDoesNotLand() {
        long id = network.propose(PROTECTED);
        ChangeId seen = requireNonNull(network.approve("bob", id).change().changeId());

        network.commit("work", "anna", 7, FREE);

        assertNeeds(1, id);
        assertThat(whyVoid(id)).contains("altered after bob approved it");
        assertThatThrownBy(() -> network.as("cleo").approve(id, seen, 0)).isInstanceOf(UnexpectedChangeException.class);
        assertThat(network.approve("bob", id).approvals()).hasSize(1);
        assertThatThrownBy(() -> network.as("anna").land(id, seen, 0)).isInstanceOf(UnexpectedChangeException.class);
        network.as("anna").land(id, network.change(id), 0);
        assertThat(network.vlan(FREE)).isEqualTo(7);
    }

    @Test
    void aCommitToItsNodesOnTheTargetVoidsAnApprovalAndOneElsewhereDoesNot() {
        long id = network.propose(PROTECTED);
        network.approve("bob", id);

        network.commit("main", "admin", 7, FREE);
        assertThat(whyVoid(id)).isNull();

        root.setField(PROTECTED, "firmware_version", "9");
        assertNeeds(1, id);
    }

    @Test
    void neitherTheProposerNorAnAuthorApprovesNotEvenAnAdmin() {
        network.commit("side", "admin", 7, FREE);
        network.commit("work", "anna", 100, PROTECTED);
        root.merge("side", "work");
        long id = network.as("bob").propose("work", null, "both", null).id();

        assertRefused(Reason.FORBIDDEN, "bob has proposed", () -> network.approve("bob", id));
        assertRefused(Reason.FORBIDDEN, "admin is an author", () -> network.approve("admin", id));
        assertThat(network.as("admin").review(id, 0).whyNotApprove()).contains("admin is an author");
        assertRefused(Reason.FORBIDDEN, "needs 1", () -> network.as("admin").land(id, null, 0));
    }

    @Test
    void anAuthorOfCommitsThatTheTargetHasMayApprove() {
        long id = network.propose(PROTECTED);
        network.commit("main", "bob", 7, FREE);
        root.merge("main", "work");

        assertThat(network.approve("bob", id).approvalsMissing()).isZero();
    }

    @Test
    void anApproverWhoBecomesAnAuthorCountsNoMore() {
        long id = network.propose(PROTECTED);
        network.approve("bob", id);

        network.commit("work", "bob", 5, PROTECTED);
        network.commit("work", "anna", 100, PROTECTED);

        assertThat(whyVoid(id)).contains("bob is an author");
        assertNeeds(1, id);
    }

    @Test
    void nobodyApprovesCommitsWhoseAuthorsWerePruned() {
        network.commit("work", "bob", 5, PROTECTED);
        network.commit("work", "anna", 6, PROTECTED);
        long id = network.propose(PROTECTED);

        root.prune(Retention.lastCommits(1).grace(Duration.ZERO));

        assertRefused(Reason.FORBIDDEN, "authors are unknown", () -> network.approve("bob", id));
    }

    @Test
    void anApproverHasTheRoleWriteAndMayReadAndApproveAProtectedPath() {
        long id = network.propose(PROTECTED, FREE);
        network.grants.put("blind", List.of(Grant.reading(FREE), approving("/**")));
        network.grants.put("other", List.of(Grant.reading("/**"), approving(FREE)));
        network.grants.put("exact", List.of(Grant.reading(PROTECTED), approving(PROTECTED)));
        Proposals reader = network.service(root, new Identity("bob", Identity.Ceiling.READ))
                .proposals();

        assertRefused(Reason.FORBIDDEN, "role write", () -> reader.approve(id, network.change(id), 0));
        assertRefused(Reason.FORBIDDEN, "no protected path", () -> network.approve("blind", id));
        assertRefused(Reason.FORBIDDEN, "lacks the right", () -> network.approve("other", id));
        assertThat(network.approve("exact", id).approvalsMissing()).isZero();
    }

    @Test
    void anApproverMustStillHaveItsLoginAndItsRightsAtTheLanding() {
        long id = network.propose(PROTECTED);
        List<Grant> netops = network.grants.get("cleo");
        network.grants.put("netops", netops);
        Identity dora = new Identity(
                "corp:dora", Identity.Ceiling.WRITE, "corp", Set.of("netops"), Map.of("mail", List.of("d@corp")));
        Review review = network.service(root, dora).proposals().approve(id, network.change(id), 0);
        assertThat(review.toString()).doesNotContain("netops", "d@corp");

        network.grants.put("netops", List.of(Grant.reading("/**")));
        assertNeeds(1, id);
        network.grants.put("netops", netops);
        network.removedLogins.add("corp:dora");
        assertNeeds(1, id);
        network.removedLogins.clear();
        network.as("anna").land(id, null, 0);

        assertThat(requireNonNull(Bridge.CORE.proposalRecords(root).find(id)).toString())
                .contains("corp:dora")
                .doesNotContain("d@corp");
    }

    @Test
    void anApproverCountsOnceAndOnlyTouchedProtectionsSetTheNumber() {
        network.protections.add(new Protection("main", List.of(FREE), 2));
        network.protections.add(new Protection("main", List.of(THIRD), 5));
        network.grants.put("second", List.of(Grant.reading("/**"), approving(FREE)));
        network.grants.put("both", List.of(Grant.reading("/**"), approving(FREE), approving(PROTECTED)));
        long id = network.propose(PROTECTED, FREE);

        assertRefused(
                Reason.FORBIDDEN,
                "needs at least 2 more approvals",
                () -> network.as("anna").land(id, null, 0));
        network.approve("both", id);
        network.approve("both", id);
        assertNeeds(1, id);
        assertThat(network.approve("second", id).approvalsMissing()).isZero();
    }

    private Proposals user(String name, String subject, List<String> groups) {
        network.grants.put(name, network.grants.get("bob"));
        Map<String, List<String>> claims =
                Map.of("iss", List.of("https://login.example"), "sub", List.of(subject), "groups", groups);
        return network.service(root, new Identity(name, Identity.Ceiling.WRITE, "corp", Set.copyOf(groups), claims))
                .proposals();
    }

    @Test
    void anApproverWithdrawsItsOwnApprovalAndCanGiveItAgain() {
        network.protections.add(new Protection("main", List.of(PROTECTED), 2));
        long id = network.propose(PROTECTED);
        network.approve("bob", id);
        user("corp:dora", "17", List.of()).approve(id, network.change(id), 0);
        network.audit.clear();

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(user("corp:renamed", "17", List.of())
                            .withdrawApproval(id, 0)
                            .approvals())
                    .extracting(Review.Approval::approver)
                    .containsExactly("bob");
        }

        assertThat(network.audit)
                .containsExactly(
                        "corp:renamed withdrawal {branch=main, change=" + network.change(id) + ", proposal=1}");
        assertNeeds(1, id);
        user("corp:dora", "17", List.of()).approve(id, network.change(id), 0);
        network.as("anna").land(id, null, 0);
        assertRefused(
                Reason.PROPOSAL_CONFLICT, "was landed", () -> network.as("bob").withdrawApproval(id, 0));
    }

    @Test
    void aUserWhoIsRenamedAtTheIssuerStaysOnePerson() {
        network.protections.add(new Protection("main", List.of(PROTECTED), 2));
        network.commit("work", "corp:dora", 100, PROTECTED);
        long id = user("corp:dora", "17", List.of())
                .propose("work", null, "raise", null)
                .id();
        ChangeId change = network.change(id);

        assertRefused(
                Reason.FORBIDDEN,
                "has proposed",
                () -> user("corp:dorothy", "17", List.of()).approve(id, change, 0));
        user("corp:ed", "18", List.of()).approve(id, change, 0);
        assertThat(user("corp:edward", "18", List.of()).approve(id, change, 0).approvals())
                .extracting(Review.Approval::approver)
                .containsExactly("corp:edward");
        assertNeeds(1, id);
    }

    @Test
    void aUserWithAsManyGroupsAsATokenHoldsApproves() {
        long id = network.propose(PROTECTED);
        List<String> groups =
                IntStream.range(0, 300).mapToObj(i -> new UUID(0, i).toString()).toList();

        assertThat(user("corp:dora", "17", groups)
                        .approve(id, network.change(id), 0)
                        .approvalsMissing())
                .isZero();
    }

    @Test
    void aProtectionCannotDemandMoreApprovalsThanAProposalHolds() {
        assertThatThrownBy(() -> new Protection("main", List.of(PROTECTED), 33))
                .hasMessageContaining("from 1 to 32, not 33");
    }

    @Test
    void aRepeatedLandingSucceedsOnlyForTheChangeThatHasLanded() {
        long id = network.propose(FREE);
        ChangeId first = network.change(id);
        network.commit("work", "anna", 7, THIRD);
        ChangeId amended = network.change(id);
        network.as("bob").land(id, null, 0);

        assertThat(network.as("anna").land(id, amended, 0).kind()).isEqualTo(Outcome.Kind.UNCHANGED);
        assertRefused(
                Reason.PROPOSAL_CONFLICT,
                "has landed with the change " + amended,
                () -> network.as("anna").land(id, first, 0));
    }

    @Test
    void aChangeWithoutProtectedPathsNeedsNoApprovalButTheRightsOfItsLander() {
        network.grants.put("third", List.of(Grant.reading("/**"), Grant.writing(THIRD)));
        long id = network.propose(FREE);

        assertRefused(
                Reason.FORBIDDEN,
                "may not write on branch 'main'",
                () -> network.as("cleo").land(id, null, 0));
        assertRefused(
                Reason.FORBIDDEN,
                "may not change " + FREE,
                () -> network.as("third").land(id, null, 0));
        assertThat(network.as("anna").land(id, null, 0).kind()).isEqualTo(Outcome.Kind.COMMITTED);
    }

    @Test
    void onlyAnAdminLandsAChangeOfTheRules() {
        root.branch("work", "main");
        Schema ruled = Schema.builder(Network.getDefaultInstance())
                .unique("access.Device.vlan")
                .build();
        network.open(ConfigRoot.builder(network.store, ruled).branch("work")).upgradeSchema("rules");
        long id = network.as("anna").propose("work", null, "rules", null).id();

        assertRefused(
                Reason.FORBIDDEN,
                "anna may not change the schema",
                () -> network.as("anna").land(id, null, 0));
        assertThat(network.as("admin").land(id, null, 0).kind()).isEqualTo(Outcome.Kind.COMMITTED);
    }

    @Test
    void conflictsShowAndStopTheLanding() {
        long id = network.propose(FREE);
        network.commit("main", "admin", 7, FREE);

        Review review = network.as("anna").review(id, 100);

        assertThat(review.change().conflicts()).extracting(Conflict::path).containsExactly(FREE);
        assertThat(review.whyNotLand()).contains(FREE);
        assertThatThrownBy(() -> network.as("anna").land(id, null, 0)).isInstanceOf(MergeConflictException.class);
    }

    @Test
    void violationsShowAndStopTheLanding() {
        long id = network.propose(FREE);
        ConfigRoot checked = network.open(
                ConfigRoot.builder(network.store).check((commit, out) -> out.add(FREE, "vlan", "frozen", "is frozen")));
        Proposals anna = network.service(checked, "anna").proposals();

        assertThat(anna.review(id, 100).change().violations()).hasSize(1);
        assertThat(anna.review(id, 100).whyNotLand()).contains("is frozen");
        assertThatThrownBy(() -> anna.land(id, null, 0)).isInstanceOf(RuleViolationException.class);
    }

    @Test
    void theEditsOfAHookNeedNoRightsButBelongToTheApprovedChange() {
        AtomicReference<String> stamp = new AtomicReference<>("a");
        root.proxy(PROTECTED)
                .before(ChangeKind.UPDATE, change -> root.setField(THIRD, "firmware_version", stamp.get()));
        network.protections.add(new Protection("main", List.of(THIRD), 2));
        network.grants.put("anna", List.of(Grant.writing(PROTECTED)));
        network.grants.put("bob", List.of(Grant.reading(PROTECTED), approving(PROTECTED)));
        long id = network.propose(PROTECTED);
        assertThat(network.approve("bob", id).hasHidden()).isFalse();

        stamp.set("b");
        assertNeeds(1, id);
        stamp.set("a");
        network.as("anna").land(id, null, 0);

        assertThat(root.get(THIRD, Device.class).getFirmwareVersion()).isEqualTo("a");
    }

    @Test
    void theRefusalOfAHookShowsInTheReview() {
        long id = network.propose(FREE);
        root.proxy(FREE).before(ChangeKind.UPDATE, change -> {
            throw new IllegalStateException("not on Fridays");
        });

        Review review = network.as("anna").review(id, 100);

        assertThat(review.whyNotLand()).contains("not on Fridays");
        assertThat(review.change().changes().count()).isEqualTo(1);
    }

    @Test
    void theProposerAnApproverAndAnAdminReject() {
        network.grants.put("dan", List.of(Grant.writing("/**")));
        network.commit("work", "anna", 100, PROTECTED);
        for (String name : List.of("anna", "cleo", "admin")) {
            long id = network.as("anna").propose("work", null, "again", null).id();
            network.approve("bob", id);
            assertThat(network.as("dan").review(id, 0).mayReject()).isFalse();
            assertRefused(
                    Reason.FORBIDDEN, "may not reject", () -> network.as("dan").reject(id, null));

            Proposal rejected = network.as(name).reject(id, "too high");

            assertThat(rejected)
                    .extracting(Proposal::state, Proposal::endedBy, Proposal::reason)
                    .containsExactly(Proposal.State.REJECTED, name, "too high");
            assertThat(network.audit).last().asString().startsWith(name + " rejection");
            assertThat(network.as(name).reject(id, "twice")).isEqualTo(rejected);
            assertRefused(
                    Reason.PROPOSAL_CONFLICT,
                    "was rejected",
                    () -> network.as("anna").land(id, null, 0));
            assertRefused(
                    Reason.PROPOSAL_CONFLICT,
                    "was rejected",
                    () -> network.as("bob").approve(id, ChangeId.parse("0".repeat(64)), 0));
        }
        assertThat(root.findBranch("work")).isNotNull();
    }

    @Test
    void aProposalWhoseBranchIsGoneOrMergedCanOnlyBeRejected() {
        long id = network.propose(FREE);

        root.merge("work");
        assertRefused(
                Reason.PROPOSAL_CONFLICT,
                "has all changes",
                () -> network.as("anna").land(id, null, 0));
        root.deleteBranch("work");
        assertThat(network.as("bob").review(id, 0).whyNotApprove()).contains("does not exist any more");
        assertThat(network.as("anna").reject(id, null).state()).isEqualTo(Proposal.State.REJECTED);
    }

    @Test
    void aProposalNeedsAWriterOfItsBranchATitleAndACommit() {
        network.propose(FREE);
        root.branch("empty", "main");
        Proposals anna = network.as("anna");

        assertRefused(
                Reason.FORBIDDEN, "may not write", () -> network.as("cleo").propose("work", null, "x", null));
        for (String title : List.of(" ", "x".repeat(201), "x\nApproved-by: bob")) {
            assertRefused(Reason.MALFORMED, "one line", () -> anna.propose("work", null, title, null));
        }
        assertRefused(Reason.MALFORMED, "into itself", () -> anna.propose("main", null, "x", null));
        assertRefused(Reason.UNFIT, "has no commit", () -> anna.propose("empty", null, "x", null));
        Deadline another = new Deadline(Duration.ofMinutes(10), null);
        assertRefused(Reason.PROPOSAL_CONFLICT, "proposal 1", () -> anna.propose("work", null, "x", another));
        assertRefused(Reason.MALFORMED, "shorten", () -> anna.reject(1, "x".repeat(2_001)));
        assertThatThrownBy(() -> anna.propose("work", "nowhere", "x", null))
                .isInstanceOf(RevisionNotFoundException.class);
    }

    @Test
    void anotherBranchOfTheSameNameDoesNotTakeOverAProposal() {
        network.grants.put("none", List.of(Grant.writing(THIRD)));
        long id = network.propose(FREE);
        root.deleteBranch("work");
        network.commit("work", "none", 9, THIRD);

        assertThat(network.as("none").list(true)).isEmpty();
        assertRefused(
                Reason.PROPOSAL_CONFLICT,
                "lacks the proposed commit",
                () -> network.as("anna").land(id, null, 0));
    }

    @Test
    void aCallerSeesOnlyTheReadablePartOfAProposal() {
        network.grants.put("part", List.of(Grant.reading(FREE)));
        network.grants.put("none", List.of(Grant.reading(THIRD)));
        long id = network.propose(PROTECTED, FREE);
        network.commit("main", "admin", 7, PROTECTED);

        assertThat(network.as("none").list(true)).isEmpty();
        for (long number : List.of(id, 99L, -1L)) {
            assertThatThrownBy(() -> network.as("none").review(number, 0))
                    .hasMessageStartingWith("there is no proposal " + number);
        }
        Review review = network.as("part").review(id, 100);
        assertThat(review.hasHidden()).isTrue();
        assertThat(review.change().changes().shown())
                .extracting(ConfigChange::path)
                .containsExactly(FREE);
        assertThat(review.toString()).doesNotContain("olt-1", "raise");

        network.as("anna").reject(id, "olt-1 has changed");
        assertThat(network.as("none").list(true)).isEmpty();
        assertThat(network.as("part").list(true)).hasSize(1).asString().doesNotContain("olt-1", "raise");
        assertThat(network.as("part").review(id, 100).toString()).contains(FREE).doesNotContain("olt-1", "raise");
    }

    @Test
    void aProposalFollowsItsBranchAlsoInWhatIsShown() {
        network.grants.put("part", List.of(Grant.reading(FREE)));
        network.propose(FREE);
        assertThat(network.as("part").list(false)).extracting(Proposal::title).containsExactly("raise the vlan");

        network.commit("work", "anna", 7, THIRD);

        assertThat(network.as("part").list(false)).extracting(Proposal::title).containsExactly("");
    }

    @Test
    void theOwnerOfTheStoreIsTheAuthorOfItsRootAndGetsAMergeCommitToo() {
        network.commit("work", "anna", 100, PROTECTED);
        Proposals own =
                new RootService(network.open(ConfigRoot.builder(network.store).author("olga")), false).proposals();

        assertThat(own.propose("work", null, "raise", null).proposer()).isEqualTo("olga");
        assertRefused(Reason.FORBIDDEN, "olga has proposed", () -> own.approve(1, network.change(1), 0));
        Commit commit = requireNonNull(own.land(1, null, 0).commit());

        assertThat(commit.parents()).hasSize(2);
        assertThat(commit.author()).isEqualTo("olga");
    }

    private ConfigRoot createVersionOne(KvStore store) {
        ConfigRoot.create(store, root.getDeep("/")).close();
        byte[] meta = Objects.requireNonNull(store.readRef(StoreMeta.REF));
        new RefWriter(store).set(StoreMeta.REF, StoreMeta.withFormatVersion(meta, StoreMeta.VERSION_FIRST));
        return ConfigRoot.load(store, root.getDeep("/"));
    }

    @Test
    void aTreeOfFormatVersionOneNeedsAnUpgrade() {
        try (KvStore store = KvStores.open("memory:" + UUID.randomUUID());
                ConfigRoot old = createVersionOne(store)) {
            TreeService anna = network.service(old, "anna");

            assertThat(anna.proposals().list(true)).isEmpty();
            assertRefused(
                    Reason.UNFIT, "revtree upgrade", () -> anna.proposals().propose("work", null, "x", null));
            assertRefused(
                    Reason.UNFIT, "revtree upgrade", () -> anna.proposals().land(1, null, 0));
            assertRefused(Reason.UNFIT, "revtree upgrade", () -> anna.head(null).write(set(FREE, "vlan=7"), PROPOSE));
        }
    }

    @Test
    void proposalsSurviveCollectionAndCopy() {
        long id = network.propose(PROTECTED);
        network.approve("bob", id);
        root.prune(Retention.lastCommits(5).grace(Duration.ZERO));
        root.collectGarbage();

        try (KvStore target = KvStores.open("memory:" + UUID.randomUUID())) {
            Maintenance.copy(network.store, target, progress -> {});
            try (ConfigRoot copy = ConfigRoot.load(target)) {
                assertThat(network.service(copy, "anna")
                                .proposals()
                                .land(id, null, 0)
                                .kind())
                        .isEqualTo(Outcome.Kind.COMMITTED);
                assertThat(Maintenance.verify(copy).faults()).isEmpty();
            }
        }
    }

    @Test
    void anApproverWhoMayNotWriteLearnsWhatTheProposalLacks() {
        long id = network.propose(PROTECTED);

        assertThat(network.as("cleo").review(id, 0).whyNotLand()).contains("needs 1 more approval");
        assertThat(network.approve("cleo", id).whyNotLand())
                .isEqualTo("cleo may not make this change, so somebody else must land it");

        network.grants.put("anna", List.of(Grant.reading("/**"), Grant.writing(FREE)));
        assertThat(network.as("anna").review(id, 0).whyNotLand()).contains("may not change " + PROTECTED);
    }
}

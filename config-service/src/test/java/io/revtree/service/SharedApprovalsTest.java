package io.revtree.service;

import static io.revtree.service.ReviewedNetwork.COMMIT;
import static io.revtree.service.ReviewedNetwork.THIRD;
import static io.revtree.service.ReviewedNetwork.approving;
import static io.revtree.service.ReviewedNetwork.assertRefused;
import static io.revtree.service.ReviewedNetwork.set;
import static io.revtree.service.request.RequestException.Reason.FORBIDDEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.RejectedChangeException;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Port;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Protection;
import io.revtree.service.request.Passage;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Approvals add up by path, and protections can require approvers. north and south each approve one device. */
class SharedApprovalsTest {
    private static final String NORTH = "/devices/olt-1";
    private static final String SOUTH = "/devices/olt-2";

    private final ReviewedNetwork network = new ReviewedNetwork();

    @BeforeEach
    void grant() {
        letApprove("north", NORTH + "/**");
        letApprove("south", SOUTH + "/**");
        letApprove("ci", "/**");
        protect(1);
    }

    @AfterEach
    void close() {
        network.close();
    }

    private void letApprove(String name, String pattern) {
        network.grants.put(name, List.of(Grant.reading("/**"), approving(pattern)));
    }

    private void protect(int approvals, String... required) {
        network.protections.set(0, new Protection("main", List.of("/devices/**"), approvals, List.of(required)));
    }

    private static List<String> waiting(Review review) {
        return review.waiting().stream().map(Review.WaitingPaths::sentence).toList();
    }

    private void assertWaits(long id, String words) {
        assertRefused(FORBIDDEN, words, () -> network.as("admin").land(id, null, 0));
    }

    private String land(long id) {
        return Objects.requireNonNull(network.as("anna").land(id, null, 0).commit())
                .message();
    }

    @Test
    void eachPathOfOneProtectionNeedsItsOwnApprovals() {
        letApprove("nora", NORTH);
        long id = network.propose(NORTH, SOUTH);
        network.approve("north", id);
        network.approve("nora", id);
        assertWaits(id, SOUTH + " waits for 1 approval");

        assertThat(network.approve("south", id).waiting()).isEmpty();
        assertThat(land(id)).contains("Approved-by: north", "Approved-by: south");
        assertThat(network.as("anna").review(id, 0).approvals())
                .extracting(Review.Approval::whyVoid)
                .containsOnlyNulls();
    }

    @Test
    void aPathNeedsTheMostThatItsOwnProtectionsAsk() {
        network.protections.add(new Protection("main", List.of(NORTH), 2));
        long id = network.propose(NORTH, SOUTH);

        assertThat(waiting(network.approve("bob", id))).containsExactly(NORTH + " waits for 1 approval");
        assertThat(network.approve("south", id).approvalsMissing()).isEqualTo(1);
        assertThat(network.approve("north", id).whyNotLand()).doesNotContain("approval");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void everyNodeOfAnAddedOrRemovedSubtreeIsAPath(boolean adds) {
        letApprove("devices", "/devices/*");
        letApprove("ports", "/devices/*/ports/*");
        network.root.branch("work", "main").transactVoid(edit -> {
            if (adds) {
                edit.add(
                        "/devices",
                        network.root.get(NORTH, Device.class).toBuilder()
                                .setId("new")
                                .addPorts(Port.newBuilder().setPortNo(1))
                                .build());
            } else {
                edit.remove(NORTH);
            }
        });
        long id = network.as("anna").propose("work", null, "a subtree", null).id();

        assertThat(network.approve("devices", id).waiting().get(0).paths())
                .isNotEmpty()
                .allMatch(path -> path.contains("/ports/"));
        assertThat(network.approve("ports", id).approvalsMissing()).isZero();
    }

    @Test
    void aContainerWithoutKeysIsOnePath() {
        network.protections.add(new Protection("main", List.of("/notes/*"), 1));
        letApprove("notes", "/notes");
        long id = network.propose(NORTH);
        network.root.branch("work").remove("/notes/0");

        assertThat(waiting(network.approve("north", id))).containsExactly("/notes waits for 1 approval");
        assertThat(network.approve("notes", id).approvalsMissing()).isZero();
    }

    @Test
    void approvingAndRejectingNeedAProtectedPartToReadAndToApprove() {
        network.protections.set(0, new Protection("main", List.of(NORTH, THIRD), 1));
        network.grants.put("blind", List.of(Grant.reading(SOUTH), approving("/**")));
        separate();
        long id = network.propose(NORTH, SOUTH, THIRD);

        for (String name : List.of("south", "blind")) {
            assertRefused(FORBIDDEN, name, () -> network.approve(name, id));
            assertRefused(FORBIDDEN, "may not reject", () -> network.as(name).reject(id, null));
        }
        assertThat(network.as("north").reject(id, null).state()).isEqualTo(Proposal.State.REJECTED);
    }

    /** Lets each team read only its own device. */
    private void separate() {
        network.grants.put("north", List.of(Grant.reading(NORTH + "/**"), approving(NORTH + "/**")));
        network.grants.put("south", List.of(Grant.reading(SOUTH + "/**"), approving(SOUTH + "/**")));
    }

    private Review approveAsShown(String name, long id) {
        Proposals own = network.as(name);
        return own.approve(id, Objects.requireNonNull(own.review(id, 0).change().changeId()), 100);
    }

    @Test
    void teamsThatCannotReadEachOtherApproveTheirParts() {
        separate();
        long id = network.propose(NORTH, SOUTH);

        Review review = approveAsShown("north", id);

        assertThat(waiting(review)).containsExactly("hidden paths wait for 1 approval");
        assertThat(review.toString()).doesNotContain("olt-2", "south", "raise the vlan");
        assertWaits(id, SOUTH);
        approveAsShown("south", id);
        assertThat(land(id)).contains("Approved-by: north", "Approved-by: south");
    }

    @Test
    void anApprovalDoesNotCountAtAHiddenPathThatItsApproverMayApprove() {
        network.grants.put("north", List.of(Grant.reading(NORTH), approving("/**")));
        long id = network.propose(NORTH, SOUTH);

        approveAsShown("north", id);

        assertWaits(id, SOUTH + " waits for 1 approval");
    }

    @Test
    void anAmendmentOfTheOtherPartVoidsAnApproval() {
        separate();
        long id = network.propose(NORTH, SOUTH);
        approveAsShown("north", id);

        network.commit("work", "anna", 101, SOUTH);

        approveAsShown("south", id);
        assertWaits(id, NORTH);
    }

    @Test
    void eachSideOfARenameNeedsItsApproval() {
        separate();
        network.grants.put("south", List.of(Grant.reading("/devices/new/**"), approving("/devices/new/**")));
        network.root.branch("work", "main").transactVoid(edit -> edit.move(NORTH, "/devices/new"));
        long id = network.as("anna").propose("work", null, "hand over", null).id();

        assertThat(approveAsShown("north", id).toString()).doesNotContain("/devices/new");
        assertWaits(id, "/devices/new");
        assertThat(approveAsShown("south", id).toString()).doesNotContain(NORTH);
        land(id);
    }

    @Test
    void aRefusalDoesNotTellWhetherAHiddenPathIsProtectedOrTheCallersToApprove() {
        long id = network.propose(NORTH, SOUTH);
        Set<String> refusals = new HashSet<>();
        for (String guarded : List.of(SOUTH, THIRD)) {
            for (String own : List.of(SOUTH, THIRD)) {
                network.protections.set(0, new Protection("main", List.of(guarded), 1));
                network.grants.put("north", List.of(Grant.reading(NORTH), approving(NORTH), approving(own)));
                refusals.add(network.as("north").review(id, 0).whyNotApprove());
            }
        }
        assertThat(refusals).singleElement().asString().contains("no protected path");
    }

    @Test
    void aHiddenObstacleIsNotNamedToTheApproverOfAPart() {
        separate();
        long id = network.propose(NORTH, SOUTH);
        ConfigRoot hooked = network.open(ConfigRoot.builder(network.store).check((commit, out) -> {
            throw new RejectedChangeException("/", "the VLAN of olt-2 is taken");
        }));

        assertThat(network.service(hooked, "cleo").proposals().review(id, 0).whyNotApprove())
                .contains("olt-2");
        assertThat(network.service(hooked, "north").proposals().review(id, 0).whyNotApprove())
                .contains("cannot be merged")
                .doesNotContain("olt-2");
    }

    @Test
    void aTeamGainsNoSayByCommittingItsOwnNodeToTheBranch() {
        separate();
        long id = network.propose(SOUTH);
        network.commit("work", "north", 5, NORTH);

        assertRefused(FORBIDDEN, "may not reject", () -> network.as("north").reject(id, null));
    }

    @Test
    void aPartialApprovalEndsWithItsRightOrWithAChangeElsewhere() {
        long id = network.propose(NORTH, SOUTH);
        network.approve("north", id);
        network.approve("south", id);
        letApprove("south", NORTH);
        assertWaits(id, SOUTH);

        network.commit("work", "anna", 101, SOUTH);
        assertThat(network.as("anna").review(id, 0).waiting().get(0).paths()).containsExactly(NORTH, SOUTH);
    }

    @Test
    void hiddenPathsWaitWithoutNamesOrNumber() {
        network.protections.add(new Protection("main", List.of(SOUTH), 1, List.of("token:south")));
        network.grants.put("blind", List.of(Grant.reading(NORTH)));
        Review review = network.as("blind").review(network.propose(NORTH, SOUTH, THIRD), 100);

        assertThat(waiting(review))
                .containsExactly(NORTH + " waits for 1 approval", "hidden paths wait for 2 approvals");
        assertThat(review.toString()).doesNotContain("olt-2", "olt-3", "south");
    }

    @Test
    void nobodyStandsInForARequiredTokenAndItStandsInForNobody() {
        protect(1, "token:ci");
        long id = network.propose(NORTH);
        network.approve("bob", id);
        network.approve("admin", id);
        assertWaits(id, "waits for token:ci");

        network.commit("work", "anna", 101, NORTH);
        network.approve("ci", id);
        assertWaits(id, "waits for 1 approval");
        network.approve("north", id);
        assertThat(land(id)).contains("Approved-by: ci");
    }

    @Test
    void aTokenThatAnotherBranchRequiresDoesNotCountEitherEvenAsAnAdmin() {
        network.protections.add(new Protection("other", List.of(SOUTH), 1, List.of("token:ci", "token:admin")));
        long id = network.propose(NORTH);
        network.approve("ci", id);

        assertThat(network.approve("admin", id).approvalsMissing()).isEqualTo(1);
    }

    @Test
    void aRequiredTokenNeedsItsLoginAndTheRightOnEachPath() {
        protect(0, "token:ci");
        letApprove("ci", NORTH);
        long id = network.propose(NORTH, SOUTH);
        assertThat(waiting(network.approve("ci", id))).containsExactly(SOUTH + " waits for token:ci");

        letApprove("ci", "/**");
        assertThat(network.approve("ci", id).approvalsMissing()).isZero();
        network.removedLogins.add("ci");
        assertWaits(id, "token:ci");
    }

    @ParameterizedTest
    @ValueSource(strings = {"user:corp/nora", "group:corp/north"})
    void aRequiredPersonAlsoCounts(String who) {
        protect(1, who);
        long id = network.propose(NORTH);
        Proposals nora = network.service(
                        network.root,
                        new Identity("corp:nora", Identity.Ceiling.WRITE, "corp", Set.of("north"), Map.of()))
                .proposals();

        assertThat(nora.review(id, 0).approvalsMissing()).isEqualTo(1);
        assertThat(nora.approve(id, network.change(id), 0).approvalsMissing()).isZero();
    }

    @Test
    void aRequiredProposerIsToldTheWayOutAndAnAdminCanOverride() {
        protect(1, "token:anna");
        long id = network.propose(NORTH);
        network.approve("bob", id);
        assertWaits(id, "token:anna cannot approve its own change; somebody else must make and propose it");

        network.service("admin").head("main").write(set(NORTH, "vlan=100"), COMMIT.by(Passage.OVERRIDE));
        assertThat(network.vlan(NORTH)).isEqualTo(100);
    }
}

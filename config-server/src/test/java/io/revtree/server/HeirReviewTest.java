package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ChangeId;
import io.revtree.service.Proposal;
import io.revtree.service.Proposals;
import io.revtree.service.Review;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Protection;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The heirs of a changed layer belong to the change, for approvals and for comments. */
class HeirReviewTest {
    private final LayeredFleet fleet;
    private final long id;

    HeirReviewTest(@TempDir Path folder) {
        fleet = new LayeredFleet(folder);
        fleet.protections.add(new Protection("main", List.of("/hosts/*"), 1));
        id = fleet.propose(LayeredFleet.set("/groups/core", "mtu=9000"));
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    private Review approve(String host) {
        Proposals owner = fleet.as(
                        host,
                        new Grant(
                                List.of("/groups/core", "/hosts/" + host),
                                List.of(),
                                List.of(),
                                List.of("/hosts/" + host),
                                Grant.ALL_BRANCHES))
                .proposals();
        return owner.approve(
                id, Objects.requireNonNull(owner.review(id, 0).change().changeId()), 0);
    }

    @Test
    void eachHeirWhoseValuesChangeNeedsItsApproval() {
        assertThatThrownBy(() -> approve("h3")).hasMessageContaining("lacks the right");
        approve("h1");
        assertThat(fleet.admin().proposals().review(id, 0).waiting().get(0).paths())
                .containsExactly("/hosts/h2");
        assertThat(approve("h2").proposal().status()).isEqualTo(Proposal.Status.READY);
    }

    @Test
    void aTeamApprovesItsHeirBesideAHiddenChange() {
        fleet.admin().head("proposals/" + id).write(LayeredFleet.set("/hosts/x", "note=hidden"), LayeredFleet.COMMIT);

        assertThat(fleet.as("rita", Grant.reading("/groups/core", "/hosts/h1"))
                        .proposals()
                        .review(id, 0)
                        .waiting())
                .flatExtracting(Review.WaitingPaths::paths)
                .containsExactly("/hosts/h1");
        assertThat(approve("h1").approvals()).allMatch(each -> each.whyVoid() == null);
    }

    @Test
    void nobodyApprovesAnEffectiveChangeThatAHiddenLayerMakes() {
        long joining = fleet.propose(LayeredFleet.set("/hosts/h1", "groups[+]=vault"));
        ChangeId change = Objects.requireNonNull(
                fleet.admin().proposals().review(joining, 0).change().changeId());
        Grant approving = new Grant(List.of(), List.of(), List.of(), List.of("/hosts/h1"), Grant.ALL_BRANCHES);
        Grant reading = Grant.reading("/groups/core", "/hosts/h1");

        assertThatThrownBy(() -> fleet.as("ben", approving, reading).proposals().approve(joining, change, 0))
                .hasMessageContaining("ben may not read all layers");
        assertThat(fleet.as("ben", approving, reading)
                        .proposals()
                        .review(joining, 0)
                        .mayReject())
                .isTrue();
        Proposals ben = fleet.as("ben", approving, reading, Grant.reading("/groups/vault"))
                .proposals();
        assertThat(ben.approve(joining, change, 0).approvalsMissing()).isZero();
    }

    @Test
    void aCommentIsHiddenByAnHeirThatOnlyTheTargetHadForAWhile() {
        Proposals rita = fleet.as("rita", Grant.reading("/groups/*", "/hosts/h1", "/hosts/h2"))
                .proposals();
        rita.comment(id, "two hosts", null);
        fleet.commit("/hosts/x", "groups=[\"core\"]");
        fleet.admin().proposals().comment(id, "also x", null);
        assertThat(rita.review(id, 0).comments()).isEmpty();
        assertThat(rita.review(id, 0).waiting().toString()).doesNotContain("/hosts/x");

        fleet.commit("/hosts/x", "mtu=1");
        assertThat(rita.review(id, 0).comments())
                .extracting(Review.Comment::text)
                .containsExactly("two hosts");
    }

    @Test
    void anApprovalWithReadsLastsUntilTheirOwnOrInheritedValuesChange() {
        Proposals ci = fleet.as(
                        "ci", new Grant(List.of("/**"), List.of(), List.of(), List.of("/**"), Grant.ALL_BRANCHES))
                .proposals();
        ChangeId change = Objects.requireNonNull(ci.review(id, 0).change().changeId());
        assertThatThrownBy(() -> ci.approve(id, change, List.of("/hosts/*"), 0)).hasMessageContaining("without *");
        assertThatThrownBy(() -> ci.approve(id, change, List.of("/hots"), 0)).hasMessageContaining("hots");

        for (String path : List.of("/hosts/x", "/groups/vault")) {
            ci.approve(id, change, List.of("/hosts/x"), 0);
            fleet.commit("/hosts/h3", "note=" + path);
            assertThat(ci.review(id, 0).approvalsMissing()).isZero();

            fleet.commit(path, "dns[+]=other");

            assertThat(ci.review(id, 0).approvals().get(0).whyVoid()).contains("repeat the check");
            assertThatThrownBy(() -> fleet.admin().proposals().land(id, null, 0))
                    .hasMessageContaining("more approval");
        }
        ci.approve(id, change, List.of("/hosts", "/hosts/absent"), 0);
        assertThat(fleet.admin().proposals().land(id, null, 0).isCommitted()).isTrue();
    }

    @Test
    void aCheckIsRepeatedWhenAChangedHeirGetsAnyOtherValue() {
        fleet.protections.add(new Protection("main", List.of("/hosts/h1"), 0, List.of("token:h1")));
        approve("h1");
        approve("h2");
        fleet.commit("/hosts/h3", "note=keeps its own MTU");
        assertThat(fleet.admin().proposals().review(id, 0).approvals()).allMatch(each -> each.whyVoid() == null);

        fleet.commit("/hosts/h1", "note=may break its template");

        assertThat(fleet.admin().proposals().review(id, 0).approvals())
                .filteredOn(each -> each.whyVoid() != null)
                .extracting(Review.Approval::approver)
                .containsExactly("h1");
        assertThat(approve("h1").approvals()).allMatch(each -> each.whyVoid() == null);
    }
}

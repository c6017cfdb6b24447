package io.revtree.service;

import static io.revtree.service.ReviewedNetwork.COMMIT;
import static io.revtree.service.ReviewedNetwork.FREE;
import static io.revtree.service.ReviewedNetwork.PROPOSE;
import static io.revtree.service.ReviewedNetwork.PROTECTED;
import static io.revtree.service.ReviewedNetwork.approving;
import static io.revtree.service.ReviewedNetwork.assertRefused;
import static io.revtree.service.ReviewedNetwork.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.service.access.Grant;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.Passage;
import io.revtree.service.request.RefCondition;
import io.revtree.service.request.RefKind;
import io.revtree.service.request.RequestException.Reason;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rights on the branch of a proposal. */
class ProposalBranchTest {

    private static final String BRANCH = "proposals/1";

    private final ReviewedNetwork network = new ReviewedNetwork();
    private final ConfigRoot root = network.root;

    @AfterEach
    void close() {
        network.close();
    }

    @BeforeEach
    void propose() {
        network.grants.put(
                "anna",
                List.of(new Grant(List.of(), List.of(PROTECTED + "/**"), List.of(), List.of(), List.of("main"))));
        network.service("anna").head(null).write(set(PROTECTED, "vlan=100"), PROPOSE);
        network.approve("cleo", 1);
    }

    private Outcome amend(String caller, String path) {
        return network.service(caller).head(BRANCH).write(set(path, "firmware_version=" + caller), COMMIT);
    }

    private static void assertForeign(ThrowingCallable request) {
        assertRefused(Reason.FORBIDDEN, "belongs to the proposal of somebody else", request);
    }

    @ParameterizedTest
    @ValueSource(strings = {FREE, "/**"})
    void aStrangerCannotAmendDeleteOrReplaceIt(String readable) {
        network.grants.put("dora", List.of(Grant.writing(FREE + "/**"), Grant.reading(readable), approving(FREE)));
        TreeService dora = network.service("dora");

        assertForeign(() -> amend("dora", FREE));
        assertForeign(() -> dora.deleteRef(RefKind.BRANCH, BRANCH, RefCondition.NONE));
        assertThat(network.as("anna").review(1, 0).whyNotLand()).isNull();
        root.deleteBranch(BRANCH);
        assertForeign(() -> dora.setRef(RefKind.BRANCH, BRANCH, "main", RefCondition.NONE));
    }

    @Test
    void theProposerAWriterOfAllOfItAndAnApproverAmendIt() {
        network.grants.put("dora", List.of(Grant.writing(PROTECTED)));
        network.grants.put("emil", List.of(Grant.writing(FREE), Grant.reading("/**"), approving(PROTECTED)));

        assertThat(List.of(amend("anna", PROTECTED), amend("dora", PROTECTED), amend("emil", FREE)))
                .extracting(Outcome::kind)
                .containsOnly(Outcome.Kind.COMMITTED);
    }

    private long proposeWork() {
        network.grants.put("anna", List.of(Grant.writing("/**")));
        network.grants.put("dora", List.of(Grant.writing(FREE + "/**"), approving(FREE)));
        return network.propose(PROTECTED);
    }

    private void delete(String caller, String branch) {
        network.service(caller).deleteRef(RefKind.BRANCH, branch, RefCondition.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"anna", "bob", "admin"})
    void onlyThoseWhoMayRejectAProposalDeleteTheBranchThatWasProposed(String caller) {
        long id = proposeWork();
        network.service("dora").head("work").write(set(FREE, "vlan=5"), COMMIT);
        network.as("dora").propose("work", null, "mine now", null);
        long own = id + 1;

        assertRefused(Reason.FORBIDDEN, "proposal " + id, () -> delete("dora", "work"));

        network.as("dora").reject(own, null);
        delete(caller, "work");
        assertThat(root.findBranch("work")).isNull();
    }

    @Test
    void aWriterOfAllOfItMayNotDeleteItUntilTheProposalHasEnded() {
        long id = proposeWork();
        network.grants.put("dora", List.of(Grant.writing("/**")));

        assertRefused(Reason.FORBIDDEN, "proposal 1", () -> delete("dora", BRANCH));
        assertRefused(Reason.FORBIDDEN, "proposal " + id, () -> delete("dora", "work"));

        network.as("anna").reject(id, null);
        delete("dora", "work");
    }

    private static List<String> warnings(Outcome outcome) {
        return outcome.advice().stream()
                .filter(each -> each.isAnyOf(Set.of(AdviceCode.BRANCH_IN_REVIEW)))
                .map(Advice::text)
                .toList();
    }

    @Test
    void aCommitBySomebodyElseGetsAWarning() {
        long id = proposeWork();
        Write edit = set(FREE, "vlan=5");

        for (WriteOptions options : List.of(ReviewedNetwork.DRY_RUN.by(Passage.DIRECT), COMMIT)) {
            assertThat(warnings(network.service("dora").head("work").write(edit, options)))
                    .singleElement()
                    .asString()
                    .contains("proposal " + id, "approvals");
        }
        assertThat(warnings(network.service("dora").head("work").write(edit, COMMIT)))
                .as("of a write that changes nothing")
                .isEmpty();
        assertThat(warnings(network.service("anna").head("work").write(set(FREE, "vlan=6"), COMMIT)))
                .isEmpty();
        assertThat(warnings(amend("bob", PROTECTED))).singleElement().asString().contains("proposal 1");
    }

    @Test
    void theProposerBringsItBackWithItsApproval() {
        String head = root.at(BRANCH).commit().id().toString();
        root.deleteBranch(BRANCH);

        network.service("anna").setRef(RefKind.BRANCH, BRANCH, head, RefCondition.NONE);

        assertThat(network.as("anna").land(1, null, 0).kind()).isEqualTo(Outcome.Kind.COMMITTED);
    }
}

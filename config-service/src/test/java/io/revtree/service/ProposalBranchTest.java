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
import io.revtree.service.request.RefCondition;
import io.revtree.service.request.RefKind;
import io.revtree.service.request.RequestException.Reason;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rights on the branch that was made for a proposal. */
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

    @Test
    void theProposerBringsItBackWithItsApproval() {
        String head = root.at(BRANCH).commit().id().toString();
        root.deleteBranch(BRANCH);

        network.service("anna").setRef(RefKind.BRANCH, BRANCH, head, RefCondition.NONE);

        assertThat(network.as("anna").land(1, null, 0).kind()).isEqualTo(Outcome.Kind.COMMITTED);
    }
}

package io.revtree.scenarios;

import static io.revtree.scenarios.Answers.list;
import static io.revtree.scenarios.Answers.text;
import static io.revtree.scenarios.Door.Kind.STORE_SHELL;
import static io.revtree.scenarios.Door.Ref.BRANCH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Protection;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** Scenarios of changes that land after a review. Behind the server, the service api is protected, and everybody may approve. */
class ProposalScenarioTest extends Scenarios {

    private static final String NO_POLICY = "whoever has the store is an admin, and nothing is protected there";

    private static final Write SCALE_UP = Write.patch(API, "{replicas: 50}").message("scale up");

    private static final AccessPolicy POLICY = new AccessPolicy() {
        @Override
        public List<Grant> grants(Identity caller) {
            return List.of(new Grant(List.of(), List.of("/**"), List.of(), List.of("/**"), Grant.ALL_BRANCHES));
        }

        @Override
        public List<Protection> protections() {
            return List.of(new Protection("main", List.of(API + "/**"), 1));
        }
    };

    @Override
    @BeforeEach
    void enter(Door.Kind kind) {
        stage = STAGES.next(UnaryOperator.identity());
        stage.access(POLICY);
        door = stage.door(kind, "anna");
    }

    @Scenario(notAt = Door.Kind.GRPC, because = RevertScenarioTest.ONE_COMMIT)
    void aRevertOfSeveralCommitsIsOneProposal() {
        long id = proposeLab();
        as("ben").approve(id, change(id));
        String landed = door.land(id, change(id)).id();
        commit(Write.patch(DB, "{replicas: 3}"));
        Write revert = Write.revert(landed, "main").message("back");
        if (door.kind() != Door.Kind.STORE_SHELL) {
            assertThatThrownBy(() -> door.write(revert)).hasMessageContaining("propos");
        }

        Outcome _ = door.write(revert.propose());

        assertThat(summaries(false)).containsExactly("2 open anna main: back");
        as("ben").approve(2, change(2));
        assertThat(door.land(2, change(2)).kind()).isEqualTo(Outcome.Kind.COMMITTED);
        assertThat(lastChanges())
                .containsExactly("~ /services/api replicas: 50 -> 1", "~ /services/db replicas: 3 -> 2");
    }

    @Scenario
    void twoPeopleLandABranchOnceAlthoughOthersOvertakeIt() {
        long id = proposeLab();
        assertThat(summaries(false)).containsExactly("1 open anna main: scale up");
        JsonObject review = as("ben").review(id);
        assertThat(Answers.lines(review.getAsJsonObject("change")))
                .containsExactly("~ /services/api replicas: 1 -> 50");
        assertThat(List.of(text(review, "head"), text(review, "merge_base"))).allMatch(commit -> commit.length() == 64);

        String change = change(id);
        as("ben").approve(id, change);
        commit(Write.patch(DB, "{replicas: 3}"));
        assertThat(approvals(id)).containsExactly("ben");

        Outcome landed = door.land(id, change);
        assertThat(landed.kind()).isEqualTo(Outcome.Kind.COMMITTED);
        assertThat(lastChanges()).containsExactly("~ /services/api replicas: 1 -> 50");

        List<Object> refs = stage.refs();
        assertThat(as("ben").land(id, null)).isEqualTo(Outcome.UNCHANGED);
        assertThat(stage.refs()).isEqualTo(refs);
        assertThat(summaries(false)).isEmpty();
        assertThat(summaries(true)).containsExactly("1 landed anna main: scale up");
        assertThat(text(door.proposals(true).get(0), "commit")).isEqualTo(landed.id());
    }

    @Scenario
    @Tag("ci")
    void aChangeOfTheSchemaComesFirstAndVoidsAnApproval() {
        stage.administer("schema", "--rules");
        long id = proposeLab();
        as("ben").approve(id, change(id));

        stage.administer("schema", "--no-rules", "--branch", "lab");

        List<String> lines = door.diff("main", "lab", "/");
        assertThat(lines).hasSize(2);
        assertThat(lines.get(0)).endsWith("rules are off; were on [may weaken a rule or a secret]");
        assertThat(Answers.lines(door.review(id).getAsJsonObject("change"))).isEqualTo(lines);
        assertThat(approvals(id)).containsExactly("ben (void)");
        assertRefused(Fault.CONFLICT, () -> as("ben").approve(id, "0".repeat(64)))
                .isEqualTo(lines);
        assertThat(door.diff("main", "lab", API)).containsExactly(lines.get(1));
        assertThat(door.diff("lab", "main", "/").get(0)).endsWith("rules are on; were off");
        assertThat(Answers.list(door.review(id), "commits")).hasSize(2);
    }

    @Scenario
    void anEditAfterTheApprovalVoidsIt() {
        long id = proposeLab();
        String seen = change(id);
        as("ben").approve(id, seen);
        commit(Write.patch(API, "{replicas: 5000}").on("lab"));

        assertThat(approvals(id)).containsExactly("ben (void)");
        assertRefused(Fault.CONFLICT, () -> as("ben").approve(id, seen))
                .containsExactly("~ /services/api replicas: 1 -> 5000");
        if (door.kind() != STORE_SHELL) {
            assertRefused(Fault.FORBIDDEN, () -> door.land(id, null), "approval");
        }
        as("ben").approve(id, change(id));
        assertRefused(Fault.CONFLICT, () -> door.land(id, seen));
        assertNothingIsCommitted();

        door.land(id, null);
        assertThat(field(API, "replicas").getAsInt()).isEqualTo(5000);
    }

    @Scenario(notAt = STORE_SHELL, because = NO_POLICY)
    void aProtectedPathWaitsForAnApproverWhoHasNoPartInTheChange() {
        assertRefused(Fault.FORBIDDEN, SCALE_UP, "/services/api is protected", "propose");
        long id = proposeLab();
        as("ben").write(Write.patch(WEB, "{replicas: 7}").on("lab"));
        String change = change(id);

        for (String caller : List.of("anna", "ben", "rita")) {
            assertRefused(Fault.FORBIDDEN, () -> as(caller).approve(id, change));
        }
        assertRefused(Fault.FORBIDDEN, () -> door.land(id, null), "approval");
        JsonObject review = door.review(id);
        assertThat(text(review, "approvals_missing")).isEqualTo("1");
        assertThat(List.of(text(review, "why_not_approve"), text(review, "why_not_land")))
                .doesNotContain("");
        assertNothingIsCommitted();
    }

    @Scenario
    @Tag("ci")
    void everyKindOfWriteIsProposedOnceAndCanBeRejected() {
        door.setRef(BRANCH, "lab", "main");
        commit(SCALE_UP.on("lab"));
        String plain = commit(Write.patch(WEB, "{replicas: 30}").message("plain"));
        List<Write> writes = List.of(
                Write.add("/services", "{id: cache}"),
                Write.undo(WEB),
                Write.restore(API, "lab"),
                Write.revert(plain),
                Write.cherryPick("lab"),
                Write.merge("lab"));

        long id = 0;
        for (Write write : writes) {
            door.write(write.message("look").propose());
            door.write(write.message("look again").propose());
            id++;
            assertThat(summaries(false)).containsExactly(id + " open anna main: look");
            as("ben").reject(id, "not now");
        }
        assertThat(door.refs(BRANCH)).containsEntry("main", "anna: plain");

        JsonObject rejected = door.review(1).getAsJsonObject("proposal");
        assertThat(text(rejected, "ended_by") + ": " + text(rejected, "reason")).isEqualTo("ben: not now");
        assertRefused(Fault.CONFLICT, () -> door.land(1, null), "rejected");
        assertRefused(Fault.NOT_FOUND, () -> door.review(99), "99");
        assertRefused(Fault.MALFORMED, SCALE_UP.propose().override(), "one of them");
    }

    @Scenario
    void theDeadlineOfAProposalBeginsWhenItLands() {
        stage.awaitKeeper();
        door.write(SCALE_UP.confirmWithin(3_600).propose());
        assertThat(text(door.proposals(false).get(0), "confirm_within")).isIn("1h", "3600s");
        assertThat(door.unconfirmed()).isEmpty();

        as("ben").approve(1, change(1));
        String landed = door.land(1, null).id();
        assertThat(door.unconfirmed()).containsExactly(landed);
        door.rollback(landed);
        assertThat(field(API, "replicas").getAsInt()).isEqualTo(1);
    }

    private long proposeLab() {
        door.setRef(BRANCH, "lab", "main");
        commit(SCALE_UP.on("lab"));
        return door.propose("lab", "scale up");
    }

    private String change(long id) {
        return text(door.review(id).getAsJsonObject("change"), "change_id");
    }

    private List<String> approvals(long id) {
        return list(door.review(id), "approvals")
                .map(approval -> text(approval, "approver") + (approval.has("why_void") ? " (void)" : ""))
                .toList();
    }

    private List<String> summaries(boolean hasEnded) {
        return door.proposals(hasEnded).stream()
                .map(each -> "%s %s %s %s: %s"
                        .formatted(
                                text(each, "id"),
                                text(each, "state").toLowerCase(Locale.ROOT),
                                text(each, "proposer"),
                                text(each, "into"),
                                text(each, "title")))
                .toList();
    }
}

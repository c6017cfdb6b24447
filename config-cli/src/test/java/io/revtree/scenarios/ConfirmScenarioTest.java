package io.revtree.scenarios;

import static io.revtree.scenarios.Door.Kind.STORE_SHELL;
import static io.revtree.scenarios.Door.Ref.BRANCH;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** Scenarios of commits that are taken back unless they are confirmed. The stage's server keeps the deadlines. */
class ConfirmScenarioTest extends Scenarios {

    private static final int HOUR = 3_600;
    private static final Write SCALE_UP = Write.patch(API, "{replicas: 50}").confirmWithin(HOUR);

    @BeforeEach
    void awaitKeeper() {
        stage.awaitKeeper();
    }

    @Scenario
    void callersDecideTheirOwnCommitsAndTheLoserIsToldWhatHappened() {
        JsonElement before = door.get(DB);
        String annas = commit(SCALE_UP);
        String bens = as("ben").write(Write.remove(DB).confirmWithin(2 * HOUR)).id();
        assertThat(door.unconfirmed()).containsExactly(annas, bens);

        Instant first = Instant.parse(member(annas, "deadline"));
        door.extend(annas, 2 * HOUR);
        assertThat(Instant.parse(member(annas, "deadline"))).isEqualTo(first.plusSeconds(2 * HOUR));
        door.confirm(null);
        assertRefused(Fault.NOT_FOUND, () -> door.confirm(null));
        as("ben").rollback(null);

        assertThat(field(API, "replicas").getAsInt()).isEqualTo(50);
        assertThat(door.get(DB)).isEqualTo(before);
        assertThat(door.unconfirmed()).isEmpty();
        assertThat(member(annas, "state")).isEqualTo("CONFIRMED");
        assertThat(member(bens, "state")).isEqualTo("TAKEN_BACK");
        assertRefused(Fault.CONFLICT, () -> door.rollback(annas), "confirmed by anna");
        assertRefused(Fault.CONFLICT, () -> door.confirm(bens), "rolled back by ben");
        assertRefused(Fault.NOT_FOUND, () -> door.confirm("main"));
    }

    @Scenario
    @Tag("ci")
    void everyKindOfWriteWaitsAndIsTakenBack() {
        door.setRef(BRANCH, "lab", "main");
        commit(Write.patch(DB, "{replicas: 40}").on("lab"));
        String plain = commit(Write.patch(WEB, "{replicas: 30}"));
        JsonElement before = door.get("/", "main", -1);

        for (Write write : List.of(
                Write.undo(WEB),
                Write.patch(API, "{replicas: 50}"),
                Write.restore(WEB, "lab"),
                Write.revert(plain),
                Write.cherryPick("lab"),
                Write.merge("lab"))) {
            String id = commit(write.confirmWithin(HOUR));
            door.rollback(id);

            assertThat(door.get("/", "main", -1)).as("%s", write).isEqualTo(before);
        }
    }

    @Scenario
    void aCommitWaitsForAReconcilerThatExists() {
        assertRefused(Fault.NOT_FOUND, SCALE_UP.confirmWhenApplied("push"), "push");
        stage.reconcile("push", "/services/*", "");

        assertThat(member(commit(SCALE_UP.confirmWhenApplied("push")), "reconciler"))
                .isEqualTo("push");
    }

    @Scenario(notAt = STORE_SHELL, because = "whoever opens the store has no role")
    void readersSeeWaitingCommitsAndDecideNone() {
        String id = commit(SCALE_UP);
        Door rita = as("rita");

        assertRefused(Fault.FORBIDDEN, () -> rita.confirm(id), "write");
        assertRefused(Fault.FORBIDDEN, () -> rita.extend(id, HOUR), "write");
        assertRefused(Fault.FORBIDDEN, () -> rita.rollback(id), "write");
        assertThat(rita.unconfirmed()).containsExactly(id);
    }

    private String member(String commit, String name) {
        return Answers.text(door.deadline(commit), name);
    }
}

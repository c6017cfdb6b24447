package io.revtree.scenarios;

import static io.revtree.scenarios.Door.Kind.STORE_SHELL;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import org.junit.jupiter.api.BeforeEach;

/** Scenarios of an operator and the reconciler {@code push}, which has applied api, has failed at db and web, and has stopped. */
class ReconcilerScenarioTest extends Scenarios {

    private static final String PUSH = "push";
    private static final String DB_FAILED = DB + " FAILED refused\nin line 2";
    private static final String WEB_FAILED = WEB + " FAILED refused\nin line 2";

    @BeforeEach
    void reconcile() {
        stage.reconcile(PUSH, "/services/*", "refused\nin line 2", DB, WEB);
    }

    @Scenario
    void theStatusFollowsCommitsAndRetriesWithoutARunningInstance() {
        assertThat(numbers()).isEqualTo("1 applied, 2 due, 2 failing");
        assertThat(door.status(PUSH).has("instance")).isFalse();
        assertThat(door.status(PUSH).has("last_seen")).isTrue();
        assertThat(door.pending(PUSH)).containsExactly(DB_FAILED, WEB_FAILED);

        door.retry(PUSH, DB);
        commit(Write.patch(API, "{replicas: 5}"));
        assertThat(door.pending(PUSH)).map(line -> line.split(" ", -1)[1]).containsExactly("DUE", "DUE", "FAILED");
        assertThat(door.hasArrived(PUSH, "main")).isFalse();

        door.retry(PUSH, null);
        stage.reconcile(PUSH, "/services/*", "");
        assertThat(numbers()).isEqualTo("3 applied, 0 due, 0 failing");
        assertThat(door.hasArrived(PUSH, "main")).isTrue();

        commit(Write.remove(WEB));
        assertThat(door.hasArrived(PUSH, "main~1")).isTrue();
        assertThat(door.hasArrived(PUSH, "main")).isFalse();
        assertRefused(Fault.NOT_FOUND, () -> door.status("pull"), "no reconciler 'pull'", PUSH);
        assertRefused(Fault.NOT_FOUND, () -> door.retry(PUSH, API + "/ports/80"), "is not a target");
        assertRefused(Fault.NOT_FOUND, () -> door.hasArrived(PUSH, "nowhere"), "nowhere");
    }

    @Scenario(notAt = STORE_SHELL, because = "whoever opens the store has no role")
    void readersSeeWritersRetryAndAdminsPauseInTheirOwnName() {
        assertThat(as("rita").pending(PUSH)).hasSize(2);
        assertRefused(Fault.FORBIDDEN, () -> as("rita").retry(PUSH, null), "write");
        assertRefused(Fault.FORBIDDEN, () -> door.setPaused(PUSH, true), "admin");
        assertThat(door.pending(PUSH)).containsExactly(DB_FAILED, WEB_FAILED);

        as("ada").setPaused(PUSH, true);
        assertRefused(Fault.FORBIDDEN, () -> door.setPaused(PUSH, false), "admin");
        assertThat(Answers.text(door.status(PUSH), "paused")).contains("paused by ada");

        as("ada").setPaused(PUSH, false);
        assertThat(door.status(PUSH).has("paused")).isFalse();
    }

    private String numbers() {
        JsonObject status = door.status(PUSH);
        return "%d applied, %d due, %d failing"
                .formatted(number(status, "applied"), number(status, "due"), number(status, "failing"));
    }

    private static long number(JsonObject status, String name) {
        return status.has(name) ? status.get(name).getAsLong() : 0;
    }
}

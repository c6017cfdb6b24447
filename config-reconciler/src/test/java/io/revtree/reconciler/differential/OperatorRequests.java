package io.revtree.reconciler.differential;

import io.revtree.Region;
import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.Rollout;
import io.revtree.status.Rollouts;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import java.util.List;

/** The requests of a history's operators to the reconciler and to the deadlines. */
final class OperatorRequests {

    private static final String NAME = ScriptWorld.NAME;

    private final ScriptWorld world;
    private final HistoryTranscript transcript;

    OperatorRequests(ScriptWorld world) {
        this.world = world;
        this.transcript = world.transcript;
    }

    private Reconcilers reconcilers() {
        return world.shell.reconcilers(world.chance(85) ? Region.ALL : StatusQuestions.anyRegion(world));
    }

    /** Returns a path, mostly that of a target which is not applied. */
    private String anyPath() {
        List<TargetStatus> pending = world.shell.reconcilers().targets(NAME, TargetQuery.PENDING);
        String path = !pending.isEmpty() && world.chance(65)
                ? world.anyOf(pending).path()
                : world.any(world.anyTarget(), world.anyTarget(), world.anyTarget(), "/", "/sites/b", "/profiles", "");
        transcript.action("at", path);
        return path;
    }

    void retry() {
        transcript.answer(
                world.chance(40) ? reconcilers().retryAll(NAME) : reconcilers().retry(NAME, anyPath()));
    }

    void giveUp() {
        String path = world.shell.reconcilers().targets(NAME, TargetQuery.PENDING).stream()
                .filter(target -> target.isRemoved() && world.chance(80))
                .map(TargetStatus::path)
                .findFirst()
                .orElseGet(this::anyPath);
        transcript.action("giving up", path);
        transcript.answer(reconcilers().giveUp(NAME, path));
    }

    void pause() {
        reconcilers().pause(NAME, "olga");
    }

    void resume() {
        reconcilers().resume(NAME);
    }

    void next() {
        Rollouts rollouts = world.shell.reconcilers().status(NAME).rollouts();
        if (rollouts == null || rollouts.open().isEmpty() || world.chance(5)) {
            world.shell.reconcilers().passWave(NAME, 1, 1);
            return;
        }
        Rollout rollout = world.anyOf(rollouts.open());
        transcript.action("roll-out", rollout.number(), "wave", rollout.wave());
        world.shell.reconcilers().passWave(NAME, rollout.number(), rollout.wave());
    }

    void stop() {
        world.shell.reconcilers().stopRollouts(NAME, "olga");
    }

    void now() {
        transcript.answer(world.shell.reconcilers().free(NAME, anyPath()));
    }

    void forget() {
        world.shell.reconcilers().forget(NAME);
    }

    /** Does the work of the deadline keeper. */
    void settle() {
        world.shell.confirmations().settle().forEach(status -> transcript.answer("settled", status));
    }

    void decideDeadline() {
        Confirmations confirmations = world.shell.confirmations();
        List<DeadlineStatus> waiting = confirmations.unconfirmed();
        if (!waiting.isEmpty()) {
            String commit = world.anyOf(waiting).commit().toString();
            transcript.answer(world.chance(80) ? confirmations.rollback(commit) : confirmations.confirm(commit));
        }
    }
}

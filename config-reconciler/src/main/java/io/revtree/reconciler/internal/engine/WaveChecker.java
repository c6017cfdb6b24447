package io.revtree.reconciler.internal.engine;

import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.reconciler.call.SoakedWave;
import io.revtree.internal.workflow.reconciler.edit.LedgerEdit;
import io.revtree.internal.workflow.reconciler.ledger.LedgerSnapshot;
import io.revtree.reconciler.WaveCheck;
import io.revtree.status.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The runs of one instance's {@link WaveCheck}, each in a thread of its own, until their verdicts are recorded. For the engine's thread. */
final class WaveChecker {

    /** @param error null if the wave passes */
    private record Verdict(@Nullable String error) {}

    private record CheckRun(
            SoakedWave wave,
            Thread thread,
            long beganNanos,
            Duration timeout,
            AtomicReference<@Nullable Verdict> verdict) {}

    private final String name;
    private final @Nullable WaveCheck check;
    private final Runnable onVerdict;
    private @Nullable CheckRun run;

    WaveChecker(String name, @Nullable WaveCheck check, Runnable onVerdict) {
        this.name = name;
        this.check = check;
        this.onVerdict = onVerdict;
    }

    /**
     * Ends a run whose wave needs no verdict any more, and begins the next one.
     *
     * @throws IllegalStateException if a wave waits and this instance has no check, so that it leaves the lease to another one
     */
    void follow(LedgerSnapshot snapshot) {
        SoakedWave waiting = snapshot.soakedWave();
        if (run != null && !run.wave.equals(waiting)) {
            abandon();
        }
        if (run != null || waiting == null) {
            return;
        }
        WaveCheck own = check;
        if (own == null) {
            throw new IllegalStateException(
                    "another instance has stored waves with a check, and this one has none; start it with the same options");
        }
        List<String> targets = snapshot.targetsToCheck();
        AtomicReference<@Nullable Verdict> verdict = new AtomicReference<>();
        Thread thread = SystemCalls.daemon(
                () -> {
                    verdict.compareAndSet(null, judge(own, targets));
                    onVerdict.run();
                },
                "revtree-check-" + name);
        thread.start();
        run = new CheckRun(waiting, thread, SystemCalls.nanoTime(), snapshot.waveTimeout(), verdict);
    }

    private static Verdict judge(WaveCheck check, List<String> targets) {
        try {
            check.check(targets);
            return new Verdict(null);
        } catch (Throwable e) { // whatever the user's code throws, its wave must get a verdict
            return new Verdict(new ErrorText().of(e));
        }
    }

    /** Returns whether there is a verdict to record. A check that has run out of time has failed. */
    boolean hasVerdict() {
        if (run != null && SystemCalls.nanoTime() - run.beganNanos >= run.timeout.toNanos()) {
            run.verdict.compareAndSet(null, new Verdict("the check timed out after " + Deadline.text(run.timeout)));
        }
        return run != null && run.verdict.get() != null;
    }

    void recordVerdict(LedgerEdit edit) {
        Verdict verdict = run == null ? null : run.verdict.get();
        if (run != null && verdict != null) {
            edit.checked(run.wave, verdict.error);
        }
    }

    /** Interrupts the present run, whose verdict no longer counts. */
    void abandon() {
        if (run != null) {
            run.thread.interrupt();
            SystemCalls.unpark(run.thread);
            run = null;
        }
    }
}

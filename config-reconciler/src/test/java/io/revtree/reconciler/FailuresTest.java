package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import io.revtree.status.TargetStatus;
import io.revtree.status.TargetStatus.State;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Calls that fail or hang. */
class FailuresTest extends Campuses {

    private static final Duration INSTANT = Duration.ofMillis(1);
    private static final Duration NEVER = Duration.ofDays(1);

    private final AtomicBoolean isDown = new AtomicBoolean(true);

    private void failWhileDown(Target<?> target) throws IOException {
        if (isDown.get() && name(target).equals("s0")) {
            throw new IOException("no route to host");
        }
    }

    @Test
    void aFailedCallIsRepeatedWithGrowingAttemptsAndNumbers() {
        ConfigRoot root = create(1);
        long micros = System.currentTimeMillis() * 1_000;
        List<Integer> attempts = new CopyOnWriteArrayList<>();
        List<Long> numbers = new CopyOnWriteArrayList<>();
        start(push(root).backoff(INSTANT, INSTANT), target -> {
            attempts.add(target.attempt());
            numbers.add(target.number());
            if (target.attempt() < 3) {
                throw new AssertionError();
            }
        });
        arrived(root);

        assertThat(attempts).containsExactly(1, 2, 3);
        assertThat(numbers).isSorted().doesNotHaveDuplicates().allMatch(number -> number > micros);
        assertThat(status(root, "s0").error()).isNull();
    }

    @Test
    void theBackoffDoublesUpToItsLimit() {
        CallLimits limits = Campuses.withBackoff(Duration.ofSeconds(1), Duration.ofMinutes(5));

        assertThat(limits.backoffAfter(1)).isBetween(Duration.ofMillis(800), Duration.ofSeconds(1));
        assertThat(limits.backoffAfter(4)).isBetween(Duration.ofMillis(6_400), Duration.ofSeconds(8));
        assertThat(limits.backoffAfter(Integer.MAX_VALUE)).isBetween(Duration.ofMinutes(4), Duration.ofMinutes(5));
    }

    @Test
    void aFailingTargetShowsItsErrorAndDelaysNoOther() {
        ConfigRoot root = create(3);
        start(push(root).concurrency(1).backoff(NEVER, NEVER), this::failWhileDown);

        TargetStatus failing = awaitState(root, "s0", State.RETRYING);
        await(() -> status(root).due() == 1);

        assertThat(failing.error()).isEqualTo("no route to host");
        assertThat(failing.attempts()).isEqualTo(1);
        assertThat(failing.nextTry()).isAfter(failing.dueSince());
        assertThat(status(root).failing()).isEqualTo(1);
        assertThat(status(root).targets()).isEqualTo(3);
        isDown.set(false);
        assertThat(root.reconcilers().retryAll("push")).isEqualTo(1);
        assertThat(arrived(root)).containsExactly("s0", "s0", "s1", "s2");
    }

    @Test
    void afterAFailureATargetIsCalledEvenIfTheTreeReturnsToTheAppliedState() {
        ConfigRoot root = create(1);
        List<Boolean> certain = new CopyOnWriteArrayList<>();
        start(push(root).backoff(NEVER, NEVER), target -> {
            certain.add(target.isCertain());
            if (target.wanted().getVlan() == 2) {
                throw new IOException("half done");
            }
        });
        arrived(root);
        setVlan(root, "s0", 2);
        awaitState(root, "s0", State.RETRYING);

        setVlan(root, "s0", 1);

        assertThat(arrived(root)).hasSize(2);
        assertThat(certain).containsExactly(false, true, false);
    }

    @Test
    void aTargetThatOnlyFailedIsCalledAsRemoved() {
        ConfigRoot root = create(1);
        start(push(root), target -> {
            if (!target.isRemoved() || target.applied() != null) {
                throw new PermanentFailure("refused");
            }
        });
        awaitState(root, "s0", State.FAILED);

        root.remove(path("s0"));

        assertThat(arrived(root)).containsExactly("-s0", "s0");
        assertThat(status(root).targets()).isZero();
    }

    @Test
    void aPermanentFailureWaitsForARetryAlsoAcrossARestart() {
        ConfigRoot root = create(2);
        Reconciler first = start(push(root).backoff(INSTANT, INSTANT), target -> {
            if (name(target).equals("s0")) {
                throw new PermanentFailure("refused");
            }
        });
        awaitState(root, "s0", State.FAILED);
        awaitState(root, "s1", State.APPLIED);
        first.close();
        start(root);
        setVlan(root, "s1", 2);
        awaitState(root, "s1", State.APPLIED);
        assertThat(calls()).containsExactly("s0", "s1", "s1");

        root.reconcilers().retry("push", path("s0"));

        assertThat(arrived(root)).containsExactly("s0");
    }

    @Test
    void aCallThatIgnoresItsTimeOutFreesItsSlotAndItsTargetWaitsForIt() throws Exception {
        ConfigRoot root = create(1);
        Semaphore release = new Semaphore(0);
        CountDownLatch interrupted = new CountDownLatch(1);
        start(push(root).concurrency(1).timeout(Duration.ofMillis(300)).backoff(INSTANT, INSTANT), target -> {
            if (name(target).equals("s0") && isDown.getAndSet(false)) {
                try {
                    new CountDownLatch(1).await();
                } catch (InterruptedException e) {
                    interrupted.countDown();
                    release.acquireUninterruptibly();
                }
            }
        });
        interrupted.await();
        await(() -> "the call timed out after 0.3 s, and has not ended yet"
                .equals(status(root, "s0").error()));

        setVlan(root, "other", 1);
        awaitState(root, "other", State.APPLIED);
        assertThat(calls()).containsOnlyOnce("s0");

        release.release();
        assertThat(arrived(root)).as("its late success does not count").contains("s0");
    }

    @Test
    void retriesThatHangLeaveHalfOfTheSlotsToOtherTargets() {
        ConfigRoot root = create(6);
        Semaphore hanging = new Semaphore(0);
        CountDownLatch release = new CountDownLatch(1);
        start(push(root).concurrency(4).backoff(INSTANT, INSTANT), target -> {
            if (name(target).startsWith("s") && target.attempt() == 1) {
                throw new IOException("down");
            } else if (name(target).startsWith("s")) {
                hanging.release();
                release.await();
            }
        });
        await(() -> hanging.availablePermits() >= 2 && status(root).failing() == 6);

        setVlan(root, "other", 1);

        awaitState(root, "other", State.APPLIED);
        assertThat(hanging.availablePermits()).isEqualTo(2);
        release.countDown();
    }

    @Test
    void aCallFailsIfItsReadsCannotBeRecordedEvenIfItGoesOn() {
        ConfigRoot root = create(1);
        start(push(root).backoff(NEVER, NEVER), target -> {
            try {
                for (int i = 0; i <= 10_000; i++) {
                    target.view().exists("/profiles/" + i);
                }
            } catch (RuntimeException e) {
                isDown.set(false);
            }
        });

        assertThat(awaitState(root, "s0", State.RETRYING).error()).contains("at most 10000 different reads");
        assertThat(isDown).isFalse();
    }

    @Test
    void aMendedTargetGoesBeforeThoseThatOnlyWaitForTheirNextTry() {
        ConfigRoot root = create(8);
        Semaphore timeOuts = new Semaphore(0);
        start(push(root).concurrency(2).backoff(INSTANT, INSTANT), target -> {
            if (target.wanted().getVlan() == 1) {
                timeOuts.acquire(target.attempt() == 1 ? 0 : 1);
                throw new IOException("down");
            }
        });
        await(() -> timeOuts.hasQueuedThreads() && status(root).failing() == 8);

        setVlan(root, "s7", 2);
        // The retry that hangs ends, and so does one that was chosen before the change was seen.
        timeOuts.release(2);

        awaitState(root, "s7", State.APPLIED);
        timeOuts.release(1_000_000);
    }
}

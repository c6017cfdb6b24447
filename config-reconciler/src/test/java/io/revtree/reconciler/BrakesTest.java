package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.campus.Campus;
import io.revtree.internal.workflow.reconciler.edit.Assignment;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.status.TargetStatus.State;
import io.revtree.store.KvStore;
import io.revtree.store.StoreUnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pauses, and the limit of the rate. */
class BrakesTest extends Campuses {

    private static void remove(ConfigRoot root, int from, int to) {
        root.transactVoid(edits -> IntStream.range(from, to).forEach(i -> edits.remove(path("s" + i))));
    }

    @Test
    void removingMoreThanHalfOfTenTargetsPausesUntilAResume() {
        ConfigRoot root = create(10);
        start(root);
        arrived(root);

        remove(root, 0, 6);
        await(() -> status(root).paused() != null);

        assertThat(status(root).paused()).contains("6 of 10", "revtree resume push");
        assertThat(calls()).isEmpty();
        root.reconcilers().resume("push");
        assertThat(arrived(root)).hasSize(6);
    }

    @Test
    void halfOfTheTargetsOrAllOfFewerThanTenAreRemovedWithoutAPause() {
        ConfigRoot root = create(10);
        start(root);
        arrived(root);

        remove(root, 0, 5);
        assertThat(arrived(root)).hasSize(5);
        remove(root, 5, 10);
        assertThat(arrived(root)).hasSize(5);
    }

    @Test
    void theBrakeOnRemovalsCanBeSwitchedOff() {
        ConfigRoot root = create(10);
        start(push(root).allowMassRemoval(true), target -> {});
        arrived(root);

        root.remove("/sites/a");

        assertThat(arrived(root)).hasSize(10);
    }

    @Test
    void theEndOfAnOperatorsPauseDoesNotAcceptAMassRemoval() {
        ConfigRoot root = create(10);
        start(root);
        arrived(root);
        root.reconcilers().pause("push", "anna");
        root.remove("/sites/a");
        root.reconcilers().retryAll("push");
        assertThat(status(root).paused()).startsWith("paused by anna");

        root.reconcilers().resume("push");

        await(() -> status(root).paused() != null);
        root.revert("main");
        root.reconcilers().resume("push");
        assertThat(arrived(root)).isEmpty();
    }

    @Test
    void someFailedTargetsPauseAndDoNotCountAgainAfterAResume() {
        ConfigRoot root = create(5);
        start(push(root).concurrency(1).pauseAfterFailures(2), target -> {
            throw new PermanentFailure("refused");
        });

        await(() -> status(root).paused() != null);
        assertThat(status(root).paused()).contains("too many targets failed (2 now)");
        assertThat(calls()).hasSize(2);

        root.reconcilers().resume("push");
        await(() -> status(root).paused() != null);
        assertThat(calls()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        5  | 2 | false |
        5  | 3 | false | 3 of 5 targets are being removed or moved, which is too few for the brake
        5  | 3 | true  |
        2  | 1 | false |
        10 | 5 | false | 5 of 10 targets are being removed or moved, which is too few for the brake
        10 | 6 | false |
        """)
    void removalsOfHalfTheTargetsGetAWarningUnlessTheyAreAllowedOrBraked(
            int targets, int removed, boolean isAllowed, @Nullable String warning) {
        ConfigRoot root = create(targets);
        Ledger ledger = register(root, "none");
        ledger.edit(false, edit -> edit.calls().begin(paths(targets), HANG).forEach(edit.calls()::succeeded));

        remove(root, 0, removed);

        assertThat(warning(ledger, Long.MAX_VALUE, isAllowed)).isEqualTo(warning);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2 | 9 | none |
        3 | 9 | none | 3 of 5 targets are failing, and the calls go on
        3 | 3 | none |
        3 | 9 | 100% |
        """)
    void failuresOfHalfTheTargetsGetAWarningUnlessAPauseOrWavesStopThem(
            int failing, int pauseAfter, String waves, @Nullable String warning) {
        Ledger ledger = register(create(5), waves);
        ledger.edit(false, edit -> {
            edit.advanceRollouts();
            List<Assignment> calls = edit.calls().begin(paths(5), HANG);
            calls.subList(0, failing).forEach(call -> edit.calls().failed(call, "failed", HANG, true));
            calls.subList(failing, 5).forEach(edit.calls()::succeeded);
        });

        assertThat(warning(ledger, pauseAfter, false)).isEqualTo(warning);
    }

    private static Ledger register(ConfigRoot root, String waves) {
        return register(root, InstanceOptions.STORED.withWaves(waves));
    }

    private static List<String> paths(int targets) {
        return IntStream.range(0, targets).mapToObj(i -> path("s" + i)).toList();
    }

    private static @Nullable String warning(Ledger ledger, long pauseAfter, boolean allowsMassRemoval) {
        var limits = new CallLimits(1, HANG, HANG, HANG, 1, pauseAfter, allowsMassRemoval, false);
        AtomicReference<@Nullable String> warning = new AtomicReference<>();
        ledger.edit(false, edit -> {
            edit.brakes().apply(limits);
            warning.set(edit.brakes().warning(limits));
        });
        return warning.get();
    }

    @Test
    void callsBeginNoFasterThanTheRate() {
        ConfigRoot root = create(4);
        List<Long> times = new CopyOnWriteArrayList<>();
        long began = System.nanoTime();
        start(push(root).callsPerSecond(10), target -> times.add(System.nanoTime()));
        arrived(root);

        assertThat(Duration.ofNanos(times.get(3) - began)).isGreaterThanOrEqualTo(Duration.ofMillis(300));
    }

    @Test
    void inACopyAReconcilerIsPausedAndAllItsTargetsAreDue() {
        ConfigRoot root = create(2);
        start(root);
        arrived(root);
        KvStore other = newStore();
        Maintenance.copy(store, other, progress -> {});
        ConfigRoot copy = closing(ConfigRoot.load(other, Campus.getDefaultInstance()));

        assertThat(status(copy).paused()).contains("a copy");
        assertThat(status(copy).instance()).isNull();
        assertThat(status(copy, "s0").state()).isEqualTo(State.DUE);
        Reconciler push = start(copy);
        await(push::isActive);
        assertThat(status(copy).due()).isEqualTo(2);
        assertThat(status(copy).paused()).contains("a copy");

        copy.reconcilers().resume("push");
        assertThat(arrived(copy)).containsExactly("s0", "s1");
        assertThat(status(root).paused()).isNull();
    }

    @Test
    void aCopyThatIsResumedBeforeAnInstanceStartsStaysResumed() {
        ConfigRoot root = create(2);
        start(root);
        arrived(root);
        KvStore other = newStore();
        Maintenance.copy(store, other, progress -> {});
        ConfigRoot copy = closing(ConfigRoot.load(other, Campus.getDefaultInstance()));

        copy.reconcilers().resume("push");
        start(copy);

        assertThat(arrived(copy)).containsExactly("s0", "s1");
    }

    @Test
    void anOutageOfTheStoreIsNotAFailureOfADevice() {
        ConfigRoot root = create(1);
        start(push(root).pauseAfterFailures(1).backoff(Duration.ofMillis(1), Duration.ofMillis(1)), target -> {
            if (target.attempt() == 1) {
                throw new StoreUnavailableException("the store is away");
            }
        });

        await(() -> status(root).hasArrived() || status(root).paused() != null);

        assertThat(status(root).paused()).isNull();
    }
}

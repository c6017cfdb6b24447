package io.revtree.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigRoot;
import io.revtree.campus.Campus;
import io.revtree.campus.Profile;
import io.revtree.reconciler.Driver;
import io.revtree.reconciler.Reconciler;
import io.revtree.simulation.Faults.CurrentRates;
import io.revtree.store.BlobId;
import io.revtree.store.StoreException;
import io.revtree.store.StoreLimits;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Single behaviours of reconcilers that take seconds or hours, in simulated time. */
class LongWaitsTest {

    private static final Campus CAMPUS = Campus.newBuilder()
            .addProfiles(Profile.newBuilder().setName("office"))
            .build();

    private final Scheduler scheduler = new Scheduler(new Random(1), 0.9);
    private final SimulatedState state =
            new SimulatedState(new StoreLimits(StoreLimits.BLOB_BYTES_LEAST, 24, 1 << 20), changed -> {});
    private final List<ConfigRoot> roots = new ArrayList<>();

    private Duration skew = Duration.ZERO;

    /** A handle without faults, which can be made to refuse all commits. */
    private final class Store extends SimulatedStore {

        private boolean refusesCommits;

        Store() {
            super(
                    LongWaitsTest.this.state,
                    LongWaitsTest.this.scheduler,
                    new Faults(
                            LongWaitsTest.this.scheduler,
                            new Trace(false),
                            new CurrentRates(FaultRates.NONE),
                            new SimulatedProcess("process", LongWaitsTest.this.scheduler, 0)));
        }

        @Override
        public boolean publish(
                Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
            if (refusesCommits) {
                throw new StoreException("no permission to write objects");
            }
            return super.publish(blobs, ref, expected, next);
        }
    }

    private void simulate(Runnable steps) throws InterruptedException {
        scheduler.run(() -> {
            steps.run();
            roots.forEach(ConfigRoot::close);
        });
    }

    private ConfigRoot open(Store store, boolean isSkewed) {
        Instant begin = Instant.parse("2026-01-01T00:00:00Z");
        ConfigRoot root = ConfigRoot.builder(store)
                .clock(new SimulatedClock(() -> begin.plusNanos(scheduler.now()).plus(isSkewed ? skew : Duration.ZERO)))
                .open(CAMPUS);
        roots.add(root);
        return root;
    }

    private static Reconciler.Builder<Profile> push(ConfigRoot root) {
        return Reconciler.builder(root, "push", "/profiles/*", Profile.class);
    }

    private void waitSeconds(int seconds) {
        scheduler.rest(Duration.ofSeconds(seconds).toNanos());
    }

    @Test
    @Tag("ci")
    void aHolderThatCannotWorkLeavesTheLeaseToAnotherInstance() throws InterruptedException {
        simulate(() -> {
            Store failing = new Store();
            Reconciler first = push(open(failing, false)).start(target -> {});
            waitSeconds(1);
            ConfigRoot root = open(new Store(), false);
            Reconciler second = push(root).start(target -> {});

            failing.refusesCommits = true;
            root.setField("/profiles/office", "mtu", 9000);
            waitSeconds(10);
            assertThat(first.isActive()).isTrue();
            assertThat(first.problem()).contains("no permission");
            waitSeconds(10);

            assertThat(second.isActive()).isTrue();
            assertThat(root.reconcilers().status("push").hasArrived()).isTrue();
        });
    }

    @Test
    void aSuccessorWaitsForTheTimeoutOfACallThatItsPredecessorLeftOpen() throws InterruptedException {
        simulate(() -> {
            Store failing = new Store();
            var _ = push(open(failing, false))
                    .timeout(Duration.ofSeconds(60))
                    .start(target -> failing.refusesCommits = true);
            waitSeconds(1);
            List<String> calls = new ArrayList<>();
            Reconciler second = push(open(new Store(), false)).start(target -> calls.add(target.path()));

            waitSeconds(50);
            assertThat(second.isActive()).isTrue();
            assertThat(calls).isEmpty();

            waitSeconds(50);
            assertThat(calls).containsExactly("/profiles/office");
        });
    }

    @Test
    void aRunningReconcilerIsNotForgottenWhateverTheClocksSay() throws InterruptedException {
        simulate(() -> {
            var _ = push(open(new Store(), false)).start(target -> {});
            waitSeconds(1);
            skew = Duration.ofHours(1);
            ConfigRoot operator = open(new Store(), true);

            assertThatThrownBy(() -> operator.reconcilers().forget("push")).hasMessageContaining("stop it first");
        });
    }

    @Test
    void theGarbageOfFailingCallsIsCollectedHourly() throws InterruptedException {
        simulate(() -> assertThat(objectsLeftAfterAnHour(true)).isLessThan(0.5));
    }

    @Test
    void noGarbageIsCollectedIfOthersDoThat() throws InterruptedException {
        simulate(() -> assertThat(objectsLeftAfterAnHour(false)).isGreaterThan(1));
    }

    /** Returns the number of objects after the end of the first hour, relative to that before it. */
    private double objectsLeftAfterAnHour(boolean collects) {
        Driver<Profile> failing = target -> {
            throw new IOException("down");
        };
        var _ = push(open(new Store(), true))
                .backoff(Duration.ofSeconds(1), Duration.ofSeconds(1))
                .collectGarbage(collects)
                .start(failing);
        waitSeconds(40);
        int before = state.ids().size();
        skew = Duration.ofHours(1);
        waitSeconds(3);
        return state.ids().size() / (double) before;
    }
}

package io.revtree.simulation;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ChangeKind;
import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.Registration;
import io.revtree.RejectedChangeException;
import io.revtree.Schema;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.sample.Adapter;
import io.revtree.status.Confirmations;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.tck.ForwardingStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Single behaviours of deadlines that take seconds or minutes, in simulated time. */
class DeadlineTimingTest {

    private static final String NODE = "/adapters/a";

    private final Scheduler scheduler = new Scheduler(new Random(Long.getLong("revtree.seed", 1)), 0.5);
    private final KvStore shared = KvStores.open("memory:");
    private final List<Program> programs = new ArrayList<>();
    private boolean isBusy;

    /** One process, with a wall clock of its own. */
    private final class Program {
        final DistantStore store = new DistantStore(new SlowCommits(), scheduler, ofMillis(2), ofMillis(2));
        final ConfigRoot root;
        Duration skew;
        Duration commitTime = ZERO;

        /** Holds each commit of the main branch up on its way to the store. */
        private final class SlowCommits extends ForwardingStore {
            SlowCommits() {
                super(shared);
            }

            @Override
            public boolean publish(
                    Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
                pass(ref.equals("heads/main") ? commitTime : ZERO);
                return super.publish(blobs, ref, expected, next);
            }
        }

        Program(Duration skew) {
            this.skew = skew;
            this.root = ConfigRoot.builder(store, Schema.of(DeadlineSimulation.TREE))
                    .clock(new SimulatedClock(this::now))
                    .open(DeadlineSimulation.TREE);
            programs.add(this);
        }

        private Instant now() {
            return Instant.parse("2026-01-01T00:00:00Z")
                    .plusNanos(scheduler.now())
                    .plus(skew);
        }

        Program keeping() {
            var _ = root.keepDeadlines();
            pass(ofSeconds(2));
            return this;
        }

        Program commit(Duration within) {
            root.with(CommitOptions.standard().confirmWithin(within)).setField(NODE, "vendor", "risky");
            return this;
        }

        boolean seesTheChange() {
            return root.refresh().get(NODE, Adapter.class).getVendor().equals("risky");
        }

        /** Checks that the change is there until shortly before a time from now, and gone shortly after it. */
        void seesTheChangeGoAfter(Duration time) {
            pass(time.minusSeconds(1));
            assertThat(seesTheChange()).as("the change before its deadline").isTrue();
            pass(ofSeconds(4));
            assertThat(seesTheChange()).as("the change after its deadline").isFalse();
        }
    }

    private void simulate(Runnable steps) throws InterruptedException {
        scheduler.run(() -> {
            steps.run();
            programs.forEach(program -> program.root.close());
        });
    }

    private void pass(Duration time) {
        scheduler.rest(time.toNanos());
    }

    @ParameterizedTest
    @ValueSource(ints = {-3, 3})
    void theCommittingProcessKeepsItsDeadlineWhenItsClockJumps(int hours) throws InterruptedException {
        simulate(() -> {
            Program maker = new Program(ZERO).commit(ofMinutes(1));
            maker.skew = ofHours(hours);
            maker.seesTheChangeGoAfter(ofMinutes(1));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {-3, 3})
    void aKeeperThatSawTheCommitArriveIgnoresWallClocks(int hours) throws InterruptedException {
        simulate(() -> {
            Program keeper = new Program(ofHours(hours)).keeping();
            new Program(ZERO).commit(ofMinutes(1)).root.close();
            keeper.seesTheChangeGoAfter(ofMinutes(1));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {-8, 0, 20})
    void aKeeperThatCameLaterGoesByTheRecordedTime(int secondsAhead) throws InterruptedException {
        simulate(() -> {
            new Program(ZERO).commit(ofMinutes(1)).root.close();
            pass(ofSeconds(10));
            new Program(ofSeconds(secondsAhead)).keeping().seesTheChangeGoAfter(ofSeconds(60 - 12 - secondsAhead));
        });
    }

    @Test
    void aKeeperWhoseClockIsFarBehindWaitsNoLongerThanTheWholeTime() throws InterruptedException {
        simulate(() -> {
            new Program(ZERO).commit(ofMinutes(1)).root.close();
            pass(ofSeconds(10));
            new Program(ofHours(-3)).keeping().seesTheChangeGoAfter(ofSeconds(58));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {-3, 0})
    void anExtensionByAnotherProcessAddsItsTime(int hours) throws InterruptedException {
        simulate(() -> {
            Program maker = new Program(ZERO).commit(ofMinutes(1));
            pass(ofSeconds(30));
            var _ = new Program(ofHours(hours)).root.confirmations().extend("main", ofMinutes(1));
            maker.seesTheChangeGoAfter(ofSeconds(90));
        });
    }

    @Test
    void aKeeperThatWasCutOffTakesTheCommitBackWhenItReturns() throws InterruptedException {
        simulate(() -> {
            Program maker = new Program(ZERO).commit(ofSeconds(10));
            maker.store.freeze(ofMinutes(1));
            new Program(ZERO).seesTheChangeGoAfter(ofMinutes(1));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {-3, 0, 3})
    void aKeeperIsFoundWhileItRunsWhateverTheClocksSay(int hours) throws InterruptedException {
        simulate(() -> {
            Program asking = new Program(ofHours(hours));
            assertThat(asking.root.confirmations().keeper()).isNull();

            Registration keeping = new Program(ZERO).root.keepDeadlines();
            pass(ofMinutes(1));
            assertThat(asking.root.confirmations().keeper()).isNotNull();

            keeping.close();
            assertThat(asking.root.confirmations().keeper()).isNull();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {-3, 0, 3})
    void theLeaseOfADeadKeeperDoesNotCountWhateverTheClocksSay(int hours) throws InterruptedException {
        simulate(() -> {
            new Program(ZERO).keeping().store.freeze(ofMinutes(5));
            pass(ofMinutes(1));
            assertThat(new Program(ofHours(hours)).root.confirmations().keeper())
                    .isNull();
        });
    }

    @Test
    void theCommittingProcessIsNotAKeeperForOthers() throws InterruptedException {
        simulate(() -> {
            new Program(ZERO).commit(ofMinutes(1));
            pass(ofSeconds(10));
            assertThat(new Program(ZERO).root.confirmations().keeper()).isNull();
        });
    }

    @Test
    void aVetoDoesNotAllowAConfirmationWhileTheWayBackOfAnotherProcessMayLand() throws InterruptedException {
        simulate(() -> {
            new Program(ZERO).commit(ofSeconds(1)).commitTime = ofSeconds(20);
            Program vetoing = new Program(ZERO);
            String id = vetoing.root.head().commit().id().toString();
            var _ = vetoing.root.proxy(NODE).before(ChangeKind.UPDATE, change -> {
                throw new IllegalStateException("frozen");
            });
            pass(ofSeconds(2));

            Confirmations confirmations = vetoing.root.confirmations();
            assertThatThrownBy(() -> confirmations.rollback(id)).isInstanceOf(RejectedChangeException.class);
            assertThatThrownBy(() -> confirmations.confirm(id)).hasMessageContaining("it is being rolled back");

            pass(ofSeconds(20));
            assertThat(vetoing.seesTheChange()).isFalse();
        });
    }

    @Test
    @Tag("ci")
    void aBusyWriterOfAnotherProcessStarvesNeitherACommitNorItsReturn() throws InterruptedException {
        simulate(() -> {
            Program maker = new Program(ZERO);
            ConfigRoot other = new Program(ZERO).root;
            isBusy = true;
            Thread writer = SystemCalls.daemon(
                    () -> {
                        while (isBusy) {
                            other.setField("/adapters/b", "version", "v" + scheduler.now());
                        }
                    },
                    "busy");
            writer.start();
            pass(ofMillis(100));

            long began = scheduler.now();
            maker.commit(ofSeconds(2));
            assertThat(Duration.ofNanos(scheduler.now() - began)).isLessThan(ofSeconds(2));
            maker.seesTheChangeGoAfter(ofSeconds(2));

            isBusy = false;
            SystemCalls.await(writer, Long.MAX_VALUE);
        });
    }
}

package io.revtree.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.CommitWithdrawnException;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.VersionOne;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.WriterQueueRef;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.TreeOpener;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Processes contend for one branch in simulated time, so that waits can be asserted on any machine. A refused commit
 * fails the test. The system property {@code revtree.seed} chooses another order of the threads.
 */
class FairnessTest {

    private static final long SEED = Long.getLong("revtree.seed", 1);
    private static final Schema SCHEMA = Schema.of(Voltha.getDefaultInstance());
    private static final int ADAPTERS = 1_024;
    private static final String QUEUE = WriterQueueRef.name("main");

    private final Scheduler scheduler = new Scheduler(new Random(SEED), 0);
    private final KvStore shared = KvStores.open("memory:");
    private final List<Program> programs = new ArrayList<>();

    /** Version 1 has no index of history, whose calls of the store would blur those of the turns. */
    private boolean isVersionOne = true;

    private Duration readTime = ofMillis(2);
    private Duration writeTime = ofMillis(2);

    /** One process. Its threads update adapters that no other thread updates. */
    private final class Program {

        final DistantStore store = new DistantStore(shared, scheduler, readTime, writeTime);
        final int number = programs.size();
        final ConfigRoot root;
        final List<Thread> threads = new ArrayList<>();
        Duration draftTime = Duration.ZERO;
        int commits;
        long longestNanos;
        boolean stopped;

        Program() {
            this(builder -> builder);
        }

        Program(UnaryOperator<ConfigRoot.Builder> settings) {
            Clock clock = new SimulatedClock(() -> Instant.EPOCH.plusNanos(scheduler.now()));
            if (number == 0) {
                Voltha.Builder initial = Voltha.newBuilder();
                IntStream.range(0, ADAPTERS)
                        .forEach(i -> initial.addAdaptersBuilder().setId("a" + i));
                ConfigRoot.builder(shared, SCHEMA)
                        .clock(clock)
                        .create(initial.build())
                        .close();
                if (isVersionOne) {
                    VersionOne.mark(shared);
                }
            }
            root = settings.apply(ConfigRoot.builder(store, SCHEMA))
                    .clock(clock)
                    .load();
            programs.add(this);
        }

        /** Starts threads that commit with a pause between commits. */
        Program busy(int count, Duration pause) {
            for (int i = 0; i < count; i++) {
                int thread = i;
                threads.add(start(() -> {
                    while (!stopped) {
                        commit(thread);
                        scheduler.rest(pause.toNanos());
                    }
                }));
            }
            return this;
        }

        Program busy(int count) {
            return busy(count, Duration.ZERO);
        }

        /** Makes one commit, and returns how long it took. */
        Duration commit(int thread) {
            long began = scheduler.now();
            String id = "a" + (scheduler.random().nextInt(ADAPTERS / 64) * 64 + number * 4 + thread);
            root.update(
                    "/adapters/" + id,
                    Adapter.newBuilder().setId(id).setVersion("v" + began).build());
            commits++;
            longestNanos = Math.max(longestNanos, scheduler.now() - began);
            return Duration.ofNanos(scheduler.now() - began);
        }

        Duration longest() {
            return Duration.ofNanos(longestNanos);
        }

        void stop() {
            stopped = true;
            threads.forEach(FairnessTest::await);
        }
    }

    /** Returns a process with a check that takes as long as {@link Program#draftTime} says. */
    private Program withSlowDrafts(Duration time) {
        int number = programs.size();
        Program slow = new Program(builder -> builder.hookTimeout(Duration.ofHours(1))
                .check((commit, violations) ->
                        scheduler.rest(programs.get(number).draftTime.toNanos())));
        slow.draftTime = time;
        return slow;
    }

    private Thread start(Runnable work) {
        Thread thread = SystemCalls.daemon(work, "writer");
        thread.start();
        return thread;
    }

    private static void await(Thread thread) {
        SystemCalls.await(thread, Duration.ofHours(1).toNanos());
    }

    private void pass(Duration time) {
        scheduler.rest(time.toNanos());
    }

    /** Runs a scenario, closes all processes, and checks that the queue is gone and every commit is there once. */
    private void simulate(Runnable scenario) throws InterruptedException {
        scheduler.run(() -> {
            scenario.run();
            stopAll();
            programs.forEach(program -> program.root.close());
        });
        assertThat(shared.readRef(QUEUE)).isNull();
        try (ConfigRoot root = ConfigRoot.load(shared, Voltha.getDefaultInstance())) {
            assertThat(root.log().count())
                    .isEqualTo(
                            1 + programs.stream().mapToInt(each -> each.commits).sum());
        }
    }

    private void stopAll() {
        programs.forEach(program -> program.stopped = true);
        programs.forEach(Program::stop);
    }

    private void contend(int processes, int threads) {
        IntStream.range(0, processes).forEach(i -> new Program(builder -> builder.follow(false)));
        programs.forEach(program -> program.busy(threads));
    }

    private void assertFair(Duration longest) {
        stopAll();
        int all = programs.stream().mapToInt(each -> each.commits).sum();
        assertThat(programs).allSatisfy(program -> {
            assertThat(program.longest()).as("longest wait, seed %d", SEED).isLessThan(longest);
            assertThat(program.commits).as("commits, seed %d", SEED).isGreaterThan(all / programs.size() / 2);
        });
    }

    private List<WriterQueueRef.Writer> queue() {
        return Objects.requireNonNull(WriterQueueRef.parse(shared.readRef(QUEUE)))
                .writers();
    }

    @Test
    @Tag("ci")
    void sixteenBusyProcessesShareTheBranchAndSpendTheirTurnsOnCommits() throws Exception {
        simulate(() -> {
            contend(16, 1);
            pass(ofSeconds(2));
            programs.forEach(program -> program.longestNanos = 0);
            int[] before = calls();
            pass(ofSeconds(2));
            int[] after = calls();
            int publishes = after[0] - before[0];
            assertThat(publishes).as("publishes, of at most 1,000").isGreaterThan(600);
            assertThat(after[1] - before[1]).as("reads of objects").isLessThan(publishes / 2);
            assertThat(after[2] - before[2]).as("reads of refs").isLessThan(2 * publishes);
            assertFair(ofSeconds(1));
        });
    }

    @Test
    void twoBusyProcessesTakeLongTurnsAndWaitUnderHalfASecond() throws Exception {
        simulate(() -> {
            contend(2, 1);
            pass(ofSeconds(1));
            programs.forEach(program -> program.longestNanos = 0);
            pass(ofSeconds(2));
            assertFair(ofMillis(500));
            assertThat(programs)
                    .allSatisfy(program -> assertThat(program.longest()).isGreaterThan(ofMillis(180)));
        });
    }

    private int[] calls() {
        return new int[] {
            programs.stream().mapToInt(each -> each.store.publishes).sum(),
            programs.stream().mapToInt(each -> each.store.blobReads).sum(),
            programs.stream().mapToInt(each -> each.store.refReads).sum()
        };
    }

    @Test
    void processesShareASlowStore() throws Exception {
        writeTime = ofMillis(25);
        isVersionOne = false;
        simulate(() -> {
            contend(4, 2);
            pass(ofSeconds(6));
            assertFair(ofMillis(1_500));
        });
    }

    @Test
    void processesShareASideBranch() throws Exception {
        isVersionOne = false;
        writeTime = ofMillis(5);
        simulate(() -> {
            int[] commits = new int[3];
            for (int i = 0; i < commits.length; i++) {
                Program program = new Program();
                Repository repository = new TreeOpener(program.store, TreeSettings.standard()).load(null);
                SideBranch<Tree> side = SideBranch.ofTree(repository, "~records", Voltha.getDefaultInstance());
                program.threads.add(start(() -> {
                    while (!program.stopped) {
                        long began = scheduler.now();
                        Adapter record = Adapter.newBuilder()
                                .setId(program.number + "r" + began)
                                .build();
                        side.commit(tree -> tree.add(ConfigPath.parse("/adapters"), record));
                        commits[program.number]++;
                        program.longestNanos = Math.max(program.longestNanos, scheduler.now() - began);
                    }
                    repository.close();
                }));
            }
            pass(ofSeconds(3));
            stopAll();
            assertThat(programs).allSatisfy(program -> {
                assertThat(program.longest()).isLessThan(ofSeconds(1));
                assertThat(commits[program.number])
                        .isGreaterThan(IntStream.of(commits).sum() / 6);
            });
        });
    }

    @Test
    void aDistantCommandLandsBesideAProcessThatNeverLoses() throws Exception {
        simulate(() -> {
            new Program().busy(2);
            readTime = ofMillis(20);
            writeTime = ofMillis(20);
            assertThat(new Program().commit(0)).isLessThan(ofSeconds(1));
        });
    }

    @Test
    void aSlowDraftLandsBesideABusyProcess() throws Exception {
        simulate(() -> {
            new Program().busy(1);
            assertThat(withSlowDrafts(ofSeconds(1)).commit(0)).isLessThan(ofMillis(2_500));
        });
    }

    @Test
    void aSlowDraftLandsBesideAProcessThatCommitsNowAndThenAndFollowsTheBranch() throws Exception {
        simulate(() -> {
            Program steady = new Program();
            steady.threads.add(start(() -> {
                while (!steady.stopped) {
                    steady.root.refresh();
                    steady.commit(0);
                    pass(ofSeconds(1));
                }
            }));
            assertThat(withSlowDrafts(ofSeconds(3)).commit(0)).isLessThan(ofSeconds(7));
        });
    }

    @Test
    void aProcessWhoseDraftsAreAllSlowKeepsLanding() throws Exception {
        simulate(() -> {
            Program quick = new Program().busy(1);
            Program slow = withSlowDrafts(ofMillis(600)).busy(2);
            pass(ofSeconds(8));
            assertThat(slow.commits).isGreaterThan(3);
            assertThat(quick.longest()).isLessThan(ofSeconds(2));
        });
    }

    @Test
    void commitsThatWaitedTogetherLandInOneTurnThatIsLongerThanItsSlice() throws Exception {
        simulate(() -> {
            contend(6, 1);
            Program slow = withSlowDrafts(ofMillis(60));
            pass(ofMillis(500));
            List<Long> landed = new ArrayList<>();
            IntStream.range(0, 4)
                    .mapToObj(thread -> start(() -> {
                        slow.commit(thread);
                        landed.add(scheduler.now());
                    }))
                    .toList()
                    .forEach(FairnessTest::await);
            assertThat(Duration.ofNanos(landed.get(3) - landed.get(0))).isLessThan(ofMillis(300));
        });
    }

    @Test
    void transactionsOnOneNodeAllLand() throws Exception {
        simulate(() -> {
            IntStream.range(0, 3).forEach(i -> new Program());
            programs.forEach(program -> program.threads.add(start(() -> {
                while (!program.stopped) {
                    String mark = "v" + scheduler.now();
                    program.root.transactVoid(transaction -> transaction.update(
                            "/adapters/a0",
                            Adapter.newBuilder().setId("a0").setVersion(mark).build()));
                    program.commits++;
                }
            })));
            pass(ofSeconds(2));
            assertFair(ofSeconds(1));
        });
    }

    @Test
    void manyDeadProcessesInTheQueueCostOneShortWait() throws Exception {
        simulate(() -> {
            contend(8, 1);
            pass(ofSeconds(1));
            assertThat(queue()).hasSize(8);
            programs.subList(1, 8).forEach(program -> program.store.freeze(ofSeconds(10)));
            Program survivor = programs.get(0);
            int before = survivor.commits;
            pass(ofMillis(800));
            assertThat(survivor.commits).isGreaterThan(before + 100);
            assertThat(queue()).isEmpty();
            survivor.stop();
        });
    }

    @Test
    void aDraftThatHangsDelaysOthersOnce() throws Exception {
        simulate(() -> {
            Program other = new Program().busy(1);
            Program hanging = withSlowDrafts(Duration.ZERO).busy(1);
            pass(ofMillis(600));
            hanging.draftTime = ofSeconds(30);
            pass(ofSeconds(1));
            hanging.draftTime = Duration.ZERO;
            assertThat(other.longest()).isLessThan(ofMillis(600));
            other.longestNanos = 0;
            pass(ofSeconds(1));
            assertThat(other.longest()).isLessThan(ofMillis(20));
            other.stop();
        });
    }

    @Test
    void aWriterThatIsAloneAgainOnlyWaitsForItsPublishes() throws Exception {
        simulate(() -> {
            contend(2, 1);
            pass(ofMillis(600));
            stopAll();
            pass(ofMillis(50));
            assertThat(queue()).isEmpty();
            Program alone = programs.get(0);
            IntStream.range(0, 100).forEach(i -> alone.commit(0)); // catches up with the other one
            int[] before = calls();
            int refWrites = alone.store.refWrites;
            long began = scheduler.now();
            IntStream.range(0, 300).forEach(i -> alone.commit(0));
            assertThat(scheduler.now() - began).isLessThan(303 * writeTime.toNanos());
            assertThat(alone.store.refWrites).isEqualTo(refWrites);
            assertThat(calls()[0] - before[0]).isEqualTo(300);
            assertThat(calls()[2] - before[2]).as("looks in the background").isLessThan(5);
        });
    }

    @Test
    void writersThatCommitOneAfterTheOtherNeedNoQueue() throws Exception {
        simulate(() -> {
            List<Program> both = List.of(new Program(), new Program());
            IntStream.range(0, 10).forEach(i -> both.get(i % 2).commit(0));
            assertThat(both.get(1).store.refWrites).isZero();
        });
    }

    @Test
    void aLoserDoesNotReadTheCommitsThatItMissed() throws Exception {
        simulate(() -> {
            Program winner = new Program();
            Program loser = new Program(builder -> builder.follow(false));
            start(() -> IntStream.range(0, 200).forEach(i -> winner.commit(0)));
            pass(ofSeconds(1));
            loser.commit(0);
            assertThat(loser.store.blobReads).isLessThan(20);
        });
    }

    @Test
    void anInterruptAndATimeoutWithdrawACommitThatWaitsForItsTurn() throws Exception {
        simulate(() -> {
            Program interrupted = new Program();
            Program hasty = new Program(builder -> builder.commitTimeout(ofMillis(300)));
            // Four turns are ahead of them, and none is long enough to be ended.
            WriterQueueRef ahead = WriterQueueRef.EMPTY;
            for (int id = 1; id <= 4; id++) {
                ahead = ahead.with(new WriterQueueRef.Writer(id, 1_000));
            }
            shared.compareAndSetRef(QUEUE, null, ahead.value());
            claimHead();
            Thread first = start(() -> {
                assertThatThrownBy(() -> interrupted.commit(0))
                        .isInstanceOf(CommitWithdrawnException.class)
                        .hasMessageContaining("interrupted");
                assertThat(Thread.interrupted()).isTrue();
            });
            Thread second = start(() -> assertThatThrownBy(() -> hasty.commit(0))
                    .isInstanceOf(CommitWithdrawnException.class)
                    .hasMessageContaining("300 ms"));
            for (long id = 1; id <= 4; id++) {
                pass(ofMillis(100));
                byte[] held = shared.readRef(QUEUE);
                shared.compareAndSetRef(
                        QUEUE,
                        held,
                        Objects.requireNonNull(WriterQueueRef.parse(held))
                                .without(id, List.of())
                                .value());
                if (id == 1) {
                    first.interrupt();
                    SystemCalls.unpark(first);
                }
            }
            await(first);
            await(second);
        });
    }

    @Test
    void aWriterWithAShortTimeoutGetsPastADeadOneWithALongTurn() throws Exception {
        simulate(() -> {
            Program hasty = new Program(builder -> builder.commitTimeout(ofMillis(300)));
            shared.compareAndSetRef(
                    QUEUE,
                    null,
                    WriterQueueRef.EMPTY
                            .with(new WriterQueueRef.Writer(1, 20_000))
                            .value());
            claimHead();
            hasty.commit(0);
        });
    }

    private void claimHead() {
        byte[] head = Objects.requireNonNull(shared.readRef("heads/main"));
        shared.compareAndSetRef(
                "heads/main", head, HeadRef.parse("heads/main", head).claimedValue());
    }
}

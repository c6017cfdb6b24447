package io.revtree.internal.commit.branch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.RevisionNotFoundException;
import io.revtree.internal.util.thread.Retries;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStores;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.tck.ForwardingStore;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Concurrent reads of a head, from a store that holds its answers back. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SharedReadTest {

    private final HoldingStore store = new HoldingStore();
    private final ConfigRoot root = ConfigRoot.builder(store).follow(false).create(Voltha.getDefaultInstance());

    /** Another process. */
    private final ConfigRoot other = ConfigRoot.builder(store).follow(false).load(Voltha.getDefaultInstance());

    /** Its rounds wait for each other however long the test takes. */
    private final SharedRead shared = new SharedRead(() -> store.readRef("heads/main"), TimeUnit.HOURS.toNanos(1));

    /** A read that has taken its value from the store, and has not returned it yet. */
    private record HeldRead(Thread thread, CompletableFuture<Runnable> end) {

        void answer() {
            end(() -> {});
        }

        void fail(RuntimeException fault) {
            end(() -> {
                throw fault;
            });
        }

        private void end(Runnable outcome) {
            Retries.rest(100_000); // short reads are not shared
            end.complete(outcome);
        }
    }

    /** Store that holds back the reads of heads by each {@link Caller}. */
    private static final class HoldingStore extends ForwardingStore {

        final BlockingQueue<HeldRead> held = new LinkedBlockingQueue<>();

        HoldingStore() {
            super(KvStores.open("memory:"));
        }

        @Override
        public byte @Nullable [] readRef(String name) {
            byte[] value = super.readRef(name);
            if (Thread.currentThread() instanceof Caller<?> && name.startsWith("heads/")) {
                HeldRead read = new HeldRead(Thread.currentThread(), new CompletableFuture<>());
                held.add(read);
                read.end.join().run();
            }
            return value;
        }
    }

    /** Thread that makes one call. */
    private static final class Caller<R> extends Thread {

        final CompletableFuture<R> result = new CompletableFuture<>();
        private final Supplier<R> call;

        private Caller(Supplier<R> call) {
            this.call = call;
            setDaemon(true);
        }

        /** Starts a call, and returns when it waits for the store or for another caller. */
        static <R> Caller<R> waitingIn(Supplier<R> call) {
            Caller<R> caller = new Caller<>(call);
            caller.start();
            while (LockSupport.getBlocker(caller) == null && caller.isAlive()) {
                Thread.onSpinWait();
            }
            return caller;
        }

        @Override
        public void run() {
            try {
                result.complete(call.get());
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        }
    }

    @AfterEach
    void close() {
        other.close();
        root.close();
        store.close();
    }

    /** Starts a caller whose result is whether its thread is interrupted afterwards. */
    private Caller<Boolean> call() {
        return Caller.waitingIn(() -> {
            shared.run(Long.MAX_VALUE);
            return Thread.currentThread().isInterrupted();
        });
    }

    /** Lets three callers arrive during a read, which then ends. */
    private List<Caller<Boolean>> round() throws InterruptedException {
        Caller<Boolean> first = call();
        HeldRead running = store.held.take();
        List<Caller<Boolean>> round = Stream.generate(this::call).limit(3).toList();
        running.answer();
        first.join();
        return round;
    }

    /** Makes one read of a branch take long, so that the next ones are shared. */
    private void readSlowly(ConfigBranch branch) throws InterruptedException {
        Caller<?> caller = Caller.waitingIn(branch::refresh);
        store.held.take().answer();
        caller.join();
    }

    private static Caller<Boolean> followerOf(HeldRead read, List<Caller<Boolean>> round) {
        return round.get(round.get(0) == read.thread ? 1 : 0);
    }

    @Test
    void callersThatArriveDuringAReadShareTheNextOne() throws Exception {
        List<Caller<Boolean>> round = round();
        HeldRead second = store.held.take();
        assertThat(round).noneMatch(caller -> caller.result.isDone());
        Caller<Boolean> late = call();
        second.answer();
        round.forEach(caller -> assertThat(caller.result.join()).isFalse());

        HeldRead third = store.held.take();
        assertThat(third.thread).isSameAs(late);
        third.answer();
        late.join();
        assertThat(store.held).isEmpty();
    }

    @Test
    void anOutageFailsItsRoundWithoutMoreReadsAndSparesTheNext() throws Exception {
        List<Caller<Boolean>> round = round();
        HeldRead failing = store.held.take();
        Caller<Boolean> late = call();
        failing.fail(new StoreUnavailableException("down"));
        for (Caller<Boolean> caller : round) {
            assertThatThrownBy(caller.result::join)
                    .cause()
                    .isInstanceOf(StoreUnavailableException.class)
                    .hasMessage("down");
        }
        store.held.take().answer();
        assertThat(late.result.join()).isFalse();
    }

    @Test
    void anInterruptOfTheLeaderFailsNobodyElse() throws Exception {
        List<Caller<Boolean>> round = round();
        HeldRead read = store.held.take();
        read.thread.interrupt();
        read.fail(new StoreUnavailableException("interrupted"));
        store.held.take().answer();
        store.held.take().answer();
        for (Caller<Boolean> caller : round) {
            caller.join();
            assertThat(caller.result.isCompletedExceptionally()).isEqualTo(caller == read.thread);
        }
    }

    @Test
    void anInterruptedFollowerLeavesItsRoundAndKeepsTheInterrupt() throws Exception {
        List<Caller<Boolean>> round = round();
        HeldRead read = store.held.take();
        Caller<Boolean> interrupted = followerOf(read, round);
        interrupted.interrupt();
        store.held.take().answer();
        assertThat(interrupted.result.join()).isTrue();
        read.answer();
        round.forEach(caller -> assertThat(caller.result.join()).isEqualTo(caller == interrupted));
    }

    @Test
    void aRefreshSeesACommitThatTheRunningReadHasMissedAndDoesNotWaitForThatRead() throws Exception {
        readSlowly(root);
        Caller<Boolean> early = Caller.waitingIn(() -> root.refresh().exists("/adapters/a"));
        HeldRead stale = store.held.take();
        other.add("/adapters", Adapter.newBuilder().setId("a").build());

        Caller<Boolean> late = Caller.waitingIn(() -> root.refresh().exists("/adapters/a"));
        store.held.take().answer();
        assertThat(late.result.join()).isTrue();

        stale.answer();
        early.join();
        assertThat(root.exists("/adapters/a")).as("the stale answer came last").isTrue();
    }

    @Test
    void eachRefreshAfterTheDeletionOfItsBranchIsToldSo() throws Exception {
        ConfigBranch next = root.branch("next", "main");
        readSlowly(next);
        Caller<?> early = Caller.waitingIn(next::refresh);
        HeldRead stale = store.held.take();
        other.deleteBranch("next");
        List<? extends Caller<?>> late =
                Stream.generate(() -> Caller.waitingIn(next::refresh)).limit(3).toList();
        stale.answer();
        early.join();
        for (int i = 0; i < late.size(); i++) {
            store.held.take().answer();
        }
        for (Caller<?> caller : late) {
            assertThatThrownBy(caller.result::join).hasCauseInstanceOf(RevisionNotFoundException.class);
        }
    }
}

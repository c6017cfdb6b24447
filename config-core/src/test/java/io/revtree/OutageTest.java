package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.revtree.internal.util.thread.Retries;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.tck.ForwardingStore;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The store stops answering, and its client notices neither a time limit nor an interrupt. A call that waited for it would hang the test. */
class OutageTest {

    private final KvStore memory = Sample.store();
    private final Semaphore blocked = new Semaphore(0);
    private volatile CompletableFuture<Boolean> up = CompletableFuture.completedFuture(true);

    private final KvStore remote = new ForwardingStore(memory) {
        @Override
        public boolean isShared() {
            return true;
        }

        @Override
        public byte @Nullable [] readRef(String name) {
            hang();
            return super.readRef(name);
        }

        @Override
        public boolean publish(
                Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] value) {
            hang();
            return super.publish(blobs, ref, expected, value);
        }
    };

    private void hang() {
        if (!up.isDone()) {
            blocked.release();
            up.join();
            throw new StoreUnavailableException("the connection was cut");
        }
    }

    @AfterEach
    void close() {
        memory.close();
    }

    private void duringAnOutage(ConfigRoot.Builder builder, Consumer<ConfigRoot> test) {
        try (ConfigRoot root = builder.create(Sample.base())) {
            up = new CompletableFuture<>();
            try {
                test.accept(root);
            } finally {
                up.complete(true);
            }
        }
    }

    @Test
    void theTimeoutEndsATransactionAndAnEdit() {
        duringAnOutage(ConfigRoot.builder(remote).commitTimeout(Duration.ofMillis(100)), root -> {
            assertThatThrownBy(() -> root.transactVoid(tx -> Sample.set(tx, "1", "x")))
                    .isInstanceOf(StoreUnavailableException.class)
                    .hasMessageContaining("commitTimeout");
            assertThatThrownBy(() -> Sample.set(root, "1", "x"))
                    .isInstanceOf(UnknownCommitException.class)
                    .hasMessageNotContaining("nothing was committed");
        });
    }

    @Test
    void anInterruptEndsATransaction() {
        duringAnOutage(ConfigRoot.builder(remote).follow(false), root -> {
            Thread caller = Thread.currentThread();
            Thread.startVirtualThread(() -> {
                blocked.acquireUninterruptibly();
                caller.interrupt();
            });

            Throwable thrown = catchThrowable(() -> root.transactVoid(tx -> Sample.set(tx, "1", "x")));

            assertThat(Thread.interrupted()).isTrue();
            assertThat(thrown).isInstanceOf(CommitWithdrawnException.class);
        });
    }

    @Test
    void theAgeOfTheHeadGrowsUntilTheStoreAnswersAgain() {
        duringAnOutage(ConfigRoot.builder(remote).pollInterval(Duration.ofMillis(5)), root -> {
            blocked.acquireUninterruptibly();
            long since = System.nanoTime();
            assertThat(root.exists("/adapters/1")).isTrue();
            assertThat(Duration.ofNanos(System.nanoTime() - since))
                    .isLessThan(root.statistics().headAge());

            long back = System.nanoTime();
            up.complete(true);

            while (root.statistics().headAge().toNanos() > System.nanoTime() - back) {
                Retries.rest(1_000_000);
            }
        });
    }
}

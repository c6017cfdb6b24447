package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.internal.commit.refs.WriterQueueRef;
import io.revtree.internal.util.thread.Retries;
import io.revtree.store.KvStore;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A program of release 0.5 writes without a pause beside the transactions of this one. */
@Tag("ci")
class EarlierWriterTest {

    @Test
    void itWaitsForTheTurnOfAFunctionThatWouldAlwaysLose() throws Exception {
        try (KvStore store = Sample.store();
                ConfigRoot root = ConfigRoot.builder(store).serializable(true).create(Sample.base());
                EarlierLibrary earlier = new EarlierLibrary("0.5");
                AutoCloseable older = (AutoCloseable) earlier.callStatic("ConfigRoot", "load", store)) {
            AtomicBoolean isStopped = new AtomicBoolean();
            AtomicInteger written = new AtomicInteger();
            CompletableFuture<Void> writer = CompletableFuture.runAsync(
                    () -> {
                        while (!isStopped.get()) {
                            earlier.call(older, "setField", "/adapters/1", "version", "v" + written.get());
                            written.incrementAndGet();
                        }
                    },
                    work -> new Thread(work).start());
            Commit copy;
            try {
                copy = root.transact(tx -> {
                    Sample.set(tx, "2", "copy of " + Sample.version(tx, "1"));
                    int before = written.get();
                    while (written.get() < before + 2 && !hasSecondWriter(store) && !writer.isDone()) {
                        Retries.rest(Duration.ofMillis(1).toNanos());
                    }
                    return tx.commit();
                });
            } finally {
                isStopped.set(true);
                writer.join();
            }
            ConfigSnapshot landed = root.at(copy.id().toString());
            assertThat(Sample.version(landed, "2")).isEqualTo("copy of " + Sample.version(landed, "1"));
            assertThat(root.refresh().log()).hasSize(written.get() + 2);
        }
    }

    private static boolean hasSecondWriter(KvStore store) {
        WriterQueueRef queue = WriterQueueRef.parse(store.readRef(ContendedBranch.QUEUE));
        return queue != null && queue.writers().size() > 1;
    }
}

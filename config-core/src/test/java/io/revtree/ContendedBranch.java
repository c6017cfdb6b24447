package io.revtree;

import io.revtree.internal.commit.refs.WriterQueueRef;
import io.revtree.internal.util.thread.Retries;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Three roots that commit to the main branch without a pause until they are closed, so that they take turns. */
final class ContendedBranch implements AutoCloseable {

    static final String QUEUE = WriterQueueRef.name("main");

    private final KvStore store;
    private final List<CompletableFuture<Void>> writers = new ArrayList<>();
    private volatile boolean closed;

    ContendedBranch(KvStore store) {
        this.store = store;
        for (String adapter : List.of("1", "2", "3")) {
            writers.add(CompletableFuture.runAsync(() -> write(adapter), work -> new Thread(work).start()));
        }
    }

    private void write(String adapter) {
        KvStore slow = FaultyStore.over(store, 1).delay(Call.PUBLISH, Duration.ofMillis(10), Duration.ZERO);
        try (ConfigRoot root = ConfigRoot.builder(slow).follow(false).load(Voltha.getDefaultInstance())) {
            for (int i = 0; !closed; i++) {
                Sample.set(root, adapter, "contended" + i);
            }
        }
    }

    /** Waits until the writers have a queue, or one of them has failed. */
    void awaitQueue() {
        while (store.readRef(QUEUE) == null && writers.stream().noneMatch(CompletableFuture::isDone)) {
            Retries.rest(Duration.ofMillis(1).toNanos());
        }
    }

    /** Stops the writers, and throws the exception of any that failed. */
    @Override
    public void close() {
        closed = true;
        writers.forEach(CompletableFuture::join);
    }
}

package io.revtree.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.it.stand.Eventually;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * A tree on which four writers and two readers work while a test harms its servers. The writers share a handle, and each
 * reader has its own. One reader pauses for longer than balancers leave idle connections open. Commits may fail, but
 * reads must not: they may only come late.
 */
public final class BusyTree implements AutoCloseable {

    private static final int WRITERS = 4;
    private static final int SOME = 3;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

    /** Pause of the other threads, which would otherwise take the processors from the servers. */
    private static final long SHORT_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final String url;
    private final KvStore store;
    private final ConfigRoot shared;
    private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final List<AtomicInteger> progress = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean ended;

    /** Creates the tree at this URL, and starts all threads. */
    public BusyTree(String url) {
        this.url = url;
        this.store = KvStores.open(url);
        this.shared = ConfigRoot.create(store, Voltha.getDefaultInstance());
        for (int i = 0; i < WRITERS; i++) {
            String name = "writer-" + i;
            start(name, done -> write(name, done));
        }
        start("reader", done -> read(done, SHORT_PAUSE_NANOS));
        start("pausing-reader", done -> read(done, PAUSE_NANOS));
    }

    private void start(String name, Consumer<AtomicInteger> work) {
        AtomicInteger done = new AtomicInteger();
        progress.add(done);
        Thread thread = new Thread(
                () -> {
                    try {
                        work.accept(done);
                    } catch (RuntimeException | Error e) {
                        failures.add(e);
                    }
                },
                name);
        threads.add(thread);
        thread.start();
    }

    private void write(String name, AtomicInteger done) {
        while (!ended) {
            String id = name + "-" + done.incrementAndGet();
            try {
                shared.add("/adapters", Adapter.newBuilder().setId(id).build());
                acknowledged.add(id);
            } catch (ConfigException | StoreException e) {
                // The commit may have landed or not.
            }
            LockSupport.parkNanos(SHORT_PAUSE_NANOS);
        }
    }

    private void read(AtomicInteger done, long pauseNanos) {
        try (KvStore own = KvStores.open(url);
                ConfigRoot root = ConfigRoot.load(own, Voltha.getDefaultInstance())) {
            while (!ended) {
                root.refresh().count("/adapters");
                done.incrementAndGet();
                LockSupport.parkNanos(pauseNanos);
            }
        }
    }

    /** Waits until every thread has done some more, and fails if a read has failed. */
    public void awaitProgress(String after) {
        List<Integer> before = progress.stream().map(AtomicInteger::get).toList();
        int commits = acknowledged.size();
        Eventually.holds("all continue after " + after, () -> {
            if (!failures.isEmpty()) {
                return true;
            }
            for (int i = 0; i < progress.size(); i++) {
                if (progress.get(i).get() < before.get(i) + SOME) {
                    return false;
                }
            }
            return acknowledged.size() >= commits + SOME;
        });
        assertThat(failures).as("reads that failed after " + after).isEmpty();
    }

    /** Ends all threads, and checks that no read has failed and that each acknowledged commit is there. */
    public void check() throws InterruptedException {
        close();
        assertThat(failures).as("reads that failed").isEmpty();
        try (KvStore again = KvStores.open(url);
                ConfigRoot root = ConfigRoot.load(again, Voltha.getDefaultInstance())) {
            assertThat(acknowledged).allMatch(id -> root.exists("/adapters/" + id));
        }
    }

    @Override
    public void close() {
        ended = true;
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        shared.close();
        store.close();
    }
}

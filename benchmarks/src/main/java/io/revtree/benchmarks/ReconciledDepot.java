package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.benchmarks.proto.Depot;
import io.revtree.benchmarks.proto.Line;
import io.revtree.benchmarks.proto.Plan;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A tree of lines on a server, with a writer and a reconciler that each have their own connection and cache, as two processes would.
 * The driver reads one shared node and does nothing else. Not thread-safe.
 */
final class ReconciledDepot implements AutoCloseable {

    static final String NAME = "push";
    static final String LINES = "/lines/*";

    private static final String REFUSED = "refused";
    private static final Duration HANG = Duration.ofMinutes(10);
    private static final int IMPORTED_AT_ONCE = 10_000;

    private final EngineStore server;
    private final ConfigRoot writer;
    private final int lines;
    private final SplittableRandom random = new SplittableRandom(1);
    private final Semaphore calls = new Semaphore(0);

    private volatile long lastCallNanos;
    private @Nullable Runnable stop;

    ReconciledDepot(String url, int lines, int history) {
        this.server = EngineStore.open(url);
        this.lines = lines;
        this.writer = ConfigRoot.create(
                server.store(),
                Depot.newBuilder().addPlans(Plan.newBuilder().setName("basic")).build());
        for (int first = 0; first < lines; first += IMPORTED_AT_ONCE) {
            IntStream some = IntStream.range(first, Math.min(lines, first + IMPORTED_AT_ONCE));
            var messages = some.mapToObj(ReconciledDepot::line).toList();
            writer.transactVoid(edits -> messages.forEach(line -> edits.add("/lines", line)));
        }
        IntStream.range(0, history).forEach(i -> changeOne());
    }

    static Line line(int index) {
        return Line.newBuilder()
                .setId(id(index))
                .setPlan("basic")
                .setDescription("the line of customer number " + index + ", second floor")
                .build();
    }

    private static String id(int index) {
        return HexFormat.of().toHexDigits(index * 0x9E3779B97F4A7C15L);
    }

    String url() {
        return server.url();
    }

    ConfigRoot writer() {
        return writer;
    }

    /** Connects to the store, opens the tree and starts the reconciler. */
    void start(int concurrency) {
        start(concurrency, "none");
    }

    void start(int concurrency, String waves) {
        start(concurrency, waves, "none");
    }

    void start(int concurrency, String waves, String identity) {
        KvStore store = KvStores.open(server.url());
        ConfigRoot root = ConfigRoot.load(store, Depot.getDefaultInstance());
        Reconciler reconciler = Reconciler.builder(root, NAME, LINES, Line.class)
                .concurrency(concurrency)
                .waves(waves)
                .identity(identity)
                .collectGarbage(false)
                .start(target -> {
                    lastCallNanos = System.nanoTime();
                    target.view().exists("/plans/extra");
                    calls.release();
                    if (target.wanted().getPlan().equals(REFUSED)) {
                        throw new PermanentFailure("there is no such plan");
                    }
                });
        stop = () -> {
            reconciler.close();
            root.close();
            store.close();
        };
    }

    void stop() {
        if (stop != null) {
            stop.run();
            stop = null;
        }
    }

    void changeOne() {
        change(random.nextInt(lines));
    }

    void change(int index) {
        writer.setField("/lines/" + id(index), "address", id(random.nextInt()));
    }

    /** Gives all lines but the first a plan that the driver refuses. */
    void spoilOthers() {
        for (int first = 1; first < lines; first += IMPORTED_AT_ONCE) {
            List<Integer> some = IntStream.range(first, Math.min(lines, first + IMPORTED_AT_ONCE))
                    .boxed()
                    .toList();
            writer.transactVoid(edits -> some.forEach(index -> edits.setField("/lines/" + id(index), "plan", REFUSED)));
        }
    }

    /** Changes the node that every call has read. */
    void changeAll() {
        writer.add("/plans", Plan.newBuilder().setName("extra").build());
    }

    /** Waits for some calls, and returns the time at which the last one began. */
    long awaitCalls(int count) {
        try {
            if (!calls.tryAcquire(count, HANG.toSeconds(), TimeUnit.SECONDS)) {
                throw new IllegalStateException(calls.availablePermits() + " of " + count + " calls came");
            }
            return lastCallNanos;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Waits until the last commit is recorded as applied, and checks that there was no call too many. */
    void awaitRecorded() {
        try {
            if (!writer.reconcilers().await(NAME, "main", HANG).isComplete() || calls.availablePermits() > 0) {
                throw new IllegalStateException(calls.availablePermits() + " calls too many, with "
                        + writer.reconcilers().status(NAME));
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the time in which a reader with an empty cache learns how far a commit has arrived. */
    double arrivalMillis(String revision) {
        try (KvStore store = KvStores.open(server.url());
                ConfigRoot reader = ConfigRoot.load(store, Depot.getDefaultInstance())) {
            Side side = new Side();
            side.time(1, () -> reader.reconcilers().arrivals(NAME, List.of(revision)));
            return side.millis();
        }
    }

    @Override
    public void close() {
        stop();
        writer.close();
        server.close();
    }
}

package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.Registration;
import io.revtree.benchmarks.proto.Fleet;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.tck.ForwardingStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures how small jobs grow with the tree around them. For each tag, the tree has a commit and 100 children, and for
 * every tenth a branch; there are as many watches as tags. Store calls and bytes are those of a process that has just
 * opened the tree.
 */
@Fork(value = 1, jvmArgs = "-Xmx2g")
@SuppressWarnings("NullAway.Init") // set-up methods set the fields
public class LargeTrees extends SideBySide {

    private static final int CHILDREN_PER_TAG = 100;
    private static final int TAGS_PER_BRANCH = 10;
    private static final int WATCHED_COMMITS = 101;

    @Param({"1000", "10000"})
    public int tags;

    private Units units;
    private FreshStore fresh;

    /** Costs of the jobs. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Costs {
        public double tagCalls;
        public double tagKilobytes;
        public double branchCalls;
        public double branchKilobytes;
        public double mergeCalls;
        public double mergeKilobytes;
        public double listCalls;
        public double listKilobytes;
        public double placeDiffCalls;
        public double placeDiffKilobytes;
        public double importDiffCalls;
        public double importDiffKilobytes;
        public double oneWatchMillis;
        public double allWatchesMillis;
    }

    private record Cost(int calls, double kilobytes) {}

    @Setup(Level.Iteration)
    public void fill() {
        units = new Units(tags * CHILDREN_PER_TAG, 1);
        fresh = FreshStore.open(FreshStore.MEMORY);
        SplittableRandom random = new SplittableRandom(1);
        try (ConfigRoot root = ConfigRoot.create(fresh.store(), Fleet.getDefaultInstance())) {
            root.tag("empty");
            units.fill(root);
            root.tag("filled");
            for (int i = 1; i <= tags; i++) {
                int child = random.nextInt(1, units.count());
                root.update(units.path(child), units.unit(child, i));
                root.tag("release-" + i);
                if (i % TAGS_PER_BRANCH == 0) {
                    root.branch("topic-" + i, "main").update(units.path(0), units.unit(0, i));
                }
            }
        }
    }

    @TearDown(Level.Iteration)
    public void drop() {
        fresh.close();
    }

    @Benchmark
    public void smallJobs(Costs costs) {
        Cost tag = cost(root -> root.tag("new"));
        costs.tagCalls = tag.calls;
        costs.tagKilobytes = tag.kilobytes;
        Cost branch = cost(root -> root.branch("new-topic", "topic-" + TAGS_PER_BRANCH));
        costs.branchCalls = branch.calls;
        costs.branchKilobytes = branch.kilobytes;
        Cost merge = cost(root -> root.merge("topic-" + (tags - TAGS_PER_BRANCH)));
        costs.mergeCalls = merge.calls;
        costs.mergeKilobytes = merge.kilobytes;
        Cost list = cost(root -> root.tags());
        costs.listCalls = list.calls;
        costs.listKilobytes = list.kilobytes;
        Cost place = cost(root -> root.diff("empty", "main").changesWithin(units.path(1), 1));
        costs.placeDiffCalls = place.calls;
        costs.placeDiffKilobytes = place.kilobytes;
        Cost imported = cost(root -> root.diff("filled~1", "filled").count());
        costs.importDiffCalls = imported.calls;
        costs.importDiffKilobytes = imported.kilobytes;
        costs.allWatchesMillis = deliveryMillis(watch -> Units.CONTAINER + "/*", tags);
        costs.oneWatchMillis = deliveryMillis(units::path, 1);
    }

    private Cost cost(Consumer<ConfigRoot> job) {
        AtomicLong bytes = new AtomicLong();
        DelayingStore store = new DelayingStore(countingBytes(bytes), 0);
        try (ConfigRoot root = ConfigRoot.load(store, Fleet.getDefaultInstance())) {
            int callsBefore = store.calls();
            bytes.set(0);
            job.accept(root);
            return new Cost(store.calls() - callsBefore, bytes.get() / 1e3);
        }
    }

    private KvStore countingBytes(AtomicLong bytes) {
        return new ForwardingStore(fresh.store()) {
            @Override
            public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
                return counted(super.readBlobs(ids));
            }

            @Override
            public Map<String, byte[]> listRefs(String prefix) {
                return counted(super.listRefs(prefix));
            }

            private <K> Map<K, byte[]> counted(Map<K, byte[]> read) {
                read.values().forEach(value -> bytes.addAndGet(value.length));
                return read;
            }
        };
    }

    /** Returns the median time from the start of a commit of the first child until all matching watches were called. */
    private double deliveryMillis(IntFunction<String> pattern, int matching) {
        Semaphore called = new Semaphore(0);
        try (ConfigRoot root = ConfigRoot.load(fresh.store(), Fleet.getDefaultInstance())) {
            List<Registration> watches = new ArrayList<>();
            for (int i = 0; i < tags; i++) {
                watches.add(root.watch(pattern.apply(i), event -> called.release()));
            }
            double[] millis = new double[WATCHED_COMMITS];
            for (int i = 0; i < WATCHED_COMMITS; i++) {
                long start = System.nanoTime();
                root.update(units.path(0), units.unit(0, tags + i + 1L));
                called.acquireUninterruptibly(matching);
                millis[i] = (System.nanoTime() - start) / 1e6;
            }
            watches.forEach(Registration::close);
            Arrays.sort(millis);
            return millis[WATCHED_COMMITS / 2];
        }
    }
}

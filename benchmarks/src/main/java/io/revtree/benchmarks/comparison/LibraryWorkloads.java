package io.revtree.benchmarks.comparison;

import static io.revtree.benchmarks.comparison.Workload.expect;

import io.revtree.ConfigBranch;
import io.revtree.ConfigEditor;
import io.revtree.ConfigRoot;
import io.revtree.Retention;
import io.revtree.benchmarks.Units;
import io.revtree.benchmarks.proto.Fleet;
import io.revtree.benchmarks.proto.Unit;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * The program that measures operations of the library, each on a new tree of 100,000 children. For each name of an operation in its input,
 * it takes a turn and prints the rate. It runs on the other build too.
 */
final class LibraryWorkloads implements AutoCloseable {

    private static final String MEMORY = "memory:";
    private static final int CHILDREN = 100_000;
    private static final int COMMITS_BETWEEN_PRUNES = 50_000;
    private static final int HISTORY_COMMITS = 5_000;
    private static final int CHANGES = 10;
    private static final int THREADS = 32;
    private static final long TURN_NANOS = 300_000_000;
    private static final long WARMUP_NANOS_MAX = 12_000_000_000L;
    private static final long WARMUP_WINDOW_NANOS = 1_500_000_000;

    private final Units units = new Units(CHILDREN, 1);
    private final SplittableRandom random = new SplittableRandom(1);
    private Runnable closeTree = () -> {};
    private long version;

    public static void main(String[] arguments) throws IOException, InterruptedException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        String line = input.readLine();
        while (line != null) {
            String operation = line;
            try (LibraryWorkloads workloads = new LibraryWorkloads()) {
                Workload workload = workloads.prepare(operation);
                System.gc(); // the tree of the previous operation
                warmUp(workload);
                for (; operation.equals(line); line = input.readLine()) {
                    System.out.println(workload.turn());
                }
            }
        }
    }

    /** Takes turns until the compiler works less than a fifth of the time. Before that, a ratio only tells which JVM has compiled more. */
    private static void warmUp(Workload workload) throws IOException, InterruptedException {
        CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        long began = System.nanoTime();
        while (System.nanoTime() - began < WARMUP_NANOS_MAX) {
            long windowBegan = System.nanoTime();
            long compiledMillis = compiler.getTotalCompilationTime();
            while (System.nanoTime() - windowBegan < WARMUP_WINDOW_NANOS) {
                workload.turn();
            }
            if (perSecond(compiler.getTotalCompilationTime() - compiledMillis, windowBegan) < 200) {
                return;
            }
        }
    }

    private Workload prepare(String operation) {
        return switch (operation) {
            case "commit-memory" -> pruned(tree(MEMORY), root -> commit(root, COMMITS_BETWEEN_PRUNES));
            case "transact-alone" -> pruned(tree(MEMORY), root -> transact(root, 1, 1));
            case "transact-serializable" -> pruned(tree(MEMORY), root -> transact(root, 3, 1));
            case "transact-threads" -> pruned(tree(MEMORY), root -> transact(root, 1, THREADS));
            case "commit-rocksdb" -> syncedCommits(tree("rocksdb:commits"));
            case "bulk-add" -> bulkAdds();
            case "read" -> reads(tree(MEMORY));
            case "diff" -> diffs(tree(MEMORY));
            case "merge" -> merges(tree(MEMORY));
            case "log" -> logs(tree("rocksdb:log?sync=false"));
            default -> throw new IllegalArgumentException(operation + " is not an operation of the library");
        };
    }

    private ConfigRoot tree(String url) {
        KvStore store = KvStores.open(url);
        ConfigRoot root = create(store);
        units.fill(root);
        closeTree = () -> {
            root.close();
            store.close();
        };
        return root;
    }

    /** The other build may have other defaults. */
    private static ConfigRoot create(KvStore store) {
        return ConfigRoot.builder(store).follow(true).serializable(true).create(Fleet.getDefaultInstance());
    }

    @Override
    public void close() {
        closeTree.run();
    }

    private Workload pruned(ConfigRoot root, Consumer<ConfigRoot> commits) {
        return () -> {
            long began = System.nanoTime();
            commits.accept(root);
            double rate = perSecond(COMMITS_BETWEEN_PRUNES, began);
            root.prune(Retention.latestAndTagged().grace(Duration.ZERO));
            root.collectGarbage();
            expect("commits after the prune", 1, root.log().count());
            return rate;
        };
    }

    /** Makes the commits between two prunes. Each reads some children, and updates the last one. No two threads share a child. */
    private void transact(ConfigBranch branch, int reads, int threads) {
        long before = branch.head().commit().sequence();
        List<CompletableFuture<Void>> running = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            int thread = i;
            SplittableRandom own = random.split();
            IntSupplier children = () -> own.nextInt(CHILDREN / threads) * threads + thread;
            Runnable work = () -> {
                for (int commit = thread; commit < COMMITS_BETWEEN_PRUNES; commit += threads) {
                    branch.transactVoid(transaction -> readAndUpdate(transaction, reads, children));
                }
            };
            running.add(CompletableFuture.runAsync(work, task -> new Thread(task).start()));
        }
        running.forEach(CompletableFuture::join);
        expect("new commits", COMMITS_BETWEEN_PRUNES, branch.head().commit().sequence() - before);
    }

    private void readAndUpdate(ConfigEditor editor, int reads, IntSupplier children) {
        int child = 0;
        long changes = 0;
        for (int read = 0; read < reads; read++) {
            child = children.getAsInt();
            changes = editor.get(units.path(child), Unit.class).getChanges();
        }
        editor.update(units.path(child), units.unit(child, changes));
    }

    private Workload syncedCommits(ConfigRoot root) {
        return repeated(10, () -> commit(root, 10));
    }

    private Workload bulkAdds() {
        List<Unit> all = units.shuffled();
        return repeated(CHILDREN, () -> {
            try (KvStore store = KvStores.open(MEMORY);
                    ConfigRoot root = create(store)) {
                root.transactVoid(transaction -> all.forEach(unit -> transaction.add(Units.CONTAINER, unit)));
                expect("children", CHILDREN, root.count(Units.CONTAINER));
            }
        });
    }

    private Workload reads(ConfigRoot root) {
        List<String> paths =
                random.ints(CHILDREN, 0, CHILDREN).mapToObj(units::path).toList();
        return repeated(
                paths.size(),
                () -> paths.forEach(
                        path -> expect(path, 1, root.get(path, Unit.class).getChanges())));
    }

    private Workload diffs(ConfigRoot root) {
        String from = root.head().commit().id().toString();
        root.transactVoid(transaction -> updateSpread(transaction, 0));
        String to = root.head().commit().id().toString();
        return repeated(
                1,
                () -> expect("changes", CHANGES, root.diff(from, to).changes().size()));
    }

    private Workload merges(ConfigRoot root) {
        ConfigBranch side = root.branch("side", "main");
        side.transactVoid(transaction -> updateSpread(transaction, 0));
        root.transactVoid(transaction -> updateSpread(transaction, CHILDREN / CHANGES / 2));
        return repeated(
                1,
                () -> expect(
                        "merged changes",
                        CHANGES,
                        root.previewMerge("side").changes().size()));
    }

    private Workload logs(ConfigRoot root) {
        for (int i = 0; i < HISTORY_COMMITS; i++) {
            update(root, i % (HISTORY_COMMITS / CHANGES) == 0 ? 0 : random.nextInt(1, CHILDREN));
        }
        return repeated(
                1,
                () -> expect(
                        "commits of the child",
                        1 + CHANGES,
                        root.log(units.path(0)).count()));
    }

    private void commit(ConfigRoot root, int commits) {
        long before = root.head().commit().sequence();
        for (int i = 0; i < commits; i++) {
            update(root, random.nextInt(CHILDREN));
        }
        expect("new commits", commits, root.head().commit().sequence() - before);
    }

    private void updateSpread(ConfigEditor editor, int firstChild) {
        for (int child = firstChild; child < CHILDREN; child += CHILDREN / CHANGES) {
            update(editor, child);
        }
    }

    private void update(ConfigEditor editor, int child) {
        editor.update(units.path(child), units.unit(child, ++version));
    }

    private static Workload repeated(int operationsInBlock, Runnable block) {
        return () -> {
            long began = System.nanoTime();
            long operations = 0;
            do {
                block.run();
                operations += operationsInBlock;
            } while (System.nanoTime() - began < TURN_NANOS);
            return perSecond(operations, began);
        };
    }

    private static double perSecond(long operations, long beganNanos) {
        return operations * 1e9 / (System.nanoTime() - beganNanos);
    }
}

package io.revtree.benchmarks;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.MergeChoice;
import io.revtree.Migration;
import io.revtree.Schema;
import io.revtree.benchmarks.proto.Depot;
import io.revtree.benchmarks.proto.Line;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.tck.ForwardingStore;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Timeout;

/**
 * The removal and conversion of fields in a large tree in a small heap, beside its import. Each step opens the tree anew, as a command
 * does.
 */
@Fork(
        value = 1,
        jvmArgs = {"-Xms1g", "-Xmx1g", Heap.COLLECTOR, Heap.PRE_TOUCH})
@Timeout(time = 30, timeUnit = TimeUnit.MINUTES)
public class Migrations extends SideBySide {

    private static final int TURNS = 30;
    private static final int TURN_COMMITS = 1_000;

    @Param(FreshStore.ROCKSDB)
    public String store = FreshStore.ROCKSDB;

    @Param("1000000")
    public int children;

    private final SplittableRandom random = new SplittableRandom(1);

    /** Times for all children, and the cost of later work. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Results {

        public double importMillis;

        /** The removal of a field without values. */
        public double unusedMillis;

        /** The removal of a field that every child has. */
        public double dropMillis;

        /** The same while another root commits without a pause, as another process would. */
        public double contendedMillis;

        /** The slowest of these commits. */
        public double longestWaitMillis;

        /** The conversion of a number that every child has to a text. */
        public double convertMillis;

        /** The diff from an older branch across that, which converts the whole tree. */
        public double diffMillis;

        /** The merge of a branch with ten edits from before all migrations. */
        public double mergeMillis;

        /** The objects that the blame of one child reads. */
        public double blameObjects;

        /** The rate of commits in memory after a migration, relative to a tree without one. */
        public double commitRatio;
    }

    static Stream<Goal> goals() {
        String name = "migrating 1000000 nodes in 1 GB, " + FreshStore.ROCKSDB + " ";
        Function<String, ToDoubleFunction<Figures>> counter = wanted -> figures ->
                figures.counter("Migrations.besideImport", wanted, "store=" + FreshStore.ROCKSDB, "children=1000000");
        Function<String, ToDoubleFunction<Figures>> ratio =
                step -> figures -> counter.apply(step).applyAsDouble(figures)
                        / counter.apply("importMillis").applyAsDouble(figures);
        return Stream.of(
                new Goal(name + "their import", "ms", true, Double.NaN, counter.apply("importMillis")),
                new Goal(
                        name + "removing a field without values",
                        "ms",
                        true,
                        Double.NaN,
                        counter.apply("unusedMillis")),
                new Goal(name + "removing one with values", "ms", true, Double.NaN, counter.apply("dropMillis")),
                new Goal(name + "that relative to the import", "times", true, 3, ratio.apply("dropMillis")),
                new Goal(name + "converting a field", "ms", true, Double.NaN, counter.apply("convertMillis")),
                new Goal(
                        name + "the conversion relative to the import", "times", true, 3, ratio.apply("convertMillis")),
                new Goal(name + "diff across the conversion", "ms", true, Double.NaN, counter.apply("diffMillis")),
                new Goal(name + "beside a busy writer", "ms", true, Double.NaN, counter.apply("contendedMillis")),
                new Goal(name + "longest wait meanwhile", "ms", true, Double.NaN, counter.apply("longestWaitMillis")),
                new Goal(name + "merge of an older branch", "ms", true, Double.NaN, counter.apply("mergeMillis")),
                new Goal(name + "blame of one node", "objects", true, Double.NaN, counter.apply("blameObjects")),
                new Goal(
                        "commits after a migration, memory", "times", false, Double.NaN, counter.apply("commitRatio")));
    }

    @Benchmark
    public void besideImport(Results results) {
        results.commitRatio = commitRatio(); // it also warms up
        try (FreshStore fresh = FreshStore.open(store)) {
            KvStore tree = fresh.store();
            try (ConfigRoot root = ConfigRoot.builder(tree).follow(false).create(Depot.getDefaultInstance())) {
                results.importMillis = millis(() -> add(root, children));
                edit(root.branch("old", "main"), 10);
            }
            results.unusedMillis = millis(() -> remove(tree, "plan"));
            results.dropMillis = millis(() -> remove(tree, "address"));
            results.convertMillis = millis(() -> migrate(
                    tree,
                    "vlan",
                    (line, index) -> line.getFieldBuilder(index).setType(FieldDescriptorProto.Type.TYPE_STRING),
                    migration -> migration));
            results.blameObjects = blameObjects(tree);
            try (ConfigRoot root = ConfigRoot.builder(tree).follow(false).load()) {
                results.diffMillis = millis(() -> root.diff("old", "main").count());
            }
            try (ConfigRoot writer = ConfigRoot.builder(tree).follow(false).load()) {
                CompletableFuture<Double> migrating = CompletableFuture.supplyAsync(
                        () -> millis(() -> remove(tree, "description")), Thread.ofPlatform()::start);
                while (!migrating.isDone()) {
                    Side commit = new Side();
                    commit.time(
                            1,
                            () -> writer.setField(
                                    "/lines/" + id(random.nextInt(children)), "vlan", "v" + random.nextInt()));
                    results.longestWaitMillis = Math.max(results.longestWaitMillis, commit.millis());
                }
                results.contendedMillis = migrating.join();
            }
            try (ConfigRoot root = ConfigRoot.builder(tree).follow(false).load()) {
                results.mergeMillis = millis(() -> root.merge("old", conflict -> MergeChoice.THEIRS));
            }
        }
    }

    private double commitRatio() {
        int count = Math.min(children, 100_000);
        try (FreshStore one = FreshStore.open(FreshStore.MEMORY);
                FreshStore other = FreshStore.open(FreshStore.MEMORY);
                ConfigRoot plain = ConfigRoot.builder(one.store()).follow(false).create(Depot.getDefaultInstance());
                ConfigRoot migrated =
                        ConfigRoot.builder(other.store()).follow(false).create(Depot.getDefaultInstance())) {
            Stream.of(plain, migrated).forEach(root -> add(root, count));
            remove(other.store(), "plan");
            Side without = new Side();
            Side with = new Side();
            for (int turn = -TURNS; turn < TURNS; turn++) {
                for (ConfigRoot root : List.of(plain, migrated)) {
                    (turn < 0 ? new Side() : root == plain ? without : with).time(TURN_COMMITS, () -> {
                        for (int i = 0; i < TURN_COMMITS; i++) {
                            editOne(root, Math.min(count, TURN_COMMITS));
                        }
                    });
                }
            }
            return with.ratioTo(without);
        }
    }

    private static void add(ConfigRoot root, int count) {
        root.transactVoid(edit -> {
            for (int i = 0; i < count; i++) {
                edit.add(
                        "/lines",
                        Line.newBuilder()
                                .setId(id(i))
                                .setVlan(1 + i % 4094)
                                .setAddress(id(-i))
                                .setDescription("the line of customer number " + i + ", second floor")
                                .build());
            }
        });
    }

    private void edit(ConfigBranch branch, int commits) {
        for (int i = 0; i < commits; i++) {
            editOne(branch, children);
        }
    }

    private void editOne(ConfigBranch branch, int among) {
        branch.setField("/lines/" + id(random.nextInt(among)), "vlan", 1 + random.nextInt(4094));
    }

    private static void remove(KvStore tree, String field) {
        migrate(tree, field, DescriptorProto.Builder::removeField, migration -> migration.drop("Line." + field));
    }

    /** @param change changes the message of the children, given the position of a field in it */
    private static void migrate(
            KvStore tree,
            String field,
            ObjIntConsumer<DescriptorProto.Builder> change,
            UnaryOperator<Migration> steps) {
        try (ConfigRoot root = ConfigRoot.builder(tree).follow(false).load()) {
            Schema stored = root.head().schema();
            FileDescriptorSet.Builder files = stored.files().toBuilder();
            int index = stored.typesOf("/lines/*").get(0).findFieldByName(field).getIndex();
            files.getFileBuilderList().stream()
                    .flatMap(file -> file.getMessageTypeBuilderList().stream())
                    .filter(type -> type.getName().equals("Line"))
                    .forEach(line -> change.accept(line, index));
            root.migrate(steps.apply(Migration.to(Schema.of(files.build(), stored.toString()))));
        }
    }

    private static long blameObjects(KvStore tree) {
        AtomicLong read = new AtomicLong();
        KvStore counting = new ForwardingStore(tree) {
            @Override
            public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
                read.addAndGet(ids.size());
                return super.readBlobs(ids);
            }
        };
        try (ConfigRoot root = ConfigRoot.builder(counting).follow(false).load()) {
            var state = root.head();
            read.set(0);
            var _ = state.blame("/lines/" + id(0));
            return read.get();
        }
    }

    private static double millis(Runnable work) {
        System.gc();
        Side side = new Side();
        side.time(1, work);
        return side.millis();
    }

    private static String id(int index) {
        return HexFormat.of().toHexDigits(index * 0x9E3779B97F4A7C15L);
    }
}

package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.benchmarks.proto.Depot;
import io.revtree.benchmarks.proto.Line;
import io.revtree.benchmarks.proto.Plan;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * Commits and imports with a range, a reference and a unique field on every child, in turns with the same tree without
 * rules. A ratio is the median over the turns, because a pause of the garbage collector hits whichever side is running.
 */
public class RuledCommits extends SideBySide {

    private static final int PLANS = 100;
    private static final int TURN_COMMITS = 250;
    private static final HexFormat HEX = HexFormat.of();

    @Param({FreshStore.MEMORY, FreshStore.ROCKSDB})
    public String store = FreshStore.MEMORY;

    @Param({"100000", "1000000"})
    public int children;

    /** Number of measured turns of each side and kind of commit. As many come before, as a warm-up. */
    @Param("80")
    public int turns;

    /** Number of measured imports of each side, after one as a warm-up. */
    @Param("3")
    public int imports;

    /** Rates of commits with rules, relative to those without. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Rates {
        public double plainPerSecond;

        /** Commits that change the value with the range. */
        public double valueRatio;

        /** Commits that change the reference and the unique value too. */
        public double allRatio;

        /** The first removal of a target, which reads all children. */
        public double firstRemovalMillis;

        public double laterRemovalMillis;
    }

    /** Time of an import with rules, relative to one without. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Imports {
        public double plainMillis;
        public double timeRatio;
    }

    static Stream<Goal> goals() {
        return Stream.of(FreshStore.MEMORY, FreshStore.ROCKSDB)
                .flatMap(store -> Stream.of(100_000, 1_000_000).flatMap(children -> goals(store, children)));
    }

    private static Stream<Goal> goals(String store, int children) {
        String name = "rules on " + children + " nodes, " + store + " ";
        BiFunction<String, String, ToDoubleFunction<Figures>> counter = (method, wanted) ->
                figures -> figures.counter("RuledCommits." + method, wanted, "store=" + store, "children=" + children);
        return Stream.of(
                new Goal(
                        name + "without rules",
                        "commits/s",
                        false,
                        Double.NaN,
                        counter.apply("commits", "plainPerSecond")),
                new Goal(name + "commits of a value", "times", false, 0.8, counter.apply("commits", "valueRatio")),
                new Goal(name + "of all three fields", "times", false, 0.8, counter.apply("commits", "allRatio")),
                new Goal(
                        name + "first removal of a target",
                        "ms",
                        true,
                        Double.NaN,
                        counter.apply("commits", "firstRemovalMillis")),
                new Goal(name + "next removal", "ms", true, Double.NaN, counter.apply("commits", "laterRemovalMillis")),
                new Goal(
                        name + "import without rules", "ms", true, Double.NaN, counter.apply("imports", "plainMillis")),
                new Goal(name + "time of an import", "times", true, 2, counter.apply("imports", "timeRatio")));
    }

    @Benchmark
    public void commits(Rates rates) {
        try (Tree plain = new Tree(false);
                Tree ruled = new Tree(true)) {
            plain.fill();
            ruled.fill();
            rates.firstRemovalMillis = ruled.removalMillis();
            rates.laterRemovalMillis = ruled.removalMillis();
            for (int round = 0; round < 2; round++) {
                Side all = new Side();
                rates.valueRatio = medianRatio(plain, ruled, tree -> tree.update(false), all);
                rates.allRatio = medianRatio(plain, ruled, tree -> tree.update(true), all);
                rates.plainPerSecond = all.perSecond();
            }
        }
    }

    private double medianRatio(Tree plain, Tree ruled, Consumer<Tree> commits, Side allPlain) {
        double[] ratios = new double[turns];
        for (int turn = 0; turn < turns; turn++) {
            Side without = new Side();
            Side with = new Side();
            allPlain.time(TURN_COMMITS, () -> without.time(TURN_COMMITS, () -> commits.accept(plain)));
            with.time(TURN_COMMITS, () -> commits.accept(ruled));
            ratios[turn] = with.ratioTo(without);
        }
        Arrays.sort(ratios);
        return ratios[turns / 2];
    }

    @Benchmark
    public void imports(Imports result) {
        Side without = new Side();
        Side with = new Side();
        for (int round = 0; round <= imports; round++) {
            for (boolean hasRules : new boolean[] {false, true}) {
                try (Tree tree = new Tree(hasRules)) {
                    System.gc();
                    (round == 0 ? new Side() : hasRules ? with : without).time(1, tree::fill);
                }
            }
        }
        result.plainMillis = without.millis();
        result.timeRatio = without.ratioTo(with);
    }

    private final class Tree implements AutoCloseable {

        private final FreshStore fresh = FreshStore.open(store);
        private final SplittableRandom random = new SplittableRandom(1);
        private final int[] generations = new int[children];
        private final Depot first;
        private final ConfigRoot root;
        private int version;

        Tree(boolean hasRules) {
            Schema.Builder schema = Schema.builder(Depot.getDefaultInstance());
            if (hasRules) {
                schema.refersTo("revtree.benchmarks.Line.plan", "/plans").unique("revtree.benchmarks.Line.address");
            }
            root = ConfigRoot.builder(fresh.store(), schema.build()).create(Depot.getDefaultInstance());
            Depot.Builder depot = Depot.newBuilder();
            for (int i = 0; i < PLANS; i++) {
                depot.addPlans(Plan.newBuilder().setName("plan-" + i));
            }
            for (int i = 0; i < children; i++) {
                depot.addLines(line(i));
            }
            first = depot.build();
        }

        void fill() {
            root.put("/", first);
        }

        void update(boolean changesAll) {
            for (int i = 0; i < TURN_COMMITS; i++) {
                int chosen = random.nextInt(children);
                generations[chosen] += changesAll ? 1 : 0;
                Line line = line(chosen);
                root.update("/lines/" + line.getId(), line);
            }
        }

        double removalMillis() {
            root.add("/plans", Plan.newBuilder().setName("unused").build());
            Side removal = new Side();
            removal.time(1, () -> root.remove("/plans/unused"));
            return removal.millis();
        }

        private Line line(int index) {
            return Line.newBuilder()
                    .setId(HEX.toHexDigits(index * 0x9E3779B97F4A7C15L))
                    .setVlan(1 + version++ % 4094)
                    .setPlan("plan-" + (index + generations[index]) % PLANS)
                    .setAddress("fd00:" + HEX.toHexDigits(index) + "::" + generations[index])
                    .setDescription("the line of customer number " + index + ", second floor")
                    .build();
        }

        @Override
        public void close() {
            root.close();
            fresh.close();
        }
    }
}

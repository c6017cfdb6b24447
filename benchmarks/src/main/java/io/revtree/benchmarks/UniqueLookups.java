package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.ContainerPath;
import io.revtree.Schema;
import io.revtree.benchmarks.proto.Depot;
import io.revtree.benchmarks.proto.Line;
import java.util.List;
import java.util.SplittableRandom;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Lookups by a unique field among a million children, in turns with those among a thousand. */
public class UniqueLookups extends SideBySide {

    private static final ContainerPath<Line> LINES = ContainerPath.of("/lines", Line.class);
    private static final int SMALL = 1_000;
    private static final int LARGE = 1_000_000;
    private static final int TURNS = 40;

    /** Number of lookups in a turn. Among a million children, more of them miss the caches of the processor. */
    @Param({"1000", "100000"})
    public int lookups;

    /** The time of a lookup among the many children, relative to one among the few. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Times {
        public double smallPerSecond;
        public double timeRatio;
    }

    @Benchmark
    public void find(Times times) {
        try (FreshStore one = FreshStore.open(FreshStore.MEMORY);
                FreshStore other = FreshStore.open(FreshStore.MEMORY);
                ConfigRoot small = create(one, SMALL);
                ConfigRoot large = create(other, LARGE)) {
            Runnable inSmall = lookUp(small, SMALL);
            Runnable inLarge = lookUp(large, LARGE);
            for (int round = 0; round < 2; round++) { // the first builds the indexes, and warms up
                Side few = new Side();
                Side many = new Side();
                for (int turn = 0; turn < Math.max(TURNS, 500_000 / lookups); turn++) {
                    few.time(lookups, inSmall);
                    many.time(lookups, inLarge);
                }
                times.smallPerSecond = few.perSecond();
                times.timeRatio = few.ratioTo(many);
            }
        }
    }

    private static ConfigRoot create(FreshStore fresh, int children) {
        Depot.Builder depot = Depot.newBuilder();
        for (int i = 0; i < children; i++) {
            depot.addLines(Line.newBuilder().setId("line-" + i).setVlan(1).setAddress(address(i)));
        }
        Schema schema = Schema.builder(Depot.getDefaultInstance())
                .unique("revtree.benchmarks.Line.address")
                .build();
        return ConfigRoot.builder(fresh.store(), schema).create(depot.build());
    }

    private static String address(int child) {
        return "fd00::" + Integer.toHexString(child);
    }

    private Runnable lookUp(ConfigRoot root, int children) {
        List<String> addresses = new SplittableRandom(1)
                .ints(lookups, 0, children)
                .mapToObj(UniqueLookups::address)
                .toList();
        return () -> addresses.forEach(address -> {
            Line _ = root.findBy(LINES, "address", address).orElseThrow();
        });
    }
}

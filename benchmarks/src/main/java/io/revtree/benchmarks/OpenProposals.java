package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.benchmarks.proto.Depot;
import io.revtree.benchmarks.proto.Line;
import io.revtree.service.Proposal;
import io.revtree.service.TreeService;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Passage;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.root.RootService;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * Proposed writes of a caller who has many open proposals, beside those of a caller who has none. Each write is compared with the
 * caller's open proposals, so that a repeated write does not open a second one.
 */
public class OpenProposals extends SideBySide {
    private static final WriteOptions PROPOSE =
            new WriteOptions("change a plan", false, null, Choices.NONE, 100, null).by(Passage.PROPOSAL);
    private static final int CHILDREN = 10_000;
    private static final int TURNS = 50;

    @Param(FreshStore.MEMORY)
    public String store = FreshStore.MEMORY;

    /** The number of the busy caller's open proposals; a caller can have 100. */
    @Param("99")
    public int open;

    /** The number of commits on the target branch since those proposals were opened. */
    @Param("2000")
    public int later;

    private final SplittableRandom random = new SplittableRandom(1);

    /** Times of one proposed write. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Results {
        public double noneMillis;
        public double manyMillis;

        /** The busy caller's write to a node that one of its open proposals changes. */
        public double overlappingMillis;
    }

    static Stream<Goal> goals() {
        return Stream.of(
                goal("no open proposal", "noneMillis"),
                goal("99 open proposals", "manyMillis"),
                goal("99, one of the same node", "overlappingMillis"));
    }

    private static Goal goal(String caller, String counter) {
        return new Goal(
                "proposed write of a caller with " + caller,
                "ms",
                true,
                Double.NaN,
                figures -> figures.counter("OpenProposals.propose", counter, "open=99"));
    }

    @Benchmark
    public void propose(Results results) {
        Depot.Builder depot = Depot.newBuilder();
        IntStream.range(0, CHILDREN)
                .forEach(i -> depot.addLines(Line.newBuilder().setId("line" + i)));
        try (FreshStore fresh = FreshStore.open(store);
                ConfigRoot anna =
                        ConfigRoot.builder(fresh.store()).author("anna").create(depot.build());
                ConfigRoot ben = ConfigRoot.builder(fresh.store()).author("ben").load()) {
            TreeService busy = new RootService(anna, false);
            TreeService idle = new RootService(ben, false);
            for (int i = 0; i < open; i++) {
                proposeChange(busy, i);
            }
            for (int i = 0; i < later; i++) {
                anna.setField("/lines/line" + random.nextInt(CHILDREN), "address", "street " + i);
            }
            for (int round = 0; round < 2; round++) {
                Side none = new Side();
                Side many = new Side();
                Side overlapping = new Side();
                for (int turn = 0; turn < TURNS; turn++) {
                    proposeAndReject(idle, random.nextInt(open, CHILDREN), none);
                    proposeAndReject(busy, random.nextInt(open, CHILDREN), many);
                    proposeAndReject(busy, turn % open, overlapping);
                }
                results.noneMillis = none.millis();
                results.manyMillis = many.millis();
                results.overlappingMillis = overlapping.millis();
            }
        }
    }

    private void proposeAndReject(TreeService caller, int index, Side side) {
        long[] id = new long[1];
        side.time(1, () -> id[0] = proposeChange(caller, index));
        Proposal unused = caller.proposals().reject(id[0], null);
    }

    /** Proposes a change of one line, and returns the number of the proposal. */
    private long proposeChange(TreeService caller, int index) {
        Line line = Line.newBuilder()
                .setId("line" + index)
                .setPlan(Long.toHexString(random.nextLong()))
                .build();
        Write write = Write.Edits.of(new Edit.Put("/lines/" + line.getId(), line, false));
        return Objects.requireNonNull(caller.head(null).write(write, PROPOSE).proposal())
                .id();
    }
}

package io.revtree.internal.workflow.reconciler.plan;

import static io.revtree.internal.workflow.reconciler.plan.ModelFleet.DEADLY;
import static io.revtree.internal.workflow.reconciler.plan.ModelFleet.HARMFUL;
import static io.revtree.internal.workflow.reconciler.plan.ModelFleet.HARMFUL_FOR_Y;
import static io.revtree.internal.workflow.reconciler.plan.ModelFleet.KINDS;
import static io.revtree.internal.workflow.reconciler.plan.ModelFleet.REFUSED;
import static io.revtree.internal.workflow.reconciler.plan.ModelFleet.hosts;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ExemptionTable;
import io.revtree.Rounds;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All short histories of four targets, and random long ones of a hundred. {@link DeviceOracle} judges each call. */
class PlannerExplorationTest {

    private record Event(String name, Consumer<ModelFleet> action) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static final List<Event> EVENTS = List.of(
            set(0, 4, "a", "1"),
            set(0, 1, "b", "2"),
            set(0, 1, "a", "3"),
            set(2, 4, "a", HARMFUL),
            set(0, 4, "b", REFUSED),
            set(0, 4, "a", DEADLY),
            set(0, 3, "b", HARMFUL + "/"),
            set(4, 5, "c", REFUSED),
            new Event("a=4 for all", fleet -> fleet.set(List.copyOf(fleet.tree.keySet()), "a", "4")),
            new Event("remove", fleet -> fleet.commit(() -> fleet.tree.remove("h000"))),
            new Event("revert", ModelFleet::revert),
            new Event("retry", fleet -> fleet.retry(List.copyOf(fleet.tree.keySet()))),
            new Event("off", fleet -> fleet.switchOff(hosts(0, 3))),
            new Event("on", fleet -> fleet.switchOn(fleet.off)),
            new Event("one call", fleet -> fleet.open(1)),
            new Event("wave", ModelFleet::wave));

    private static final List<Event> EVENTS_OF_KINDS =
            List.of(set(0, 4, "c", HARMFUL_FOR_Y), set(0, 1, KINDS, "y"), set(1, 2, KINDS, "x"));

    private static Event set(int from, int to, String field, String value) {
        return new Event(
                field + "=" + value + " for " + from + ".." + (to - 1),
                fleet -> fleet.set(hosts(from, to), field, value));
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 0", "1, 1"})
    void everyShortHistoryKeepsThePromises(int rings, int tolerance) {
        checkEveryHistory(rings, tolerance, /* hasKinds= */ false);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1"})
    void everyShortHistoryWithKindsKeepsThePromises(int rings, int tolerance) {
        checkEveryHistory(rings, tolerance, /* hasKinds= */ true);
    }

    /** The system property {@code revtree.plan.depth} sets the number of events. */
    private static void checkEveryHistory(int rings, int tolerance, boolean hasKinds) {
        List<Event> events = Stream.concat(EVENTS.stream(), hasKinds ? EVENTS_OF_KINDS.stream() : Stream.empty())
                .toList();
        int depth = Integer.getInteger("revtree.plan.depth", Rounds.areFull() ? 4 : 2);
        ExemptionTable exemptions = new ExemptionTable(
                "the planner (" + depth + " events, rings " + rings + ", tolerance " + tolerance
                        + (hasKinds ? ", kinds)" : ")"),
                PlannerExemption.values());
        LongStream.range(0, (long) Math.pow(events.size(), depth)).parallel().forEach(number -> {
            List<Event> history = LongStream.iterate(number, rest -> rest / events.size())
                    .limit(depth)
                    .mapToObj(rest -> events.get((int) (rest % events.size())))
                    .toList();
            ModelFleet fleet = new ModelFleet(4, rings, hasKinds ? "1" : "1,50%", tolerance, false);
            exemptions.run(
                    number,
                    () -> check(hasKinds ? fleet.withKinds("x", "xy", "y", "y") : fleet, history, "history " + number));
        });
        exemptions.print();
    }

    @Test
    void randomHistoriesKeepThePromises() {
        ExemptionTable exemptions = new ExemptionTable("the planner (random histories)", PlannerExemption.values());
        long first = Long.getLong("revtree.seed", 1);
        for (long seed = first; seed < first + Rounds.of(200); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int size = seed % 2 == 0 ? 100 : 8;
            ModelFleet fleet = new ModelFleet(
                    size, 1 + random.nextInt(3), "1,10%,100%", random.nextInt(4) / 3, random.nextBoolean());
            if (seed % 3 == 0) {
                fleet.withKinds(
                        Stream.generate(() -> randomKinds(random)).limit(size).toArray(String[]::new));
            }
            List<Event> history = IntStream.range(0, 40)
                    .mapToObj(step -> fleet.hasKinds() && random.nextInt(8) == 0
                            ? randomEventOfKinds(random, size, step)
                            : randomEvent(random, size, step))
                    .toList();
            String name = "seed " + seed;
            exemptions.run(seed, () -> check(fleet, history, name));
        }
        exemptions.print();
    }

    private static String randomKinds(SplittableRandom random) {
        return List.of("w", "w", "x", "x", "y", "z", "wx", "xy", "yz", "").get(random.nextInt(10));
    }

    private static Event randomEventOfKinds(SplittableRandom random, int size, int step) {
        int from = random.nextInt(size);
        return random.nextBoolean()
                ? set(0, size, "c", HARMFUL_FOR_Y + step)
                : set(from, from + 1 + random.nextInt(3), KINDS, randomKinds(random));
    }

    private static Event randomEvent(SplittableRandom random, int size, int step) {
        int from = random.nextBoolean() ? 0 : random.nextInt(size);
        int to = Math.min(size + 3, from + List.of(1, 1, 5, size).get(random.nextInt(4)));
        String kind =
                random.nextInt(4) > 0 ? "v" : List.of(REFUSED, HARMFUL, DEADLY).get(random.nextInt(3));
        return switch (random.nextInt(19)) {
            case 0, 1, 2, 3 ->
                set(
                        from,
                        to,
                        List.of("a", "b", "c").get(random.nextInt(3)),
                        kind + step + (random.nextInt(3) == 0 ? "/" : "."));
            case 4 -> new Event("correct", fleet -> fleet.correct(step % 2 == 0 ? "0" : "v" + step));
            case 5 -> new Event("off " + from + ".." + (to - 1), fleet -> fleet.switchOff(hosts(from, to)));
            case 6, 7, 8 -> new Event("wave", ModelFleet::wave);
            case 9 ->
                new Event(
                        "script " + kind + " for " + from + ".." + (to - 1),
                        fleet -> fleet.script(hosts(from, Math.min(to, from + 8)), "a", kind + step));
            case 10 ->
                set(
                        size + step % 3,
                        size + 3,
                        "b",
                        List.of(REFUSED, HARMFUL, DEADLY, "v").get(step % 4) + step);
            case 11 -> new Event("rescue", fleet -> fleet.set(fleet.with("!"), "a", step % 2 == 0 ? "0" : "v" + step));
            default -> EVENTS.get(random.nextInt(8, EVENTS.size()));
        };
    }

    /** After the history, the bad values are corrected and the hosts return. All must then catch up, and leave no state behind. */
    private static void check(ModelFleet fleet, List<Event> history, String name) {
        try {
            history.forEach(event -> event.action.accept(fleet));
            fleet.run();
            fleet.oracle.requireThatNewHostsHoldNoOthers(fleet.behind());
            fleet.correct("good");
            fleet.switchOn(fleet.off);
            fleet.run();
            if (PlannerExemption.JOINED_KIND.excuses(!fleet.oracle.joined.isEmpty())) {
                fleet.planner().retry(fleet.oracle.joined::contains);
                fleet.run();
            }
            assertThat(fleet.behind()).isEmpty();
            assertThat(List.of(fleet.state.targets(), fleet.state.halts(), fleet.state.rollouts()))
                    .allMatch(List::isEmpty);
            assertThat(fleet.state.passed().isEmpty()).isTrue();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(name + ": " + history + ": " + e.getMessage(), e);
        }
    }
}

package io.revtree.behaviours;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.ConfigView;
import io.revtree.MergeConflictException;
import io.revtree.sample.LogicalDevice;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStores;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The ten anomalies of the Hermitage suite, for each kind of transaction. The table has the rows 1 and 2, with the values 10 and 20. Each
 * scenario returns whether the transactions that committed show its anomaly.
 */
class IsolationTest {

    enum Level {
        BEGIN,
        TRANSACT,
        SERIALIZABLE_BEGIN,
        BEGIN_AT_A_REVISION("P4", "G2-item", "G2"),
        TRANSACT_OF_A_MERGING_ROOT("G2-item", "G2");

        @SuppressWarnings("ImmutableEnumChecker") // made by List.of
        final List<String> anomalies;

        Level(String... anomalies) {
            this.anomalies = List.of(anomalies);
        }
    }

    static final Map<String, Predicate<Table>> SCENARIOS = Map.of(
            "G0", IsolationTest::writeCycle,
            "G1a", IsolationTest::abortedRead,
            "G1b", IsolationTest::intermediateRead,
            "G1c", IsolationTest::circularInformationFlow,
            "OTV", IsolationTest::observedTransactionVanishes,
            "PMP", IsolationTest::predicateManyPreceders,
            "P4", IsolationTest::lostUpdate,
            "G-single", IsolationTest::readSkew,
            "G2-item", IsolationTest::writeSkew,
            "G2", IsolationTest::antiDependencyCycle);

    @ParameterizedTest
    @EnumSource
    void onlyTheDocumentedAnomaliesOccur(Level level) {
        ConfigRoot.Builder builder = ConfigRoot.builder(KvStores.open("memory:"));
        ConfigRoot root = (level == Level.TRANSACT_OF_A_MERGING_ROOT ? builder.serializable(false) : builder)
                .create(Voltha.newBuilder()
                        .addLogicalDevices(row(1, 10))
                        .addLogicalDevices(row(2, 20))
                        .build());
        Stream<String> seen = SCENARIOS.entrySet().stream()
                .filter(each -> each.getValue().test(new Table(root.branch(each.getKey(), "main"), level)))
                .map(Map.Entry::getKey);
        try (root) {
            assertThat(seen).containsExactlyInAnyOrderElementsOf(level.anomalies);
        }
    }

    private static boolean writeCycle(Table table) {
        Session one = table.begin().set(1, 11);
        Session two = table.begin().set(1, 12);
        one.set(2, 21).commit();
        two.set(2, 22).commit();
        return !List.of(List.of(11L, 21L), List.of(12L, 22L)).contains(table.values());
    }

    private static boolean abortedRead(Table table) {
        Session one = table.begin().set(1, 101);
        Session two = table.begin().read(1);
        one.cancel();
        two.read(1).commit();
        return two.seen.contains(101L);
    }

    private static boolean intermediateRead(Table table) {
        Session one = table.begin().set(1, 101);
        Session two = table.begin().read(1);
        one.set(1, 11).commit();
        two.read(1).commit();
        return two.seen.contains(101L);
    }

    private static boolean circularInformationFlow(Table table) {
        Session one = table.begin().set(1, 11);
        Session two = table.begin().set(2, 22);
        one.read(2);
        two.read(1);
        one.commit();
        two.commit();
        return one.seen.contains(22L) && two.seen.contains(11L);
    }

    private static boolean observedTransactionVanishes(Table table) {
        Session one = table.begin().set(1, 11).set(2, 19);
        Session two = table.begin().set(1, 12);
        one.commit();
        Session three = table.begin().read(1);
        two.set(2, 18);
        three.read(2);
        two.commit();
        three.read(2).read(1).commit();
        return !List.of(List.of(11L, 19L, 19L, 11L), List.of(12L, 18L, 18L, 12L))
                .contains(three.seen);
    }

    private static boolean predicateManyPreceders(Table table) {
        BiConsumer<ConfigTransaction, List<Long>> search = (tx, seen) -> seen.add(count(tx, 30));
        Session one = table.begin().run(search);
        table.begin().run((tx, seen) -> tx.add(ROWS, row(3, 30))).commit();
        one.run(search).commit();
        return !one.seen.get(0).equals(one.seen.get(1));
    }

    private static boolean lostUpdate(Table table) {
        BiConsumer<ConfigTransaction, List<Long>> increment = (tx, seen) -> set(tx, 1, seen.get(0) + 1);
        Session one = table.begin().read(1);
        Session two = table.begin().read(1);
        one.run(increment);
        two.run(increment);
        long committed = Stream.of(one, two).filter(Session::commit).count();
        return table.values().get(0) != 10 + committed;
    }

    private static boolean readSkew(Table table) {
        Session one = table.begin().read(1);
        table.begin().read(1).read(2).set(1, 12).set(2, 18).commit();
        one.read(2).commit();
        return one.seen.get(0) + one.seen.get(1) != 30;
    }

    /** Each transaction clears its row if the other one has a value. */
    private static boolean writeSkew(Table table) {
        Session one = table.begin().read(1).read(2);
        Session two = table.begin().read(1).read(2);
        one.run((tx, seen) -> set(tx, 1, seen.get(1) == 0 ? seen.get(0) : 0));
        two.run((tx, seen) -> set(tx, 2, seen.get(0) == 0 ? seen.get(1) : 0));
        one.commit();
        two.commit();
        return table.values().equals(List.of(0L, 0L));
    }

    /** Each transaction adds a row with the value 30 if there is none. */
    private static boolean antiDependencyCycle(Table table) {
        Session one = table.begin().run((tx, seen) -> tx.add(ROWS, row(3, count(tx, 30) == 0 ? 30 : 31)));
        Session two = table.begin().run((tx, seen) -> tx.add(ROWS, row(4, count(tx, 30) == 0 ? 30 : 31)));
        one.commit();
        two.commit();
        return count(table.branch, 30) > 1;
    }

    private static final String ROWS = "/logical_devices";

    private static LogicalDevice row(int id, long value) {
        return LogicalDevice.newBuilder()
                .setId(String.valueOf(id))
                .setDatapathId(value)
                .build();
    }

    private static void set(ConfigTransaction tx, int id, long value) {
        tx.update(ROWS + "/" + id, row(id, value));
    }

    private static long count(ConfigView view, long value) {
        return view.stream(ROWS, LogicalDevice.class)
                .filter(row -> row.getDatapathId() == value)
                .count();
    }

    record Table(ConfigBranch branch, Level level) {

        Session begin() {
            ConfigBranch target = level == Level.SERIALIZABLE_BEGIN
                    ? branch.with(CommitOptions.standard().serializable())
                    : branch;
            if (level == Level.TRANSACT || level == Level.TRANSACT_OF_A_MERGING_ROOT) {
                return new Session(target::transactVoid);
            }
            return new Session(function -> {
                try (ConfigTransaction tx =
                        level == Level.BEGIN_AT_A_REVISION ? target.begin(target.name()) : target.begin()) {
                    function.accept(tx);
                    tx.commit();
                }
            });
        }

        List<Long> values() {
            return branch.stream(ROWS, LogicalDevice.class)
                    .map(LogicalDevice::getDatapathId)
                    .collect(Collectors.toList());
        }
    }

    /** A transaction in a thread of its own, which takes one step at a time. A further run of its function repeats all steps at once. */
    static final class Session {

        private record Step(BiConsumer<ConfigTransaction, List<Long>> action, CompletableFuture<Boolean> done) {}

        /** The values that the last run has read. */
        final List<Long> seen = new ArrayList<>();

        private final BlockingQueue<Optional<Step>> next = new LinkedBlockingQueue<>();
        private final List<Step> taken = new ArrayList<>();
        private final CompletableFuture<Boolean> committed;

        Session(Consumer<Consumer<ConfigTransaction>> transaction) {
            committed = CompletableFuture.supplyAsync(
                    () -> {
                        try {
                            transaction.accept(this::function);
                            return true;
                        } catch (MergeConflictException | Cancelled e) {
                            return false;
                        }
                    },
                    work -> new Thread(work).start());
        }

        private void function(ConfigTransaction tx) {
            seen.clear();
            if (!taken.isEmpty()) {
                taken.forEach(step -> step.action.accept(tx, seen));
                return;
            }
            try {
                for (Optional<Step> step = next.take(); step.isPresent(); step = next.take()) {
                    taken.add(step.get());
                    step.get().action.accept(tx, seen);
                    step.get().done.complete(true);
                }
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }

        Session run(BiConsumer<ConfigTransaction, List<Long>> action) {
            Step step = new Step(action, new CompletableFuture<>());
            next.add(Optional.of(step));
            CompletableFuture.anyOf(step.done, committed).join();
            return this;
        }

        Session read(int id) {
            return run((tx, values) ->
                    values.add(tx.get(ROWS + "/" + id, LogicalDevice.class).getDatapathId()));
        }

        Session set(int id, long value) {
            return run((tx, values) -> IsolationTest.set(tx, id, value));
        }

        void cancel() {
            run((tx, values) -> {
                throw new Cancelled();
            });
        }

        /** Returns false after a conflict. */
        boolean commit() {
            next.add(Optional.empty());
            return committed.join();
        }
    }

    private static final class Cancelled extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}

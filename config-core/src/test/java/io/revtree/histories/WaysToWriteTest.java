package io.revtree.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ChangeKind;
import io.revtree.Commit;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigProxy;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.ConfigTransaction;
import io.revtree.DuplicateKeyException;
import io.revtree.MergeConflictException;
import io.revtree.NodeNotFoundException;
import io.revtree.Rounds;
import io.revtree.behaviours.TestStore;
import io.revtree.histories.Linearization.Operation;
import io.revtree.histories.WayToWrite.Expected;
import io.revtree.histories.WayToWrite.Use;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Histories of every {@link WayToWrite}, from several roots, agree with a sequential model in real-time order. There are only three values,
 * so a write often repeats the value that its root saw last. The writers never refresh; a further root reads. Histories
 * of {@link RandomFunction}s agree with a serial replay in the order of their commits.
 */
@ParameterizedClass(name = "on {0}")
@MethodSource("io.revtree.behaviours.TestStore#engines")
class WaysToWriteTest {

    private static final long SEED = Long.getLong("revtree.seed", 1);
    private static final List<String> KEYS = List.of("0", "1");
    private static final List<String> VALUES = List.of("x", "y", "z");
    private static final int WRITERS = 3;

    @Parameter
    @SuppressWarnings("NullAway.Init")
    String engine;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final List<ConfigRoot> writers = new ArrayList<>();
    private final AtomicLong clock = new AtomicLong();
    private ConfigRoot reader;

    @BeforeEach
    void openRoots(@TempDir Path folder) {
        TestStore place = TestStore.fresh(engine, folder);
        opened.add(place);
        reader = open(place);
        for (String value : VALUES) {
            KEYS.forEach(key -> reader.put(
                    "/adapters/" + key,
                    Adapter.newBuilder().setId(key).setVersion(value).build()));
            reader.tag(value);
        }
        for (int i = 0; i < WRITERS; i++) {
            writers.add(open(place));
        }
        // The commits of a root with hooks take another way.
        opened.add(writers.get(0).proxy("/").before(ChangeKind.ADD, change -> {}));
    }

    private ConfigRoot open(TestStore place) {
        KvStore store = place.open();
        ConfigRoot root = ConfigRoot.open(store, Voltha.getDefaultInstance());
        opened.addAll(List.of(store, root));
        return root;
    }

    @AfterEach
    void closeRoots() throws Exception {
        Collections.reverse(opened);
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    @Test
    void callsThatFollowEachOtherHaveTheResultsOfTheModel() {
        Random random = new Random(SEED);
        Map<String, String> wrong = new TreeMap<>();
        Map<String, String> state = stateOf(reader.refresh());
        for (WayToWrite way : shuffledWays(random, engine.startsWith("memory") ? 30 : Rounds.of(30))) {
            Use use = use(random, true);
            Expected expected = way.model().apply(use, state);
            Class<?> refusal = refusalOf(way, use);
            Expected seen = new Expected(stateOf(reader.refresh()), refusal);
            if (!seen.equals(expected)) {
                wrong.putIfAbsent(way.name(), "%s on %s gave %s%n".formatted(use, state, seen));
            }
            state = seen.state();
        }
        assertThat(wrong).as("seed %s", SEED).isEmpty();
    }

    @Test
    void someOrderOfConcurrentCallsExplainsAllResults() throws Exception {
        Map<String, String> initial = stateOf(reader.refresh());
        List<Callable<List<Operation<Map<String, String>>>>> callers = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            Random random = new Random(SEED * 1_000 + i);
            callers.add(() -> {
                List<Operation<Map<String, String>>> own = new ArrayList<>();
                for (WayToWrite way : shuffledWays(random, Rounds.of(8))) {
                    own.add(write(way, use(random, false)));
                    own.add(read());
                }
                return own;
            });
        }
        List<Operation<Map<String, String>>> history = new ArrayList<>();
        inThreads(callers).forEach(history::addAll);
        assertThat(Linearization.exists(initial, history))
                .as("seed %s: %s", SEED, history)
                .isTrue();
    }

    @Test
    void aSerialReplayOfRandomFunctionsGivesTheTreeOfEachCommit() throws Exception {
        ConfigSnapshot initial = reader.refresh();
        Map<String, RandomFunction> landed = new ConcurrentHashMap<>();
        List<Callable<Boolean>> callers = new ArrayList<>();
        for (int i = 0; i < 2 * WRITERS; i++) {
            Random random = new Random(SEED * 1_000 + i);
            callers.add(() -> {
                for (int left = Rounds.of(engine.startsWith("memory") ? 1_600 : 160); left > 0; left--) {
                    callFunction(random, random.nextInt(WRITERS), true, landed);
                }
                return true;
            });
        }
        inThreads(callers);

        List<Commit> commits = new ArrayList<>(reader.refresh()
                .log()
                .takeWhile(commit -> !commit.equals(initial.commit()))
                .toList());
        Collections.reverse(commits);
        assertThat(commits).extracting(Commit::message).containsExactlyInAnyOrderElementsOf(landed.keySet());
        try (KvStore memory = KvStores.open("memory:");
                ConfigRoot serial = ConfigRoot.create(memory, initial.getDeep("/"))) {
            for (Commit commit : commits) {
                serial.transactVoid(Objects.requireNonNull(landed.get(commit.message()))::run);
                assertThat(reader.at(commit.id().toString()).revision("/", -1))
                        .as("seed %s: the tree after %s", SEED, commit.message())
                        .isEqualTo(serial.head().revision("/", -1));
            }
        }
    }

    /** @param mayBeOvertaken true if another root may commit during the first run, so that no store is too quick for a race */
    private void callFunction(Random random, int writer, boolean mayBeOvertaken, Map<String, RandomFunction> landed) {
        RandomFunction function = new RandomFunction(random.nextLong(), random.nextInt(4) > 0);
        CommitOptions options = CommitOptions.standard().message(function.toString());
        ConfigRoot root = writers.get(writer);
        ConfigBranch branch = root.with(options);
        int way = random.nextInt(function.needsSerializable() ? 5 : 4);
        AtomicBoolean isOvertaken = new AtomicBoolean(mayBeOvertaken && random.nextBoolean());
        Consumer<ConfigTransaction> edits = tx -> {
            switch (way) {
                case 2 -> function.run(root);
                case 3 -> root.transactVoid(function::run);
                default -> function.run(tx);
            }
            if (isOvertaken.getAndSet(false)) {
                callFunction(random, (writer + 1) % WRITERS, false, landed);
            }
        };
        switch (way) {
            case 0, 2, 3 -> branch.transactVoid(edits);
            case 1 -> branch.prepare(edits).submit();
            default -> {
                try (ConfigProxy proxy = root.with(options.serializable()).proxy("/");
                        ConfigTransaction tx = proxy.begin()) {
                    edits.accept(tx);
                    tx.commit();
                } catch (MergeConflictException e) {
                    return;
                }
            }
        }
        landed.put(function.toString(), function);
    }

    private static <T> List<T> inThreads(List<Callable<T>> callers) throws Exception {
        List<T> results = new ArrayList<>();
        ExecutorService threads = Executors.newFixedThreadPool(callers.size());
        try {
            for (Future<T> each : threads.invokeAll(callers)) {
                results.add(each.get());
            }
        } finally {
            threads.shutdownNow();
        }
        return results;
    }

    private Operation<Map<String, String>> write(WayToWrite way, Use use) {
        long called = clock.incrementAndGet();
        Class<?> refusal = refusalOf(way, use);
        return new Operation<>(called, clock.incrementAndGet(), way.name() + " " + use + ": " + refusal, state -> {
            if (way.mayConflict() && refusal == MergeConflictException.class) {
                return state;
            }
            Expected expected = way.model().apply(use, state);
            return expected.refusal() == refusal ? expected.state() : null;
        });
    }

    private Operation<Map<String, String>> read() {
        long called = clock.incrementAndGet();
        Map<String, String> seen = stateOf(reader.refresh());
        return new Operation<>(
                called, clock.incrementAndGet(), "read " + seen, state -> state.equals(seen) ? state : null);
    }

    private static @Nullable Class<?> refusalOf(WayToWrite way, Use use) {
        try {
            way.call().accept(use);
            return null;
        } catch (NodeNotFoundException | DuplicateKeyException | MergeConflictException e) {
            return e.getClass();
        }
    }

    private static List<WayToWrite> shuffledWays(Random random, int times) {
        List<WayToWrite> ways = new ArrayList<>();
        Collections.nCopies(times, WayToWrite.all()).forEach(ways::addAll);
        Collections.shuffle(ways, random);
        return ways;
    }

    private Use use(Random random, boolean isAlone) {
        int key = random.nextInt(KEYS.size());
        int value = random.nextInt(VALUES.size());
        return new Use(
                writers.get(random.nextInt(WRITERS)),
                "call-" + clock.incrementAndGet(),
                KEYS.get(key),
                KEYS.get(1 - key),
                VALUES.get(value),
                VALUES.get((value + random.nextInt(1, VALUES.size())) % VALUES.size()),
                isAlone);
    }

    private static Map<String, String> stateOf(ConfigSnapshot snapshot) {
        return snapshot.getDeep("/", Voltha.class).getAdaptersList().stream()
                .collect(Collectors.toMap(Adapter::getId, Adapter::getVersion));
    }
}

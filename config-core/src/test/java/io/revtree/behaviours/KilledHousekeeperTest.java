package io.revtree.behaviours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.NoTreeException;
import io.revtree.Rounds;
import io.revtree.behaviours.Housekeeper.Step;
import io.revtree.internal.commit.refs.RefSnapshot;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A program that commits, prunes, collects and tags is killed at a random moment, or during a step of one kind.
 * Several trees are written in parallel, because most of a process's short life is the start of its JVM.
 */
@ParameterizedClass(name = "on {0}")
@MethodSource("io.revtree.behaviours.TestStore#engines")
@Tag("ci")
class KilledHousekeeperTest {

    /** Eight kills aim at each kind of step, and at the start. */
    private static final int KILLS_EMBEDDED = Math.max(8, Rounds.of(14));

    private static final int KILLS_ON_SERVERS = 4;
    private static final int TREES = 2;
    private static final int START_MILLIS_MAX = 1_000;
    private static final int STEPS_MAX = 5;
    private static final int STEP_MICROS_MAX = 10_000;
    private static final long LIFE_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);
    private static final List<Step> AIMED_AT = List.of(Step.COMMIT, Step.TAG, Step.UNTAG, Step.PRUNE, Step.COLLECT);

    @Parameter
    @SuppressWarnings("NullAway.Init")
    String engine;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void everythingAcknowledgedSurvivesAndTheTreeIsWhole() throws Exception {
        assumeThat(engine).as("an engine whose content survives its process").isNotEqualTo("memory");
        int kills = engine.equals("rocksdb") ? KILLS_EMBEDDED : KILLS_ON_SERVERS;
        long seed = Long.getLong("revtree.seed", 1);
        List<Callable<AcknowledgedSteps>> trees = new ArrayList<>();
        for (int tree = 0; tree < TREES; tree++) {
            SplittableRandom random = new SplittableRandom(seed + tree);
            String what = " of tree " + tree + ", seed " + seed + ", on " + engine;
            int share = (kills + tree) / TREES;
            int firstAim = tree * (AIMED_AT.size() + 1) / TREES;
            trees.add(() -> killAndCheck(share, firstAim, random, what));
        }
        ExecutorService threads = Executors.newFixedThreadPool(TREES);
        List<AcknowledgedSteps> all = new ArrayList<>();
        try {
            for (Future<AcknowledgedSteps> tree : threads.invokeAll(trees)) {
                all.add(tree.get());
            }
        } finally {
            threads.shutdownNow();
        }
        assertThat(all)
                .as("trees of seed %s", seed)
                .allSatisfy(tree -> assertThat(tree.isEmpty()).isFalse());
    }

    private AcknowledgedSteps killAndCheck(int kills, int firstAim, SplittableRandom random, String what)
            throws Exception {
        AcknowledgedSteps acknowledged = new AcknowledgedSteps();
        Path own = Files.createTempDirectory(folder, "tree");
        try (TestStore place = TestStore.fresh(engine, own)) {
            for (int kill = 1; kill <= kills; kill++) {
                // The last process is not killed during its start, so that there is a tree to check.
                int aim = (firstAim + kill - 1) % (AIMED_AT.size() + (kill < kills ? 1 : 0));
                runAndKill(place.url(), own, aim, random, acknowledged);
                try (KvStore store = KvStores.open(place.url());
                        ConfigRoot root = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
                    acknowledged.check(root, "kill " + kill + what);
                    if (kill == kills) {
                        checkNothingIsLeftBehind(root, store);
                    }
                } catch (NoTreeException e) {
                    assertThat(acknowledged.isEmpty())
                            .as("a tree before kill %s%s", kill, what)
                            .isTrue();
                }
            }
        }
        return acknowledged;
    }

    /** Kills a process during the step of {@link #AIMED_AT} with an index, or during its start if there is none. */
    private void runAndKill(String url, Path scratch, int aim, SplittableRandom random, AcknowledgedSteps acknowledged)
            throws Exception {
        try (HousekeeperProcess life = HousekeeperProcess.begin(url, scratch)) {
            int left = 1 + random.nextInt(STEPS_MAX);
            if (aim == AIMED_AT.size()) {
                life.killAfter(TimeUnit.MILLISECONDS.toNanos(random.nextInt(START_MILLIS_MAX)));
            } else {
                life.killAfter(LIFE_NANOS_MAX);
            }
            for (HousekeeperProcess.Line line = life.next(); line != null; line = life.next()) {
                acknowledged.add(line);
                if (aim < AIMED_AT.size() && line.step() == AIMED_AT.get(aim) && --left == 0) {
                    life.killAfter(TimeUnit.MICROSECONDS.toNanos(random.nextInt(STEP_MICROS_MAX)));
                }
            }
            assertThat(life.end()).as("exit code of a killed process").isEqualTo(137);
            acknowledged.killed();
        }
    }

    /**
     * Checks that the next collection deletes what killed processes had begun to write, prune and delete. Commits that
     * they had begun to tag are kept for ten minutes, like tagged ones.
     */
    private static void checkNothingIsLeftBehind(ConfigRoot root, KvStore store) {
        root.prune(Housekeeper.RETENTION);
        RefSnapshot refs = RefSnapshot.read(store);
        int named = refs.named().size() + refs.pending().size();
        long live = root.collectGarbage().live();
        assertThat(root.log().count()).as("commits in the log").isLessThanOrEqualTo(Housekeeper.KEPT + named);
        assertThat(live).as("objects that are kept").isLessThan(2_000);
        assertThat(Maintenance.verify(root).isSound()).isTrue();
    }
}

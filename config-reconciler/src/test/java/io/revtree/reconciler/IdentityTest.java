package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigRoot;
import io.revtree.Rounds;
import io.revtree.campus.Switch;
import io.revtree.internal.workflow.reconciler.edit.Assignment;
import io.revtree.internal.workflow.reconciler.edit.LedgerEdit;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commits between the beginnings and ends of calls, in one thread. The VLAN of a switch is its identity. */
class IdentityTest extends Campuses {

    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        put b 1, all, rm a                   | a>b b<a
        put b 1, rm a                        | a>b b<a
        rm a, look, put b 1                  | a>b b<a
        replace a b                          | a>b b<a
        replace a b, look, replace b c       | a>c c<a
        replace a b, look, replace b a       | a
        replace a b, look, rm b              | -a
        replace a b, call a, replace b c     | b>c c<b
        put b 2, all, put b 1, rm a          | a>b b<a
        put b 1, put c 1, all, rm a, rm b    | a>c b>c c<b
        put b 1, all, put b 2                | a b a
        put b 2, all, rm a                   | -a
        put a 0, put b 0, all, rm a          | -a
        """)
    void aDeviceThatStaysInUseIsHandedOver(String script, String calls) {
        for (String waves : List.of("none", "1,100%")) {
            Run run = new Run(newRoot(), waves).take("put a 1, all, " + script);
            assertThat(run.finish()).as(waves).isEqualTo(calls);
            run.root.close();
        }
    }

    /** The device of b has been spared, and its removal needs the path a, which the first device has not left yet. */
    @ParameterizedTest
    @ValueSource(strings = {"mv c a", "replace c a"})
    void aDeviceThatComesBackIsSparedAlthoughAStrayNeedsItsPath(String wayBack) {
        Run run = new Run(create(0), "none").take("put a 1, put b 2, all, mv a c, mv b a, call b, rm a, look");

        assertThat(run.take(wayBack).finish()).isEqualTo("a>a -a a<a");
        assertThat(run.devices).containsOnlyKeys(1);
    }

    @Test
    void twoTargetsOfOneDeviceAreNotApplied() {
        Run run = new Run(create(0), "1,100%").take("put a 1, put c 2, all, put b 1, look");
        assertThat(status(run.root, "a").state()).isEqualTo(TargetStatus.State.APPLIED);

        run.take("all");
        assertThat(status(run.root).applied()).isEqualTo(1);
        assertThat(status(run.root, "a").error()).startsWith(path("b") + " has the same vlan");
        assertThat(run.root.reconcilers().targets("push", TargetQuery.PENDING))
                .extracting(TargetStatus::path)
                .containsExactly(path("a"), path("b"));

        run.take("rm b, all");
        assertThat(status(run.root).hasArrived()).isTrue();
    }

    @Test
    void aRemovalWaitsForTheWaveOfItsHeir() {
        Run run = new Run(create(0), "1,100%")
                .take("put a 1, put b 2, all, replace a c, replace b d, call a, begin c, refuse c");

        assertThat(run.finish()).isEmpty();
        assertThat(status(run.root, "b").held()).contains("halt");
        assertThat(run.devices).containsKey(2);
    }

    /** In a later wave, only the permit of c stores its stage. After a retry, the ledger reads that from the store. */
    @ParameterizedTest
    @ValueSource(
            strings = {"put b 1, all, put c 1, begin c, rm b, begin b", "put b 1, put c 1, call b, begin c, rm b, retry"
            })
    void aTargetThatBecomesAnHeirDuringItsCallStaysInItsWave(String script) {
        Run run = new Run(create(0), "1,100%").take(script);
        assertThat(rollouts(run.root).halted()).isNull();

        assertThat(run.finish()).isEqualTo("b>c c<b");
        assertThat(status(run.root).hasArrived()).isTrue();
    }

    /** The new path is still admitted, and passes that permit on to the old one, which must not count as a new admission. */
    @ParameterizedTest
    @ValueSource(strings = {"mv a b", "replace a b"})
    void theFailingRemovalOfAMoveBacksOffInItsWave(String move) {
        Run run = new Run(create(0), "1,100%").take("put a 1, all, " + move + ", begin a, fail a, begin a, fail a");

        assertThat(status(run.root, "a").state()).isEqualTo(TargetStatus.State.RETRYING);
        assertThat(status(run.root, "a").attempts()).isEqualTo(2);
        assertThat(run.finish()).isEqualTo("a>b b<a");
        assertThat(status(run.root).hasArrived()).isTrue();
    }

    @Test
    void theFailingRemovalOfAFreedMoveBacksOffInTheWaveOfItsNewPath() {
        Run run = new Run(create(0), "1,100%").take("put a 1, all, mv a b, look");
        assertThat(run.root.reconcilers().free("push", path("a")).freed()).isOne();

        run.take("put b 1, begin a, fail a");

        assertThat(status(run.root, "a").state()).isEqualTo(TargetStatus.State.RETRYING);
        assertThat(run.finish()).endsWith("b<a");
    }

    @Test
    void aCallOfAFrozenInstanceRepeatsTheHeir() {
        Run run = new Run(create(0), "none").take("put a 1, begin a");
        Assignment frozen = Objects.requireNonNull(run.open.remove("a"));
        assertThat(frozen.readWanted(null)).isNotNull();
        run.take("all, replace a b, all")
                .ledger
                .edit(false, edit -> edit.calls().abandoned(frozen));

        assertThat(status(run.root, "b").state()).isEqualTo(TargetStatus.State.DUE);
    }

    @Test
    void theIdentityIsStoredAndCoversEarlierCalls() {
        Run run = new Run(create(0), "none");
        register(run.root, InstanceOptions.STORED.withIdentity("none"));
        run.take("put a 1, all, replace a b, look");
        assertThat(status(run.root).options()).isNull();

        register(run.root, InstanceOptions.STORED.withIdentity("vlan"));
        register(run.root, InstanceOptions.STORED);
        assertThat(status(run.root).options()).isEqualTo("--identity vlan");
        assertThat(run.finish()).isEqualTo("a>b b<a");
        assertThatThrownBy(() -> register(run.root, InstanceOptions.STORED.withIdentity("vlna")))
                .hasMessageContaining("vlna");
    }

    @Test
    @Tag("ci")
    void appliedIsTrueInRandomHistories() {
        long first = Long.getLong("revtree.seed", 1);
        for (long seed = first; seed < first + Rounds.of(240); seed++) {
            try (ConfigRoot root = newRoot()) {
                Run run = new Run(root, seed % 2 == 0 ? "1,50%" : "none");
                Random random = new Random(seed);
                run.steps.add("seed " + seed);
                for (int i = 0; i < 100; i++) {
                    run.take(run.anyStep(random));
                }
                Set<Integer> addresses = new HashSet<>();
                run.nodes().stream()
                        .filter(node -> !addresses.add(node.getVlan()))
                        .forEach(node -> run.take("rm " + node.getName()));
                for (int rounds = 0; !status(root).hasArrived(); rounds++) {
                    assertThat(rounds)
                            .as(() -> run.steps + " " + root.reconcilers().targets("push", TargetQuery.PENDING))
                            .isLessThan(5);
                    run.take("retry, all");
                }
            }
        }
    }

    private ConfigRoot newRoot() {
        return ConfigRoot.create(newStore(), campus(0));
    }

    /** A driver that wipes at every removal, also that of a move. Each step is followed by a comparison of status and devices. */
    private static final class Run {
        private final ConfigRoot root;
        private final Ledger ledger;
        private final Map<Integer, Switch> devices = new HashMap<>();
        private final Map<String, Assignment> open = new TreeMap<>();
        private final List<String> steps = new ArrayList<>();
        private final List<String> calls = new ArrayList<>();

        Run(ConfigRoot root, String waves) {
            this.root = root;
            this.ledger = register(root, InstanceOptions.STORED.withWaves(waves).withIdentity("vlan"));
        }

        String anyStep(Random random) {
            String name = NAMES.get(random.nextInt(NAMES.size()));
            String other = NAMES.get(random.nextInt(NAMES.size()));
            if (random.nextInt(25) == 0) {
                return random.nextBoolean() ? "retry" : "all";
            } else if (random.nextInt(3) > 0) {
                return (!open.containsKey(name)
                                ? "begin "
                                : random.nextInt(4) > 0 ? "end " : random.nextBoolean() ? "fail " : "refuse ")
                        + name;
            } else if (!root.exists(path(name)) || random.nextInt(4) == 0) {
                return "put " + name + " " + (1 + random.nextInt(3));
            } else if (root.exists(path(other))) {
                return "rm " + name;
            }
            return (status(root, name).held() == null && random.nextBoolean() ? "mv " : "replace ") + name + " "
                    + other;
        }

        Run take(String script) {
            for (String step : script.split(", ", -1)) {
                steps.add(step);
                String[] words = step.split(" ", -1);
                switch (words[0]) {
                    case "put" -> root.put(path(words[1]), edited(words[1], Integer.parseInt(words[2])));
                    case "rm" -> root.remove(path(words[1]));
                    case "mv" -> root.transactVoid(edits -> edits.move(path(words[1]), path(words[2])));
                    case "replace" ->
                        root.transactVoid(edits -> {
                            edits.put(
                                    path(words[2]),
                                    edited(
                                            words[2],
                                            edits.get(path(words[1]), Switch.class)
                                                    .getVlan()));
                            edits.remove(path(words[1]));
                        });
                    case "look" -> ledger.edit(false, edit -> {});
                    case "retry" -> root.reconcilers().retryAll("push");
                    case "begin" -> begin(words[1]);
                    case "end" -> end(words[1], (edit, call) -> edit.calls().succeeded(call));
                    case "call" -> call(words[1]);
                    case "fail" -> end(words[1], (edit, call) -> edit.calls().failed(call, "failed", HANG, true));
                    case "refuse" -> end(words[1], (edit, call) -> edit.calls().failed(call, "refused", null, true));
                    case "all" -> finish();
                    default -> throw new IllegalArgumentException(step);
                }
                checkApplied();
            }
            return this;
        }

        /** Lets all calls succeed that may begin, and returns them: -a for a wipe, and a>b and b&lt;a for a move. */
        String finish() {
            calls.clear();
            List.copyOf(open.keySet()).forEach(this::call);
            for (int made = -1; made < calls.size(); ) {
                made = calls.size();
                assertThat(made).as(steps::toString).isLessThan(100);
                NAMES.forEach(this::call);
            }
            checkApplied();
            return String.join(" ", calls);
        }

        private Switch edited(String name, int address) {
            return device(name, address).toBuilder()
                    .setProfile("p" + steps.size())
                    .build();
        }

        private List<Switch> nodes() {
            return root.list("/sites/a/switches", Switch.class);
        }

        private void checkApplied() {
            nodes().stream()
                    .filter(node ->
                            node.getVlan() > 0 && status(root, node.getName()).state() == TargetStatus.State.APPLIED)
                    .forEach(node -> assertThat(devices.get(node.getVlan()))
                            .as(steps::toString)
                            .isEqualTo(node));
        }

        private void call(String name) {
            if (!open.containsKey(name)) {
                begin(name);
            }
            if (open.containsKey(name)) {
                end(name, (edit, call) -> edit.calls().succeeded(call));
            }
        }

        private void begin(String name) {
            ledger.edit(false, edit -> {
                edit.advanceRollouts();
                edit.calls().begin(List.of(path(name)), HANG).forEach(call -> open.put(name, call));
            });
            Assignment call = open.get(name);
            if (call == null) {
                return;
            }
            boolean wipes = call.isRemoved() && call.movedTo() == null;
            calls.add((wipes ? "-" : "") + name + partner(">", call.movedTo()) + partner("<", call.movedFrom()));
            if (wipes && address(call) > 0) {
                assertThat(nodes())
                        .as("a wipe at %s after %s", name, steps)
                        .noneMatch(node -> node.getVlan() == address(call));
            }
        }

        private static String partner(String arrow, @Nullable String path) {
            return path == null ? "" : arrow + path.substring(path.lastIndexOf('/') + 1);
        }

        private static int address(Assignment removal) {
            Switch last =
                    (Switch) (removal.readApplied(null) == null ? removal.readTried(null) : removal.readApplied(null));
            return last == null ? 0 : last.getVlan();
        }

        /** A call that fails has changed its device all the same. */
        private void end(String name, BiConsumer<LedgerEdit, Assignment> outcome) {
            Assignment call = Objects.requireNonNull(open.remove(name), steps::toString);
            Switch wanted = (Switch) call.readWanted(null);
            if (wanted == null) {
                devices.remove(address(call));
            } else {
                devices.put(wanted.getVlan(), wanted);
            }
            ledger.edit(false, edit -> outcome.accept(edit, call));
        }
    }
}

package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.Rounds;
import io.revtree.campus.Switch;
import io.revtree.internal.bridge.Bridge;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random commits between the beginnings and ends of calls, in one thread. The VLAN of a switch stands for its address. */
@Tag("ci")
class RandomMovesTest extends Campuses {

    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e", "f");
    private static final String WIPED_BY_RETRY =
            "add e, begin e, end e, replace e b, begin e, fail e, begin b, end b, begin e";
    private static final int SEEDS = Rounds.of(240);

    @Test
    void devicesEndEqualToTheTreeWhetherOrNotAMoveWipesThem() {
        long first = Long.getLong("revtree.seed", 1);
        for (long seed = first; seed < first + SEEDS; seed++) {
            try (ConfigRoot root = ConfigRoot.create(newStore(), campus(0))) {
                Run run = new Run(root, seed % 2 == 0, seed % 3 == 0 ? "1,50%" : "none");
                Random random = new Random(seed);
                for (int i = 0; i < 80; i++) {
                    run.take(run.anyStep(random));
                }
                run.finish("seed " + seed);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                // A node is replaced between two moves.
                "add a, add f, begin f, mv f c, replace c f, rm a, mv f a",
                "add f, copy, mv f e, begin e, begin f, replace e f, mv f a",
                // The records of a path outlast the first call of a move.
                "add f, add a, begin a, end a, mv f e, begin e, rm a, begin f, replace e f, mv f a",
                "add a, begin a, end a, add e, begin e, rm e, mv a e, begin a, end a, replace e a",
                // A node moves on, and is applied, while the removal at its first path runs.
                "add f, add d, begin d, mv f c, add b, begin c, end c, end d, rm d, begin b, begin d, end d, mv c f,"
                        + " mv b c, begin c, end b, mv c d, begin b, refuse b, begin d, end c, end d, mv d c, begin d,"
                        + " end d, begin b, begin c, end c, end b",
                // A removal wipes and fails. Its path gets another device, which is removed during its call.
                "add e, begin e, end e, replace e b, begin e, begin b, end b, fail e, add e, begin e, rm e, end e",
                // A removal wipes at its second attempt, and never succeeds: its path gets another device, which may
                // move on.
                WIPED_BY_RETRY + ", fail e, add e",
                WIPED_BY_RETRY + ", add e, fail e",
                WIPED_BY_RETRY + ", fail e, add e, look, mv e c",
                WIPED_BY_RETRY + ", fail e, add c, begin c, end c, mv c e",
                "add e, begin e, end e, replace e b, begin e, fail e, begin e, begin b, end b, fail e, add e",
                // The records lose the sequences of their commits.
                "add e, begin e, end e, replace e b, copy",
                "add e, begin e, end e, replace e b, recreate",
                "add e, begin e, end e, replace e b, look, recreate",
                "add e, begin e, end e, replace e b, begin b, end b, recreate"
            })
    void aRemovalThatEndsLateLeavesNoDeviceWiped(String script) {
        Run run = new Run(create(0), true);
        List.of(script.split(", ")).forEach(run::take);
        run.finish("script");
    }

    @Test
    void aRemovalThatFailsForGoodRepeatsTheAdditionsThatOvertookIt() {
        ConfigRoot root = create(0);
        Run run = new Run(root, true);
        List.of(WIPED_BY_RETRY.split(", ")).forEach(run::take);
        assertThat(status(root, "b").state()).isEqualTo(TargetStatus.State.APPLIED);

        run.take("refuse e");

        assertThat(status(root, "b").state()).isEqualTo(TargetStatus.State.DUE);
    }

    @Test
    void aRemovalThatNeverBeganRepeatsNoAddition() {
        ConfigRoot root = create(0);
        Run run = new Run(root, true);

        List.of("add e, begin e, end e, replace e b, look, add e, begin b, end b, begin e, end e".split(", "))
                .forEach(run::take);

        assertThat(status(root).hasArrived()).isTrue();
    }

    private static final class Run {

        private static final String SERVED = "live";

        private final ConfigRoot root;
        private final Ledger ledger;
        private final boolean wipesOnMove;
        private final Map<Integer, Switch> devices = new HashMap<>();
        private final Map<String, Assignment> open = new TreeMap<>();

        /** The addresses that each name has had. */
        private final Map<String, Set<Integer>> used = new HashMap<>();

        private final List<String> steps = new ArrayList<>();
        private ConfigBranch branch;

        Run(ConfigRoot root, boolean wipesOnMove) {
            this(root, wipesOnMove, "none");
        }

        Run(ConfigRoot root, boolean wipesOnMove, String waves) {
            this.root = root;
            this.branch = root.branch(SERVED, "main");
            this.ledger = Bridge.CORE.register(
                    root, "push", SWITCHES, SERVED, Switch.class, InstanceOptions.STORED.withWaves(waves), null);
            this.wipesOnMove = wipesOnMove;
        }

        String anyStep(Random random) {
            String name = anyOf(NAMES, random);
            if (random.nextInt(3) == 0) {
                return anyCommit(name, random);
            } else if (open.isEmpty() && random.nextInt(20) == 0) {
                return "copy";
            } else if (random.nextInt(40) == 0) {
                return "recreate";
            } else if (!open.containsKey(name)) {
                return "begin " + name;
            }
            return (random.nextInt(4) > 0 ? "end " : random.nextBoolean() ? "fail " : "refuse ") + name;
        }

        /** A name gets a second address only by a pure move. Otherwise the reconciler would see an edit of the address. */
        private String anyCommit(String name, Random random) {
            String other = anyOf(NAMES, random);
            if (!branch.exists(path(name))) {
                return used.containsKey(name) ? "look" : "add " + name;
            } else if (branch.exists(path(other)) || status(root, name).held() != null) {
                return random.nextInt(3) == 0 ? "rm " + name : "set " + name + " " + other;
            }
            boolean keepsAddress = Set.of(address(name)).containsAll(used.getOrDefault(other, Set.of()));
            return (keepsAddress && random.nextInt(3) == 0 ? "replace " : "mv ") + name + " " + other;
        }

        private static String anyOf(List<String> words, Random random) {
            return words.get(random.nextInt(words.size()));
        }

        private int address(String name) {
            return branch.get(path(name), Switch.class).getVlan();
        }

        void take(String step) {
            steps.add(step);
            String[] words = step.split(" ", -1);
            switch (words[0]) {
                case "add" -> add(words[1]);
                case "rm" -> branch.remove(path(words[1]));
                case "set" -> branch.setField(path(words[1]), "profile", words[2]);
                case "mv" -> move(words[1], words[2], false);
                case "replace" -> move(words[1], words[2], true);
                case "look" -> ledger.edit(false, edit -> {});
                case "begin" -> begin(words[1]);
                case "end" -> end(words[1], (edit, call) -> edit.calls().succeeded(call));
                case "fail" -> end(words[1], (edit, call) -> edit.calls().failed(call, "failed", HANG, true));
                case "refuse" -> end(words[1], (edit, call) -> edit.calls().failed(call, "refused", null, true));
                case "copy" -> {
                    ledger.edit(false, edit -> edit.markAsCopy(0));
                    root.reconcilers().resume("push");
                }
                case "recreate" -> {
                    root.merge(SERVED);
                    root.deleteBranch(SERVED);
                    branch = root.branch(SERVED, "main");
                }
                default -> throw new IllegalArgumentException(step);
            }
        }

        /** Lets all due calls succeed, in the order of their names, and compares the devices with the tree. */
        void finish(String label) {
            for (int rounds = 0; !status(root).hasArrived(); rounds++) {
                assertThat(rounds)
                        .as(() -> label + ": " + steps + status(root).rollouts()
                                + root.reconcilers().targets("push", TargetQuery.PENDING))
                        .isLessThan(20);
                root.reconcilers().retryAll("push");
                NAMES.stream().filter(name -> !open.containsKey(name)).forEach(this::begin);
                List.copyOf(open.keySet())
                        .forEach(name -> end(name, (edit, call) -> edit.calls().succeeded(call)));
            }
            assertThat(devices.values())
                    .as("%s: %s", label, steps)
                    .containsExactlyInAnyOrderElementsOf(branch.list("/sites/a/switches", Switch.class));
        }

        private void add(String name) {
            used.put(name, new HashSet<>(Set.of(used.size() + 1)));
            branch.put(path(name), device(name, used.size()));
        }

        /** An edit in the same commit makes the move a removal and an addition. */
        private void move(String name, String other, boolean isEdited) {
            used.computeIfAbsent(other, first -> new HashSet<>()).add(address(name));
            branch.transactVoid(edits -> {
                edits.move(path(name), path(other));
                if (isEdited) {
                    edits.setField(path(other), "profile", "p" + steps.size());
                }
            });
        }

        private void begin(String name) {
            ledger.edit(false, edit -> {
                edit.advanceRollouts();
                edit.calls().begin(List.of(path(name)), HANG).forEach(call -> open.put(name, call));
            });
        }

        /** A call that fails has changed its device all the same. */
        private void end(String name, BiConsumer<LedgerEdit, Assignment> outcome) {
            Assignment call = Objects.requireNonNull(open.remove(name), steps::toString);
            Switch wanted = (Switch) call.readWanted(null);
            if (wanted != null) {
                devices.put(wanted.getVlan(), wanted);
            } else if (wipesOnMove || call.movedTo() == null) {
                Switch last = (Switch) (call.readTried(null) == null ? call.readApplied(null) : call.readTried(null));
                // A copy also removes targets for which it knows of no call.
                if (last != null || !steps.contains("copy")) {
                    devices.remove(Objects.requireNonNull(last, steps::toString).getVlan());
                }
            }
            ledger.edit(false, edit -> outcome.accept(edit, call));
        }
    }
}

package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.campus.Switch;
import io.revtree.ledger.Assignment;
import io.revtree.ledger.Ledger;
import io.revtree.ledger.Ledgers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random commits between the beginnings and ends of calls, in one thread. The VLAN of a switch stands for its address. */
@Tag("ci")
class RandomMovesTest extends Campuses {

    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e", "f");
    private static final int SEEDS = Integer.getInteger("revtree.moves.seeds", 60);

    @Test
    void devicesEndEqualToTheTreeWhetherOrNotAMoveWipesThem() {
        long first = Long.getLong("revtree.seed", 1);
        for (long seed = first; seed < first + SEEDS; seed++) {
            check(seed);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {573, 615, 2677, 3251, 4270, 4737})
    void aRemovalThatEndsSeveralMovesLateLeavesNoDeviceWiped(long seed) {
        check(seed);
    }

    private void check(long seed) {
        try (ConfigRoot root = ConfigRoot.create(newStore(), campus(0))) {
            new Run(root, seed).check();
        }
    }

    private static final class Run {

        private final ConfigRoot root;
        private final Ledger ledger;
        private final Random random;
        private final boolean wipesOnMove;
        private final Map<Integer, Switch> devices = new HashMap<>();
        private final Map<String, Assignment> open = new HashMap<>();

        /** The addresses that each name has had. */
        private final Map<String, Set<Integer>> used = new HashMap<>();

        private final List<String> steps = new ArrayList<>();

        Run(ConfigRoot root, long seed) {
            this.root = root;
            this.ledger = ((Ledgers) root.reconcilers()).register("push", SWITCHES, "main", Switch.class);
            this.random = new Random(seed);
            this.wipesOnMove = seed % 2 == 0;
            steps.add("seed " + seed);
        }

        void check() {
            for (int i = 0; i < 80; i++) {
                if (random.nextInt(3) == 0) {
                    commit(anyName(), anyName());
                } else if (open.isEmpty() && random.nextInt(20) == 0) {
                    ledger.edit(false, edit -> edit.distrust(0));
                    root.reconcilers().resume("push");
                    steps.add("copy");
                } else {
                    advance(path(anyName()), random.nextInt(4) == 0);
                }
            }
            for (int rounds = 0; !status(root).hasArrived(); rounds++) {
                assertThat(rounds).as("%s", steps).isLessThan(20);
                root.reconcilers().retryAll("push");
                NAMES.forEach(name -> advance(path(name), false));
                List.copyOf(open.keySet()).forEach(path -> advance(path, false));
            }
            assertThat(devices.values())
                    .as("%s", steps)
                    .containsExactlyInAnyOrderElementsOf(root.list("/sites/a/switches", Switch.class));
        }

        private String anyName() {
            return NAMES.get(random.nextInt(NAMES.size()));
        }

        /** A node is added only under a new name: in the place of a removed one, it would be an edit of the address. */
        private void commit(String name, String other) {
            if (!root.exists(path(name))) {
                if (!used.containsKey(name)) {
                    used.put(name, new HashSet<>(Set.of(used.size() + 1)));
                    setVlan(root, name, used.size());
                    steps.add("add " + name);
                }
            } else if (!root.exists(path(other))) {
                move(name, other);
            } else if (random.nextInt(3) == 0) {
                root.remove(path(name));
                steps.add("rm " + name);
            } else {
                root.setField(path(name), "profile", other);
                steps.add("set " + name);
            }
        }

        /** An edit in the same commit makes the move a removal and an addition. */
        private void move(String name, String other) {
            Set<Integer> addresses = used.computeIfAbsent(other, first -> new HashSet<>());
            addresses.add(root.get(path(name), Switch.class).getVlan());
            boolean isEdited = addresses.size() == 1 && random.nextInt(3) == 0;
            root.transactVoid(edits -> {
                edits.move(path(name), path(other));
                if (isEdited) {
                    edits.setField(path(other), "profile", "p" + steps.size());
                }
            });
            steps.add((isEdited ? "mv and set " : "mv ") + name + " " + other);
        }

        /** Begins or ends the call for a path. A call that fails has changed its device all the same. */
        private void advance(String path, boolean fails) {
            Assignment call = open.remove(path);
            if (call == null) {
                ledger.edit(false, edit -> edit.begin(List.of(path), HANG).forEach(begun -> open.put(path, begun)));
                steps.add(open.containsKey(path) ? "begin " + path : "look");
                return;
            }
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
            Duration backoff = random.nextBoolean() ? HANG : null;
            steps.add((!fails ? "end " : backoff == null ? "refuse " : "fail ") + path);
            ledger.edit(
                    false, fails ? edit -> edit.failed(call, "failed", backoff, true) : edit -> edit.succeeded(call));
        }
    }
}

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

/** Random commits between the beginnings and ends of calls, in one thread. The VLAN of a switch stands for its address. */
@Tag("ci")
class RandomMovesTest extends Campuses {

    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e", "f");
    private static final int SEEDS = Integer.getInteger("revtree.moves.seeds", 60);

    @Test
    void devicesEndEqualToTheTreeWhetherOrNotAMoveWipesThem() {
        long first = Long.getLong("revtree.seed", 1);
        for (long seed = first; seed < first + SEEDS; seed++) {
            try (ConfigRoot root = ConfigRoot.create(newStore(), campus(0))) {
                new Run(root, seed).check();
            }
        }
    }

    private static final class Run {

        private final ConfigRoot root;
        private final Ledger ledger;
        private final Random random;
        private final boolean wipesOnMove;
        private final Map<Integer, Switch> devices = new HashMap<>();
        private final Map<String, Assignment> open = new HashMap<>();
        private final Set<String> used = new HashSet<>();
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
                if (used.add(name)) {
                    setVlan(root, name, used.size());
                    steps.add("add " + name);
                }
            } else if (!root.exists(path(other))) {
                used.add(other);
                root.move(path(name), path(other));
                steps.add("mv " + name + " " + other);
            } else if (random.nextInt(3) == 0) {
                root.remove(path(name));
                steps.add("rm " + name);
            } else {
                root.setField(path(name), "profile", other);
                steps.add("set " + name);
            }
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
                devices.remove(Objects.requireNonNull(last, steps::toString).getVlan());
            }
            Duration backoff = random.nextBoolean() ? HANG : null;
            steps.add((!fails ? "end " : backoff == null ? "refuse " : "fail ") + path);
            ledger.edit(
                    false, fails ? edit -> edit.failed(call, "failed", backoff, true) : edit -> edit.succeeded(call));
        }
    }
}

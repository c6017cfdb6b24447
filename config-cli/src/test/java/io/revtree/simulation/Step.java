package io.revtree.simulation;

import io.revtree.status.Deadline;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One step of a script. Its choices depend only on its own seed, so it mostly means the same when other steps are left out.
 *
 * @param number the position in the whole script, which makes its values unique
 */
record Step(int number, Action action, long seed) {
    /** Thrown when the state has nothing that the step could work on. */
    static final class Inapplicable extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    boolean chance(String question, int percent) {
        return Math.floorMod(rank(question), 100) < percent;
    }

    <T> T choose(String question, Collection<T> options) {
        return choose(options, option -> question + option);
    }

    /** Returns the option whose name has the lowest hash. The absence of other options does not change that choice. */
    <T> T choose(Collection<T> options, Function<T, String> name) {
        return options.stream()
                .min(Comparator.comparingLong(option -> rank(name.apply(option))))
                .orElseThrow(Inapplicable::new);
    }

    private long rank(String text) {
        return new SplittableRandom(seed + text.hashCode()).nextLong();
    }

    /** Returns the team on whose nodes the step works. Most steps have the same one, so that they meet. */
    User team() {
        return chance("team", 70) ? User.A : User.B;
    }

    /** Returns the caller: usually the team, and rarely a stranger. */
    User user() {
        return action == Action.SET_ALL || chance("admin", 25)
                ? User.ADMIN
                : chance("stranger", 5) ? team().otherTeam() : team();
    }

    String branch() {
        return chance("branch", 20) ? team().branch() : Installation.MAIN;
    }

    /** Returns one of the team's devices, often the same one. */
    String device(Values tree) {
        List<String> all = tree.within(team().site()).devices();
        List<String> favourite = all.stream()
                .filter(path -> tree.get(path, "ip").endsWith("edge"))
                .toList();
        return choose(favourite.isEmpty() || chance("any device", 55) ? all : favourite, path -> tree.get(path, "ip"));
    }

    Cell cell(Values tree) {
        return new Cell(
                device(tree), chance("vlan", 40) ? "vlan" : choose("field", List.of("note", "pw", "pin", "pager")));
    }

    String value(String field) {
        return switch (field) {
            case "vlan" -> chance("bad", 12) ? AddressedDevices.BAD_VLAN : choose("vlan", List.of("1", "2", "3"));
            case "prof" -> choose("prof", List.of("core", "edge"));
            case "mtu", "dns" -> String.valueOf(9000 + number);
            default -> team().marker() + field + "-" + number;
        };
    }

    /** Returns a path that no device has had. Its name sorts before or after the others. */
    String newDevice() {
        return team().site() + "/devs/" + choose("letter", List.of("c", "m", "x")) + number;
    }

    /**
     * Returns a deadline for some steps. It ends well between two steps, and after those of earlier steps that end there too, so that the
     * order of threads decides no outcome.
     */
    @Nullable
    Deadline deadline() {
        if (!chance("deadline", 45)) {
            return null;
        }
        Duration within = ProductRun.STEP_TIME
                .multipliedBy(choose("steps", List.of(1, 3, 6, 12)))
                .minusMillis(1_000 - 10L * number);
        return new Deadline(within, chance("applied", 45) ? Installation.PUSH : null);
    }
}

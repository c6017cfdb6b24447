package io.revtree.internal.workflow.reconciler.plan;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The three reasons besides the sizes for which a carrier waits: a halt, a suspect, and a lower ring. Immutable. */
public final class Holds {

    private final List<Halt> halts;

    /** A suspect for each key that one has failed with and still carries. One that cannot be tried again comes first. */
    private final Map<Long, RolloutTarget> suspects = new HashMap<>();

    /** A carrier in the lowest ring for each key. A present one comes first. */
    private final Map<Long, RolloutTarget> lowest = new HashMap<>();

    public Holds(List<RolloutTarget> staged, Collection<Halt> halts, WaveRules rules) {
        this.halts = List.copyOf(halts);
        for (RolloutTarget carrier : staged) {
            if (carrier.isSuspect()) {
                Change.keys(carrier.unresolved())
                        .forEach(key -> suspects.merge(key, carrier, (one, other) -> isStuck(one) ? one : other));
            }
            if (!carrier.ring().equals(Ring.UNSET)) {
                orderedKeys(carrier, rules)
                        .forEach(key -> lowest.merge(
                                key,
                                carrier,
                                BinaryOperator.minBy(
                                        Comparator.comparing(RolloutTarget::ring).thenComparing(RolloutTarget::isAbsent))));
            }
        }
    }

    /** An absent target may be half of a pair. Its batches do not wait for it, since they gather the later changes of other teams too. */
    private static Set<Long> orderedKeys(RolloutTarget carrier, WaveRules rules) {
        if (carrier.isAbsent() ? rules.excusesAbsent() : carrier.isTolerated()) {
            return Set.of();
        }
        Set<Long> keys = Change.keys(carrier.changes());
        if (carrier.isAbsent()) {
            carrier.changes().forEach(change -> keys.remove(change.batchGroup()));
            initialValues(carrier).forEach(change -> keys.remove(change.id()));
        }
        if (carrier.isTolerated()) {
            keys.removeAll(Change.keys(carrier.failedWith()));
        }
        return keys;
    }

    /** Returns the changes that came with the addition of a target. Most other hosts have such values, or get them for reasons of their own. */
    private static Stream<Change> initialValues(RolloutTarget carrier) {
        return carrier.changes().stream()
                .filter(change -> change.kind() == Change.Kind.ADDITION)
                .flatMap(addition -> carrier.changes().stream().filter(change -> change.commit() == addition.commit()));
    }

    /** Returns the oldest halt that holds a carrier; null for none. */
    public @Nullable Halt halt(RolloutTarget carrier) {
        for (Halt halt : halts) {
            if (halt.holds(carrier)) {
                return halt;
            }
        }
        return null;
    }

    /** Returns whether halts allow a call outside of the waves. Only a call can show that a late target has returned. */
    boolean allowsProbe(RolloutTarget carrier) {
        for (Halt halt : halts) {
            if (halt.holds(carrier)
                    && !(carrier.hasFailed(Failure.Cause.LATE)
                            && !halt.isStop()
                            && halt.targets().contains(carrier.path()))) {
                return false;
            }
        }
        return true;
    }

    /** Returns a suspect that has to pass before a carrier gets a change that is new to it; null for none. */
    public @Nullable RolloutTarget suspect(RolloutTarget carrier) {
        if (suspects.isEmpty()) {
            return null;
        }
        Set<Long> own = Change.keys(carrier.unresolved());
        return Change.keys(carrier.changes()).stream()
                .filter(key -> !own.contains(key))
                .flatMap(key -> Stream.ofNullable(suspects.get(key)))
                .max(Comparator.comparing(this::isStuck))
                .orElse(null);
    }

    /** Returns whether a carrier would newly get the very value with which a suspect has failed. */
    boolean wantsFailedValue(RolloutTarget carrier) {
        Set<Long> own = Change.ids(carrier.unresolved());
        return carrier.changes().stream()
                .anyMatch(change -> !own.contains(change.id()) && suspects.containsKey(change.id()));
    }

    /** Returns whether a suspect cannot enter a wave. */
    public boolean isStuck(RolloutTarget suspect) {
        return suspect.isAbsent() || halt(suspect) != null;
    }

    /** Returns whether a carrier waits for a correction, a return or an admin. */
    public boolean isHalted(RolloutTarget carrier) {
        if (carrier.stage() != RolloutTarget.Stage.WAITING && carrier.stage() != RolloutTarget.Stage.PROBED) {
            return false;
        }
        if (halt(carrier) != null) {
            return true;
        }
        RolloutTarget suspect = suspect(carrier);
        return suspect != null && isStuck(suspect);
    }

    /** Returns a target of a lower ring that has to pass one of a carrier's changes first; null for none. */
    public @Nullable RolloutTarget predecessor(RolloutTarget carrier) {
        if (lowest.isEmpty() || carrier.isSuspect()) {
            return null;
        }
        return Change.keys(carrier.changes()).stream()
                .flatMap(key -> Stream.ofNullable(lowest.get(key)))
                .filter(other -> other.ring().compareTo(carrier.ring()) < 0)
                .max(Comparator.comparing(RolloutTarget::isAbsent))
                .orElse(null);
    }
}

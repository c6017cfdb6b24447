package io.revtree.internal.workflow.reconciler.plan;

import io.revtree.internal.workflow.reconciler.plan.RolloutTarget.Invitation;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget.Presence;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget.Stage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The next wave, as a pure function of the carriers, the proofs, the halts and the rules. The room that its members leave goes to the
 * targets for which no wave must wait, as invitations.
 */
final class WaveChoice {

    /** Any removal may wipe the device of an addition, so removals go first among equals. */
    private static final Comparator<RolloutTarget> LONGEST_WAIT = Comparator.comparingLong(RolloutTarget::turn)
            .thenComparingLong(WaveChoice::oldestCommit)
            .thenComparing(RolloutTarget::ring)
            .thenComparing(carrier -> !carrier.isRemoved())
            .thenComparing(RolloutTarget::path);

    /** One target, or those that moves connect. */
    private record Unit(List<RolloutTarget> carriers) {
        Ring ring() {
            return carriers.get(0).ring();
        }

        boolean all(Predicate<RolloutTarget> condition) {
            return carriers.size() == 1
                    ? condition.test(carriers.get(0))
                    : carriers.stream().allMatch(condition);
        }

        boolean any(Predicate<RolloutTarget> condition) {
            return !all(condition.negate());
        }
    }

    final List<RolloutTarget> members = new ArrayList<>();
    final Map<String, Invitation> invitations = new HashMap<>();
    long seats = WaveSizes.UNLIMITED;

    private final Holds holds;
    private final Set<String> undecided;
    private final Map<Long, Long> proofs;
    private final WaveSizes sizes;

    /** The numbers of carriers by key. */
    private final Map<Long, Long> waiting = new HashMap<>();

    /** The places that the wave has left, for the keys that have more carriers than places. */
    private final Map<Long, Long> room = new HashMap<>();

    private final ChangesCache<List<Long>> limited = new ChangesCache<>(changes ->
            Change.sizedKeys(changes).stream().filter(room::containsKey).toList());
    private final ChangesCache<LongUnaryOperator> recoveries = new ChangesCache<>(Change::recoveryKeys);

    /**
     * @param staged the carriers, of which none is a member or free
     * @param undecided the places whose changes wait for a canary on its way back
     */
    WaveChoice(
            List<RolloutTarget> staged,
            Map<Long, Long> proofs,
            Collection<Halt> halts,
            Set<String> undecided,
            WaveRules rules) {
        this.undecided = undecided;
        this.proofs = proofs;
        sizes = rules.sizes();
        holds = new Holds(staged, halts, rules);
        measureRoom(staged);
        List<RolloutTarget> early = staged.stream().filter(RolloutTarget::isOnTrial).toList();
        early.forEach(carrier -> take(Change.sizedKeys(carrier.sent())));
        List<RolloutTarget> arrived = early.stream()
                .filter(carrier -> carrier.stage() == Stage.ARRIVED)
                .toList();
        arrived.stream()
                .filter(carrier -> carrier.ring().equals(arrived.get(0).ring()))
                .forEach(members::add);

        List<Unit> ready = readyUnits(staged);
        List<Unit> candidates = candidates(ready);
        Ring ring = Stream.concat(
                        candidates.stream().map(Unit::ring), early.stream().map(RolloutTarget::ring))
                .findFirst()
                .orElse(null);
        if (early.stream().allMatch(carrier -> carrier.ring().equals(ring))) {
            // A device that an earlier value has touched is the canary of the next one too.
            candidates.stream()
                    .filter(unit -> unit.ring().equals(ring))
                    .sorted(Comparator.comparing(unit -> !unit.any(RolloutTarget::isTouched)))
                    .forEach(this::admit);
            invite(ready.stream()
                    .filter(unit -> (ring == null || unit.ring().equals(ring)) && !unit.all(this::isAwaitable))
                    .toList());
        }
    }

    private void measureRoom(List<RolloutTarget> staged) {
        ChangesCache.forEachRun(
                staged,
                carrier -> carrier.weighs(Failure.Weight.ACCEPTED) ? carrier.untried() : carrier.changes(),
                (changes, count) -> Change.sizedKeys(changes).forEach(key -> waiting.merge(key, count, Long::sum)));
        // A device keeps the change of its running call, even if the tree has taken it away.
        for (RolloutTarget carrier : staged) {
            if (!carrier.sent().isEmpty()) {
                Set<Long> lost = Change.sizedKeys(carrier.sent());
                lost.removeAll(Change.sizedKeys(carrier.changes()));
                lost.forEach(key -> waiting.merge(key, 1L, Long::sum));
            }
        }
        waiting.forEach((key, count) -> {
            long places = count == 1 ? WaveSizes.UNLIMITED : sizes.room(proofs.getOrDefault(key, 0L), count);
            if (places != WaveSizes.UNLIMITED) {
                room.put(key, places);
            }
        });
    }

    /** Returns the places that a limited key has left for a unit. The waves of failed targets also grow by their recoveries. */
    private long roomFor(Unit unit, long key) {
        long left = room.getOrDefault(key, 0L);
        RolloutTarget carrier = unit.carriers.get(0);
        if (carrier.failure() == null || unit.carriers.size() > 1) {
            return left;
        }
        long proved = proofs.getOrDefault(key, 0L);
        long recovered = proofs.getOrDefault(recoveries.apply(carrier.changes()).applyAsLong(key), 0L);
        long count = waiting.getOrDefault(key, 0L);
        return recovered > proved ? left + sizes.room(recovered, count) - sizes.room(proved, count) : left;
    }

    private static long oldestCommit(RolloutTarget carrier) {
        long oldest = Long.MAX_VALUE;
        for (Change change : carrier.changes()) {
            oldest = Math.min(
                    oldest,
                    change.isInCommit() ? change.commit() : carrier.load().since());
        }
        return oldest;
    }

    /** Returns the units that only the sizes may hold, the longest waiting first. */
    private List<Unit> readyUnits(List<RolloutTarget> staged) {
        Set<String> held = new HashSet<>();
        List<RolloutTarget> ready = new ArrayList<>();
        for (RolloutTarget carrier : staged) {
            if (carrier.stage() != Stage.ARRIVED && isReady(carrier)) {
                ready.add(carrier);
            } else {
                held.add(carrier.load().unit());
            }
        }
        ready.sort(LONGEST_WAIT);
        Map<String, Unit> moves = new HashMap<>();
        List<Unit> units = new ArrayList<>();
        for (RolloutTarget carrier : ready) {
            String move = carrier.load().unit();
            if (move.isEmpty()) {
                units.add(new Unit(List.of(carrier)));
            } else if (!held.contains(move)) {
                Unit unit = moves.computeIfAbsent(move, first -> new Unit(new ArrayList<>()));
                if (unit.carriers.isEmpty()) {
                    units.add(unit);
                }
                unit.carriers.add(carrier);
            }
        }
        return units;
    }

    /** Two suspects may each want the change of the other, so a suspect waits only for one that is stuck. */
    private boolean isReady(RolloutTarget carrier) {
        if (!holds.allowsProbe(carrier)
                || holds.predecessor(carrier) != null
                || (!undecided.isEmpty()
                        && carrier.changes().stream().map(Change::place).anyMatch(undecided::contains))) {
            return false;
        }
        RolloutTarget suspect = holds.suspect(carrier);
        return suspect == null
                || (!holds.isStuck(suspect)
                        && ((carrier.isSuspect() && isAwaitable(carrier)) || isSameUnit(carrier, suspect)));
    }

    private static boolean isSameUnit(RolloutTarget one, RolloutTarget other) {
        return !one.load().unit().isEmpty()
                && one.load().unit().equals(other.load().unit());
    }

    /** Returns whether a wave may wait for the call of a carrier. */
    private boolean isAwaitable(RolloutTarget carrier) {
        return carrier.stage() == Stage.WAITING
                && (carrier.isSuspect()
                        ? !holds.isStuck(carrier)
                        : carrier.presence() == Presence.PRESENT && !carrier.isTolerated());
    }

    /**
     * Suspects and the canaries that have left their siblings go first, in waves of their own, and of these the ones that wait for no other, or
     * only for a group of another.
     */
    private List<Unit> candidates(List<Unit> ready) {
        List<Unit> all = ready.stream()
                .filter(unit -> unit.all(this::isAwaitable) && fits(unit, limitedKeys(unit, RolloutTarget::changes)))
                .toList();
        List<Unit> suspects = all.stream()
                .filter(unit -> unit.any(carrier -> carrier.isSuspect() || carrier.hasLeftItsSiblings()))
                .toList();
        List<Unit> first = suspects.stream()
                .filter(unit -> unit.all(carrier -> holds.suspect(carrier) == null))
                .toList();
        if (!first.isEmpty() || members.stream().anyMatch(RolloutTarget::isSuspect)) {
            return first;
        }
        List<Unit> second = suspects.stream()
                .filter(unit -> !unit.any(holds::wantsFailedValue))
                .toList();
        return !second.isEmpty() ? second : suspects.isEmpty() ? all : suspects;
    }

    private void admit(Unit unit) {
        List<Long> keys = limitedKeys(unit, RolloutTarget::changes);
        if (fits(unit, keys)) {
            take(keys);
            members.addAll(unit.carriers);
        }
    }

    /** Nobody knows which absent target answers first, so all are invited, and the seats limit their calls. */
    private void invite(List<Unit> units) {
        List<Unit> invited = units.stream()
                .filter(unit -> fits(unit, limitedKeys(unit, RolloutTarget::untried)))
                .toList();
        boolean mixesRings = invited.stream().map(Unit::ring).distinct().count() > 1;
        seats = mixesRings ? 1 : seats;
        for (Unit unit : invited) {
            List<Long> keys = limitedKeys(unit, RolloutTarget::untried);
            keys.forEach(key -> seats = Math.min(seats, roomFor(unit, key)));
            Invitation invitation = keys.isEmpty() && !mixesRings ? Invitation.OPEN : Invitation.SCARCE;
            // Without an invitation, the end of a running call leads to a new choice, which can use its place.
            unit.carriers.stream()
                    .filter(carrier -> carrier.stage() == Stage.WAITING
                            || (invitation == Invitation.OPEN && carrier.ring().equals(Ring.UNSET)))
                    .forEach(carrier -> invitations.put(carrier.path(), invitation));
        }
    }

    private List<Long> limitedKeys(Unit unit, Function<RolloutTarget, List<Change>> changes) {
        return limited.apply(
                unit.carriers.size() == 1
                        ? changes.apply(unit.carriers.get(0))
                        : unit.carriers.stream()
                                .map(changes)
                                .flatMap(List::stream)
                                .toList());
    }

    private boolean fits(Unit unit, List<Long> keys) {
        for (Long key : keys) {
            if (roomFor(unit, key) <= 0) {
                return false;
            }
        }
        return true;
    }

    private void take(Collection<Long> keys) {
        keys.forEach(key -> room.computeIfPresent(key, (same, places) -> places - 1));
    }
}

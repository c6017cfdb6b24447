package io.revtree.internal.workflow.reconciler.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The choice of the next wave, as a pure function of a {@link RolloutState} without an open wave.
 *
 * <p>Suppose 20 switches wait for one change, with the sizes {@code 1,10%,100%}. None has passed it, so its groups have room for one, and the
 * switch that has waited longest is the wave. After its pass there is room for one more, since a tenth of 20 is two. Then the other 18 follow.
 */
final class WaveChoice {

    /** The members of the next wave, which may be none, and the targets that may be retried beside it. */
    record Chosen(List<RolloutTarget> members, Map<String, RetryPermit> retryPermits, long retrySlots) {}

    /** A removal may wipe the device of an addition, so removals go first among equals. */
    private static final Comparator<RolloutTarget> LONGEST_WAIT = Comparator.comparingLong(RolloutTarget::queuePosition)
            .thenComparingLong(WaveChoice::oldestCommit)
            .thenComparing(RolloutTarget::ring)
            .thenComparing(target -> !target.isRemoved())
            .thenComparing(RolloutTarget::path);

    /** One target, or all the targets that moves connect, which enter a wave only together. */
    private record Candidate(List<RolloutTarget> targets) {

        Ring ring() {
            return targets.get(0).ring();
        }

        boolean isNew() {
            return all(RolloutTarget::isNew);
        }

        boolean all(Predicate<RolloutTarget> condition) {
            return targets.size() == 1
                    ? condition.test(targets.get(0))
                    : targets.stream().allMatch(condition);
        }

        boolean isRecovering() {
            return any(target -> target.isBlocker() || target.hasRevertedChange());
        }

        boolean any(Predicate<RolloutTarget> condition) {
            return !all(condition.negate());
        }
    }

    private final List<RolloutTarget> targets;
    private final Set<String> recoveringPlaces;
    private final Holds holds;
    private final WaveRoom room;
    private final SoundCanaries soundCanaries;

    private final List<RolloutTarget> members = new ArrayList<>();
    private final Map<String, RetryPermit> retryPermits = new HashMap<>();
    private long retrySlots = WaveSizes.UNLIMITED;

    private WaveChoice(RolloutState state, Set<String> recoveringPlaces, WaveRules rules) {
        this.targets = state.needingWave();
        this.recoveringPlaces = recoveringPlaces;
        this.holds = new Holds(state, rules);
        Map<PendingChangeGroup, Long> passed = state.passed().counts();
        this.room = new WaveRoom(targets, passed, rules.sizes());
        this.soundCanaries = new SoundCanaries(targets, passed);
    }

    /** @param recoveringPlaces the places whose changes wait, because a canary is still getting a revert there */
    static Chosen of(RolloutState state, Set<String> recoveringPlaces, WaveRules rules) {
        return new WaveChoice(state, recoveringPlaces, rules).choose();
    }

    private Chosen choose() {
        // 1. The targets that were retried beside the last wave have their changes already, and use up room. Those that
        //    have returned are members, one ring at a time, and new ones apart from the others.
        List<RolloutTarget> retried =
                targets.stream().filter(RolloutTarget::awaitsVerdict).toList();
        retried.forEach(room::takeForSent);
        List<RolloutTarget> returned = retried.stream()
                .filter(target -> target.stage() instanceof WaveStage.Returned)
                .toList();
        returned.stream()
                .filter(target -> target.ring().equals(returned.get(0).ring())
                        && target.isNew() == returned.get(0).isNew())
                .forEach(members::add);

        // 2. The first candidate decides the ring. Nobody is admitted while a retried target of another ring awaits its
        //    verdict.
        List<Candidate> unheld = unheld();
        List<Candidate> preferred = preferred(unheld);
        Ring ring = Stream.concat(
                        preferred.stream().map(Candidate::ring),
                        retried.stream().map(RolloutTarget::ring))
                .findFirst()
                .orElse(null);
        if (retried.stream().allMatch(target -> target.ring().equals(ring))) {
            // 3. Candidates are admitted while their groups have room. A device that has had an unpassed value is the
            //    next canary too.
            preferred.stream()
                    .filter(candidate -> candidate.ring().equals(ring))
                    .sorted(Comparator.comparing(candidate -> !candidate.any(RolloutTarget::isExposed)))
                    .forEach(this::admitIfRoom);

            // 4. The remaining room goes to the absent and the tolerated targets, as permits for retries.
            permitRetries(unheld.stream()
                    .filter(candidate ->
                            (ring == null || candidate.ring().equals(ring)) && !candidate.all(this::isLikelyToAnswer))
                    .toList());
        }
        return new Chosen(members, retryPermits, retrySlots);
    }

    private static long oldestCommit(RolloutTarget target) {
        long oldest = Long.MAX_VALUE;
        for (Change change : target.changes()) {
            oldest = Math.min(
                    oldest,
                    change.countsForCommit()
                            ? change.commit()
                            : target.pending().since());
        }
        return oldest;
    }

    /** Returns the candidates that nothing but the sizes may hold, the longest waiting first. */
    private List<Candidate> unheld() {
        Set<String> heldMoves = new HashSet<>();
        List<RolloutTarget> unheld = new ArrayList<>();
        for (RolloutTarget target : targets) {
            if (target.stage() instanceof WaveStage.Returned || isHeld(target)) {
                heldMoves.add(target.pending().move());
            } else {
                unheld.add(target);
            }
        }
        unheld.sort(LONGEST_WAIT);
        Map<String, Candidate> moves = new HashMap<>();
        List<Candidate> candidates = new ArrayList<>();
        for (RolloutTarget target : unheld) {
            if (!target.pending().isPartOfMove()) {
                candidates.add(new Candidate(List.of(target)));
            } else if (!heldMoves.contains(target.pending().move())) {
                Candidate move =
                        moves.computeIfAbsent(target.pending().move(), first -> new Candidate(new ArrayList<>()));
                if (move.targets.isEmpty()) {
                    candidates.add(move);
                }
                move.targets.add(target);
            }
        }
        return candidates;
    }

    private boolean isHeld(RolloutTarget target) {
        if (!holds.allowsRetry(target)
                || holds.predecessor(target) != null
                || soundCanaries.holds(target)
                || (!recoveringPlaces.isEmpty()
                        && target.changes().stream().map(Change::place).anyMatch(recoveringPlaces::contains))) {
            return true;
        }
        RolloutTarget blocker = holds.blocker(target);
        if (blocker == null) {
            return false;
        }
        // A healthy target waits for any blocker. But two blockers may each want the change of the other, so a blocker
        // waits for another one only if that is absent or halted.
        boolean mayGoBeside = (target.isBlocker() && isLikelyToAnswer(target)) || isSameMove(target, blocker);
        return holds.isStuck(blocker) || !mayGoBeside;
    }

    private static boolean isSameMove(RolloutTarget one, RolloutTarget other) {
        return one.pending().isPartOfMove()
                && one.pending().move().equals(other.pending().move());
    }

    /** Returns whether a target is neither absent nor tolerated, so that a wave may wait for its call. */
    private boolean isLikelyToAnswer(RolloutTarget target) {
        return target.stage() instanceof WaveStage.Waiting
                && (target.isBlocker()
                        ? !holds.isStuck(target)
                        : target.presence() == Presence.PRESENT && !target.isTolerated());
    }

    /**
     * Returns the candidates from which the wave is filled. Blockers, and canaries whose change was reverted, must recover before any healthy
     * target goes on, so they get waves of their own. The first of these sets that is not empty is taken:
     *
     * <ol>
     *   <li>the recovering candidates that wait for no other blocker. If a blocker has returned and is a member already, only these may join it;
     *   <li>the recovering ones that would not get the very value with which another has failed;
     *   <li>all recovering ones;
     *   <li>all candidates.
     * </ol>
     */
    private List<Candidate> preferred(List<Candidate> unheld) {
        List<Candidate> ready = unheld.stream()
                .filter(candidate ->
                        candidate.all(this::isLikelyToAnswer) && room.fits(candidate.targets, RolloutTarget::changes))
                .toList();
        boolean isOfNew = isWaveOfNewTargets(ready);
        List<Candidate> all =
                ready.stream().filter(candidate -> candidate.isNew() == isOfNew).toList();
        List<Candidate> recovering =
                all.stream().filter(Candidate::isRecovering).toList();
        List<Candidate> unblocked = recovering.stream()
                .filter(candidate -> candidate.all(target -> holds.blocker(target) == null))
                .toList();
        if (!unblocked.isEmpty() || members.stream().anyMatch(RolloutTarget::isBlocker)) {
            return unblocked;
        }
        List<Candidate> withoutFailedValue = recovering.stream()
                .filter(candidate -> !candidate.any(holds::wantsFailedValue))
                .toList();
        return !withoutFailedValue.isEmpty() ? withoutFailedValue : recovering.isEmpty() ? all : recovering;
    }

    /**
     * Returns whether the wave is one of new targets. They share none with others, since a failed check fails all members. The candidate that has
     * waited longest decides, but a new one lets those go first that recover or share a value with it: its call may last until the time-out.
     */
    private boolean isWaveOfNewTargets(List<Candidate> ready) {
        if (!members.isEmpty()) {
            return members.get(0).isNew();
        } else if (ready.isEmpty() || !ready.get(0).isNew()) {
            return false;
        }
        List<Candidate> others =
                ready.stream().filter(candidate -> !candidate.isNew()).toList();
        Set<Long> values = new HashSet<>();
        others.forEach(other -> other.targets.forEach(target -> values.addAll(Change.ids(target.changes()))));
        return others.stream().noneMatch(Candidate::isRecovering)
                && !ready.get(0)
                        .any(target -> target.untried().stream().map(Change::id).anyMatch(values::contains));
    }

    private void admitIfRoom(Candidate candidate) {
        if (room.fits(candidate.targets, RolloutTarget::changes)) {
            room.take(candidate.targets);
            members.addAll(candidate.targets);
        }
    }

    /** Nobody knows which absent target answers first, so all that would fit get a permit, and the slots limit their calls. */
    private void permitRetries(List<Candidate> candidates) {
        List<Candidate> fitting = candidates.stream()
                .filter(candidate -> room.fits(candidate.targets, RolloutTarget::untried))
                .toList();
        boolean mixesRings = fitting.stream().map(Candidate::ring).distinct().count() > 1;
        retrySlots = mixesRings ? 1 : retrySlots;
        for (Candidate candidate : fitting) {
            OptionalLong left = room.left(candidate.targets, RolloutTarget::untried);
            retrySlots = Math.min(retrySlots, left.orElse(retrySlots));
            RetryPermit permit = left.isEmpty() && !mixesRings ? RetryPermit.UNLIMITED : RetryPermit.NEEDS_SLOT;
            // A target whose retry is running gets no limited permit. The end of its call then causes a new choice,
            // which can use its room.
            candidate.targets.stream()
                    .filter(target -> target.stage() instanceof WaveStage.Waiting
                            || (permit == RetryPermit.UNLIMITED && target.ring().equals(Ring.UNSET)))
                    .forEach(target -> retryPermits.put(target.path(), permit));
        }
    }
}

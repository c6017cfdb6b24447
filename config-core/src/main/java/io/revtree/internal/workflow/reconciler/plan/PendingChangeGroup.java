package io.revtree.internal.workflow.reconciler.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A set of related changes to which the wave sizes apply together. A target enters a wave only if each of its groups has room there.
 *
 * <p>An ordinary change is in five groups, with the other changes of:
 *
 * <ul>
 *   <li>its value in its place;
 *   <li>its commit;
 *   <li>its commit in its place;
 *   <li>its roll-out in its place. All changes that still wait for a roll-out have the number 0, so those in one place are a group too;
 *   <li>its author's share of that roll-out in that place.
 * </ul>
 *
 * <p>A repetition belongs to no commit and no author, and the old path of a move is only in the first group.
 *
 * <p>Suppose one commit gives 100 switches 100 different passwords. No two changes have the same value, but all are in the groups of that commit,
 * so with the sizes {@code 1,10%,100%} the first wave still has one switch.
 *
 * @param id the hash of the facts that the changes share, as it is stored
 */
public record PendingChangeGroup(long id) {

    // The seed of a hash is four times the number of a commit or a roll-out, plus one of these, which keeps the kinds
    // apart.
    private static final int SEED_STEP = 4;
    private static final int COMMIT_IN_PLACE = 1;
    private static final int ROLLOUT_IN_PLACE = 2;
    private static final int COMMIT = 3;

    /** Returns whether the commit of a change has passed in its place, and in each of some kinds, given {@link PassedTargets#counts}. */
    public static boolean hasPassed(Change change, List<Long> kinds, Map<PendingChangeGroup, Long> passed) {
        PendingChangeGroup group = ofCommitInPlace(change);
        return passed.containsKey(group) && passed.keySet().containsAll(inKinds(List.of(group), kinds));
    }

    /** Returns the group of the changes with the same value in the same place. */
    static PendingChangeGroup ofValue(Change change) {
        return new PendingChangeGroup(change.id());
    }

    private static PendingChangeGroup ofCommit(Change change) {
        return new PendingChangeGroup(StableHash.of(SEED_STEP * change.commit() + COMMIT, ""));
    }

    static PendingChangeGroup ofCommitInPlace(Change change) {
        return new PendingChangeGroup(StableHash.of(SEED_STEP * change.commit() + COMMIT_IN_PLACE, change.place()));
    }

    static PendingChangeGroup ofRolloutInPlace(Change change) {
        return new PendingChangeGroup(StableHash.of(SEED_STEP * change.rollout() + ROLLOUT_IN_PLACE, change.place()));
    }

    /** Returns one author's share of {@link #ofRolloutInPlace}. The edit of one team must not be the canary of another team's script. */
    static PendingChangeGroup ofAuthorInRollout(Change change) {
        return new PendingChangeGroup(StableHash.of(ofRolloutInPlace(change).id + change.author()));
    }

    /**
     * Returns the group of one author's changes in one place, whatever their roll-outs. A script that makes one commit for each target is one
     * such group.
     */
    static PendingChangeGroup ofAuthorInPlace(Change change) {
        return ofAuthorInRollout(change.inRollout(0));
    }

    /**
     * Returns the groups through which a blocker, or a target in a lower ring, holds other targets: those of values, commits and roll-outs
     * within one place.
     */
    static Set<PendingChangeGroup> holdingOf(Collection<Change> changes) {
        Set<PendingChangeGroup> groups = new HashSet<>();
        changes.forEach(change -> groups.add(ofValue(change)));
        for (Change change : changes) {
            if (change.kind() != Change.Kind.DEPARTURE) {
                groups.add(ofRolloutInPlace(change));
            }
            if (change.countsForCommit()) {
                groups.add(ofCommitInPlace(change));
            }
        }
        return groups;
    }

    /** Returns all groups of some changes, in which its target needs room. */
    static Set<PendingChangeGroup> allOf(Collection<Change> changes) {
        Set<PendingChangeGroup> groups = holdingOf(changes);
        for (Change change : changes) {
            if (change.countsForCommit()) {
                groups.add(ofCommit(change));
                groups.add(ofAuthorInRollout(change));
            }
        }
        return groups;
    }

    /** Returns all groups of some changes, and their parts in some kinds. */
    static Set<PendingChangeGroup> allOf(Collection<Change> changes, List<Long> kinds) {
        Set<PendingChangeGroup> groups = allOf(changes);
        groups.addAll(inKinds(groups, kinds));
        return groups;
    }

    /** Returns the <em>parts</em> of some groups in some kinds of {@code --canary-per}. Each part is a group of its own; see {@link KindRoom}. */
    static List<PendingChangeGroup> inKinds(Collection<PendingChangeGroup> groups, List<Long> kinds) {
        List<PendingChangeGroup> parts = new ArrayList<>(groups.size() * kinds.size());
        for (long kind : kinds) {
            groups.forEach(group -> parts.add(new PendingChangeGroup(StableHash.of(group.id + kind))));
        }
        return parts;
    }

    /** Passes the parts of all pending changes to an action, with numbers of targets. Neighbours with equal changes are counted together. */
    static void forEachPart(List<RolloutTarget> targets, ObjLongConsumer<PendingChangeGroup> action) {
        for (int from = 0, to = 0; from < targets.size(); from = to) {
            List<Change> same = targets.get(from).changes();
            Map<Long, Long> counts = new HashMap<>();
            do {
                targets.get(to++).kinds().forEach(kind -> counts.merge(kind, 1L, Long::sum));
            } while (to < targets.size() && same.equals(targets.get(to).changes()));
            Set<PendingChangeGroup> groups = counts.isEmpty() ? Set.of() : allOf(same);
            counts.forEach((kind, count) -> inKinds(groups, List.of(kind)).forEach(part -> action.accept(part, count)));
        }
    }

    /**
     * Returns the function from a group to a second one, its <em>recovery group</em>, which counts only the passes of failed targets that have
     * changes in just these places.
     *
     * <p>Suppose 900 switches have failed with a profile's MTU. One commit corrects the profile, and also gives each of them an MTU of its own,
     * which the driver may prefer. Their passes then {@linkplain RolloutTarget#provenByPass do not show} that the profile is right, so they
     * must not widen its waves for healthy switches. But each would then be one more canary, in 900 waves. So they count in the recovery group,
     * which widens the waves only for the other switches of the 900.
     */
    static UnaryOperator<PendingChangeGroup> recoveryOf(Collection<Change> changes) {
        long places = changes.stream()
                .map(Change::place)
                .distinct()
                .mapToLong(place -> StableHash.of(0, place))
                .sum();
        return group -> new PendingChangeGroup(StableHash.of(group.id + places));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PendingChangeGroup group && id == group.id;
    }

    /** The order of a set of groups breaks ties between targets, so it must not depend on how a JDK hashes records. */
    @Override
    public int hashCode() {
        return Long.hashCode(id);
    }
}

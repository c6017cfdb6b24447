package io.revtree.internal.workflow.reconciler.plan;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A set of related changes to which the wave sizes apply together. A target enters a wave only if each of its groups has room there.
 *
 * <p>A change is in five groups, with the other changes of:
 *
 * <ul>
 *   <li>its value in its place;
 *   <li>its commit;
 *   <li>its commit in its place;
 *   <li>its roll-out in its place. All changes that still wait for a roll-out have the number 0, so those in one place are a group too;
 *   <li>its author's share of that roll-out in that place.
 * </ul>
 *
 * <p>Suppose one commit gives 100 switches 100 different passwords. No two changes have the same value, but all are in the groups of that commit,
 * so with the sizes {@code 1,10%,100%} the first wave still has one switch.
 *
 * @param id the hash of the facts that the changes share, as it is stored
 */
public record ChangeGroup(long id) {

    // These numbers keep the hashes of different kinds of group apart.
    private static final int KINDS = 4;
    private static final int COMMIT_IN_PLACE = 1;
    private static final int ROLLOUT_IN_PLACE = 2;
    private static final int COMMIT = 3;

    /** Returns the group of the changes with the same value in the same place. */
    static ChangeGroup ofValue(Change change) {
        return new ChangeGroup(change.id());
    }

    private static ChangeGroup ofCommit(Change change) {
        return new ChangeGroup(StableHash.of(KINDS * change.commit() + COMMIT, ""));
    }

    public static ChangeGroup ofCommitInPlace(Change change) {
        return new ChangeGroup(StableHash.of(KINDS * change.commit() + COMMIT_IN_PLACE, change.place()));
    }

    static ChangeGroup ofRolloutInPlace(Change change) {
        return new ChangeGroup(StableHash.of(KINDS * change.rollout() + ROLLOUT_IN_PLACE, change.place()));
    }

    /** Returns one author's share of {@link #ofRolloutInPlace}. The edit of one team must not be the canary of another team's script. */
    static ChangeGroup ofAuthorInRollout(Change change) {
        return new ChangeGroup(StableHash.of(ofRolloutInPlace(change).id + change.author()));
    }

    /** Returns the group of one author's changes in one place, whatever their roll-outs. This is how a script is recognised. */
    static ChangeGroup ofAuthorInPlace(Change change) {
        return ofAuthorInRollout(change.inRollout(0));
    }

    /** Returns the three groups within one place through which a blocker, or a target in a lower ring, holds other targets. */
    static Set<ChangeGroup> holdingOf(Collection<Change> changes) {
        Set<ChangeGroup> groups = new HashSet<>();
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

    /** Returns all five groups of each change, in which its target needs room. */
    static Set<ChangeGroup> allOf(Collection<Change> changes) {
        Set<ChangeGroup> groups = holdingOf(changes);
        for (Change change : changes) {
            if (change.countsForCommit()) {
                groups.add(ofCommit(change));
                groups.add(ofAuthorInRollout(change));
            }
        }
        return groups;
    }

    /**
     * Returns the function from a group to its <em>recovery group</em> among the failed targets with changes in the same places.
     *
     * <p>Suppose 900 switches have failed, and one commit corrects their MTU and also sets a VLAN. The VLAN might override the MTU, so their
     * passes {@linkplain RolloutTarget#provenByPass do not count} for the MTU. They count in its recovery group, which lets the waves of the
     * other failed switches grow, while healthy switches still get a canary.
     */
    static UnaryOperator<ChangeGroup> recoveryOf(Collection<Change> changes) {
        long places = changes.stream()
                .map(Change::place)
                .distinct()
                .mapToLong(place -> StableHash.of(0, place))
                .sum();
        return group -> new ChangeGroup(StableHash.of(group.id + places));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ChangeGroup group && id == group.id;
    }

    /** The order of a set of groups breaks ties between targets, so it must not depend on how a JDK hashes records. */
    @Override
    public int hashCode() {
        return Long.hashCode(id);
    }
}

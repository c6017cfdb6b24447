package io.revtree.internal.workflow.reconciler.plan;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * One difference between the input that a target last passed a wave with and the input that it is to get, such as {@code mtu=9000}. Targets
 * that are to get the same value in the same place have changes with the same id. Immutable.
 *
 * @param id the hash of the place and the value
 * @param place the path of a field without keys and positions ({@code ports.mtu}), the container of a node that is read ({@code /profiles}),
 *     or the name of the kind ({@code (removal)})
 * @param subject the name for operators: the path of the node that is read, or else the place
 * @param commit the sequence of the commit that made the change; 0 if it is unknown, and negative for a {@linkplain #detached detached} change
 * @param author the hash of that commit's author
 * @param rollout the number of its {@link RolloutRecord}; 0 until a change in its place enters a wave
 * @param isRestored whether a deadline's rollback has brought back a value that the target had passed
 */
public record Change(
        long id, Kind kind, String place, String subject, long commit, int author, long rollout, boolean isRestored) {

    private static final long NO_COMMIT = -1;

    /** The part of the input that differs. */
    public enum Kind {
        FIELD,
        /** All edits of one place within lists, maps or children. The keys count as a part of the value, so another port is another change. */
        ELEMENTS,
        READ,
        ADDITION,
        REMOVAL,
        /** The second call of a move, which configures the new path. */
        ARRIVAL,
        /** The first call of a move, which removes the old path. It counts for no wave size, so that a move counts once. */
        DEPARTURE,
        /** A call with the input that the target has passed already, as for a retry or a repair. */
        REPETITION
    }

    /** Returns a change that belongs to no commit and no roll-out yet. */
    public static Change of(Kind kind, String place, String subject, String value) {
        return new Change(StableHash.of(StableHash.of(0, place), value), kind, place, subject, 0, 0, 0, false);
    }

    /** Returns a change of a target as a whole, such as its removal. */
    public static Change ofTarget(Kind kind, String path) {
        String place = switch (kind) {
            case ARRIVAL, DEPARTURE -> "(move)";
            default -> "(" + kind.name().toLowerCase(Locale.ROOT) + ")";
        };
        return of(kind, place, place, kind + path);
    }

    public Change madeBy(long sequence, int by, boolean restores) {
        return new Change(id, kind, place, subject, sequence, by, rollout, restores);
    }

    public Change inRollout(long number) {
        return new Change(id, kind, place, subject, commit, author, number, isRestored);
    }

    /**
     * Returns the same value without its commit, author and roll-out. A failure keeps a reverted change like that, so that it holds no other
     * change, but is recognised if it is committed again.
     */
    Change detached() {
        return madeBy(NO_COMMIT, 0, false).inRollout(0);
    }

    boolean isDetached() {
        return commit == NO_COMMIT;
    }

    public boolean isOfTarget() {
        return kind != Kind.FIELD && kind != Kind.ELEMENTS && kind != Kind.READ;
    }

    /** Returns whether the change is in the {@linkplain PendingChangeGroup groups} of its commit and its author. */
    boolean countsForCommit() {
        return kind != Kind.DEPARTURE && kind != Kind.REPETITION;
    }

    public static Set<Long> ids(Collection<Change> changes) {
        Set<Long> ids = new HashSet<>();
        changes.forEach(change -> ids.add(change.id));
        return ids;
    }

    /** Returns whether some changes are those of a new target. Its addition is always the first of them. */
    static boolean areOfNewTarget(List<Change> changes) {
        return !changes.isEmpty() && changes.get(0).kind == Kind.ADDITION;
    }

    /**
     * Returns the changes for which a target's failure counts, and in whose roll-outs it is shown. For a new target that is only its addition,
     * since a device that has never worked says nothing about a value.
     */
    public static List<Change> accountable(List<Change> changes) {
        return areOfNewTarget(changes) ? List.of(changes.get(0)) : changes;
    }

    /**
     * Returns the changes that describe a target's call. A new switch has a change for each field, but is described by its addition alone, so
     * a halt of {@code mtu} does not hold it merely for having an MTU.
     */
    public static List<Change> primary(List<Change> changes) {
        for (Change change : changes) {
            if (change.isOfTarget()) {
                return List.of(change);
            }
        }
        return changes;
    }
}

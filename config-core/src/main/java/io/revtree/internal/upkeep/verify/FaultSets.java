package io.revtree.internal.upkeep.verify;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Interned sets of the faults that verification finds, each identified by a number. Sets are passed up from faulty
 * objects to the commits that contain them; for each set, the commits with exactly these faults are counted. For one
 * thread.
 */
final class FaultSets {

    /** Number of the empty set. */
    static final int NONE = 0;

    /** Limit for the members of all sets together. */
    private static final long MEMBERS_MAX = 2_000_000;

    /** Limit for the commits that are listed for all sets together. */
    private static final int LISTED_MAX = 100_000;

    private final List<int[]> sets = new ArrayList<>();
    private final Map<Members, Integer> numbers = new HashMap<>();
    private final Map<Integer, AffectedCommits> commits = new HashMap<>();
    private long members;
    private int listed;
    private boolean isCut;

    @SuppressWarnings("ArrayRecordComponent") // compared by content
    private record Members(int[] faults) {

        @Override
        public boolean equals(@Nullable Object object) {
            return object instanceof Members other && Arrays.equals(faults, other.faults);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(faults);
        }
    }

    FaultSets() {
        number(new int[0]);
    }

    /** Returns the set with one fault. */
    int of(int fault) {
        return number(new int[] {fault});
    }

    /** Returns the union of two sets. */
    int union(int one, int other) {
        if (one == other || other == NONE) {
            return one;
        }
        if (one == NONE) {
            return other;
        }
        int[] mine = sets.get(one);
        int[] theirs = sets.get(other);
        int[] both = Arrays.copyOf(mine, mine.length + theirs.length);
        System.arraycopy(theirs, 0, both, mine.length, theirs.length);
        return number(Arrays.stream(both).sorted().distinct().toArray());
    }

    private int number(int[] faults) {
        Integer known = numbers.get(new Members(faults));
        if (known != null) {
            return known;
        }
        if (members + faults.length > MEMBERS_MAX) {
            isCut = true;
            return NONE;
        }
        members += faults.length;
        sets.add(faults);
        numbers.put(new Members(faults), sets.size() - 1);
        return sets.size() - 1;
    }

    /** Counts a commit that leads to these faults. */
    void addCommit(int set, CommitObject commit) {
        if (set != NONE && affected(set).add(commit, listed < LISTED_MAX)) {
            listed++;
        }
    }

    /** Counts a commit that cannot be read. */
    void addUnreadable(int set, BlobId commit) {
        if (set != NONE && affected(set).addUnreadable(commit, listed < LISTED_MAX)) {
            listed++;
        }
    }

    private AffectedCommits affected(int set) {
        return commits.computeIfAbsent(set, key -> new AffectedCommits());
    }

    /** Returns the commits that lead to a fault. */
    AffectedCommits commits(int fault) {
        AffectedCommits found = new AffectedCommits();
        commits.forEach((set, affected) -> {
            if (Arrays.binarySearch(sets.get(set), fault) >= 0) {
                found.addAll(affected);
            }
        });
        return found;
    }

    /** Returns whether there were more sets than fit, so that affected commits are missing. */
    boolean isCut() {
        return isCut;
    }
}

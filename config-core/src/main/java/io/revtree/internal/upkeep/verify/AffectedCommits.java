package io.revtree.internal.upkeep.verify;

import io.revtree.CommitId;
import io.revtree.Verification;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Commits that a fault affects: their number, the newest, the oldest, and a list of the first ones. For one thread.
 */
final class AffectedCommits {

    private record Listed(BlobId id, long time) {}

    private final List<Listed> listed = new ArrayList<>();
    private long count;
    private @Nullable Listed newest;
    private @Nullable Listed oldest;

    /**
     * Adds a commit. Returns whether it was added to the list too.
     *
     * @param mayList whether the list may grow
     */
    boolean add(CommitObject commit, boolean mayList) {
        return add(commit.id(), commit.time(), commit.time(), mayList);
    }

    /** Adds a commit that cannot be read, so that its time is not known. */
    boolean addUnreadable(BlobId id, boolean mayList) {
        return add(id, Long.MIN_VALUE, Long.MAX_VALUE, mayList);
    }

    private boolean add(BlobId id, long newestTime, long oldestTime, boolean mayList) {
        count++;
        widen(new Listed(id, newestTime), new Listed(id, oldestTime));
        return mayList && list(new Listed(id, newestTime));
    }

    private void widen(Listed newer, Listed older) {
        newest = newest == null || newer.time > newest.time ? newer : newest;
        oldest = oldest == null || older.time < oldest.time ? older : oldest;
    }

    private boolean list(Listed commit) {
        return listed.size() < Verification.Fault.HARMED_MAX && listed.add(commit);
    }

    /** Adds other commits, none of which is here yet. */
    void addAll(AffectedCommits other) {
        if (other.newest != null && other.oldest != null) {
            count += other.count;
            widen(other.newest, other.oldest);
            other.listed.forEach(this::list);
        }
    }

    long count() {
        return count;
    }

    @Nullable
    CommitId newest() {
        return newest == null ? null : new CommitId(newest.id);
    }

    @Nullable
    CommitId oldest() {
        return oldest == null ? null : new CommitId(oldest.id);
    }

    /** Returns the list, newest first. */
    List<CommitId> listed() {
        return listed.stream()
                .sorted(Comparator.comparingLong(Listed::time).reversed())
                .map(commit -> new CommitId(commit.id))
                .toList();
    }
}

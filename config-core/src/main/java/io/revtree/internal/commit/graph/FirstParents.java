package io.revtree.internal.commit.graph;

import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over a commit and its first-parent ancestors, and reads them in batches. Each commit names its parent and the target of its
 * skip pointer, so about 3 log n calls to the store bring the next n commits. The window that is read ahead grows with the number of
 * commits that were taken, so a short walk reads little. Not thread-safe.
 */
final class FirstParents implements Iterator<CommitObject> {

    private static final int WINDOW_MAX = 8192;

    /** Limits the window where messages are long. */
    private static final int WINDOW_CHARS_MAX = 8 << 20;

    private final Commits commits;
    private final long lowest;
    private final long expected;

    /** Ancestors by their sequence: those that were read ahead, and those of which only the id is known. */
    private final NavigableMap<Long, CommitObject> read = new TreeMap<>();

    private final NavigableMap<Long, BlobId> unread = new TreeMap<>();

    private long taken;
    private int longestMessage = 1;
    private @Nullable CommitObject last;
    private @Nullable CommitObject next;

    /**
     * Begins a walk.
     *
     * @param lowest the sequence below which nothing is read ahead
     * @param expected the number of ancestors that the caller is going to take at least
     */
    FirstParents(Commits commits, CommitObject from, long lowest, long expected) {
        this.commits = commits;
        this.lowest = lowest;
        this.expected = expected;
        this.next = from;
    }

    @Override
    public boolean hasNext() {
        if (last != null) {
            next = parent(last);
            last = null;
        }
        return next != null;
    }

    @Override
    public CommitObject next() {
        CommitObject commit = hasNext() ? next : null;
        if (commit == null) {
            throw new NoSuchElementException();
        }
        taken++;
        last = commit;
        return commit;
    }

    private @Nullable CommitObject parent(CommitObject commit) {
        read.tailMap(commit.sequence()).clear();
        unread.tailMap(commit.sequence()).clear();
        HistoryCuts cuts = commits.cuts();
        long sequence = parentSequence(commit, cuts);
        if (sequence >= lowest && !read.containsKey(sequence)) {
            readAhead(cuts.at(commit.id()) == null ? belowInWindow(commit) : belowThroughCuts(commit, cuts), cuts);
        }
        CommitObject parent = read.get(sequence);
        // Reading a missing parent alone tells a prune from damage.
        return parent != null && cuts.parents(commit).contains(parent.id()) ? parent : commits.parent(commit);
    }

    /** Returns the sequence of the parent that the cuts leave; -1 if there is none, or if only reading it would tell. */
    private static long parentSequence(CommitObject commit, HistoryCuts cuts) {
        if (cuts.at(commit.id()) == null) {
            return commit.sequence() - 1;
        }
        HistoryCuts.Cut next = cuts.below(commit.id());
        return next == null ? -1 : next.sequence();
    }

    /** Takes the ids of the unread ancestors within the window below a commit. */
    private List<BlobId> belowInWindow(CommitObject commit) {
        noteAncestors(commit);
        Map<Long, BlobId> wanted = unread.tailMap(Math.max(lowest, commit.sequence() - window()));
        List<BlobId> ids = List.copyOf(wanted.values());
        wanted.clear();
        return ids;
    }

    /** Returns the next ids in thinned history, where the cuts lead from one kept commit to the next without any read. */
    private List<BlobId> belowThroughCuts(CommitObject commit, HistoryCuts cuts) {
        List<BlobId> ids = new ArrayList<>();
        HistoryCuts.Cut cut = cuts.below(commit.id());
        while (cut != null && ids.size() < window()) {
            ids.add(cut.commit());
            cut = cuts.below(cut.commit());
        }
        return ids;
    }

    private long window() {
        long wanted = Math.max(expected, 2 * taken - 1);
        return Math.min(wanted, Math.min(WINDOW_MAX, WINDOW_CHARS_MAX / longestMessage));
    }

    private void readAhead(List<BlobId> ids, HistoryCuts cuts) {
        for (CommitObject commit : commits.findAll(ids)) {
            if (commit != null) {
                read.put(commit.sequence(), commit);
                unread.remove(commit.sequence());
                longestMessage = Math.max(longestMessage, commit.message().length());
                if (cuts.at(commit.id()) == null) {
                    noteAncestors(commit);
                }
            }
        }
    }

    private void noteAncestors(CommitObject commit) {
        BlobId parent = commit.firstParent();
        CommitObject.SkipPointer far = commit.skipPointer();
        if (parent != null && !read.containsKey(commit.sequence() - 1)) {
            unread.put(commit.sequence() - 1, parent);
        }
        if (far != null && !read.containsKey(far.sequence())) {
            unread.put(far.sequence(), far.id());
        }
    }
}

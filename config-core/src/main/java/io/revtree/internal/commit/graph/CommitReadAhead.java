package io.revtree.internal.commit.graph;

import io.revtree.store.BlobId;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Read-ahead for a walk over all parents in the order of {@link Commits#NEWEST_FIRST}. With it, a long walk needs one call
 * to the store for hundreds of commits, and a short one reads nothing that it does not need. Not thread-safe.
 *
 * <p>The store is called only when the walk lacks a parent. That call also brings the parents and the targets of skip
 * pointers of the commits that the walk will visit soonest. Skip pointers open several places of one line at once, so the
 * batches fill up. {@link FirstParents} can plan its batches by sequence; here lines run side by side, and only the order of
 * the walk compares their commits.
 */
public final class CommitReadAhead {

    /** A call follows the links of one more commit for so many that were visited. */
    private static final int VISITS_PER_FOLLOWED = 16;

    private static final int FOLLOWED_MAX = 512;
    private static final int LINKS_PER_COMMIT = 3;
    private static final long HELD_BYTES_MAX = 16 << 20;
    private static final long COMMIT_BYTES = 500;

    private final Supplier<HistoryCuts> currentCuts;
    private final Function<List<BlobId>, Collection<CommitObject>> reading;

    /** The commits that were read and not visited yet, by id and in the order of the walk. */
    private final Map<BlobId, CommitObject> byId = new HashMap<>();

    private final NavigableSet<CommitObject> held = new TreeSet<>(Commits.NEWEST_FIRST);

    /** Those of them whose links were not followed yet. */
    private final NavigableSet<CommitObject> unfollowed = new TreeSet<>(Commits.NEWEST_FIRST);

    private long heldBytes;
    private long visits;

    /** Creates the read-ahead for one walk. */
    public CommitReadAhead(Commits commits) {
        this.currentCuts = commits::cuts;
        this.reading = ids -> commits.findById(ids).values();
    }

    /**
     * Creates the read-ahead for a walk that reads commits in its own way.
     *
     * @param reading returns those of the commits that are present and sound
     */
    public CommitReadAhead(HistoryCuts cuts, Function<List<BlobId>, Collection<CommitObject>> reading) {
        this.currentCuts = () -> cuts;
        this.reading = reading;
    }

    /** Adds a commit that the walk is going to visit. */
    public void expect(CommitObject commit) {
        if (byId.putIfAbsent(commit.id(), commit) == null) {
            held.add(commit);
            unfollowed.add(commit);
            heldBytes += bytes(commit);
        }
    }

    /** Visits a commit, and returns its parents as {@link Commits#parents} does. */
    public List<CommitObject> parents(Commits commits, CommitObject commit) {
        List<BlobId> ids = visit(commit);
        // Reading a missing parent alone tells a prune from damage.
        return ids.stream().allMatch(byId::containsKey)
                ? ids.stream().map(id -> Objects.requireNonNull(get(id))).toList()
                : commits.parents(commit);
    }

    /** Visits a commit, and returns the ids of its parents. Then {@link #get} has those of them that can be read. */
    public List<BlobId> visit(CommitObject commit) {
        visits++;
        while (!held.isEmpty() && Commits.NEWEST_FIRST.compare(held.first(), commit) <= 0) {
            CommitObject passed = Objects.requireNonNull(held.pollFirst());
            byId.remove(passed.id());
            unfollowed.remove(passed);
            heldBytes -= bytes(passed);
        }
        HistoryCuts cuts = currentCuts.get();
        List<BlobId> parents = cuts.parents(commit);
        if (!parents.stream().allMatch(byId::containsKey)) {
            reading.apply(batch(commit, cuts)).forEach(this::expect);
        }
        return parents;
    }

    /** Returns a commit that was read ahead and not visited yet; null for any other. */
    public @Nullable CommitObject get(BlobId id) {
        return byId.get(id);
    }

    private List<BlobId> batch(CommitObject commit, HistoryCuts cuts) {
        long room = (HELD_BYTES_MAX - heldBytes) / (LINKS_PER_COMMIT * bytes(commit));
        long followed = Math.min(Math.min(visits / VISITS_PER_FOLLOWED, FOLLOWED_MAX), room);
        Set<BlobId> ids = new LinkedHashSet<>(cuts.parents(commit));
        if (followed > 0) {
            addLinks(commit, cuts, ids, followed);
        }
        for (long i = 0; i < followed && !unfollowed.isEmpty(); i++) {
            addLinks(Objects.requireNonNull(unfollowed.pollFirst()), cuts, ids, followed);
        }
        ids.removeIf(byId::containsKey);
        return List.copyOf(ids);
    }

    private static void addLinks(CommitObject commit, HistoryCuts cuts, Set<BlobId> ids, long idsMax) {
        ids.addAll(cuts.parents(commit));
        CommitObject.SkipPointer far = commit.skipPointer();
        if (far != null && cuts.at(commit.id()) == null && !cuts.anyBetween(far.sequence(), commit.sequence())) {
            ids.add(far.id());
        }
        // In thinned history, the cuts lead from one kept commit to the next without any read.
        for (HistoryCuts.Cut cut = cuts.below(commit.id());
                cut != null && ids.size() < idsMax;
                cut = cuts.below(cut.commit())) {
            ids.addAll(cut.parents());
        }
    }

    private static long bytes(CommitObject commit) {
        return COMMIT_BYTES + commit.message().length();
    }
}

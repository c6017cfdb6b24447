package io.revtree.internal.commit.refs;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Search for a valid ref that reaches a commit, which proves that the commit is kept. One such ref is enough, so the
 * search reads the likely refs one by one, and lists all refs only if none of them reaches the commit. Thread-safe.
 *
 * <p>The likely refs are the branch or tag by which this process found the commit, and the branch of the tree's root.
 * Only their names are remembered: a proof always rests on a value that was read during the search.
 */
final class ProofSearch {

    private static final int ORIGINS_MAX = 1_000;

    private final KvStore store;
    private final Commits commits;
    private final HistoryCutsRef cutsRef;
    private final String ownBranch;

    /** The names by which commits were found, the latest last. Guarded by itself. */
    private final Map<BlobId, String> origins = new LinkedHashMap<>();

    ProofSearch(KvStore store, Commits commits, HistoryCutsRef cutsRef, String ownBranch) {
        this.store = store;
        this.commits = commits;
        this.cutsRef = cutsRef;
        this.ownBranch = ownBranch;
    }

    /** Remembers the branch or tag in the revision by which a commit was found, if it has one. */
    void noteOrigin(CommitObject commit, String revision) {
        int tilde = revision.indexOf('~');
        String name = tilde < 0 ? revision : revision.substring(0, tilde);
        if (!RefName.allowed(name)) {
            return;
        }
        synchronized (origins) {
            origins.remove(commit.id());
            origins.put(commit.id(), name);
            if (origins.size() > ORIGINS_MAX) {
                origins.remove(origins.keySet().iterator().next());
            }
        }
    }

    /**
     * Returns how refs lead to a commit now.
     *
     * @param without an expiring ref that does not count; empty for none
     */
    HistoryCutsRef.Reach reach(CommitObject commit, String without) {
        byte[] cuts = cutsRef.value(); // before the other refs, as in a listing
        for (String ref : likelyRefs(commit)) {
            if (reaches(ref, cuts, commit)) {
                return new HistoryCutsRef.Reach(cuts, Reachability.KEPT);
            }
        }
        return cutsRef.reach(commits, commit, without);
    }

    private Set<String> likelyRefs(CommitObject commit) {
        String origin;
        synchronized (origins) {
            origin = origins.get(commit.id());
        }
        Set<String> refs = new LinkedHashSet<>();
        if (origin != null) {
            refs.add(HeadRef.PREFIX + origin);
            refs.add(TagRef.PREFIX + origin);
        }
        refs.add(HeadRef.PREFIX + ownBranch);
        return refs;
    }

    /** Returns whether a ref is valid and reaches a commit along first parents, where skip pointers bound the cost. */
    private boolean reaches(String ref, byte @Nullable [] cuts, CommitObject commit) {
        byte[] value = store.readRef(ref);
        try {
            BlobId named = value == null ? null : RefLifecycle.named(ref, value);
            return named != null
                    && commits.by(cutsRef.of(cuts).known()).isFirstParentAncestor(commit, commits.read(named));
        } catch (CorruptObjectException e) {
            return false; // the search among all refs tells damage from a collection that ran meanwhile
        }
    }
}

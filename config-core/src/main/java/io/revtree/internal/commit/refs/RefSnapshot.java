package io.revtree.internal.commit.refs;

import io.revtree.ContentionException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decoded refs of a store as one listing returned them: the commits that they keep, and those that pending refs may
 * come to name. Immutable.
 *
 * <p>Side branches appear only in {@link #sideHeads} and {@link #value}. A side tag counts as any other tag, because it
 * holds a commit of the users' history, which prunes have to keep whole.
 */
public final class RefSnapshot {

    private static final int LISTINGS_MAX = 100;

    private final RefListing listing;
    private final Map<String, byte[]> refs;
    private final Map<String, HeadRef> heads = new TreeMap<>();
    private final Map<String, TagRef> tags = new TreeMap<>();
    private final Map<String, ExpiringRef> expiring = new TreeMap<>();

    private RefSnapshot(RefListing listing) {
        this.listing = listing;
        this.refs = listing.values();
        refs.forEach((ref, value) -> {
            if (SideRefs.isUsersHead(ref)) {
                heads.put(ref, HeadRef.parse(ref, value));
            } else if (ref.startsWith(TagRef.PREFIX)) {
                tags.put(ref, TagRef.parse(ref, value));
            } else if (ref.startsWith(ExpiringRef.PREFIX)) {
                expiring.put(ref, ExpiringRef.parse(ref, value));
            }
        });
    }

    /** Lists the refs as they are now. */
    public static RefSnapshot read(KvStore store) {
        return read(store, "");
    }

    /** Lists the refs as they are now, except for one. */
    static RefSnapshot read(KvStore store, String without) {
        return new RefSnapshot(RefListing.read(store).without(without));
    }

    /**
     * Lists the refs until two listings in a row are the same. A branch that moved on between them does not count as a
     * difference, since its head descends from the older one.
     *
     * @throws ContentionException if refs change all the time
     */
    public static RefSnapshot settled(KvStore store) {
        RefSnapshot before = read(store);
        for (int i = 0; i < LISTINGS_MAX; i++) {
            RefSnapshot now = read(store);
            if (now.isSettledSince(before)) {
                return now;
            }
            before = now;
        }
        throw moving();
    }

    private static ContentionException moving() {
        return new ContentionException("tags and branches kept changing while they were listed, " + LISTINGS_MAX
                + " times in a row; try again at a quieter time");
    }

    /**
     * Lists the refs as {@link #settled} does, for a collection that is going to delete everything that they do not
     * lead to. No ref was deleted meanwhile unless it existed when the first of the two listings began. So a commit
     * that was named by one ref after the other, however often, is in the second listing.
     *
     * @throws ContentionException if refs change all the time
     */
    public static RefSnapshot undisturbed(KvStore store) {
        ListingMarker marker = new ListingMarker(store);
        byte[] announced = marker.announce();
        RefSnapshot before = read(store);
        for (int i = 0; i < LISTINGS_MAX; i++) {
            RefSnapshot now = read(store);
            if (now.isSettledSince(before)) {
                if (marker.isUndisturbed(announced)) {
                    marker.disturb(); // clears the announcement of this listing
                    return now;
                }
                announced = marker.announce();
                now = read(store);
            }
            before = now;
        }
        throw moving();
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof RefSnapshot other && isSettledSince(other) && heads.equals(other.heads);
    }

    @Override
    public int hashCode() {
        return heads.hashCode();
    }

    private boolean isSettledSince(RefSnapshot before) {
        return listing.identities().equals(before.listing.identities());
    }

    /** Returns, for a settled snapshot, the same as {@link RefListing#mayBeCollected}. */
    public boolean mayBeCollected(KvStore store) {
        return listing.mayBeCollected(store);
    }

    /** Returns the branches by ref, without pending ones. */
    public Map<String, HeadRef> heads() {
        Map<String, HeadRef> valid = new TreeMap<>(heads);
        valid.values().removeIf(HeadRef::isPending);
        return valid;
    }

    /** Returns the values of the refs of side branches, also derived, pending and damaged ones. */
    public Map<String, byte[]> sideHeads() {
        Map<String, byte[]> side = new TreeMap<>(refs);
        side.keySet().removeIf(ref -> !SideRefs.isSideHead(ref));
        return side;
    }

    /** Returns the value of a ref; null if there was none. */
    public byte @Nullable [] value(String ref) {
        return refs.get(ref);
    }

    /** Returns the commit of each tag by ref, without new tags that are pending. */
    public Map<String, BlobId> tags() {
        Map<String, BlobId> named = new TreeMap<>();
        tags.forEach((ref, tag) -> {
            BlobId commit = tag.commit();
            if (commit != null) {
                named.put(ref, commit);
            }
        });
        return named;
    }

    /** Returns the commits that side tags keep together with all later commits of their branches. */
    public Set<BlobId> heldSince() {
        Map<String, BlobId> named = tags();
        named.keySet().removeIf(ref -> !SideRefs.holdsSince(ref));
        return new LinkedHashSet<>(named.values());
    }

    /** Returns the commits for which the side tags of deadlines were set, whether or not they have landed. */
    Set<BlobId> withDeadlines() {
        Set<BlobId> commits = new LinkedHashSet<>();
        tags.forEach((ref, tag) -> {
            BlobId pending = tag.pending();
            if (pending != null && tag.commit() != null && SideRefs.isOfDeadlines(ref) && SideRefs.holdsSince(ref)) {
                commits.add(pending);
            }
        });
        return commits;
    }

    /** Returns the heads of the deleted branches that can be brought back. */
    public Set<BlobId> deletedHeads() {
        return expiringCommits(each -> !each.branch().isEmpty());
    }

    /** Returns the commits that tags name. */
    public Set<BlobId> tagged() {
        return new LinkedHashSet<>(tags().values());
    }

    /**
     * Returns the commits that a prune keeps in addition to the heads: tagged and pinned ones, those of deleted refs in
     * their grace, and the first commit while there is no branch.
     */
    public Set<BlobId> named() {
        Set<BlobId> commits = tagged();
        commits.addAll(expiringCommits(each -> !each.pending() && !each.pruned()));
        byte[] meta = refs.get(StoreMeta.REF);
        if (heads().isEmpty() && meta != null) {
            commits.add(StoreMeta.parse(meta).firstCommit());
        }
        return commits;
    }

    /**
     * Returns the commits that pending refs are to name. A collection has to keep what exists of them. If something is
     * missing, no valid ref has led to it since the ref became pending, and the ref never becomes valid.
     */
    public Set<BlobId> pending() {
        Set<BlobId> commits = expiringCommits(ExpiringRef::pending);
        tags.forEach((ref, tag) -> {
            BlobId pending = tag.pending();
            // A tag that holds the later commits anyway stays pending only to name one of them.
            if (pending != null && !(SideRefs.holdsSince(ref) && tag.commit() != null)) {
                commits.add(pending);
            }
        });
        heads.values().stream().filter(HeadRef::isPending).map(HeadRef::commit).forEach(commits::add);
        return commits;
    }

    /** Returns the commits that prunes dropped and whose grace is not over. */
    public Set<BlobId> dropped() {
        return expiringCommits(ExpiringRef::pruned);
    }

    private Set<BlobId> expiringCommits(Predicate<ExpiringRef> which) {
        Set<BlobId> commits = new LinkedHashSet<>();
        expiring.values().stream().filter(which).forEach(each -> commits.addAll(each.commits()));
        return commits;
    }

    /**
     * Returns every commit that has to exist: those of all refs that are not pending, and the first commit while there
     * is no branch.
     */
    public Set<BlobId> all() {
        Set<BlobId> commits = newest();
        commits.addAll(named());
        commits.addAll(dropped());
        return commits;
    }

    /** Returns the head of each branch. */
    Set<BlobId> newest() {
        Set<BlobId> commits = new LinkedHashSet<>();
        heads().values().forEach(head -> commits.add(head.commit()));
        return commits;
    }

    /**
     * Returns how refs lead to a commit; pending ones do not count.
     *
     * @param cuts the cuts from before the refs were listed
     */
    Reachability reachability(Commits commits, HistoryCuts cuts, CommitObject sought) {
        Set<BlobId> kept = newest();
        kept.addAll(tagged());
        kept.addAll(expiringCommits(each -> !each.pending() && !each.pruned()));
        if (leadsTo(commits.by(cuts.known()), kept, sought)) {
            return Reachability.KEPT;
        }
        kept.addAll(dropped());
        return leadsTo(commits.by(cuts), kept, sought) ? Reachability.DROPPED : Reachability.NONE;
    }

    private static boolean leadsTo(Commits history, Set<BlobId> from, CommitObject sought) {
        if (from.contains(sought.id())) {
            return true;
        }
        Map<BlobId, CommitObject> known = history.findById(from);
        List<CommitObject> begin = new ArrayList<>();
        for (BlobId id : from) {
            CommitObject commit = known.computeIfAbsent(id, history::read);
            if (history.isFirstParentAncestor(sought, commit)) {
                return true;
            }
            begin.add(commit);
        }
        return history.anyDescendsFrom(begin, sought);
    }
}

package io.revtree.internal.commit.refs;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The ordinary tags that mark commits which lose their deadline undecided, in a copy or by a repair. Every front end and release shows
 * tags, and further copies keep them.
 */
public final class UnconfirmedTags {

    /** Beginning of the names of the tags. The first digits of the commit's id follow. */
    public static final String PREFIX = "unconfirmed/";

    private static final int ID_DIGITS = 12;

    private UnconfirmedTags() {}

    /**
     * Returns the tags for the commits that are waiting, by ref. The records of deadlines may be damaged: this reads only their side
     * tags, each of which is pending for its commit, and the history.
     */
    public static Map<String, BlobId> of(RefSnapshot refs, Commits history) {
        Collection<CommitObject> held = history.findById(refs.withDeadlines()).values();
        Set<BlobId> landed = new HashSet<>();
        Set<BlobId> rolledBack = new HashSet<>();
        for (CommitObject head :
                history.findById(held.isEmpty() ? Set.of() : refs.newest()).values()) {
            SortedMap<Long, BlobId> own = new TreeMap<>();
            held.stream()
                    .filter(commit -> history.isFirstParentAncestor(commit, head))
                    .forEach(commit -> own.put(commit.sequence(), commit.id()));
            landed.addAll(own.values());
            long oldest = own.isEmpty() ? Long.MAX_VALUE : own.firstKey();
            for (CommitObject at = head; at != null && at.sequence() > oldest; at = history.parent(at)) {
                if (own.containsKey(at.rollsBack())) {
                    rolledBack.add(own.get(at.rollsBack()));
                }
            }
        }
        landed.removeAll(rolledBack);
        Map<String, BlobId> tags = new TreeMap<>();
        landed.forEach(id -> tags.put(TagRef.PREFIX + PREFIX + id.toString().substring(0, ID_DIGITS), id));
        return tags;
    }

    /** Creates these tags in the store that has the deadlines. */
    public static void create(KvStore store, Commits history) {
        of(RefSnapshot.read(store), history)
                .forEach((tag, commit) ->
                        new RefWriter(store).create(tag, TagRef.valid(commit).value()));
    }
}

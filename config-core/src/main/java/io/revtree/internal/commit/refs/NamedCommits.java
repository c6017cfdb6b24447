package io.revtree.internal.commit.refs;

import io.revtree.Commit;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.PruneRetry;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The commits of the users' branches or tags, by name. A name costs one read of a ref, and a list costs one listing and
 * a few reads of objects. Thread-safe.
 */
public final class NamedCommits {

    private final KvStore store;
    private final Commits commits;
    private final RefLifecycle refs;
    private final String kind;

    /**
     * Reads the refs of one kind.
     *
     * @param kind {@link HeadRef#PREFIX} or {@link TagRef#PREFIX}
     */
    public NamedCommits(KvStore store, Commits commits, RefLifecycle refs, String kind) {
        this.store = store;
        this.commits = commits;
        this.refs = refs;
        this.kind = kind;
    }

    /** Returns the commit with a name; null if there is none. */
    public @Nullable Commit find(String name) {
        CommitObject commit = RefName.allowed(name) ? read(name, idOf(name)) : null;
        if (commit == null) {
            return null;
        }
        refs.noteOrigin(commit, name);
        return commit.commit();
    }

    /**
     * Returns the first names that begin with a prefix, with their commits.
     *
     * @throws IllegalArgumentException if the limit is less than 1
     */
    public SortedMap<String, CommitObject> list(String prefix, int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("the limit is " + limit + "; give 1 or more");
        }
        SortedMap<String, BlobId> ids = RefName.mayBeginWith(prefix) ? firstIds(prefix, limit) : new TreeMap<>();
        Map<BlobId, CommitObject> known = commits.findById(ids.values());
        SortedMap<String, CommitObject> found = new TreeMap<>();
        ids.forEach((name, id) -> {
            CommitObject commit = known.containsKey(id) ? known.get(id) : read(name, id);
            if (commit != null) {
                found.put(name, commit);
            }
        });
        return found;
    }

    private SortedMap<String, BlobId> firstIds(String prefix, int limit) {
        TreeMap<String, BlobId> ids = new TreeMap<>();
        store.listRefs(kind + prefix).forEach((ref, value) -> {
            BlobId id = SideRefs.isSide(ref) ? null : RefLifecycle.named(ref, value);
            if (id != null) {
                ids.put(ref.substring(kind.length()), id);
            }
            if (ids.size() > limit) {
                ids.pollLastEntry();
            }
        });
        return ids;
    }

    private @Nullable BlobId idOf(String name) {
        byte[] value = store.readRef(kind + name);
        return value == null ? null : RefLifecycle.named(kind + name, value);
    }

    /** Reads the commit that a name had, or the one that it has by now if that was collected. */
    private @Nullable CommitObject read(String name, @Nullable BlobId known) {
        return PruneRetry.read(
                "the ref " + kind + name, known, () -> idOf(name), id -> id == null ? null : commits.read(id));
    }
}

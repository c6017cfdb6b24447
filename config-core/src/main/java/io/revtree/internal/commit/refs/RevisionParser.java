package io.revtree.internal.commit.refs;

import io.revtree.PrunedRevisionException;
import io.revtree.RevisionNotFoundException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.graph.PruneRetry;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parser of revisions: a branch, a tag, a commit id or its first digits, tried in this order. {@code ~n} after any of
 * them means its n-th ancestor along first parents. The id of a side commit is not a revision.
 *
 * <p>The first digits of an id are looked up among the ids of everything in the store. That takes one seek or one
 * pass, depending on the engine, and reads only the few objects whose ids begin that way instead of all commits. The
 * price is that a commit that never landed and was not collected yet can be found by its digits.
 */
public final class RevisionParser {

    private static final int CANDIDATES_MAX = 100;

    private final KvStore store;
    private final Commits commits;

    public RevisionParser(KvStore store, Commits commits) {
        this.store = store;
        this.commits = commits;
    }

    /**
     * Returns the commit that a revision stands for.
     *
     * @throws RevisionNotFoundException if there is none
     */
    public CommitObject find(String revision) {
        int tilde = revision.lastIndexOf('~');
        if (tilde < 0) {
            return named(revision);
        }
        CommitObject from = named(revision.substring(0, tilde));
        long back = steps(revision, revision.substring(tilde + 1));
        HistoryCuts _ = commits.reloadCuts(); // another process may have pruned
        if (back > from.sequence()) {
            throw new RevisionNotFoundException("'" + revision + "' is before the tree was created, " + from.sequence()
                    + " commits before '" + revision.substring(0, tilde) + "'");
        }
        return commits.ancestor(from, from.sequence() - back);
    }

    /** Returns whether a revision stands for a commit. */
    public boolean names(String revision) {
        try {
            find(revision);
            return true;
        } catch (RevisionNotFoundException e) {
            return false;
        }
    }

    private static long steps(String revision, String digits) {
        try {
            long steps = Long.parseLong(digits);
            if (steps >= 0) {
                return steps;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new RevisionNotFoundException("'" + RefName.shown(revision) + "' needs a number after ~, as in main~3");
    }

    private CommitObject named(String name) {
        if (RefName.looksLikeId(name)) {
            return withId(name);
        }
        BlobId named = commitOfRef(name);
        if (named != null) {
            CommitObject commit = PruneRetry.read(
                    "'" + name + "'", named, () -> commitOfRef(name), now -> now == null ? null : commits.read(now));
            if (commit != null) {
                return commit;
            }
        }
        throw new RevisionNotFoundException("'" + RefName.shown(name)
                + "' is not a branch, a tag or a commit id, which has " + RefName.ID_DIGITS_MIN + " to 64 hex digits");
    }

    /** Returns the commit that a branch or a tag names; null if there is neither. */
    private @Nullable BlobId commitOfRef(String name) {
        if (!RefName.allowed(name)) {
            return null;
        }
        byte[] value = store.readRef(HeadRef.PREFIX + name);
        HeadRef head = value == null ? null : HeadRef.parse(HeadRef.PREFIX + name, value);
        if (head != null && !head.isPending()) {
            return head.commit();
        }
        byte[] tag = store.readRef(TagRef.PREFIX + name);
        return tag == null ? null : TagRef.parse(TagRef.PREFIX + name, tag).commit();
    }

    private CommitObject withId(String digits) {
        Collection<BlobId> ids = digits.length() == 2 * BlobId.BYTES ? List.of(BlobId.parse(digits)) : idsLike(digits);
        List<BlobId> found = new ArrayList<>();
        for (Map.Entry<BlobId, byte[]> blob : store.readBlobs(ids).entrySet()) {
            if (ObjectReader.mayBe(ObjectKind.COMMIT, blob.getValue()) && !isSide(blob.getKey(), blob.getValue())) {
                found.add(blob.getKey());
            }
        }
        if (found.size() > 1) {
            throw new RevisionNotFoundException("'" + digits + "' begins the ids of " + found.size()
                    + " commits; give more digits: "
                    + String.join(
                            ", ", found.stream().limit(4).map(BlobId::toString).toList()));
        }
        if (found.isEmpty() && !commits.reloadCuts().isEmpty()) {
            throw new PrunedRevisionException("no commit has an id that begins with " + digits
                    + " any more; if there ever was one in this tree, it was pruned");
        }
        if (found.isEmpty()) {
            throw new RevisionNotFoundException("no commit has an id that begins with " + digits);
        }
        return commits.read(found.get(0));
    }

    /** Returns whether an object is a commit of a side branch; false if it is damaged, which reading it reports. */
    private boolean isSide(BlobId id, byte[] stored) {
        try {
            return CommitObject.DECODER
                    .decode(new ObjectReader(store, 0).check(id, ObjectKind.COMMIT, stored))
                    .isSide();
        } catch (CorruptObjectException e) {
            return false;
        }
    }

    private Collection<BlobId> idsLike(String digits) {
        List<BlobId> matches = store.listBlobs(digits.toLowerCase(Locale.ROOT), CANDIDATES_MAX);
        if (matches.size() == CANDIDATES_MAX) {
            throw new RevisionNotFoundException(
                    "too many objects have an id that begins with " + digits + "; give more digits");
        }
        return matches;
    }
}

package io.revtree.internal.commit.branch;

import io.revtree.Conflict;
import io.revtree.MergeChoice;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.graph.MergeBases;
import io.revtree.internal.commit.graph.PruneRetry;
import io.revtree.internal.commit.repository.Conversions;
import io.revtree.internal.commit.repository.ForwardMerge;
import io.revtree.internal.commit.repository.ForwardMerge.Side;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.NoCommonAncestorException;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Merges a commit into a branch, whatever the branch's head is by then:
 *
 * <ul>
 *   <li>A head that is the commit, or descends from it, stays.
 *   <li>A head among the commit's first-parent ancestors is fast-forwarded to the commit.
 *   <li>Any other head becomes the first parent of a merge commit, whose second parent is the commit. This also holds
 *       where the merged tree equals that of the commit.
 * </ul>
 *
 * A commit that a prune has dropped cannot be merged: the common ancestors are not known any more, and with an
 * older merge base, changes that one side had reverted would come back.
 */
public final class BranchMerge implements CommitAttempt {

    private final Repository repository;
    private final Branch into;
    private final CommitObject from;
    private final Tree theirs;
    private final CommitKeys keys;
    private final Function<Conflict, MergeChoice> decide;

    /** The last search for merge bases, which may read all commits since the branches forked. */
    private volatile @Nullable BaseSearch lastSearch;

    private record BaseSearch(CommitObject ours, HistoryCuts cuts, List<CommitObject> bases) {}

    /**
     * Reads the tree of the commit.
     *
     * @param keys the keys that may compare secrets
     * @param decide called for each conflict, and again if there is a newer head
     * @throws io.revtree.SchemaMismatchException if the program's schema contradicts that of the commit
     */
    public BranchMerge(
            Repository repository,
            Branch into,
            CommitObject from,
            CommitKeys keys,
            Function<Conflict, MergeChoice> decide) {
        this.repository = repository;
        this.into = into;
        this.from = from;
        this.keys = keys;
        this.decide = decide;
        if (!repository
                .conversions()
                .rewrites(from.schema(), into.head().commit().schema())) {
            repository.programSchema().checkReadable(from.schema());
        }
        this.theirs = repository.tree(from);
    }

    /**
     * {@inheritDoc}
     *
     * @throws io.revtree.MergeConflictException if conflicts are left, with all of them
     * @throws NoCommonAncestorException if the two have no common ancestor
     */
    @Override
    public BranchUpdate onto(BranchHead head) {
        Commits commits = repository.commits();
        HistoryCuts cuts = commits.reloadCuts(); // not older than the head
        return PruneRetry.read("history", cuts, commits::reloadCuts, now -> next(head, now));
    }

    private BranchUpdate next(BranchHead head, HistoryCuts cuts) {
        Commits commits = repository.commits().by(cuts).with(into.unpublished());
        CommitObject ours = head.commit();
        if (commits.isFirstParentAncestor(from, ours)) {
            return new BranchUpdate.Change(head.tree());
        }
        if (commits.isFirstParentAncestor(ours, from)) {
            return new BranchUpdate.FastForward(theirs, from);
        }
        checkCommonHistory(commits, cuts, ours);
        List<CommitObject> bases = bases(commits, cuts, ours);
        if (bases.isEmpty()) {
            throw new NoCommonAncestorException("commit " + from.id() + " and branch '" + into.name()
                    + "' have no commit in common that is still kept, so it is not known what each of them changed;"
                    + " restore the wanted parts of one to the other");
        }
        if (bases.get(0).id().equals(from.id())) {
            return new BranchUpdate.Change(head.tree());
        }
        BlobId schema = repository
                .schemaMerge()
                .of(bases.stream().map(CommitObject::schema).toList(), ours.schema(), from.schema());
        Conversions conversions = repository.conversions();
        Tree ourTree = conversions.typed(
                head.tree(),
                ours.schema(),
                repository.context(schema),
                schema,
                into.head().tree());
        List<Side> baseSides = bases.stream()
                .map(base -> new Side(repository.ancestor(base, ourTree), base.schema()))
                .toList();
        ForwardMerge merge = new ForwardMerge(
                repository, schema, repository.merger(schema, keys, into.head().commit(), from));
        return new BranchUpdate.Merge(
                merge.of(
                                baseSides,
                                new Side(ourTree, ours.schema()),
                                new Side(
                                        conversions.typed(theirs, from.schema(), ourTree.context(), schema, theirs),
                                        from.schema()),
                                decide)
                        .orThrow()
                        .hash(),
                from,
                schema,
                false);
    }

    /** Returns the merge bases. Without the last search, an old branch would never catch up with a busy one. */
    private List<CommitObject> bases(Commits commits, HistoryCuts cuts, CommitObject ours) {
        BaseSearch last = lastSearch;
        List<CommitObject> bases = last != null && last.cuts().equals(cuts) && addsNoBase(commits, last.ours(), ours)
                ? last.bases()
                : new MergeBases(commits).of(ours, from);
        lastSearch = new BaseSearch(ours, cuts, bases);
        return bases;
    }

    /** Returns whether a head follows an earlier one by commits that are not merges, and not ancestors of the merged commit. */
    private boolean addsNoBase(Commits commits, CommitObject earlier, CommitObject head) {
        return commits.firstParents(head)
                .dropWhile(commit -> commit.sequence() > earlier.sequence()
                        && commits.cuts().parents(commit).size() == 1
                        && Commits.NEWEST_FIRST.compare(commit, from) < 0)
                .limit(1)
                .anyMatch(commit -> commit.id().equals(earlier.id()));
    }

    /**
     * Checks that the common ancestors are known. They are not if only one of the two commits descends from a commit
     * that was brought back after a prune had dropped it.
     *
     * @throws PrunedRevisionException if the common ancestors are not known
     */
    private void checkCommonHistory(Commits commits, HistoryCuts cuts, CommitObject ours) {
        for (HistoryCuts.Cut cut : cuts.broughtBack()) {
            CommitObject back = commits.find(cut.commit());
            if (back != null && commits.descendsFrom(ours, back) != commits.descendsFrom(from, back)) {
                throw new PrunedRevisionException(
                        "commit " + from.id() + " cannot be merged into branch '" + into.name()
                                + "': commit " + back.id()
                                + ", which only one of them descends from, was brought back after a prune, so their"
                                + " common ancestors are not known; restore the wanted parts of one to the other");
            }
        }
    }
}

package io.revtree.commit;

import io.revtree.history.CommitInfo;
import io.revtree.history.CommitObject;
import io.revtree.history.SkipChain;
import io.revtree.object.ObjectBatch;
import io.revtree.refs.HeadRef;
import io.revtree.repository.Repository;
import io.revtree.store.BlobId;
import io.revtree.store.StoreUnavailableException;
import io.revtree.thread.Retries;
import io.revtree.tree.Tree;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** Builds drafts: the tree, the objects and the commit that a {@link CommitAttempt} makes of a head. Thread-safe. */
final class Drafter {

    /** Maximum number of attempts when the store does not answer. A commit does not wait for an outage to end. */
    static final int UNAVAILABLE_MAX = 6;

    private final Repository repository;
    private final Supplier<BranchHead> landed;

    /** @param landed returns the newest head that is known to be in the store */
    Drafter(Repository repository, Supplier<BranchHead> landed) {
        this.landed = landed;
        this.repository = repository;
    }

    /**
     * Builds the draft of a commit on a head. If the attempt refuses the head, the draft says so: a refusal is only
     * final once the drafts below it have landed, so it is queued like a commit.
     *
     * @throws StoreUnavailableException if the store did not answer in several tries
     */
    Draft draft(BranchHead base, PendingCommit pending) {
        Retries retries = new Retries(UNAVAILABLE_MAX);
        StoreUnavailableException unavailable = null;
        while (retries.next()) {
            try {
                return draft(base, pending.info, pending.attempt.onto(base));
            } catch (StoreUnavailableException e) {
                unavailable = e;
            } catch (RuntimeException refusal) { // functions of the user throw what they like
                return Draft.refused(base, refusal);
            }
        }
        throw Objects.requireNonNull(unavailable);
    }

    private Draft draft(BranchHead base, CommitInfo info, BranchUpdate update) {
        if (update instanceof BranchUpdate.FastForward forward) {
            return fastForward(base, forward);
        }
        // Settle the bytes and hashes of the tree. If its id is that of the base, there is nothing to commit.
        CommitObject merged = update instanceof BranchUpdate.Merge merge ? merge.merged() : null;
        Tree tree = update.tree().seal();
        CommitObject parent = base.commit();
        BlobId upgraded = update instanceof BranchUpdate.Upgrade
                ? repository.schemas().upgraded(parent.schema())
                : parent.schema();
        if (merged == null && tree.id().equals(base.tree().id()) && upgraded.equals(parent.schema())) {
            return Draft.unchanged(base);
        }
        // Collect the schema if it is a new one, and the objects that the base does not have.
        ObjectBatch batch = repository.newBatch();
        BlobId schema = update instanceof BranchUpdate.Merge merge
                ? Objects.requireNonNullElseGet(
                        merge.schema(),
                        () -> repository.schemas().next(merge.merged().schema()))
                : repository.schemas().next(upgraded);
        if (!schema.equals(parent.schema())) {
            repository.schemas().collect(schema, batch);
            tree = tree.in(repository.context(schema), landed.get().tree());
        }
        boolean isSameContext = base.tree().context() == tree.context();
        tree.collectNew(isSameContext ? base.tree() : landed.get().tree().in(tree.context()), batch);
        // Write the commit object. It is strictly newer than a second parent, so that times order all ancestors.
        long time = Math.max(repository.now(), parent.time());
        SkipChain skipTarget = base.skipChain().targetOfChild(repository.commits());
        CommitObject commit = CommitObject.write(
                tree.id(),
                schema,
                merged == null ? List.of(parent.id()) : List.of(parent.id(), merged.id()),
                parent.sequence() + 1,
                merged == null ? time : Math.max(time, merged.time() + 1),
                info,
                skipTarget.pointer(),
                batch);
        // This is the head that the branch gets when the draft lands.
        HeadRef head = base.ref().at(commit);
        return new Draft(
                base, new BranchHead(head.value(), head, commit, tree, skipTarget.nearer(commit)), batch, false, null);
    }

    private Draft fastForward(BranchHead base, BranchUpdate.FastForward forward) {
        CommitObject to = forward.to();
        if (to.id().equals(base.commit().id())) {
            return Draft.unchanged(base);
        }
        HeadRef head = base.ref().at(to);
        BranchHead next = new BranchHead(head.value(), head, to, forward.tree(), SkipChain.of(to));
        return new Draft(base, next, new ObjectBatch(), true, null);
    }
}

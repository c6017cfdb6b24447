package io.revtree.internal.commit.write;

import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.CommitOutcome;
import io.revtree.ConfigPath;
import io.revtree.ConfigPreview;
import io.revtree.PreparedCommit;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.check.hooks.Worktree;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.BranchUpdate;
import io.revtree.internal.commit.branch.CommitAttempt;
import io.revtree.internal.commit.branch.Draft;
import io.revtree.internal.commit.branch.HookedAttempt;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.RestoreEdit;
import io.revtree.internal.commit.repository.SchemaWarnings;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Writer of commits that are made anew on each head, so that they never conflict with other writers. Thread-safe.
 *
 * @param repository the open tree
 * @param branch the branch to commit to
 * @param keys the private keys that the commits may use
 * @param infos returns the transaction, author, message and expected change of a new commit, given its default message
 */
public record BranchWriter(Repository repository, Branch branch, CommitKeys keys, Function<String, CommitInfo> infos) {

    /** Commits an edit. In a before hook of the branch, the edit joins the commit that the hook was called for. */
    public void edit(Supplier<String> message, UnaryOperator<Tree> edit) {
        checkWritable();
        Worktree joined = branch.hooks().currentWorktree();
        if (joined == null) {
            checkMayCommit();
            CommitInfo info = infos.apply(message.get());
            CommitAttempt attempt = editing(info, edit);
            branch.sealAhead(info, attempt);
            Draft _ = HookedAttempt.commit(branch, info, attempt, null);
        } else {
            joined.editByHook(edit);
        }
    }

    /**
     * Replaces the own fields of a node by a function's result. The function gets those of the head that the commit is
     * made on.
     *
     * @return the new fields
     */
    public Message compute(String message, ConfigPath path, UnaryOperator<Message> function, boolean strict) {
        AtomicReference<Message> written = new AtomicReference<>();
        Draft _ = branch.hooks()
                .callingFunctions(() -> change(message, tree -> {
                    Message own = tree.read(path, 0);
                    Message changed = branch.hooks().call(path.toString(), () -> function.apply(own));
                    written.set(changed);
                    return tree.update(path, changed, strict);
                }));
        return Objects.requireNonNull(written.get());
    }

    /** Restores a node or a container to an earlier revision, and returns the head after that. */
    public Commit restore(ConfigPath path, String revision) {
        repository.checkOpen();
        CommitObject from = repository.find(revision);
        BranchHead head = branch.refreshForWrite();
        return repository.reading(from, () -> {
            UnaryOperator<Tree> edit = RestoreEdit.of(
                    repository, path, from, head.commit(), head.tree().context());
            checkMayCommit();
            CommitInfo info = infos.apply("restore " + path + " from " + revision);
            repository.noteSource(info.sealing(), from);
            CommitAttempt attempt = newest -> new BranchUpdate.Change(repository
                    .merger(newest.commit().schema(), keys, branch.head().commit(), from)
                    .carried(newest.tree(), edit.apply(newest.tree())));
            return HookedAttempt.commit(branch, info, attempt, null).outcome().commit();
        });
    }

    /**
     * Prepares to replace the stored schema by a newer one.
     *
     * @param landed runs after the commit
     */
    public PreparedCommit schemaUpgrade(TreeSchema newer, String message, Runnable landed) {
        Supplier<CommitInfo> choosingKey = () -> {
            CommitInfo info = infos.apply(message).in(CommitObject.upgradeTransaction());
            info.sealing().chooseKey();
            return info;
        };
        CommitAttempt upgrade = head -> new BranchUpdate.Upgrade(head.tree(), newer);
        return new PreparedCommit() {
            @Override
            public ConfigPreview preview() {
                checkMayCommit();
                BranchHead head = branch.refresh();
                return HookedAttempt.preview(branch, choosingKey.get(), head, upgrade.onto(head), null);
            }

            @Override
            public CommitOutcome submit() {
                checkMayCommit();
                CommitInfo info = choosingKey.get();
                branch.sealUpgradeAhead(info, upgrade);
                CommitOutcome outcome =
                        HookedAttempt.commit(branch, info, upgrade, null).outcome();
                landed.run();
                if (outcome.kind() != CommitOutcome.Kind.UNCHANGED) {
                    SchemaWarnings.ofWeakening(repository, outcome);
                }
                return outcome;
            }
        };
    }

    private Draft change(String message, UnaryOperator<Tree> edit) {
        checkMayCommit();
        CommitInfo info = infos.apply(message);
        return HookedAttempt.commit(branch, info, editing(info, edit), null);
    }

    private CommitAttempt editing(CommitInfo info, UnaryOperator<Tree> edit) {
        return head -> new BranchUpdate.Change(
                head.tree().edited(repository.sealer(head.commit().schema(), info.sealing()), edit));
    }

    Draft commit(String message, CommitAttempt attempt) {
        checkMayCommit();
        return HookedAttempt.commit(branch, infos.apply(message), attempt, null);
    }

    /** Returns this writer for commits that change only the schema and the sealing of values, and so make no target due. */
    BranchWriter upgrading() {
        return new BranchWriter(
                repository, branch, keys, message -> infos.apply(message).in(CommitObject.upgradeTransaction()));
    }

    /** Returns this writer for commits that roll another one back. */
    BranchWriter takingBack() {
        return new BranchWriter(repository, branch, keys, message -> {
            CommitInfo info = infos.apply(message);
            info.sealing().admitRetiredKeys();
            return info;
        });
    }

    /** Returns this writer for commits that take values from some stored ones. */
    BranchWriter takingFrom(List<BlobId> origins) {
        return new BranchWriter(repository, branch, keys, message -> {
            CommitInfo info = infos.apply(message);
            origins.forEach(info.sealing()::noteOrigin);
            return info;
        });
    }

    /** Throws if the root is closed, or if this thread runs code of the user that a commit waits for. */
    public void checkMayCommit() {
        checkWritable();
        branch.hooks().refuseInBeforeHook();
    }

    private void checkWritable() {
        repository.checkOpen();
        repository.checks().refuseInCheck();
    }
}

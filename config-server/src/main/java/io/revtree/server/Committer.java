package io.revtree.server;

import io.revtree.Commit;
import io.revtree.ConfigBranch;
import io.revtree.ConfigException;
import io.revtree.ConfigPreview;
import io.revtree.ConfigTransaction;
import io.revtree.Conflict;
import io.revtree.MergeConflictException;
import io.revtree.store.StoreException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the commits of requests, with the caller as their author. The parameter {@code dry_run} turns each into a
 * preview. Thread-safe.
 */
final class Committer {

    private static final Logger LOG = LoggerFactory.getLogger(Committer.class);

    /** Tries before the conflict of the last one is the answer. */
    private static final int TRIES_MAX = 40;

    private static final int TURN_SECONDS_MAX = 10;

    private final ServedTree tree;

    /** Held by the one request that tries again after a conflict. */
    private final ReentrantLock turn = new ReentrantLock(true);

    Committer(ServedTree tree) {
        this.tree = tree;
    }

    /**
     * Edits the newest state. If others change the same place meanwhile, the edits are made again on the state after
     * that.
     *
     * @param edits called for each try; throws if a condition does not hold any more
     */
    CommitOutcome edit(Call call, Consumer<ConfigTransaction> edits) {
        ConfigBranch branch = tree.branch(call);
        boolean isDryRun = isDryRun(call);
        boolean hasTurn = false;
        try {
            for (int tries = 1; ; tries++) {
                var unused = tries == 1 ? tree.newest(call) : branch.refresh();
                try (ConfigTransaction transaction = branch.begin()) {
                    edits.accept(transaction);
                    return end(transaction, isDryRun);
                } catch (MergeConflictException e) {
                    hasTurn = hasTurn || takeTurn();
                    if (!hasTurn || tries >= TRIES_MAX) {
                        throw e;
                    }
                }
            }
        } finally {
            if (hasTurn) {
                turn.unlock();
            }
        }
    }

    /** Waits until no other request tries again, so that many writers of one place do not keep each other from it. */
    private boolean takeTurn() {
        try {
            return turn.tryLock(TURN_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Edits an earlier state, and merges the edits with everything since.
     *
     * @param base the commit that the client had read
     * @throws MergeConflictException if others changed the same place since, and the call does not decide that
     */
    CommitOutcome editSince(Call call, String base, Consumer<ConfigTransaction> edits) {
        ConfigBranch branch = tree.branch(call);
        ConflictParameters choices = ConflictParameters.of(call);
        boolean isDryRun = isDryRun(call);
        try (ConfigTransaction transaction = branch.begin(base)) {
            edits.accept(transaction);
            List<Conflict> undecided = choices.rebase(transaction, branch);
            if (undecided.isEmpty()) {
                return end(transaction, isDryRun);
            }
            if (isDryRun) {
                return previewed(new ConfigPreview(transaction.preview().changes(), undecided));
            }
            throw new MergeConflictException(undecided);
        }
    }

    private CommitOutcome end(ConfigTransaction transaction, boolean isDryRun) {
        if (isDryRun) {
            return previewed(transaction.preview());
        }
        Commit commit = transaction.commit();
        return commit.transactionId().equals(transaction.id())
                ? made(commit, commit.parents().get(0).toString())
                : new CommitOutcome(null, FirstChanges.NONE, List.of());
    }

    /** Makes a commit that does not come from edits, such as a merge. */
    CommitOutcome make(
            Call call, Function<ConfigBranch, Commit> commit, Function<ConfigBranch, ConfigPreview> preview) {
        ConfigBranch branch = tree.branch(call);
        if (isDryRun(call)) {
            return previewed(preview.apply(branch));
        }
        Commit before = tree.newest(call).commit();
        Commit made = commit.apply(branch);
        if (made.id().equals(before.id())) {
            return new CommitOutcome(null, FirstChanges.NONE, List.of());
        }
        // A fast-forward brings several commits, and the answer shows what changed by all of them.
        boolean isFastForward = made.parents().size() == 1 && !made.parents().contains(before.id());
        return made(made, (isFastForward ? before.id() : made.parents().get(0)).toString());
    }

    private static boolean isDryRun(Call call) {
        boolean isDryRun = call.parameters().flag("dry_run");
        call.parameters().refuseOthers();
        return isDryRun;
    }

    private static CommitOutcome previewed(ConfigPreview preview) {
        return new CommitOutcome(null, FirstChanges.of(preview.changes()), preview.conflicts());
    }

    private CommitOutcome made(Commit commit, String from) {
        return new CommitOutcome(commit, changes(from, commit.id().toString()), List.of());
    }

    /** Returns the changes of a landed commit; none if they are unreadable, so that it does not appear to fail. */
    private FirstChanges changes(String from, String to) {
        try {
            return FirstChanges.of(tree.root().diff(from, to));
        } catch (ConfigException | StoreException e) {
            LOG.warn("commit {} has landed, but its changes cannot be read: {}", to, e.getMessage());
            return FirstChanges.NONE;
        }
    }
}

package io.revtree;

import io.revtree.internal.check.hooks.Worktree;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.util.thread.Retries;
import io.revtree.internal.util.thread.SystemCalls;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs edits in a transaction, and again on the newest state, with backoff, while others conflict. Thread-safe. */
final class RetriedTransaction {

    private static final int TRIES_MAX = 40;

    private final Repository repository;
    private final Branch branch;
    private final CommitOptions options;

    RetriedTransaction(Repository repository, Branch branch, CommitOptions options) {
        this.repository = repository;
        this.branch = branch;
        this.options = options;
    }

    /** Runs and commits edits as {@link ConfigBranch#transact} describes. */
    <R> R run(Function<ConfigTransaction, R> edits) {
        Worktree joined = branch.hooks().currentWorktree();
        // Edits that expect a change or have a deadline need a commit of their own, which a before hook is refused.
        if (joined == null || options.needsOwnCommit()) {
            return retry(this::newest, edits);
        }
        repository.checks().refuseInCheck();
        return ConfigTransaction.within(joined, repository, branch, options.isStrict(), edits);
    }

    /** Returns edits as {@link ConfigBranch#prepare} describes. */
    PreparedCommit prepare(Consumer<ConfigTransaction> edits) {
        return prepare(this::newest, edits);
    }

    /** Returns the same for a caller that has just read the head. */
    PreparedCommit prepareRefreshed(Consumer<ConfigTransaction> edits) {
        return prepare(branch::head, edits);
    }

    private PreparedCommit prepare(Supplier<BranchHead> first, Consumer<ConfigTransaction> edits) {
        return new PreparedCommit() {
            @Override
            public ConfigPreview preview() {
                try (ConfigTransaction transaction = begin(newest()).forPreview()) {
                    edits.accept(transaction);
                    return transaction.ended() ? prepare(nothing -> {}).preview() : transaction.preview();
                }
            }

            @Override
            public CommitOutcome submit() {
                return retry(first, transaction -> {
                            edits.accept(transaction);
                            transaction.repeatOnConflict(edits, options);
                            return transaction;
                        })
                        .outcome();
            }
        };
    }

    private <R> R retry(Supplier<BranchHead> first, Function<ConfigTransaction, R> edits) {
        long began = SystemCalls.nanoTime();
        long limit = repository.settings().commitTimeout().toNanos();
        Retries retries = new Retries(TRIES_MAX);
        RuntimeException lost = null;
        while ((lost == null || SystemCalls.nanoTime() - began < limit) && retries.next()) {
            if (lost != null) {
                branch.follow(); // the head known before the pause is outdated
            }
            BranchHead base = lost == null ? first.get() : branch.head();
            ConfigTransaction transaction = begin(base);
            try (transaction) {
                R result = edits.apply(transaction);
                if (transaction.ended()) {
                    return result;
                }
                try {
                    transaction.commit();
                    return result;
                } catch (ContentionException | MergeConflictException e) {
                    if (transaction.lacksContent()) {
                        throw e;
                    }
                    lost = e;
                }
            } catch (PrunedRevisionException e) {
                if (newest() == base) {
                    throw e; // another revision than the base was pruned
                }
                lost = e;
            }
        }
        throw Objects.requireNonNull(lost);
    }

    private ConfigTransaction begin(BranchHead base) {
        repository.checkOpen();
        branch.hooks().refuseInBeforeHook();
        return new ConfigTransaction(repository, branch, ConfigTransaction.Base.of(base), ConfigPath.ROOT, options);
    }

    private BranchHead newest() {
        repository.checkOpen();
        branch.hooks().refuseInBeforeHook();
        return branch.refreshForWrite();
    }
}

package io.revtree;

import io.revtree.internal.check.hooks.Worktree;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.RunningFunction;
import io.revtree.internal.commit.branch.TransactionTurn;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.write.LostUpdateCheck;
import io.revtree.internal.commit.write.OutdatedReadWarning;
import io.revtree.internal.util.thread.Retries;
import io.revtree.internal.util.thread.SystemCalls;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs edits in a transaction, and again on the newest state while others conflict: first in a race with them, and then in a
 * {@link TransactionTurn}. Thread-safe.
 */
final class RetriedTransaction {

    private static final Logger LOG = LoggerFactory.getLogger(ConfigTransaction.class);
    private static final int TRIES_MAX = 40;
    private static final int RACES_BEFORE_TURN = 2;

    private final Repository repository;
    private final Branch branch;
    private final CommitOptions options;
    private final @Nullable OutdatedReadWarning warning;

    RetriedTransaction(
            Repository repository, Branch branch, CommitOptions options, @Nullable OutdatedReadWarning warning) {
        this.warning = warning;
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

    /** Returns the same for a server, which has just read the head, and whose requests state their conditions themselves. */
    PreparedCommit prepareRefreshed(Consumer<ConfigTransaction> edits) {
        return new RetriedTransaction(repository, branch, options, null).prepare(branch::head, edits);
    }

    private PreparedCommit prepare(Supplier<BranchHead> first, Consumer<ConfigTransaction> edits) {
        return new PreparedCommit() {
            @Override
            public ConfigPreview preview() {
                try (ConfigTransaction transaction = begin(ConfigPath.ROOT).forPreview()) {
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

    /** Begins a transaction on the newest state in the store, with paths that are relative to a node. */
    ConfigTransaction begin(ConfigPath place) {
        return begin(newest(), place);
    }

    private <R> R retry(Supplier<BranchHead> first, Function<ConfigTransaction, R> edits) {
        long began = SystemCalls.nanoTime();
        long limit = repository.settings().commitTimeout().toNanos();
        Try<R> last = null;
        int races = 0;
        long functionNanos = 0;
        for (int tries = 0; tries < TRIES_MAX && (last == null || SystemCalls.nanoTime() - began < limit); tries++) {
            try (TransactionTurn turn =
                    last == null || races < RACES_BEFORE_TURN ? null : branch.awaitTurn(last.id, functionNanos)) {
                if (last != null && turn == null) {
                    Retries.pause(tries);
                    branch.follow(); // the head known before the pause is outdated
                }
                last = new Try<>(last == null ? first.get() : branch.head(), edits);
                if (last.lost == null) {
                    return last.result;
                }
                // A function may wait for another writer, and so outlast any turn. Only races show how long it takes.
                if (turn == null) {
                    races++;
                    functionNanos = Math.max(functionNanos, last.functionNanos);
                } else if (turn.isOver()) {
                    races = 0;
                }
            }
        }
        throw Objects.requireNonNull(Objects.requireNonNull(last).lost);
    }

    /** One run of the function, with its commit. */
    private final class Try<R> {

        final TransactionId id;

        @SuppressWarnings("NullAway.Init") // set unless the try is lost
        R result;

        /** The reason for another try; null if there is a result. */
        @Nullable
        ConfigException lost;

        long functionNanos;

        Try(BranchHead base, Function<ConfigTransaction, R> edits) {
            ConfigTransaction transaction = begin(base, ConfigPath.ROOT);
            id = transaction.id();
            try (transaction) {
                call(edits, transaction);
                if (!transaction.ended()) {
                    transaction.commit();
                } else if (transaction.hasDroppedEdits()) {
                    reportDroppedEdits();
                }
            } catch (PrunedRevisionException e) {
                if (newest() == base) {
                    throw e; // another revision than the base was pruned
                }
                lost = e;
            } catch (ConfigException e) {
                if (!transaction.hasLost(e)) {
                    throw e;
                }
                lost = e;
            }
        }

        private void call(Function<ConfigTransaction, R> edits, ConfigTransaction transaction) {
            long began = SystemCalls.nanoTime();
            try (RunningFunction function = RunningFunction.begin(branch, transaction.worktree())) {
                result = edits.apply(transaction.ofFunction(new LostUpdateCheck(function, warning)));
            } finally {
                functionNanos = SystemCalls.nanoTime() - began;
            }
        }
    }

    /** Programs of earlier releases may close a transaction to cancel it, so only a serializable one is refused. */
    private void reportDroppedEdits() {
        String problem =
                "the function has closed its transaction, so its edits are not committed; remove the try (tx), or call cancel() if"
                        + " that is meant";
        if (options.isSerializable()) {
            throw new ClosedTransactionException(problem);
        }
        LOG.warn(problem);
    }

    private ConfigTransaction begin(BranchHead base, ConfigPath place) {
        repository.checkOpen();
        branch.hooks().refuseInBeforeHook();
        return new ConfigTransaction(repository, branch, ConfigTransaction.Base.of(base), place, options);
    }

    private BranchHead newest() {
        repository.checkOpen();
        branch.hooks().refuseInBeforeHook();
        return branch.refreshForWrite();
    }
}

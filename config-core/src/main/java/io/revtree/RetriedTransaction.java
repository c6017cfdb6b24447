package io.revtree;

import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.TransactionTurn;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.diff.ReadSet.Isolation;
import io.revtree.internal.util.thread.Retries;
import io.revtree.internal.util.thread.SystemCalls;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs edits in a transaction, and again on the newest state while others conflict: first in a race with them, and then in a
 * {@link TransactionTurn}. Thread-safe.
 */
final class RetriedTransaction {

    private static final int TRIES_MAX = 40;
    private static final int RACES_BEFORE_TURN = 2;

    private final Repository repository;
    private final Branch branch;
    private final CommitOptions options;
    private final boolean isSerializable;

    /** @param isSerializable whether transactions depend on their reads even if the options do not ask for it */
    RetriedTransaction(Repository repository, Branch branch, CommitOptions options, boolean isSerializable) {
        this.repository = repository;
        this.branch = branch;
        this.options = options;
        this.isSerializable = isSerializable;
    }

    /** Runs and commits edits as {@link ConfigBranch#commit} describes. */
    <R> CommitResult<R> commit(Function<ConfigTransaction, R> edits) {
        return retry(this::newest, edits);
    }

    /** Returns edits as {@link ConfigBranch#prepare} describes. */
    PreparedCommit prepare(Consumer<ConfigTransaction> edits) {
        return prepare(this::newest, edits);
    }

    /** Returns the same for a server, which has just read the head, and whose requests state their conditions themselves. */
    PreparedCommit prepareRefreshed(Consumer<ConfigTransaction> edits) {
        return new RetriedTransaction(repository, branch, options, false).prepare(branch::head, edits);
    }

    private PreparedCommit prepare(Supplier<BranchHead> first, Consumer<ConfigTransaction> edits) {
        return new PreparedCommit() {
            @Override
            public ConfigPreview preview() {
                try (ConfigTransaction transaction = beginFunction(newest()).forPreview()) {
                    return transaction
                                    .run(ConfigTransaction.returningItself(edits))
                                    .ended()
                            ? prepare(nothing -> {}).preview()
                            : transaction.preview();
                }
            }

            @Override
            public CommitOutcome submit() {
                return retry(first, transaction -> {
                            edits.accept(transaction);
                            transaction.repeatOnConflict(edits);
                            return transaction;
                        })
                        .outcome();
            }
        };
    }

    /** Begins a transaction on the newest state in the store, with paths that are relative to a node. */
    ConfigTransaction begin(ConfigPath place) {
        return begin(newest(), place, Isolation.READS);
    }

    private <R> CommitResult<R> retry(Supplier<BranchHead> first, Function<ConfigTransaction, R> edits) {
        long deadline = repository.commitDeadline();
        return repository.until(deadline, () -> retry(deadline, first, edits));
    }

    private <R> CommitResult<R> retry(long deadline, Supplier<BranchHead> first, Function<ConfigTransaction, R> edits) {
        Try<R> last = null;
        int races = 0;
        long functionNanos = 0;
        for (int tries = 0; tries < TRIES_MAX && (last == null || SystemCalls.nanoTime() - deadline < 0); tries++) {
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
        CommitResult<R> result;

        /** The reason for another try; null if there is a result. */
        @Nullable
        ConfigException lost;

        long functionNanos;

        Try(BranchHead base, Function<ConfigTransaction, R> edits) {
            ConfigTransaction transaction = beginFunction(base);
            id = transaction.id();
            try (transaction) {
                R value = call(edits, transaction);
                result = new CommitResult<>(value, transaction.ended() ? transaction.outcome() : transaction.submit());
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

        private R call(Function<ConfigTransaction, R> edits, ConfigTransaction transaction) {
            long began = SystemCalls.nanoTime();
            try {
                return transaction.run(edits);
            } finally {
                functionNanos = SystemCalls.nanoTime() - began;
            }
        }
    }

    private ConfigTransaction beginFunction(BranchHead base) {
        return begin(base, ConfigPath.ROOT, Isolation.SERIALIZABLE);
    }

    /** @param isolation holds unless the root has switched it off */
    private ConfigTransaction begin(BranchHead base, ConfigPath place, Isolation isolation) {
        checkMayBegin();
        return new ConfigTransaction(
                repository,
                branch,
                ConfigTransaction.Base.of(base),
                place,
                options,
                isSerializable ? isolation : Isolation.MERGING);
    }

    /** Throws if the root is closed, or this thread is within another commit of the branch. */
    void checkMayBegin() {
        repository.checkOpen();
        branch.hooks().refuseInBeforeHook();
        branch.hooks().functions().refuse("a transaction with its own commit");
    }

    private BranchHead newest() {
        checkMayBegin();
        return branch.refreshForWrite();
    }
}

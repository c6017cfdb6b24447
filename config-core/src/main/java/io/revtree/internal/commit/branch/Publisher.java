package io.revtree.internal.commit.branch;

import io.revtree.ContentionException;
import io.revtree.PrunedRevisionException;
import io.revtree.UnknownCommitException;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.PruneRetry;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.util.thread.Retries;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnacknowledgedWriteException;
import io.revtree.store.UnknownOutcomeException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Publishes drafts to one branch, and finds out whether they landed. Called by one thread at a time. */
final class Publisher {

    private static final int TRIES_MAX = 40;

    /** The time that an interrupt leaves a commit to find out whether it has landed. */
    private static final long AFTER_INTERRUPT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Repository repository;
    private final KvStore store;
    private final String name;
    private final String ref;
    private final HeadReader headReader;
    private final GroupCommit groupCommit;
    private final FairScheduler scheduler;
    private final List<BranchListener> listeners;
    private final CommitFollower follower;

    /** Number of batches in a row that lost the head to other writers. */
    private final AtomicInteger losses = new AtomicInteger();

    /** @param listeners the branch's listeners, which may change */
    Publisher(
            Repository repository,
            String name,
            HeadReader headReader,
            GroupCommit groupCommit,
            FairScheduler scheduler,
            List<BranchListener> listeners,
            CommitFollower follower) {
        this.follower = follower;
        this.repository = repository;
        this.store = repository.store();
        this.name = name;
        this.ref = HeadRef.PREFIX + name;
        this.headReader = headReader;
        this.groupCommit = groupCommit;
        this.scheduler = scheduler;
        this.listeners = listeners;
    }

    /**
     * Publishes a batch and completes, or requeues, every commit in it.
     *
     * @param leader the commit whose thread this is
     */
    void publish(PendingCommit leader, List<PendingCommit> batch) {
        try {
            new Batch(leader, batch).run();
        } catch (Throwable e) { // whatever breaks, no thread of the batch may wait forever
            groupCommit.failed(batch, pending -> unknown(pending, e));
        }
    }

    private UnknownCommitException unknown(PendingCommit pending, Throwable cause) {
        return new UnknownCommitException(
                pending.info.transaction(),
                "transaction " + pending.info.transaction() + " on branch '" + name
                        + "' may have been committed or not: " + cause.getMessage(),
                cause);
    }

    /** One batch of drafts, and the tries to publish it. */
    private final class Batch {

        private final PendingCommit leader;
        private final List<PendingCommit> batch;

        /** The head that the lowest draft is based on, and that the store must still have. */
        private final BranchHead base;

        /** The head after the highest draft; the same as {@link #base} when no draft moves the branch. */
        private final BranchHead target;

        private final Map<BlobId, byte[]> blobs;
        private final Retries retries = new Retries(TRIES_MAX);
        private final long startedNanos = SystemCalls.nanoTime();
        private long deadlineNanos;
        private int unavailable;
        private @Nullable RuntimeException lastFault;

        /** Set when a request went unanswered, so that the batch may have landed or may still land; null otherwise. */
        private @Nullable UnknownOutcomeException doubt;

        Batch(PendingCommit leader, List<PendingCommit> batch) {
            this.leader = leader;
            this.deadlineNanos = leader.deadlineNanos;
            this.batch = batch;
            this.base = batch.get(0).draft().base();
            this.target = batch.get(batch.size() - 1).draft().next();
            this.blobs = blobs();
        }

        private Map<BlobId, byte[]> blobs() {
            if (batch.size() == 1) {
                return batch.get(0).draft().batch().blobs();
            }
            Map<BlobId, byte[]> all = new HashMap<>();
            batch.forEach(pending -> all.putAll(pending.draft().batch().blobs()));
            return all;
        }

        void run() {
            if (target != base && scheduler.defers(base)) {
                groupCommit.deferred(batch);
                return;
            }
            if (target != base && !announce()) {
                return;
            }

            // Send the batch until it is known to have landed. If it has not, its commits are completed or requeued.
            BranchHead landed = land();
            if (landed == null) {
                return;
            }
            losses.set(0);
            // Show the new head to readers first: a reader that is notified of a commit must find it there.
            groupCommit.reached(landed);
            // Notify hooks and listeners of each commit, in order.
            for (PendingCommit pending : batch) {
                Draft draft = pending.draft();
                if (draft.moves()) {
                    follower.landed(draft);
                    draft.batch().stored();
                    pending.attempt.landed(draft.base(), draft.next());
                    listeners.forEach(listener -> listener.landed(draft.next()));
                }
            }
            // Let the committing threads return.
            scheduler.landed(batch, SystemCalls.nanoTime() - startedNanos);
            groupCommit.landed(batch);
        }

        /** Calls the announcer of a commit that has one. If that fails, this ends or requeues the commit, and returns false. */
        private boolean announce() {
            PendingCommit only = batch.get(0);
            Consumer<Draft> announcer = only.attempt.announcer();
            try {
                if (announcer != null) {
                    leader.interrupted |= Thread.interrupted();
                    announcer.accept(only.draft());
                }
                return true;
            } catch (UnknownOutcomeException e) {
                // The doubt is about the record, not about this commit.
                fail(new StoreUnavailableException(
                        "nothing was committed, because the store did not confirm the record of the commit: "
                                + e.getMessage(),
                        e));
            } catch (PrunedRevisionException e) {
                outdated();
            } catch (RuntimeException e) {
                fail(e);
            }
            return false;
        }

        /** Has the batch drafted again, because its base was pruned. */
        private void outdated() {
            try {
                lost(headReader.read(base));
            } catch (RuntimeException e) {
                fail(e);
            }
        }

        /**
         * Sends the batch until its outcome is known or the retries run out.
         *
         * @return the head now that the batch has landed; null if it has not, and its commits are completed or requeued
         */
        private @Nullable BranchHead land() {
            while (mayTry()) {
                try {
                    // A batch of refusals and empty changes writes nothing; it only needs its base to be the head.
                    if (repository.until(deadlineNanos, () -> target == base ? headReader.isAt(base) : send())) {
                        return target;
                    }
                    // Not confirmed. If the head has not moved, send the same batch again.
                    noteInterrupt();
                    BranchHead now = repository.until(deadlineNanos, () -> headReader.read(base));
                    if (!Arrays.equals(now.value(), base.value())) {
                        // The head has moved, perhaps by this batch, whose answer was lost.
                        if (doubt != null && isAmongAncestors(now)) {
                            return now;
                        }
                        lost(now);
                        return null;
                    }
                } catch (RuntimeException e) {
                    // Only an outage is worth another try.
                    lastFault = e;
                    if (!(e instanceof StoreUnavailableException) || ++unavailable == Drafter.UNAVAILABLE_MAX) {
                        break;
                    }
                    noteInterrupt();
                    if (leader.interrupted && doubt == null) { // withdraws the leader, and lets another thread try
                        groupCommit.deferred(batch);
                        return null;
                    }
                }
            }
            fail(
                    lastFault != null
                            ? lastFault
                            : new ContentionException("the store refused to move branch '" + name + "' "
                                    + retries.made() + " times in a row; nothing was committed, try again later"));
            return null;
        }

        /** Another writer was faster. Backs off, and has everything drafted again on the newest head, in a turn if need be. */
        private void lost(BranchHead now) {
            long nanos = SystemCalls.nanoTime() - startedNanos;
            int before = losses.getAndIncrement();
            Retries.pause(before);
            boolean waits = scheduler.lost(before + 1, now, nanos);
            groupCommit.lost(batch, waits || before == 0 ? now : headReader.read(now));
        }

        /** Returns whether to try again: not once the leader has waited for as long as a commit may. */
        private boolean mayTry() {
            noteInterrupt();
            boolean late = retries.made() > 0 && SystemCalls.nanoTime() - deadlineNanos >= 0;
            return !late && retries.next();
        }

        /** Holds an interrupt of the leader back. It shortens the search for an outcome only if that concerns no other thread. */
        private void noteInterrupt() {
            leader.interrupted |= Thread.interrupted();
            long soon = SystemCalls.nanoTime() + AFTER_INTERRUPT_NANOS;
            if (leader.interrupted && doubt != null && batch.size() == 1 && soon - deadlineNanos < 0) {
                deadlineNanos = soon;
            }
        }

        /** Sends the whole batch once; returns whether the store confirmed it. */
        private boolean send() {
            try {
                // Blobs that one publish cannot carry are written before it.
                Map<BlobId, byte[]> rest = ObjectBatch.writeAhead(store, store.limits(), blobs);
                return store.publish(rest, ref, base.value(), target.value());
            } catch (UnknownOutcomeException e) {
                doubt = e;
                lastFault = e;
                if (e instanceof UnacknowledgedWriteException) {
                    throw e;
                }
                return false;
            }
        }

        /** Returns whether a newer head descends from the highest commit of the batch. */
        private boolean isAmongAncestors(BranchHead now) {
            for (int i = batch.size() - 1; i >= 0; i--) {
                Draft draft = batch.get(i).draft();
                if (draft.moves() && !draft.forward()) {
                    return repository
                                    .commits()
                                    .ofTransaction(
                                            batch.get(i).info.transaction(),
                                            now.commit(),
                                            base.commit(),
                                            draft.next().commit().time())
                            != null;
                }
            }
            // Fast-forwards leave no transaction to look for.
            Commits commits = repository.commits();
            return PruneRetry.read(
                    "history",
                    commits.reloadCuts(),
                    commits::reloadCuts,
                    cuts -> commits.by(cuts).isFirstParentAncestor(target.commit(), now.commit()));
        }

        private void fail(RuntimeException e) {
            if (doubt != null) {
                groupCommit.failed(batch, pending -> unknown(pending, e));
            } else if (e instanceof StoreUnavailableException) {
                groupCommit.failed(batch, pending -> new StoreUnavailableException(String.valueOf(e.getMessage()), e));
            } else if (batch.size() > 1) {
                // One of the commits cannot be stored. Publish each alone, so that the others land.
                groupCommit.split(batch);
            } else {
                groupCommit.failed(batch, pending -> e);
            }
        }
    }
}

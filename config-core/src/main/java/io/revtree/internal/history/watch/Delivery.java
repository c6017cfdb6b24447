package io.revtree.internal.history.watch;

import io.revtree.ConfigChange;
import io.revtree.ConfigException;
import io.revtree.PrunedRevisionException;
import io.revtree.RevisionNotFoundException;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.store.BlobId;
import io.revtree.store.StoreException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Task that takes one listener from its position towards the newest state of the feed. Runs in a thread of the
 * executor.
 */
final class Delivery implements Runnable {

    /** After so many steps other listeners have their turn. */
    private static final int STEPS_MAX = 64;

    private final BranchFeed feed;
    private final ListenerPositions positions;
    private final ListenerRegistration registration;
    private final Repository repository;
    private final Commits commits;

    Delivery(BranchFeed feed, ListenerRegistration registration) {
        this.feed = feed;
        this.positions = feed.positions();
        this.registration = registration;
        this.repository = feed.repository();
        this.commits = repository.commits();
    }

    @Override
    public void run() {
        for (int i = 0; i < STEPS_MAX; i++) {
            try {
                DeliveryStep step = positions.nextStep(registration);
                if (step == null) {
                    return;
                }
                WorkMemory.run(registration.memory, () -> run(step));
            } catch (PrunedRevisionException
                    | LimitExceededException
                    | SchemaMismatchException e) { // a state replaces the changes
                positions.restart(registration);
            } catch (RevisionNotFoundException e) { // the branch was deleted, and may be created again
                feed.retryLater(registration, e);
                return;
            } catch (ConfigException e) {
                feed.reports().unreadable(feed.branch().name(), e);
                positions.restart(registration);
            } catch (RuntimeException | Error e) {
                feed.retryLater(registration, e);
                return;
            }
        }
        feed.continueLater(registration);
    }

    private void run(DeliveryStep step) {
        if (step instanceof DeliveryStep.FindStart find) {
            findStart(find.after());
        } else if (step instanceof DeliveryStep.Call call) {
            call(call.reached(), call.event());
        } else if (step instanceof DeliveryStep.Compute compute) {
            compute(compute.entry());
        } else if (step instanceof DeliveryStep.LoadOlder load) {
            loadOlder(load.end());
        } else if (step instanceof DeliveryStep.CatchUp catchUp) {
            catchUp(catchUp.to());
        }
    }

    private void findStart(BlobId id) {
        BranchHead newest = feed.branch().refresh();
        CommitObject after = findCommit(id);
        CommitObject known = positions.newest().commit();
        boolean isUsable = after != null
                && !isConverted(after, newest)
                && commits.isFirstParentAncestor(after, newest.commit())
                && (after.sequence() > known.sequence() || commits.isFirstParentAncestor(after, known));
        positions.setStart(registration, isUsable ? after : null, FeedEvent.State.of(newest));
    }

    /** Returns whether the values of a commit have other types than a listener of the newest one expects. */
    private boolean isConverted(CommitObject commit, BranchHead newest) {
        return repository.reading(
                commit,
                () -> repository
                        .conversions()
                        .rewrites(commit.schema(), newest.commit().schema()));
    }

    private @Nullable CommitObject findCommit(BlobId id) {
        try {
            return commits.find(id);
        } catch (CorruptObjectException e) { // the id belongs to an object that is not a commit
            return null;
        }
    }

    private void compute(FeedEntry entry) {
        CommitObject from = commit(entry.from());
        CommitObject to = commit(entry.to());
        List<ConfigChange> changes = changes(from, repository.tree(to));
        callIfChanged(changes, entry.event(from.commit(), to.commit(), changes), entry.to());
    }

    private void catchUp(FeedEvent.State to) {
        CommitObject from = commit(registration.position);
        if (!commits.isFirstParentAncestor(from, to.commit())) {
            positions.restart(registration);
            return;
        }
        List<ConfigChange> changes = changes(from, to.tree());
        callIfChanged(
                changes,
                new FeedEvent.Leap(from.commit(), to.commit().commit(), changes),
                FeedPosition.of(to.commit()));
    }

    private List<ConfigChange> changes(CommitObject from, Tree to) {
        return WatchedPatterns.changes(registration.pattern(), repository.tree(from), to);
    }

    private void callIfChanged(List<ConfigChange> changes, FeedEvent event, FeedPosition reached) {
        if (changes.isEmpty()) {
            positions.skipTo(registration, reached);
        } else {
            call(reached, event);
        }
    }

    private void loadOlder(FeedPosition end) {
        FeedPosition position = registration.position;
        Deque<FeedEntry> older = new ArrayDeque<>();
        CommitObject at = commit(end);
        while (at.sequence() > position.sequence() && !at.parents().isEmpty()) {
            FeedPosition parent = new FeedPosition(at.parents().get(0), at.sequence() - 1);
            older.addFirst(FeedEntry.older(parent, FeedPosition.of(at)));
            at = commit(parent);
        }
        if (at.id().equals(position.id())) {
            positions.addOlder(end, List.copyOf(older));
        } else {
            positions.restart(registration);
        }
    }

    /**
     * Returns the commit at a position.
     *
     * @throws PrunedRevisionException if the commit was pruned, and is gone
     */
    private CommitObject commit(FeedPosition position) {
        CommitObject commit = commits.find(position.id());
        if (commit == null) {
            // This throws if the commit was pruned. Otherwise the commit should be in the store.
            CommitObject _ = commits.ancestor(positions.newest().commit(), position.sequence());
            throw new CorruptObjectException("commit " + position.id() + " is missing from the store");
        }
        return commit;
    }

    private void call(FeedPosition reached, FeedEvent event) {
        Runnable call = prepared(event);
        if (!positions.startCall(registration, reached)) {
            return;
        }
        try {
            registration.call(call);
        } catch (Throwable e) { // also checked exceptions, which code in other languages can throw
            feed.reports().listenerFailed(registration.pattern(), event.upTo(), e);
        } finally {
            positions.endCall(registration);
        }
    }

    /** Returns the call for an event. A fault that neither another try nor the newest state would avoid counts as the listener's. */
    private Runnable prepared(FeedEvent event) {
        try {
            return registration.listener().prepare(event);
        } catch (StoreException | PrunedRevisionException e) {
            if (event instanceof FeedEvent.State) {
                positions.restart(registration);
            }
            throw e;
        } catch (RuntimeException | Error e) {
            return () -> {
                throw e;
            };
        }
    }
}

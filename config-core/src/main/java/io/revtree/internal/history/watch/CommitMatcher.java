package io.revtree.internal.history.watch;

import io.revtree.PrunedRevisionException;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Takes the new commits of a branch in their order and matches the changes of each against the patterns of all
 * listeners at once. Listeners whose pattern matched get a delivery; the others cost nothing. Used by the thread of the
 * {@link BranchPoller} alone.
 */
final class CommitMatcher {

    /**
     * Time for which listeners are gathered before they are called, while commits follow each other. If they were
     * called at once, they would be done before the next commit, so that each commit would wake a thread and take a
     * processor from the committers.
     */
    private static final long GATHER_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

    private final Repository repository;
    private final String branch;
    private final WatchReports reports;
    private final ListenerPositions positions;
    private final Consumer<List<ListenerRegistration>> deliveries;
    private final WatchedPatterns patterns = new WatchedPatterns();
    private final List<ListenerRegistration> gathered = new ArrayList<>();
    private long entryCount;

    /** @param deliveries runs the deliveries of listeners */
    CommitMatcher(
            Repository repository,
            String branch,
            WatchReports reports,
            ListenerPositions positions,
            Consumer<List<ListenerRegistration>> deliveries) {
        this.repository = repository;
        this.branch = branch;
        this.reports = reports;
        this.positions = positions;
        this.deliveries = deliveries;
    }

    /** Adds the patterns of new listeners and removes those of closed ones. */
    void updatePatterns() {
        for (ListenerRegistration registration : positions.takeUpdates()) {
            WatchedPattern known = registration.watchedPattern;
            if (known == null) { // a new registration
                WatchedPattern added = patterns.add(registration.pattern(), entryCount);
                added.registrations.add(registration);
                if (positions.admit(registration, added)) {
                    gathered.add(registration);
                }
            } else { // a closed one
                known.registrations.remove(registration);
                if (known.registrations.isEmpty()) {
                    patterns.remove(known);
                }
            }
        }
        runGathered();
    }

    /**
     * Takes the commits up to this head of the branch.
     *
     * @param ownHeads heads that this process committed, by the commit's id; they need not be read
     * @return whether there were any new commits
     */
    boolean advance(BranchHead head, Map<BlobId, BranchHead> ownHeads) {
        CommitObject known = positions.newest().commit();
        long count = head.commit().sequence() - known.sequence();
        if (head.commit().id().equals(known.id())) {
            return false;
        }
        try {
            if (count > ListenerPositions.BEHIND_MAX
                    && repository.commits().isFirstParentAncestor(known, head.commit())) {
                take(FeedEvent.State.of(head), false);
                return true;
            }
            CommitRange range = new CommitRange(repository, head, ownHeads);
            List<CommitObject> commits = count > 0 && count <= ListenerPositions.BEHIND_MAX ? range.after(known) : null;
            if (commits == null) {
                gathered.addAll(positions.startGeneration(FeedEvent.State.of(head)));
                return true;
            }
            long until = SystemCalls.nanoTime() + GATHER_NANOS;
            for (CommitObject commit : commits) {
                if (!range.isInMemory(commit)) {
                    runGathered(); // reading takes time, and gathered listeners need not wait for it
                }
                take(range.state(commit), true);
                if (SystemCalls.nanoTime() - until >= 0) {
                    runGathered();
                    until = SystemCalls.nanoTime() + GATHER_NANOS;
                }
            }
        } catch (PrunedRevisionException | SchemaMismatchException e) {
            // The commits in between were pruned before they could be delivered, or a migration has converted values.
            gathered.addAll(positions.startGeneration(FeedEvent.State.of(head)));
        } catch (CorruptObjectException e) {
            reports.unreadable(branch, e);
            gathered.addAll(positions.startGeneration(FeedEvent.State.of(head)));
        } finally {
            runGathered();
        }
        return true;
    }

    private void runGathered() {
        List<ListenerRegistration> due = List.copyOf(gathered);
        gathered.clear();
        deliveries.accept(due);
    }

    private void take(FeedEvent.State next, boolean single) {
        MatchedChanges matches =
                patterns.between(positions.newest().tree(), next.tree(), ListenerPositions.CHANGES_MAX);
        gathered.addAll(positions.append(next, single, entryCount++, matches));
    }
}

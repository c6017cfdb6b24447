package io.revtree.internal.workflow.reconciler.report;

import io.revtree.CommitId;
import io.revtree.ConfigException;
import io.revtree.internal.bridge.OwnTargets;
import io.revtree.internal.bridge.OwnTargets.OwnTarget;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.ReaderIndex;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.status.TargetStatus.State;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The cache of the <em>own targets</em> of commits, which are those that a commit has made due, for one reconciler. The history in the web
 * interface shows for each commit how many of them are applied. It asks for 100 commits each second, and each may have reached all targets, so
 * every path has one position in a list, and a commit has the set of its positions as bits. Thread-safe.
 */
public final class OwnTargetIndex {

    private static final int COMMITS_MAX = 1_000;
    private static final int LISTED_MAX = 10;

    /** The number of found targets after which a request leaves further commits to the next one. */
    private static final int FOUND_MAX = 200_000;

    private static final List<State> URGENCY = List.of(State.FAILED, State.DUE, State.APPLIED);

    /**
     * The key of a cached search. It has the number of running calls for earlier commits, since the end of each may record a read that adds a
     * target.
     */
    private record Searched(BlobId commit, String pattern, long earlierCalls) {}

    private static final class Entry {
        final String path;

        /** The first commit that the target needs a call for. */
        long since = Long.MAX_VALUE;

        boolean isFailing;

        Entry(String path) {
            this.path = path;
        }
    }

    private final Repository repository;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, Integer> positions = new HashMap<>();
    private final Map<Searched, BitSet> byCommit = new HashMap<>();

    /** The sequences of the commits of open calls. */
    private final List<Long> openCalls = new ArrayList<>();

    /** The records from which the states of the entries were last taken. */
    private @Nullable LedgerRecords noted;

    private int foundInRequest;

    public OwnTargetIndex(Repository repository) {
        this.repository = repository;
    }

    public synchronized boolean isFull() {
        return byCommit.size() >= COMMITS_MAX;
    }

    /**
     * Returns the targets by commit, without the commits that are not on the branch or cannot be searched now.
     *
     * @param covered returns the {@link CoveredTargets} that wait for a sequence
     */
    synchronized Map<CommitId, OwnTargets> of(
            List<CommitObject> commits,
            LedgerRecords records,
            Timeline timeline,
            VisibleTargets visible,
            LongFunction<List<String>> covered) {
        note(records);
        foundInRequest = 0;
        boolean isPartial = visible.mayLackTargets(records);
        BitSet hidden = new BitSet();
        int judged = 0;
        Map<CommitId, OwnTargets> all = new HashMap<>();
        for (CommitObject commit : commits) {
            long at = timeline.arrivalOf(commit);
            BitSet own = at < 0 ? null : search(records, timeline.head().commit(), at);
            if (own == null) {
                continue;
            }
            for (; isPartial && judged < entries.size(); judged++) {
                hidden.set(judged, !visible.has(entries.get(judged).path));
            }
            Set<String> lacking = Set.copyOf(covered.apply(at));
            Predicate<Entry> waits = entry -> entry.since <= at || (!lacking.isEmpty() && lacking.contains(entry.path));
            all.put(new CommitId(commit.id()), count(own, hidden, waits, isPartial, commits.size() == 1));
        }
        return all;
    }

    /** Counts the targets of one commit. A hidden one counts only while it waits. With {@code lists}, the most urgent ones are named. */
    private OwnTargets count(BitSet own, BitSet hidden, Predicate<Entry> waits, boolean isPartial, boolean lists) {
        int targets = 0;
        int waiting = 0;
        int failing = 0;
        NavigableSet<OwnTarget> first =
                new TreeSet<>(Comparator.comparingInt((OwnTarget each) -> URGENCY.indexOf(each.state()))
                        .thenComparing(OwnTarget::path));
        for (int i = own.nextSetBit(0); i >= 0; i = own.nextSetBit(i + 1)) {
            Entry entry = entries.get(i);
            State state = !waits.test(entry) ? State.APPLIED : entry.isFailing ? State.FAILED : State.DUE;
            targets += state != State.APPLIED || !hidden.get(i) ? 1 : 0;
            waiting += state != State.APPLIED ? 1 : 0;
            failing += state == State.FAILED ? 1 : 0;
            if (lists && !hidden.get(i) && first.add(new OwnTarget(entry.path, state)) && first.size() > LISTED_MAX) {
                first.pollLast();
            }
        }
        return new OwnTargets(isPartial, targets, waiting, failing, List.copyOf(first));
    }

    /** Takes the states of the entries from the records, unless they are the same as in the last request. */
    private void note(LedgerRecords records) {
        if (records == noted) {
            return;
        }
        noted = null; // the scan can fail
        openCalls.clear();
        entries.forEach(entry -> entry.since = Long.MAX_VALUE);
        records.targets().all().filter(row -> !row.isDrifted()).forEach(row -> {
            Entry entry = entries.get(position(row.path()));
            entry.since = row.since();
            entry.isFailing = row.hasError();
            if (row.call() instanceof CallState.Running open && !open.commit().isEmpty()) {
                CommitObject called = repository.commits().find(RecordIds.id(open.commit()));
                openCalls.add(called == null ? 0 : called.sequence());
            }
        });
        noted = records;
    }

    private int position(String path) {
        return positions.computeIfAbsent(path, absent -> {
            entries.add(new Entry(path));
            return entries.size() - 1;
        });
    }

    private @Nullable BitSet search(LedgerRecords records, CommitObject head, long at) {
        try {
            CommitObject commit = repository.commits().ancestor(head, at);
            Searched key = new Searched(
                    commit.id(),
                    records.settings().pattern(),
                    openCalls.stream().filter(call -> call < at).count());
            if (!byCommit.containsKey(key) && foundInRequest < FOUND_MAX) {
                BitSet own = new BitSet();
                ReachedTargets.of(repository, commit)
                        .find(records, ReaderIndex.Filter.at(at))
                        .forEach(path -> own.set(position(path)));
                foundInRequest += own.cardinality();
                byCommit.put(key, own);
            }
            return byCommit.get(key);
        } catch (ConfigException e) {
            return null; // pruned, damaged, or too large for the request
        }
    }
}

package io.revtree.internal.upkeep.gc;

import io.revtree.Maintenance.PruneProgress;
import io.revtree.Retention;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.CommitReadAhead;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.RefSnapshot;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Walk over history that selects the commits that a retention policy keeps, and finds where history must be cut. For
 * one use by one thread.
 *
 * <p>Each commit is visited once, newest first, so after all of its descendants. Until then these pass on to it:
 *
 * <ul>
 *   <li>what the rules of the branches above still demand of it;
 *   <li>the kept commits that look for their nearest kept ancestor, if no commit in between is kept;
 *   <li>the lowest kept commits that lead here, that is, those that do not descend from another one of them. If there
 *       are two, parallel lines meet here, and the commit is kept, because it may be a merge base of two kept
 *       commits. If there is only one, all other kept commits that lead here descend from it, and it is the better
 *       merge base. So any two kept commits have the same merge bases as before.
 * </ul>
 *
 * <p>Time grows with the number of commits, without those that earlier cuts hide. Memory grows with the number of
 * lines that run in parallel, and with the number of cuts.
 */
final class RetentionWalk {

    private static final int PAIRS_MAX = 100_000;
    private static final int REPORT_EVERY = 1_000;

    private final Commits history;
    private final CommitReadAhead readAhead;
    private final HistoryCuts oldCuts;
    private final Retention retention;

    private final NavigableMap<CommitObject, Inherited> waiting = new TreeMap<>(Commits.NEWEST_FIRST);
    private final Map<BlobId, CutCandidate> candidates = new HashMap<>();
    private final Map<Pair, Boolean> descents = new HashMap<>();
    private final List<HistoryCuts.Cut> graceCuts = new ArrayList<>();
    private final Set<BlobId> droppedParents = new LinkedHashSet<>();
    private HistoryCuts cuts = HistoryCuts.NONE;
    private long kept;
    private long dropped;
    private @Nullable CommitObject newestDropped;
    private @Nullable CommitObject oldestDropped;

    RetentionWalk(Commits commits, HistoryCuts oldCuts, Retention retention) {
        this.history = commits.by(oldCuts);
        this.readAhead = new CommitReadAhead(history);
        this.oldCuts = oldCuts;
        this.retention = retention;
    }

    /** State that a commit not yet visited has inherited from its descendants. */
    private static final class Inherited {

        /** True if the commit is kept whatever the rules say. */
        private boolean mustKeep;

        /** True if the commit is reachable from a valid ref, and not only from a pending one. */
        private boolean isReachable;

        /** True if the commit is reachable from one that was dropped earlier and is in its grace period. */
        private boolean inGrace;

        /** Number of commits kept along first parents, starting with this one; 0 for none. */
        private long commitsLeft;

        /** Time since which commits are kept, along all parents. */
        private long since = Long.MAX_VALUE;

        /** The same along first parents, where the newest commit before that time is kept too. */
        private long lineSince = Long.MAX_VALUE;

        /** The lowest kept commits that lead here. */
        private final NavigableSet<CommitObject> lowest = new TreeSet<>(Commits.NEWEST_FIRST);

        /** Kept commits that have this one as a parent, or in place of one. */
        private final Set<BlobId> keptChildren = new HashSet<>();

        /** Kept commits that look for a kept ancestor here, along first parents. */
        private final Set<BlobId> seekingOnLine = new HashSet<>();

        private final Set<BlobId> seekingElsewhere = new HashSet<>();
    }

    /** Two commits of which the newer one may descend from the older one. */
    private record Pair(BlobId newer, BlobId older) {}

    /** Kept commit with parents that were not visited yet. It becomes a cut if one of them is dropped. */
    private static final class CutCandidate {

        private final long sequence;
        private final Set<BlobId> others = new LinkedHashSet<>();
        private @Nullable BlobId line;
        private boolean cut;
        private boolean broughtBack;
        private int parentsLeft;

        CutCandidate(long sequence, HistoryCuts.@Nullable Cut oldCut, int parentsLeft) {
            this.sequence = sequence;
            this.cut = oldCut != null;
            this.broughtBack = oldCut != null && oldCut.broughtBack();
            this.parentsLeft = parentsLeft;
        }
    }

    /**
     * Selects among all commits that the refs lead to.
     *
     * @param progress is called every {@value #REPORT_EVERY} commits and at the end
     */
    RetentionWalk of(RefSnapshot roots, Consumer<PruneProgress> progress) {
        begin(roots);
        for (long visited = 1; !waiting.isEmpty(); visited++) {
            Map.Entry<CommitObject, Inherited> next = waiting.pollFirstEntry();
            visit(next.getKey(), next.getValue());
            if (visited % REPORT_EVERY == 0) {
                progress.accept(new PruneProgress(kept, dropped));
            }
        }
        progress.accept(new PruneProgress(kept, dropped));
        List<HistoryCuts.Cut> all = new ArrayList<>(graceCuts);
        candidates.forEach((commit, cut) -> {
            cut.others.remove(cut.line);
            all.add(new HistoryCuts.Cut(commit, cut.sequence, cut.line, List.copyOf(cut.others), cut.broughtBack));
        });
        Set<BlobId> decided = new HashSet<>();
        all.forEach(cut -> decided.add(cut.commit()));
        oldCuts.all().stream()
                .filter(cut -> !decided.contains(cut.commit()) && isSide(cut.commit()))
                .forEach(all::add);
        cuts = new HistoryCuts(all);
        return this;
    }

    /**
     * Returns whether a commit of a side branch has this id. A prune of release 0.2 cuts side branches too, and its
     * cuts have to stay for as long as their commits do, because the parents may be gone.
     */
    private boolean isSide(BlobId id) {
        try {
            return history.read(id).isSide();
        } catch (CorruptObjectException e) {
            return false;
        }
    }

    /** Returns the cuts that the selection needs. */
    HistoryCuts cuts() {
        return cuts;
    }

    /** Returns the dropped commits that are parents of kept ones, and could be read until now. */
    List<BlobId> droppedParents() {
        return List.copyOf(droppedParents);
    }

    long kept() {
        return kept;
    }

    long dropped() {
        return dropped;
    }

    @Nullable
    CommitObject newestDropped() {
        return newestDropped;
    }

    @Nullable
    CommitObject oldestDropped() {
        return oldestDropped;
    }

    private void begin(RefSnapshot roots) {
        Map<BlobId, CommitObject> found = history.findById(roots.all());
        Function<BlobId, Inherited> ofRoot = id -> inherited(found.computeIfAbsent(id, history::read));
        for (Map.Entry<String, HeadRef> head : roots.heads().entrySet()) {
            Retention.Rule rule = retention.rule(head.getKey().substring(HeadRef.PREFIX.length()));
            Inherited inherited = ofRoot.apply(head.getValue().commit());
            inherited.mustKeep = true;
            inherited.isReachable = true;
            inherited.commitsLeft = Math.max(inherited.commitsLeft, rule.commits());
            if (rule.since() != null) {
                long since = CommitObject.micros(rule.since());
                inherited.since = Math.min(inherited.since, since);
                inherited.lineSince = Math.min(inherited.lineSince, since);
            }
        }
        for (BlobId named : roots.named()) {
            Inherited inherited = ofRoot.apply(named);
            inherited.mustKeep = true;
            inherited.isReachable = true;
        }
        keepHeld(roots, id -> found.computeIfAbsent(id, history::read));
        for (BlobId pending : roots.pending()) {
            if (isWhole(pending) && !history.read(pending).isSide()) {
                inherited(history.read(pending)).mustKeep = true;
            }
        }
        for (BlobId dropped : roots.dropped()) {
            ofRoot.apply(dropped).inGrace = true;
        }
    }

    /** Keeps the commits between each head and the commits below it from which side tags hold history. */
    private void keepHeld(RefSnapshot roots, Function<BlobId, CommitObject> commits) {
        Set<BlobId> heads = roots.deletedHeads();
        roots.heads().values().forEach(head -> heads.add(head.commit()));
        for (BlobId held : roots.heldSince()) {
            CommitObject first = commits.apply(held);
            for (BlobId id : heads) {
                CommitObject head = commits.apply(id);
                if (history.isFirstParentAncestor(first, head)) {
                    Inherited inherited = inherited(head);
                    inherited.commitsLeft = Math.max(inherited.commitsLeft, head.sequence() - first.sequence() + 1);
                }
            }
        }
    }

    /**
     * Returns whether the whole history of a pending commit can be read. If not, no ref ever names it: see
     * {@link RefSnapshot#pending}.
     */
    private boolean isWhole(BlobId pending) {
        Commits uncached = history.uncached();
        try {
            uncached.all(List.of(uncached.read(pending))).forEach(commit -> {});
            return true;
        } catch (CorruptObjectException e) {
            return false;
        }
    }

    private Inherited inherited(CommitObject commit) {
        readAhead.expect(commit);
        return waiting.computeIfAbsent(commit, absent -> new Inherited());
    }

    private void visit(CommitObject commit, Inherited inherited) {
        boolean inTime = commit.time() >= inherited.since || inherited.lineSince != Long.MAX_VALUE;
        boolean keep = inherited.mustKeep || inherited.commitsLeft > 0 || inTime || hasSeveralLowest(inherited.lowest);
        if (keep) {
            keep(commit, inherited);
        } else {
            drop(commit, inherited);
        }
    }

    private void keep(CommitObject commit, Inherited inherited) {
        kept++;
        inherited.seekingOnLine.forEach(child -> candidate(child).line = commit.id());
        inherited.seekingElsewhere.forEach(child -> candidate(child).others.add(commit.id()));
        notifyChildren(inherited, false);
        List<CommitObject> parents = readAhead.parents(history, commit);
        HistoryCuts.Cut cut = oldCuts.at(commit.id());
        if (cut != null || !parents.isEmpty()) {
            candidates.put(commit.id(), new CutCandidate(commit.sequence(), cut, parents.size()));
        }
        boolean first = isFirstParentOnLine(commit);
        for (CommitObject parent : parents) {
            Inherited ofParent = inherited(parent);
            ofParent.keptChildren.add(commit.id());
            ofParent.lowest.add(commit);
            (first ? ofParent.seekingOnLine : ofParent.seekingElsewhere).add(commit.id());
            passOn(inherited, ofParent, commit, first);
            first = false;
        }
    }

    private void drop(CommitObject commit, Inherited inherited) {
        if (inherited.isReachable) {
            dropped++;
            newestDropped = newestDropped == null ? commit : newestDropped;
            oldestDropped = commit;
            if (!inherited.keptChildren.isEmpty()) {
                droppedParents.add(commit.id());
            }
        }
        notifyChildren(inherited, true);
        HistoryCuts.Cut cut = oldCuts.at(commit.id());
        if (cut != null && (inherited.inGrace || !retention.grace().isZero())) {
            graceCuts.add(cut);
        }
        if (cut != null && cut.broughtBack()) {
            inherited.seekingOnLine.forEach(child -> candidate(child).broughtBack = true);
            inherited.seekingElsewhere.forEach(child -> candidate(child).broughtBack = true);
        }
        boolean first = isFirstParentOnLine(commit);
        for (CommitObject parent : readAhead.parents(history, commit)) {
            Inherited ofParent = inherited(parent);
            (first ? ofParent.seekingOnLine : ofParent.seekingElsewhere).addAll(inherited.seekingOnLine);
            ofParent.seekingElsewhere.addAll(inherited.seekingElsewhere);
            ofParent.lowest.addAll(inherited.lowest);
            passOn(inherited, ofParent, commit, first);
            first = false;
        }
    }

    /**
     * Returns whether several commits of a set descend from no other one in it; if not, only the lowest one remains in
     * the set. The oldest commit is always a lowest one, and it is the only one if all others descend from it.
     */
    private boolean hasSeveralLowest(NavigableSet<CommitObject> lowest) {
        if (lowest.size() <= 1) {
            return false;
        }
        CommitObject oldest = lowest.last();
        Set<CommitObject> newer = lowest.headSet(oldest, false);
        if (!newer.stream().allMatch(commit -> descends(commit, oldest))) {
            return true;
        }
        newer.clear();
        return false;
    }

    /**
     * Returns whether one commit descends from the other. The answers are kept, because parallel lines that merge ask
     * for the same ones again and again.
     */
    private boolean descends(CommitObject newer, CommitObject older) {
        if (descents.size() >= PAIRS_MAX) {
            descents.clear();
        }
        return descents.computeIfAbsent(
                new Pair(newer.id(), older.id()),
                pair -> history.isFirstParentAncestor(older, newer) || history.anyDescendsFrom(List.of(newer), older));
    }

    private boolean isFirstParentOnLine(CommitObject commit) {
        HistoryCuts.Cut cut = oldCuts.at(commit.id());
        return cut == null || cut.line() != null;
    }

    private CutCandidate candidate(BlobId child) {
        CutCandidate waitingChild = candidates.get(child);
        if (waitingChild == null) {
            throw new IllegalStateException("commit " + child + " has no parent left to visit");
        }
        return waitingChild;
    }

    /** Notes for each kept child of a commit that this parent was visited. */
    private void notifyChildren(Inherited inherited, boolean wasDropped) {
        for (BlobId child : inherited.keptChildren) {
            CutCandidate waitingChild = candidate(child);
            waitingChild.cut |= wasDropped;
            if (--waitingChild.parentsLeft == 0 && !waitingChild.cut) {
                candidates.remove(child);
            }
        }
    }

    private static void passOn(Inherited inherited, Inherited ofParent, CommitObject from, boolean alongFirst) {
        ofParent.isReachable |= inherited.isReachable;
        ofParent.inGrace |= inherited.inGrace;
        ofParent.since = Math.min(ofParent.since, inherited.since);
        if (alongFirst) {
            ofParent.commitsLeft = Math.max(ofParent.commitsLeft, inherited.commitsLeft - 1);
            if (from.time() > inherited.lineSince) {
                ofParent.lineSince = Math.min(ofParent.lineSince, inherited.lineSince);
            }
        }
    }
}

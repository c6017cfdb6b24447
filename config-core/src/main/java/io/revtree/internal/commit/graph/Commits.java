package io.revtree.internal.commit.graph;

import io.revtree.ConfigException;
import io.revtree.PrunedRevisionException;
import io.revtree.TransactionId;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.object.Cached;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Loads the commits of a store and finds their ancestors. Along first parents, the sequence falls by one at each step
 * and time never rises, so skip pointers lead to any ancestor in O(log n) reads. Thread-safe.
 */
public final class Commits {

    /**
     * Topological order: each commit comes before all its ancestors, over all parents.
     *
     * <ol>
     *   <li>The sequence of a commit is one more than that of its first parent, and its time is not less. So a commit
     *       comes before its first parent if commits are sorted by falling time, and by falling sequence where times
     *       are equal.
     *   <li>The time of a merge is greater than that of its second parent, whose sequence may be anything. So a merge
     *       comes before its second parent.
     *   <li>Ids only decide between commits that are equal in both. By 1 and 2, neither of these descends from the
     *       other.
     * </ol>
     */
    public static final Comparator<CommitObject> NEWEST_FIRST = Comparator.comparingLong(CommitObject::time)
            .thenComparingLong(CommitObject::sequence)
            .reversed()
            .thenComparing(CommitObject::id);

    private static final int COMMITS_AT_ONCE = 1_000;

    private final KvStore store;
    private final ObjectReader reader;
    private final HistoryCutsSource source;
    private final Map<BlobId, CommitObject> unpublished;
    private volatile Supplier<Shortcuts> shortcuts;

    /** Finds commits in a store, in the history that the cuts leave. */
    public Commits(KvStore store, ObjectReader reader, HistoryCutsSource source) {
        this(store, reader, source, Map.of(), () -> Shortcuts.NONE);
    }

    private Commits(
            KvStore store,
            ObjectReader reader,
            HistoryCutsSource source,
            Map<BlobId, CommitObject> unpublished,
            Supplier<Shortcuts> shortcuts) {
        this.store = store;
        this.reader = reader;
        this.source = source;
        this.unpublished = unpublished;
        this.shortcuts = shortcuts;
    }

    /** Lets searches take the shortcuts of an index, which can only be opened after these commits. */
    public void useShortcuts(Supplier<Shortcuts> ofIndex) {
        shortcuts = ofIndex;
    }

    /** Returns the shortcuts for one walk. */
    Shortcuts shortcuts() {
        return shortcuts.get();
    }

    /** Returns these commits and some that are not in the store yet. */
    public Commits with(Map<BlobId, CommitObject> more) {
        return more.isEmpty() ? this : new Commits(store, reader, source, more, shortcuts);
    }

    /** Returns these commits with fixed cuts of history, whatever the cuts in the store become. */
    public Commits by(HistoryCuts cuts) {
        return new Commits(store, reader, HistoryCutsSource.fixed(cuts), unpublished, shortcuts);
    }

    /** Returns these commits without a cache: each is read from the store every time. */
    public Commits uncached() {
        return new Commits(store, new ObjectReader(store, 0), source, unpublished, () -> Shortcuts.NONE);
    }

    /** Returns the cuts as they were last read. */
    public HistoryCuts cuts() {
        return source.cuts();
    }

    /** Reads the cuts again, which another process may have changed; returns the present ones. */
    public HistoryCuts reloadCuts() {
        return source.reload();
    }

    /** Returns whether a commit is kept now: by a branch, a tag, a pin, or a grace. */
    public boolean isKept(CommitObject commit) {
        return source.isKept(this, commit);
    }

    /**
     * Reads parents of a commit in the history that the cuts leave.
     *
     * @throws PrunedRevisionException if they are gone because the commit itself was pruned
     */
    private <R extends @Nullable Object> R readParents(CommitObject commit, Function<HistoryCuts, R> reading) {
        try {
            return PruneRetry.read("history", source.cuts(), source::reload, reading);
        } catch (CorruptObjectException e) {
            throw missing(commit, e);
        }
    }

    /**
     * Runs a search among ancestors. Outdated cuts can lead it to a pruned commit that is still cached, or not collected yet, and whose
     * parents are gone. The search then starts once more, by the cuts that this fault has reloaded.
     */
    private <R extends @Nullable Object> R search(Supplier<R> walk) {
        try {
            return walk.get();
        } catch (PrunedRevisionException e) {
            return walk.get();
        }
    }

    /**
     * Returns the exception for a missing ancestor of a commit: "pruned" if the commit was pruned, otherwise the damage
     * itself.
     */
    private ConfigException missing(CommitObject from, CorruptObjectException fault) {
        if (unpublished.isEmpty() && !isKept(from)) {
            return new PrunedRevisionException(
                    "commit " + from.id() + " was pruned, and its ancestors are gone", fault);
        }
        return fault;
    }

    /**
     * Returns the commit with an id.
     *
     * @throws CorruptObjectException if the commit is not in the store, or damaged
     */
    public CommitObject read(BlobId id) {
        CommitObject own = unpublished.get(id);
        return own != null ? own : reader.load(id, CommitObject.DECODER).value();
    }

    /** Reads several commits with one call to the store. Returns one for each id, or null if it is missing or damaged. */
    public List<@Nullable CommitObject> findAll(List<BlobId> ids) {
        List<BlobId> stored = unpublished.isEmpty()
                ? ids
                : ids.stream().filter(id -> !unpublished.containsKey(id)).toList();
        Iterator<@Nullable Cached<CommitObject>> loaded =
                reader.loadAll(stored, CommitObject.DECODER).iterator();
        List<@Nullable CommitObject> found = new ArrayList<>(ids.size());
        for (BlobId id : ids) {
            CommitObject own = unpublished.get(id);
            Cached<CommitObject> held = own == null ? loaded.next() : null;
            found.add(held == null ? own : held.value());
        }
        return found;
    }

    /**
     * Returns a commit and its first-parent ancestors, newest first. They are read in batches, which grow as the stream is read. Where
     * commits were pruned, the stream goes on with the nearest ancestor that is kept. It ends at the first commit of
     * the tree, or where no ancestor is kept.
     */
    public Stream<CommitObject> firstParents(CommitObject from) {
        return stream(firstParents(from, 0, 1));
    }

    /**
     * Returns the same commits for a caller that knows how far it will go.
     *
     * @param lowest the sequence below which commits are read one by one
     * @param expected the number of ancestors that the first batches bring
     */
    public Iterator<CommitObject> firstParents(CommitObject from, long lowest, long expected) {
        return new FirstParents(this, from, lowest, expected);
    }

    /** Returns a lazy stream of commits. */
    public static Stream<CommitObject> stream(Iterator<CommitObject> commits) {
        return StreamSupport.stream(
                Spliterators.spliteratorUnknownSize(
                        commits, Spliterator.ORDERED | Spliterator.NONNULL | Spliterator.DISTINCT),
                false);
    }

    /**
     * Returns the first parent, or the nearest first-parent ancestor that was not pruned; null for the first commit of
     * the tree, and where no ancestor is kept.
     */
    public @Nullable CommitObject parent(CommitObject commit) {
        return readParents(commit, cuts -> {
            HistoryCuts.Cut cut = cuts.at(commit.id());
            BlobId parent = cut == null ? commit.firstParent() : cut.line();
            return parent == null ? null : read(parent);
        });
    }

    /** Returns the parents, the first one first. Pruned ones are replaced by the nearest ancestors that are kept. */
    public List<CommitObject> parents(CommitObject commit) {
        return readParents(
                commit, cuts -> cuts.parents(commit).stream().map(this::read).toList());
    }

    /**
     * Returns the first parent itself; null for the first commit of the tree.
     *
     * @throws PrunedRevisionException if the parent was pruned
     */
    @Nullable
    public CommitObject ownParent(CommitObject commit) {
        CommitObject parent = parent(commit);
        BlobId own = commit.firstParent();
        if (own != null && (parent == null || !parent.id().equals(own))) {
            throw new PrunedRevisionException("the parent of commit " + commit.id()
                    + " was pruned, so the change of the commit is not known any more");
        }
        return parent;
    }

    /**
     * Returns these commits and all their ancestors, over all parents, newest first. They are read in batches, which
     * grow as the stream is read.
     */
    public Stream<CommitObject> all(Collection<CommitObject> from) {
        return stream(new CommitIterator(this, from));
    }

    /**
     * Returns whether {@code older} is {@code newer} or one of its first-parent ancestors, as far as history was not
     * pruned.
     */
    public boolean isFirstParentAncestor(CommitObject older, CommitObject newer) {
        return search(() -> {
            CommitObject at = newer;
            while (at != null && at.sequence() > older.sequence()) {
                at = back(at, older.sequence());
            }
            return at != null && at.id().equals(older.id());
        });
    }

    /**
     * Returns whether {@code newer} is {@code older} or descends from it, over all parents, as far as history was not
     * cut.
     */
    public boolean descendsFrom(CommitObject newer, CommitObject older) {
        return isFirstParentAncestor(older, newer)
                || search(() -> {
                    PaintedWalk<Boolean> isReached = new PaintedWalk<>(this, Boolean::logicalOr);
                    isReached.paint(newer, true);
                    isReached.paint(older, false);
                    Map.Entry<CommitObject, Boolean> next = isReached.take();
                    while (!next.getKey().id().equals(older.id())) {
                        isReached.paintOnwards(next.getKey(), true);
                        next = isReached.take();
                    }
                    return next.getValue();
                });
    }

    /** Returns whether one of these commits is {@code older} or descends from it. It takes no shortcuts, since collections rely on it. */
    public boolean anyDescendsFrom(Collection<CommitObject> these, CommitObject older) {
        return search(() -> {
            Iterator<CommitObject> walk = new CommitIterator(this, these);
            while (walk.hasNext()) {
                int order = NEWEST_FIRST.compare(walk.next(), older);
                if (order >= 0) {
                    return order == 0;
                }
            }
            return false;
        });
    }

    /**
     * Returns the first-parent ancestor with a sequence.
     *
     * @param sequence at most that of the commit
     * @throws PrunedRevisionException if the ancestor was pruned
     */
    public CommitObject ancestor(CommitObject from, long sequence) {
        return search(() -> {
            CommitObject at = from;
            while (at.sequence() > sequence) {
                CommitObject next = back(at, sequence);
                if (next == null || next.sequence() < sequence) {
                    throw pruned("the commit with the sequence " + sequence, at, next);
                }
                at = next;
            }
            return at;
        });
    }

    /**
     * Returns the newest commit along first parents that is not later than a time; null if all are later.
     *
     * @throws PrunedRevisionException if that commit was pruned
     */
    @Nullable
    public CommitObject latestAt(CommitObject from, long time) {
        return this.<@Nullable CommitObject>search(() -> {
            CommitObject at = from;
            while (at.time() > time) {
                CommitObject far = skipPointer(at, 0);
                if (far != null && far.time() > time) {
                    at = far;
                    continue;
                }
                CommitObject next = parent(at);
                if (next == null && at.sequence() == 0) {
                    return null;
                }
                boolean goneBetween = next == null || next.sequence() < at.sequence() - 1;
                if (goneBetween && (next == null || next.time() <= time)) {
                    throw pruned("the state of the branch at " + CommitObject.instant(time), at, next);
                }
                at = Objects.requireNonNull(next);
            }
            return at;
        });
    }

    /**
     * Returns the newest kept commit along first parents that is old enough, in O(log n) reads; null if there is none.
     *
     * @param isOldEnough a test that, once true, is true for all ancestors
     */
    public @Nullable CommitObject newestKept(CommitObject from, Predicate<CommitObject> isOldEnough) {
        return this.<@Nullable CommitObject>search(() -> {
            CommitObject at = from;
            while (at != null && !isOldEnough.test(at)) {
                CommitObject far = skipPointer(at, 0);
                at = far != null && !isOldEnough.test(far) ? far : parent(at);
            }
            return at;
        });
    }

    private static PrunedRevisionException pruned(String what, CommitObject above, @Nullable CommitObject below) {
        return new PrunedRevisionException(what + " was pruned; the nearest kept commits are " + above.id() + " of "
                + CommitObject.instant(above.time()) + " after it and "
                + (below == null ? "none" : below.id() + " of " + CommitObject.instant(below.time())) + " before it");
    }

    /** Returns whether the walk along first parents from a commit back to a sequence meets a pruned commit. */
    public boolean isPrunedSince(CommitObject newest, long sequence) {
        return search(() -> {
            for (CommitObject at = newest; at.sequence() > sequence; ) {
                CommitObject far = skipPointer(at, sequence);
                CommitObject next = far == null ? parent(at) : far;
                if (next == null || (far == null && next.sequence() < at.sequence() - 1)) {
                    return true;
                }
                at = next;
            }
            return false;
        });
    }

    /**
     * Goes back along first parents as far as one read leads, but not past a sequence; returns null at the end of the
     * line.
     */
    private @Nullable CommitObject back(CommitObject at, long sequence) {
        BlobId overCuts = source.cuts().lastInRow(at.id(), sequence);
        CommitObject far = overCuts == null ? skipPointer(at, sequence) : find(overCuts);
        return far == null ? parent(at) : far;
    }

    /**
     * Follows the skip pointer of a commit. Returns null if there is none, if it leads past the sequence, or if it might
     * lead over or into pruned history.
     */
    private @Nullable CommitObject skipPointer(CommitObject at, long sequence) {
        CommitObject.SkipPointer skipPointer = at.skipPointer();
        HistoryCuts cuts = source.cuts();
        if (skipPointer == null
                || skipPointer.sequence() < sequence
                || cuts.at(at.id()) != null
                || cuts.anyBetween(skipPointer.sequence(), at.sequence())) {
            return null;
        }
        return find(skipPointer.id());
    }

    /**
     * Finds the commit of a transaction among the ancestors of {@code from}, itself included, that {@code known} does
     * not have.
     *
     * @param since the time of the wanted commit; an older commit cannot descend from it
     * @return the commit; null if it is not among them
     */
    @Nullable
    public CommitObject ofTransaction(TransactionId transaction, CommitObject from, CommitObject known, long since) {
        Deque<CommitObject> pending = new ArrayDeque<>();
        Set<BlobId> visited = new HashSet<>();
        visited.add(known.id());
        if (visited.add(from.id())) {
            pending.push(from);
        }
        while (!pending.isEmpty()) {
            CommitObject commit = pending.pop();
            if (commit.transaction().equals(transaction)) {
                return commit;
            }
            if (commit.time() >= since) {
                for (CommitObject parent : parents(commit)) {
                    if (visited.add(parent.id())) {
                        pending.push(parent);
                    }
                }
            }
        }
        return null;
    }

    /**
     * Returns the commits with these ids, read in batches.
     *
     * @throws CorruptObjectException if one is not in the store, or damaged
     */
    public List<CommitObject> readAll(Collection<BlobId> ids) {
        Map<BlobId, CommitObject> found = findById(ids);
        return ids.stream().map(id -> found.computeIfAbsent(id, this::read)).toList();
    }

    /**
     * Returns commits by their ids, with one call to the store for each {@value #COMMITS_AT_ONCE}. Missing and damaged
     * ones are left out; {@link #read} tells what is wrong with them.
     */
    public Map<BlobId, CommitObject> findById(Collection<BlobId> ids) {
        List<BlobId> all = List.copyOf(ids);
        Map<BlobId, CommitObject> found = new HashMap<>();
        for (int from = 0; from < all.size(); from += COMMITS_AT_ONCE) {
            List<BlobId> batch = all.subList(from, Math.min(all.size(), from + COMMITS_AT_ONCE));
            findAll(batch).stream().filter(Objects::nonNull).forEach(commit -> found.put(commit.id(), commit));
        }
        return found;
    }

    /** Returns the commit with an id; null if it is not in the store. */
    public @Nullable CommitObject find(BlobId id) {
        try {
            return read(id);
        } catch (CorruptObjectException e) {
            if (store.readBlobs(List.of(id)).isEmpty()) {
                return null;
            }
            return read(id); // it is damaged, or was written just now
        }
    }
}

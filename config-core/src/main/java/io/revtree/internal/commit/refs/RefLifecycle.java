package io.revtree.internal.commit.refs;

import io.revtree.ContentionException;
import io.revtree.PrunedRevisionException;
import io.revtree.Retention;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.fault.InvalidNameException;
import io.revtree.internal.util.thread.Retries;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates refs to existing commits, and deletes refs, while other processes prune and collect. Thread-safe.
 *
 * <p>A new ref to a commit takes four steps:
 *
 * <ol>
 *   <li>The ref is written as pending. From now on, every collection that lists refs keeps the commit. Readers still
 *       see what the ref named before.
 *   <li>After that, {@link ProofSearch} reads a valid ref that leads to the commit. Then no collection that
 *       listed refs before step 1 deletes the commit either. If there is no such ref, the commit was pruned, and the
 *       new ref goes back to what it was.
 *   <li>If the ref {@code shallow}, read between steps 1 and 2, announces a prune, it is moved. That prune may have
 *       read the refs before step 1 and be dropping the commit, so it has to read them again. If only the grace of a
 *       prune leads to the commit, the cuts are marked: the commit was brought back.
 *   <li>The ref moves from pending to valid. If someone else moved the ref meanwhile, their change stands; the result
 *       is the same as if they had come a moment later.
 * </ol>
 *
 * A process that dies after step 1 leaves a pending ref. It has no effect, and the next collection after its expiry
 * removes it.
 *
 * <p>When a ref is moved or deleted, an expiring ref to its commit is created first, unless the grace is zero. It is
 * removed again if another ref still keeps the commit afterwards, except for a deleted branch, whose name it has.
 * Whatever deletes a valid ref tells collections that are listing refs: see {@link ListingMarker}.
 */
public final class RefLifecycle {

    private static final long PENDING_MICROS = TimeUnit.MINUTES.toMicros(10);
    private static final int TRIES_MAX = 20;

    private final KvStore store;
    private final Commits commits;
    private final HistoryCutsRef cutsRef;
    private final ProofSearch proofs;
    private final RefWriter writer;
    private final ListingMarker marker;
    private final LongSupplier clock;

    /**
     * Works on the refs of a store.
     *
     * @param ownBranch the branch that this process works on
     * @param clock supplies the time in microseconds since 1970
     */
    public RefLifecycle(KvStore store, Commits commits, HistoryCutsRef cutsRef, String ownBranch, LongSupplier clock) {
        this.store = store;
        this.commits = commits;
        this.cutsRef = cutsRef;
        this.proofs = new ProofSearch(store, commits, cutsRef, ownBranch);
        this.writer = new RefWriter(store);
        this.marker = new ListingMarker(store);
        this.clock = clock;
    }

    /** Notes the revision by which a commit was found, which makes a later ref to the commit cheap. */
    public void noteOrigin(CommitObject commit, String revision) {
        proofs.noteOrigin(commit, revision);
    }

    /** Commit that is kept for a limited time, or until it is released. */
    public final class Pin {

        private final String ref;

        private Pin(String ref) {
            this.ref = ref;
        }

        /**
         * Returns whether the pin still exists. If a caller reads a head, then finds that the pin exists, and then
         * moves the branch from that head, the commit was kept until that move.
         */
        public boolean holds() {
            return store.readRef(ref) != null;
        }

        public void release() {
            RefLifecycle.this.release(ref);
        }
    }

    /**
     * Keeps a commit for a limited time.
     *
     * @throws PrunedRevisionException if the commit is not kept now
     */
    public Pin pin(CommitObject commit, Duration time) {
        return pin(commit, time, true);
    }

    /**
     * Keeps a commit whose history has to be known, for a limited time.
     *
     * @throws PrunedRevisionException if the commit is not kept now, or only by the grace of a prune
     */
    public Pin pinKept(CommitObject commit, Duration time) {
        return pin(commit, time, false);
    }

    /**
     * Checks what {@link #pinKept} does, without writing anything.
     *
     * @throws PrunedRevisionException if the commit is not kept now, or only by the grace of a prune
     */
    public void checkKept(CommitObject commit) {
        Reachability how = proofs.reach(commit, "").how();
        if (how != Reachability.KEPT) {
            throw how == Reachability.DROPPED ? dropped(commit) : pruned(commit);
        }
    }

    private Pin pin(CommitObject commit, Duration time, boolean bringBack) {
        String ref = ExpiringRef.name(fromNow(Retention.checkGrace(time)));
        byte[] pending = ExpiringRef.of(commit.id(), true).value();
        writer.create(ref, pending);
        boolean pinned = false;
        try {
            admit(commit, bringBack);
            pinned =
                    writer.move(ref, pending, ExpiringRef.of(commit.id(), false).value());
        } finally {
            if (!pinned) {
                release(ref);
            }
        }
        if (!pinned) {
            throw new ContentionException("commit " + commit.id() + " could not be pinned before the time was over");
        }
        return new Pin(ref);
    }

    /**
     * Sets a tag to a commit, whatever the tag named before.
     *
     * @param grace how long the previous commit is kept
     */
    public void tag(String name, CommitObject commit, Duration grace) {
        boolean _ = tag(name, commit, grace, null);
    }

    /**
     * Sets a tag to a commit, if what it names fulfils a condition at that moment.
     *
     * @param grace how long the previous commit is kept
     * @param condition gets the commit of the tag, or null if there is no tag; null to set the tag in any case
     * @return false if the condition does not hold
     */
    public boolean tag(
            String name, CommitObject commit, Duration grace, @Nullable Predicate<@Nullable BlobId> condition) {
        String ref = TagRef.PREFIX + name;
        Retries tries = new Retries(TRIES_MAX);
        while (tries.next()) {
            byte[] held = store.readRef(ref);
            TagRef current = held == null ? null : TagRef.parse(ref, held);
            BlobId previous = current == null ? null : current.commit();
            if (condition != null && !condition.test(previous)) {
                return false;
            }
            if (current != null && current.pending() == null && commit.id().equals(previous)) {
                return true;
            }
            Supplier<byte[]> values =
                    () -> TagRef.pending(previous, commit.id(), fromNow(Duration.ZERO) + PENDING_MICROS)
                            .value();
            byte[] pending = held == null ? writer.create(ref, values) : moved(ref, held, values.get());
            // Whoever replaced the pending value has seen the previous commit too, so only one condition may count as
            // met.
            if (pending != null && (validateTag(ref, pending, previous, commit, grace) || condition == null)) {
                return true;
            }
        }
        throw new ContentionException(
                "tag '" + name + "' was moved by others " + TRIES_MAX + " times in a row; try again");
    }

    /** Sets a side tag. It is set again if a collection rolls its pending value back. */
    public void hold(String name, CommitObject commit) {
        boolean _ = tag(name, commit, Duration.ZERO, named -> true);
    }

    /**
     * Sets a side tag that keeps a head and all later commits of its branch, before a commit goes out on that head. The tag stays pending for
     * that commit, so that {@link UnconfirmedTags} finds the commit without the records of deadlines.
     *
     * @param name the name without its end, {@link SideRefs#SINCE}
     */
    public void holdSince(String name, CommitObject head, BlobId next) {
        hold(name + SideRefs.SINCE, head);
        String ref = TagRef.PREFIX + name + SideRefs.SINCE;
        byte[] held = store.readRef(ref);
        // The tag is only deleted meanwhile if the commit cannot land any more.
        boolean _ = held != null
                && writer.move(ref, held, TagRef.pending(head.id(), next, 0).value());
    }

    private byte @Nullable [] moved(String ref, byte[] held, byte[] next) {
        return writer.move(ref, held, next) ? next : null;
    }

    /** Returns false if someone else has replaced the pending value. */
    private boolean validateTag(
            String ref, byte[] pending, @Nullable BlobId previous, CommitObject commit, Duration grace) {
        try {
            admit(commit, true);
        } catch (PrunedRevisionException e) {
            writer.move(
                    ref,
                    pending,
                    previous == null ? null : TagRef.valid(previous).value());
            throw e;
        }
        String expiring = previous == null ? null : expire(ExpiringRef.of(previous, false), grace);
        if (previous != null) {
            marker.disturb();
        }
        boolean isValid = writer.move(ref, pending, TagRef.valid(commit.id()).value());
        removeIfKept(previous, expiring);
        return isValid;
    }

    /**
     * Creates a branch.
     *
     * @throws InvalidNameException if there is a branch with this name
     */
    public void createBranch(String branch, CommitObject commit) {
        String ref = HeadRef.PREFIX + branch;
        Supplier<byte[]> values = () -> HeadRef.born(commit)
                .pending(fromNow(Duration.ZERO) + PENDING_MICROS)
                .value();
        byte[] pending = writer.create(ref, values);
        if (pending == null) {
            byte[] current = store.readRef(ref);
            // The process that left this pending branch is dead or got no answer. If it goes on, its creation fails.
            pending = current != null && HeadRef.parse(ref, current).isPending()
                    ? moved(ref, current, values.get())
                    : null;
        }
        if (pending == null) {
            throw new InvalidNameException("there is a branch '" + branch + "' already; choose another name");
        }
        try {
            admit(commit, true);
        } catch (PrunedRevisionException e) {
            writer.move(ref, pending, null);
            throw e;
        }
        if (!writer.move(ref, pending, HeadRef.parse(ref, pending).pending(0).value())) {
            throw new ContentionException("branch '" + branch
                    + "' was not created: another process is creating one with this name, or it took too long;"
                    + " try again");
        }
    }

    /**
     * Steps 2 and 3 above, for a commit that a pending ref names.
     *
     * @param bringBack whether to admit a commit that only the grace of a prune keeps
     * @throws PrunedRevisionException if the commit was pruned
     */
    private void admit(CommitObject commit, boolean bringBack) {
        Retries tries = new Retries(TRIES_MAX);
        while (tries.next()) {
            HistoryCutsRef.Reach reach = proofs.reach(commit, "");
            byte[] cuts = reach.cuts();
            boolean admitted = switch (reach.how()) {
                case KEPT -> !HistoryCutsRef.isAnnounced(cuts) || cutsRef.interrupt(cuts);
                case DROPPED -> {
                    if (!bringBack) {
                        throw dropped(commit);
                    }
                    yield cutsRef.replace(cuts, cutsRef.of(cuts).bringingBack(commit))
                            == HistoryCutsRef.Outcome.REPLACED;
                }
                case NONE -> throw pruned(commit);
            };
            if (admitted) {
                return;
            }
        }
        throw new ContentionException("others pruned history or brought commits back " + TRIES_MAX
                + " times in a row while a ref to commit " + commit.id() + " was created; try again");
    }

    /**
     * Deletes the ref of a branch or a tag; returns false if there is none, or it names another commit than expected.
     *
     * @param expected the commit that the ref must name; null for any
     * @param grace how long its commit is kept
     */
    public boolean delete(String ref, @Nullable BlobId expected, Duration grace) {
        Retries tries = new Retries(TRIES_MAX);
        while (tries.next()) {
            byte[] held = store.readRef(ref);
            BlobId previous = held == null ? null : named(ref, held);
            if (held == null || previous == null || (expected != null && !expected.equals(previous))) {
                return false;
            }
            boolean isBranch = ref.startsWith(HeadRef.PREFIX);
            String expiring = expire(
                    isBranch
                            ? ExpiringRef.deleted(ref.substring(HeadRef.PREFIX.length()), previous)
                            : ExpiringRef.of(previous, false),
                    grace);
            marker.disturb();
            boolean deleted = writer.move(ref, held, null);
            if (!deleted || !isBranch) {
                removeIfKept(previous, expiring);
            }
            if (deleted) {
                return true;
            }
        }
        throw new ContentionException("the ref " + ref + " was moved by others " + TRIES_MAX + " times in a row");
    }

    /** Returns the commit that the value of a branch or a tag names; null if a new ref is still pending. */
    static @Nullable BlobId named(String ref, byte[] held) {
        if (ref.startsWith(TagRef.PREFIX)) {
            return TagRef.parse(ref, held).commit();
        }
        HeadRef head = HeadRef.parse(ref, held);
        return head.isPending() ? null : head.commit();
    }

    /** Creates a ref that keeps a commit for a limited time; returns null if the grace is zero. */
    private @Nullable String expire(ExpiringRef kept, Duration grace) {
        if (grace.isZero()) {
            return null;
        }
        String ref = ExpiringRef.name(fromNow(grace));
        writer.create(ref, kept.value());
        return ref;
    }

    /**
     * Keeps commits that a prune drops readable until a moment.
     *
     * @param dropped at most {@link ExpiringRef#COMMITS_MAX} commits
     * @param until in microseconds since 1970
     * @return the name of the ref that keeps them
     */
    public String drop(List<BlobId> dropped, long until) {
        String ref = ExpiringRef.name(until);
        writer.create(ref, ExpiringRef.pruned(dropped).value());
        return ref;
    }

    /** Deletes an expiring ref. */
    public void release(String ref) {
        marker.disturb();
        boolean _ = writer.delete(ref);
    }

    /** Deletes the expiring ref of a commit if the commit is kept without it. */
    private void removeIfKept(@Nullable BlobId previous, @Nullable String expiring) {
        CommitObject commit = previous == null || expiring == null ? null : commits.find(previous);
        if (commit != null && expiring != null && proofs.reach(commit, expiring).how() == Reachability.KEPT) {
            release(expiring);
        }
    }

    /**
     * Deletes expired refs, and rolls back pending refs that dead processes left.
     *
     * @return the number of these refs
     */
    public int expireNow() {
        int gone = 0;
        Map<String, byte[]> expiring = new HashMap<>(store.listRefs(ExpiringRef.PREFIX));
        expiring.keySet().removeIf(ref -> !isOver(ExpiringRef.until(ref)));
        if (!expiring.isEmpty()) {
            marker.disturb();
        }
        for (var each : expiring.entrySet()) {
            if (writer.move(each.getKey(), each.getValue(), null)) {
                gone++;
            }
        }
        for (var each : store.listRefs(TagRef.PREFIX).entrySet()) {
            TagRef tag = TagRef.parse(each.getKey(), each.getValue());
            BlobId previous = tag.commit();
            byte[] next = previous == null ? null : TagRef.valid(previous).value();
            if (tag.pending() != null
                    && isOver(tag.pendingUntil())
                    && writer.move(each.getKey(), each.getValue(), next)) {
                gone++;
            }
        }
        for (var each : store.listRefs(HeadRef.PREFIX).entrySet()) {
            HeadRef head = HeadRef.parse(each.getKey(), each.getValue());
            if (head.isPending() && isOver(head.pendingUntil()) && writer.move(each.getKey(), each.getValue(), null)) {
                gone++;
            }
        }
        return gone;
    }

    private boolean isOver(long until) {
        return until != 0 && until <= clock.getAsLong();
    }

    private long fromNow(Duration time) {
        return clock.getAsLong() + TimeUnit.NANOSECONDS.toMicros(time.toNanos());
    }

    private static PrunedRevisionException dropped(CommitObject commit) {
        return new PrunedRevisionException("commit " + commit.id()
                + " was dropped by a prune: it is in its grace period, or behind a commit that was brought back, so its common"
                + " ancestors with other commits are not known; restore the wanted parts of it");
    }

    private static PrunedRevisionException pruned(CommitObject commit) {
        return new PrunedRevisionException("commit " + commit.id() + " was pruned: no branch and no tag leads to it");
    }
}

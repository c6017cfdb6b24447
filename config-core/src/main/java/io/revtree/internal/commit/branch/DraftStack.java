package io.revtree.internal.commit.branch;

import io.revtree.store.BlobId;
import io.revtree.store.StoreLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Drafts of one branch that are not in the store yet: the batch that is being published on the branch's head, and the
 * drafts that stack up on that batch. Guarded by the lock of its {@link GroupCommit}; {@link #head} and
 * {@link #isPublishing} need no lock.
 */
final class DraftStack {

    private final StoreLimits limits;

    /** Finished drafts for the next batches, lowest first; each is based on the one below it. */
    private final Deque<PendingCommit> ready = new ArrayDeque<>();

    /** The batch that is being published; null when none is. */
    private volatile @Nullable List<PendingCommit> publishing;

    private volatile BranchHead head;

    /** The base of the next draft: the highest draft, or the head if there are no drafts. */
    private BranchHead top;

    private long headVersion;
    private long headVersionAtStart;

    DraftStack(StoreLimits limits, BranchHead head) {
        this.limits = limits;
        this.head = head;
        this.top = head;
    }

    /** Returns the newest head that is known to be in the store. */
    BranchHead head() {
        return head;
    }

    /** Returns a head as {@link GroupCommit#headWith} describes. */
    BranchHead headWith(byte[] value) {
        List<PendingCommit> batch = publishing;
        BranchHead target =
                batch == null ? head : batch.get(batch.size() - 1).draft().next();
        return Arrays.equals(target.value(), value) ? target : head;
    }

    /** Returns the base of the next draft. */
    BranchHead top() {
        return top;
    }

    /** Returns how many times the head was set. */
    long headVersion() {
        return headVersion;
    }

    /** Returns whether a batch is being published. */
    boolean isPublishing() {
        return publishing != null;
    }

    /** Returns whether all drafts have landed or were dropped. */
    boolean isEmpty() {
        return ready.isEmpty() && publishing == null;
    }

    /** Returns the number of drafts for the next batches. */
    int readyCount() {
        return ready.size();
    }

    /** Returns the lowest draft for the next batch; null if there is none. */
    @Nullable
    PendingCommit lowest() {
        return ready.peekFirst();
    }

    /** Returns the commits that were drafted and have not landed yet. */
    Map<BlobId, BranchHead> unpublished() {
        Map<BlobId, BranchHead> commits = new HashMap<>();
        List<PendingCommit> batch = publishing;
        Stream.concat(batch == null ? Stream.of() : batch.stream(), ready.stream())
                .map(pending -> pending.draft().next())
                .forEach(next -> commits.put(next.commit().id(), next));
        return commits;
    }

    /** Takes over a head that was read from the store, as {@link GroupCommit#adopt} describes. */
    BranchHead adopt(BranchHead read, long version) {
        if (version == headVersion || head.ref().sequence() < read.ref().sequence()) {
            set(read);
            if (isEmpty()) {
                top = head;
            }
        }
        return head;
    }

    private void set(BranchHead next) {
        if (next != head) {
            head = next;
            headVersion++;
        }
    }

    /** Sets the head to the result of a batch, unless a newer one was read from the store meanwhile. */
    void updateHead(BranchHead now) {
        boolean newer = headVersion != headVersionAtStart
                && head.ref().sequence() > now.ref().sequence();
        set(newer ? head : now);
    }

    /** Puts a draft on the stack; returns false, and does nothing, if the draft is not based on the top. */
    boolean push(PendingCommit pending, Draft draft) {
        if (draft.base() != top) {
            return false;
        }
        pending.draft = draft;
        pending.state = PendingCommit.State.READY;
        ready.addLast(pending);
        top = draft.next();
        return true;
    }

    /**
     * Removes a draft that is not being published, and the drafts that are based on it.
     *
     * @return the commits of the drafts that were based on it, highest first
     */
    List<PendingCommit> remove(PendingCommit pending) {
        List<PendingCommit> above = new ArrayList<>();
        if (ready.contains(pending)) {
            for (PendingCommit last = ready.removeLast(); last != pending; last = ready.removeLast()) {
                above.add(last);
            }
            top = highest();
        }
        return above;
    }

    private BranchHead highest() {
        PendingCommit last = ready.peekLast();
        List<PendingCommit> batch = publishing;
        if (last == null && batch != null) {
            last = batch.get(batch.size() - 1);
        }
        return last == null ? head : last.draft().next();
    }

    /** Makes a batch of the lowest drafts, as many as one publish carries. There must be at least one. */
    void startBatch() {
        List<PendingCommit> batch = new ArrayList<>(ready.size());
        int blobs = 0;
        long bytes = 0;
        for (PendingCommit pending = ready.peekFirst(); pending != null; pending = ready.peekFirst()) {
            blobs += pending.draft().batch().size();
            bytes += pending.draft().batch().bytes();
            boolean fits = blobs <= limits.blobsPerBatchMax() && bytes <= limits.batchBytesMax();
            if (!batch.isEmpty() && (!fits || pending.alone || batch.get(0).alone)) {
                break;
            }
            pending.state = PendingCommit.State.PUBLISHING;
            batch.add(ready.removeFirst());
        }
        headVersionAtStart = headVersion;
        publishing = batch;
    }

    /** Returns the batch that is being published, lowest draft first. */
    List<PendingCommit> batch() {
        List<PendingCommit> batch = publishing;
        if (batch == null) {
            throw new IllegalStateException("no batch is being published");
        }
        return batch;
    }

    /** Ends the batch. The drafts on the stack are still based on it. */
    void endBatch() {
        publishing = null;
    }

    /**
     * Removes all drafts that are not being published, so that the next draft is based on the head.
     *
     * @return their commits, lowest draft first
     */
    List<PendingCommit> clear() {
        List<PendingCommit> all = List.copyOf(ready);
        ready.clear();
        top = head;
        return all;
    }
}

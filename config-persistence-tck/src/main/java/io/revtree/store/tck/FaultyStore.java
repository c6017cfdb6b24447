package io.revtree.store.tck;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.RefSubscription;
import io.revtree.store.StoreMoment;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Store that forwards to another one and injects faults, to test programs that use a store.
 *
 * <p>It can fail in every way that the contract allows, either with a given probability or at a given call. Without
 * such settings it only forwards and counts.
 *
 * <p>The fault of the n-th call of a kind depends only on the seed, the kind and n. A run can therefore be replayed as
 * long as its callers make the same calls; the order of calls of different kinds does not matter. The message of every
 * fault has the seed and the call.
 *
 * <p>Thread-safe. Settings apply to calls that begin after them.
 */
public final class FaultyStore extends ForwardingStore {

    /** Kind of a call: a method of {@link KvStore}, or a hint to a listener. */
    public enum Call {
        READ_BLOBS,
        WRITE_BLOBS,
        MOMENT,
        DELETE_BLOBS,
        SCAN_BLOBS,
        READ_REF,
        LIST_REFS,
        COMPARE_AND_SET_REF,
        PUBLISH,
        WATCH_REFS,
        HINT
    }

    /** Way in which a call fails. */
    public enum Fault {
        /** Nothing is done, and the call throws a {@link StoreUnavailableException}. A hint is dropped. */
        UNAVAILABLE,
        /** Nothing is done, but the call throws an {@link UnknownOutcomeException}. Only for writes. */
        LOST_REQUEST,
        /** The call is carried out, but throws an {@link UnknownOutcomeException}. Only for writes. */
        LOST_ANSWER,
        /**
         * A random part of the blobs is written or deleted, possibly none or all, and the call throws an
         * {@link UnknownOutcomeException}. A publish does not move the ref. A scan returns some ids and then throws a
         * {@link StoreUnavailableException}.
         */
        TORN,
        /**
         * The call throws an {@link UnknownOutcomeException} and is carried out later: right before one of the next 20
         * calls of any kind, or by {@link FaultyStore#landLate}. Its result is discarded. Closing the store drops
         * requests that are still pending. Only for writes.
         */
        LANDS_LATE
    }

    /**
     * Call that was made.
     *
     * @param number the number of the call, counting all kinds from 1
     * @param call the kind of the call
     * @param nth the number of the call, counting its kind from 1
     * @param subject the ref, the prefix or the number of blobs
     * @param fault the injected fault, null if there was none
     */
    public record Event(
            long number,
            Call call,
            long nth,
            String subject,
            @Nullable Fault fault) {}

    private static final int LATE_BY_CALLS_MAX = 20;

    private final KvStore store;
    private final FaultPlan plan;
    private final LateRequests lateRequests = new LateRequests();
    private final AtomicLong bytesWritten = new AtomicLong();
    private final AtomicLong blobsWritten = new AtomicLong();

    private FaultyStore(KvStore store, long seed) {
        super(store);
        this.store = store;
        this.plan = new FaultPlan(seed);
    }

    /**
     * Creates a store that forwards to another one, without faults at first.
     *
     * @param store the other store, which is closed together with this one
     * @param seed the seed for all random decisions
     * @return the new store
     */
    public static FaultyStore over(KvStore store, long seed) {
        return new FaultyStore(store, seed);
    }

    /**
     * Makes calls of a kind fail with a given probability.
     *
     * @param call the kind of calls
     * @param fault how they fail
     * @param probability from 0 to 1, with a sum of at most 1 over all faults of the kind; 0 removes the setting
     * @return this store
     * @throws IllegalArgumentException if the probability is out of range, or calls of this kind cannot fail in this
     *     way
     */
    public FaultyStore chance(Call call, Fault fault, double probability) {
        plan.chance(call, fault, probability);
        return this;
    }

    /**
     * Makes a single call fail.
     *
     * @param call the kind of the call
     * @param nth which call of that kind, counted from now; 1 is the next one
     * @param fault how it fails
     * @return this store
     * @throws IllegalArgumentException if calls of this kind cannot fail in this way, or {@code nth} is less than 1
     */
    public FaultyStore fail(Call call, long nth, Fault fault) {
        plan.fail(call, nth, fault);
        return this;
    }

    /**
     * Runs an action right before a call, in the caller's thread. It can simulate what another process does at that
     * moment, or wait for something. The action may use this store.
     *
     * @param call the kind of the call
     * @param nth which call of that kind, counted from now; 1 is the next one
     * @param action the action to run
     * @return this store
     * @throws IllegalArgumentException if {@code nth} is less than 1
     */
    public FaultyStore before(Call call, long nth, Runnable action) {
        plan.before(call, nth, action);
        return this;
    }

    /**
     * Delays every call of a kind.
     *
     * @param call the kind of calls
     * @param delay the shortest delay
     * @param jitter the longest random addition to the delay
     * @return this store
     */
    public FaultyStore delay(Call call, Duration delay, Duration jitter) {
        plan.delay(call, delay, jitter);
        return this;
    }

    /**
     * Makes the store unavailable from a call on, as if the process had lost its connection. {@link #heal} ends this.
     *
     * @param nth the first call that fails, of any kind, counted from now; 1 is the next one
     * @return this store
     * @throws IllegalArgumentException if {@code nth} is less than 1
     */
    public FaultyStore downFrom(long nth) {
        plan.downFrom(nth);
        return this;
    }

    /**
     * Removes all faults, actions and delays. Counts and events are kept.
     *
     * @return this store
     */
    public FaultyStore heal() {
        plan.heal();
        return this;
    }

    /**
     * Carries out all requests that are still pending after {@link Fault#LANDS_LATE}, in the order in which they are
     * due.
     *
     * @return the number of these requests
     */
    public int landLate() {
        return lateRequests.land(Long.MAX_VALUE);
    }

    /**
     * Returns the number of calls of a kind, including failed ones.
     *
     * @param call the kind of calls
     * @return the number of calls
     */
    public long calls(Call call) {
        return plan.calls(call);
    }

    /**
     * Returns the number of calls of all kinds, including hints and failed calls.
     *
     * @return the number of calls
     */
    public long calls() {
        return plan.calls();
    }

    /**
     * Returns the number of blobs that were written to the other store, including those of torn writes.
     *
     * @return the number of blobs
     */
    public long blobsWritten() {
        return blobsWritten.get();
    }

    /**
     * Returns the total size of the blobs that {@link #blobsWritten} counts.
     *
     * @return the size in bytes
     */
    public long bytesWritten() {
        return bytesWritten.get();
    }

    /**
     * Returns the last 10,000 calls.
     *
     * @return the calls, oldest first
     */
    public List<Event> events() {
        return plan.events();
    }

    @Override
    public void close() {
        lateRequests.drop();
        store.close();
    }

    @Override
    public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
        return execute(Call.READ_BLOBS, blobs(ids.size()), () -> store.readBlobs(ids), random -> {});
    }

    @Override
    public void writeBlobs(Map<BlobId, byte[]> blobs) {
        execute(
                Call.WRITE_BLOBS,
                blobs(blobs.size()),
                () -> write(blobs),
                random -> write(randomSubset(blobs, random)));
    }

    @Override
    public StoreMoment moment() {
        return execute(Call.MOMENT, "", store::moment, random -> {});
    }

    @Override
    public void deleteBlobs(Collection<BlobId> ids, StoreMoment before) {
        execute(
                Call.DELETE_BLOBS,
                blobs(ids.size()),
                () -> {
                    store.deleteBlobs(ids, before);
                    return true;
                },
                random -> store.deleteBlobs(randomSubset(ids, random), before));
    }

    @Override
    public Stream<BlobId> scanBlobs() {
        FaultPlan.Decision decision = next(Call.SCAN_BLOBS, "");
        if (decision.fault() == null) {
            return store.scanBlobs();
        }
        StoreUnavailableException fault = new StoreUnavailableException(decision.message());
        if (decision.fault() == Fault.UNAVAILABLE) {
            throw fault;
        }
        AtomicLong left = new AtomicLong(decision.random().nextInt(100));
        return Stream.concat(
                store.scanBlobs().takeWhile(id -> left.getAndDecrement() > 0),
                Stream.of(0).map(end -> {
                    throw fault;
                }));
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        FaultPlan.Decision decision = next(Call.READ_REF, name);
        if (decision.fault() != null) {
            throw new StoreUnavailableException(decision.message());
        }
        return store.readRef(name);
    }

    @Override
    public Map<String, byte[]> listRefs(String prefix) {
        return execute(Call.LIST_REFS, prefix, () -> store.listRefs(prefix), random -> {});
    }

    @Override
    public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        return execute(
                Call.COMPARE_AND_SET_REF, name, () -> store.compareAndSetRef(name, expected, next), random -> {});
    }

    @Override
    public boolean publish(Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
        return execute(
                Call.PUBLISH,
                ref,
                () -> {
                    countWritten(blobs);
                    return store.publish(blobs, ref, expected, next);
                },
                random -> write(randomSubset(blobs, random)));
    }

    @Override
    public RefSubscription watchRefs(String prefix, Consumer<String> hint) {
        return execute(
                Call.WATCH_REFS,
                prefix,
                () -> store.watchRefs(prefix, name -> {
                    if (plan.next(Call.HINT, name).fault() == null) {
                        hint.accept(name);
                    }
                }),
                random -> {});
    }

    private FaultPlan.Decision next(Call call, String subject) {
        FaultPlan.Decision decision = plan.next(call, subject);
        lateRequests.land(decision.number());
        return decision;
    }

    private <R> R execute(Call call, String subject, Supplier<R> whole, Consumer<Random> executePartly) {
        FaultPlan.Decision decision = next(call, subject);
        Fault fault = decision.fault();
        if (fault == null) {
            return whole.get();
        }
        switch (fault) {
            case UNAVAILABLE -> throw new StoreUnavailableException(decision.message());
            case LOST_REQUEST -> {}
            case LOST_ANSWER -> {
                R _ = whole.get();
            }
            case TORN -> executePartly.accept(decision.random());
            case LANDS_LATE ->
                lateRequests.add(decision.number() + 1 + decision.random().nextInt(LATE_BY_CALLS_MAX), whole);
        }
        throw new UnknownOutcomeException(decision.message());
    }

    private boolean write(Map<BlobId, byte[]> blobs) {
        countWritten(blobs);
        store.writeBlobs(blobs);
        return true;
    }

    private void countWritten(Map<BlobId, byte[]> blobs) {
        blobsWritten.addAndGet(blobs.size());
        long bytes = 0;
        for (byte[] value : blobs.values()) {
            bytes += value.length;
        }
        bytesWritten.addAndGet(bytes);
    }

    private static String blobs(int count) {
        return count + " blobs";
    }

    private static Map<BlobId, byte[]> randomSubset(Map<BlobId, byte[]> blobs, Random random) {
        Map<BlobId, byte[]> some = new HashMap<>(blobs);
        some.keySet().retainAll(randomSubset(blobs.keySet(), random));
        return some;
    }

    private static List<BlobId> randomSubset(Collection<BlobId> ids, Random random) {
        List<BlobId> some = new ArrayList<>(ids);
        // Sorted first, so that a seed always selects the same blobs, whatever the order of the collection.
        Collections.sort(some);
        Collections.shuffle(some, random);
        return some.subList(0, random.nextInt(some.size() + 1));
    }
}

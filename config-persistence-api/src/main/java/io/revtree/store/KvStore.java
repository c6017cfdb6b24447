package io.revtree.store;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A store of write-once <em>blobs</em>, named by their hash, and a few small named <em>refs</em> that move by
 * compare-and-set. Every engine can provide this, and more is not needed. This text is the contract;
 * {@code KvStoreContract} in the artifact {@code config-persistence-tck} has the same contract as tests.
 *
 * <p><b>Handles and content.</b> A KvStore is a handle. Several handles, in several processes, may be open on the same
 * content, and all promises here hold across them. Any number of threads may call all methods at the same time.
 *
 * <p><b>Blobs.</b> A blob never changes. Anyone may write the same id again at any time; that is harmless, and counts
 * as a later write. If the bytes differ between writes of one id (the same content, compressed differently), readers
 * get the complete bytes of one write. Every read that begins after a write returned sees the blob, through any handle,
 * until it is deleted.
 *
 * <p><b>Refs.</b> {@link Refs} defines their names and values. Reads and compare-and-sets of one ref are linearizable.
 * Refs are few and small: thousands, not millions.
 *
 * <p><b>Write moments.</b> The store knows when each blob was last written, by its own clock or counter and never by
 * that of a caller. So {@link #deleteBlobs} can spare blobs that were written after a {@link #moment}. If the engine's
 * clocks are only approximate, it must rather spare too many blobs than delete one too many.
 *
 * <p><b>Arrays and collections.</b> Byte arrays are passed in and returned without a copy; afterwards neither side may
 * change them. The store does not keep maps and collections that are passed in. Those it returns belong to the caller,
 * and may be unmodifiable.
 *
 * <p><b>Exceptions.</b> A mistake of the caller throws {@link IllegalArgumentException} before anything is done: a blob
 * or a batch over the {@link #limits}, or a name, prefix or value that {@link Refs} does not allow. Everything else is
 * a {@link StoreException}:
 *
 * <ul>
 *   <li>{@link StoreUnavailableException}: the operation did not happen, and can be repeated unchanged.
 *   <li>{@link UnknownOutcomeException}, only for writes: the operation may have happened, or may still happen. A store
 *       never sends a compare-and-set twice, and does not let a client library do so. If the answer is lost, it throws
 *       this exception; it returns {@code false} only for a request that was sent once.
 *   <li>Any other: repeating the call does not help, and the message says what does. After {@link #close}, every call
 *       except {@link #limits} and {@code close} ends like this.
 * </ul>
 *
 * <p>A store reconnects, and may repeat a read within the time of one request ({@link ReadRetries}). It sends writes
 * once; to repeat them is up to the caller. If a thread is interrupted during a
 * call, the call either completes or throws one of these exceptions. The interrupt status stays set, and the store
 * stays usable.
 */
public interface KvStore extends AutoCloseable {

    /**
     * Closes this handle with all its connections, threads, locks, streams and registrations. It returns promptly, and
     * closing twice does nothing. Calls in progress in other threads end normally or fail; later calls fail. No hint is
     * given after this method returned. Written data stays, if the engine is persistent, and other handles are not
     * affected.
     */
    @Override
    void close();

    /**
     * Returns how much data one call can carry. The limits do not change while this handle is open, and no server is
     * asked.
     *
     * @return the limits
     */
    StoreLimits limits();

    /**
     * Reads blobs. The caller may ask for any number, and for the same id twice: the store splits its requests to the
     * engine, but the caller must limit how much it needs in memory.
     *
     * @param ids the ids to look for
     * @return the blobs that exist, by their ids
     */
    Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids);

    /**
     * Writes blobs. When this method returns, they are as durable as the engine, as it was opened, can make them. An
     * empty map is allowed. A call that fails may have written some of the blobs.
     *
     * @param blobs the blobs by their ids
     * @throws IllegalArgumentException if they are over the {@link #limits}; nothing is written.
     *     {@link StoreLimits#cut} splits them
     */
    void writeBlobs(Map<BlobId, byte[]> blobs);

    /**
     * Returns a moment before all later writes. Any write by {@link #writeBlobs} or {@link #publish} that begins after
     * this method returned counts as later, through any handle in any process. The moments of one handle never go back.
     *
     * @return the moment
     */
    StoreMoment moment();

    /**
     * Deletes those of the given blobs that were last written before a moment. A blob that was touched by a later write
     * is never deleted. For each id this is atomic with respect to writes: when a later write returns, its blob is
     * there, whatever happened at the same time. Missing blobs are ignored, and any number of ids may be given.
     *
     * <p>Deletion is guaranteed as follows: at the latest, a blob whose last write ended before a moment is deleted
     * with a moment that was taken some time later. That time is the greatest difference of the engine's clocks, and
     * zero for an engine that counts. Reads that begin after this method returned do not see a deleted blob. A call
     * that fails may have deleted some of the blobs.
     *
     * @param ids the blobs to delete
     * @param before a moment from {@link #moment}
     */
    void deleteBlobs(Collection<BlobId> ids, StoreMoment before);

    /**
     * Returns all ids in any order. A blob that exists from the call until the end of the stream is included at least
     * once; blobs that are written or deleted meanwhile may be included or not. The stream is lazy and needs bounded
     * memory. Only one thread at a time may use it, and it must be closed. It fails once the store is closed.
     *
     * @return the ids
     */
    Stream<BlobId> scanBlobs();

    /**
     * Returns the ids that begin with some digits, each once and in any order, with the guarantees of {@link #scanBlobs}.
     * The default scans all ids; an engine that keeps its keys sorted can do better.
     *
     * @param prefix 2 to 63 hex digits in lower case
     * @param limit the greatest number of ids to return, at least 1
     * @return the ids
     */
    default List<BlobId> listBlobs(String prefix, int limit) {
        int digits = Math.min(prefix.length(), 16);
        long first = Long.parseUnsignedLong(prefix.substring(0, digits), 16);
        try (Stream<BlobId> ids = scanBlobs()) {
            return ids.filter(id -> id.word(0) >>> (64 - 4 * digits) == first
                            && id.toString().startsWith(prefix))
                    .distinct()
                    .limit(limit)
                    .toList();
        }
    }

    /**
     * Returns the present value of a ref; linearizable.
     *
     * @param name the name of the ref
     * @return the value, or null if the ref does not exist
     */
    byte @Nullable [] readRef(String name);

    /**
     * Returns the refs whose names begin with a prefix. It includes every ref that was written before the call began
     * and not deleted since. Each value is one that the ref had during the call.
     *
     * @param prefix the beginning of the names; the empty prefix matches all
     * @return the values by the names of the refs
     */
    Map<String, byte[]> listRefs(String prefix);

    /**
     * Sets a ref to {@code next} if its value is {@code expected}, atomically. Null stands for a missing ref, so this
     * method also creates and deletes refs. The change is durable when the method returns. If both values are equal, it
     * only checks the ref.
     *
     * @param name the name of the ref
     * @param expected the value that the ref must have, or null if it must not exist
     * @param next the new value, or null to delete the ref
     * @return false if the ref had another value, and was not changed
     * @throws UnknownOutcomeException if the answer was lost
     */
    boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next);

    /**
     * Writes blobs and then moves a ref, as {@link #writeBlobs} and {@link #compareAndSetRef} do; in one round trip if
     * the engine can. The ref moves only if every blob is durable, and whoever sees the new value sees every blob. If
     * the ref does not move, some of the blobs may have been written.
     *
     * @param blobs the blobs by their ids
     * @param ref the name of the ref
     * @param expected the value that the ref must have, or null if it must not exist
     * @param next the new value, or null to delete the ref
     * @return false if the ref had another value, and was not changed
     * @throws IllegalArgumentException if the blobs are over the {@link #limits}, or the name or a value is not allowed
     * @throws StoreUnavailableException if the ref has certainly not moved
     * @throws UnknownOutcomeException if the ref may have moved; if it has, every blob is there
     */
    default boolean publish(Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
        Refs.checkName(ref);
        Refs.checkValue(expected);
        Refs.checkValue(next);
        try {
            writeBlobs(blobs);
        } catch (UnknownOutcomeException e) {
            throw new StoreUnavailableException(
                    "ref " + ref + " was not moved, since it is unknown whether its blobs were written: "
                            + e.getMessage(),
                    e);
        }
        return compareAndSetRef(ref, expected, next);
    }

    /**
     * Calls a listener after refs have changed, through any handle. It starts when this method returns. A hint is the
     * name of the changed ref, or the prefix itself if the store does not know which ref it was; in both cases the
     * listener reads the refs that it needs. Hints can be repeated, can come without a change, and one hint can stand
     * for several changes. If hints may have been lost, for example with a connection, a hint for the prefix follows as
     * soon as possible. Hints can still be late, so a caller also reads its refs from time to time.
     *
     * <p>That does not make hints optional for a store: <b>one whose engine has no notifications must poll</b> the refs while a listener
     * is registered, to learn of changes through other handles. {@link RefHints} keeps the listeners and all rules for calling them;
     * the store only tells it what has changed.
     *
     * <p>A registration gets one hint at a time, in any thread, possibly that of a writer or a client library. So the
     * listener must pass the work to a thread of its own, and must neither block nor call the store. Its exceptions are
     * logged and otherwise ignored.
     *
     * @param prefix the beginning of the refs' names; the empty prefix matches all
     * @param hint the listener
     * @return ends the registration
     */
    RefSubscription watchRefs(String prefix, Consumer<String> hint);

    /**
     * Returns whether other processes can write the content while this handle is open. A root warns of reads that may be outdated only
     * then. No server is asked.
     *
     * @return by default true
     */
    default boolean isShared() {
        return true;
    }

    /**
     * Returns details for the error that this store holds no tree, such as the names of other trees in its database. They
     * help people to find a mistake in a URL.
     *
     * @return a phrase without secrets; by default empty
     */
    default String describeMissingTree() {
        return "";
    }
}

package io.revtree.store.http;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.RefSubscription;
import io.revtree.store.StoreException;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreMoment;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnacknowledgedWriteException;
import io.revtree.store.UnknownOutcomeException;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Server's half of a store over HTTP: reads requests from streams, and writes the responses. Thread-safe. */
public final class StoreService {

    /** Blobs that are read from the store at once, so that a response of any size needs little memory. */
    private static final int READ_AT_ONCE = 64;

    /** Greatest size of the blobs in one request, which the server holds in memory and proxies must let pass. */
    private static final long BATCH_BYTES_MAX = 64L << 20;

    /** Time after which a watch without hints shows that its connection lives. */
    static final long ALIVE_SECONDS = 10;

    private final KvStore store;
    private final long batchBytesMax;

    /** Changed refs that wait to be sent, for each watch. */
    private final Set<BlockingQueue<String>> watches = ConcurrentHashMap.newKeySet();

    private volatile boolean isClosed;

    /**
     * Creates the service of a store.
     *
     * @param store the store, which stays open
     */
    public StoreService(KvStore store) {
        this(store, Long.MAX_VALUE);
    }

    /**
     * Creates the service of a store that has limited memory. Clients are told to send batches that fit.
     *
     * @param store the store, which stays open
     * @param memoryBytesMax the heap that one request may use
     */
    public StoreService(KvStore store, long memoryBytesMax) {
        this.store = store;
        this.batchBytesMax = Math.max(
                StoreLimits.BLOB_BYTES_LEAST, Math.min(BATCH_BYTES_MAX, StoreRequest.batchBytesWithin(memoryBytesMax)));
    }

    /**
     * Returns whether the answer to an operation lasts until the client or the server ends it.
     *
     * @param operation the last segment of the request's URL
     * @return whether it is a watch
     */
    public static boolean isWatch(String operation) {
        return StoreRoute.of(operation) == StoreRoute.WATCH;
    }

    /** Ends the watches of clients, which then connect again. */
    public void close() {
        isClosed = true;
        watches.forEach(names -> names.add("")); // wakes the thread that waits for one
    }

    /**
     * Answers a request.
     *
     * @param operation the last segment of the request's URL
     * @param request the body of the request
     * @param response gets the response
     * @param isAllowed returns whether a watch may go on
     * @return false if there is no such operation; nothing was written
     * @throws IOException if the client is gone, or sent what no client of Revtree sends
     */
    public boolean answer(String operation, InputStream request, OutputStream response, BooleanSupplier isAllowed)
            throws IOException {
        return answer(operation, request, -1, bytes -> {}, response, isAllowed);
    }

    /**
     * Answers a request, and asks for the memory of its ids or blobs before it reads them.
     *
     * @param operation the last segment of the request's URL
     * @param request the body of the request
     * @param length the length of the body; negative if it is not known
     * @param reserve called at most once, with a number of bytes; returns when they may be used, or throws
     * @param response gets the response
     * @param isAllowed returns whether a watch may go on
     * @return false if there is no such operation; nothing was written
     * @throws IOException if the client is gone, or sent what no client of Revtree sends
     */
    public boolean answer(
            String operation,
            InputStream request,
            long length,
            LongConsumer reserve,
            OutputStream response,
            BooleanSupplier isAllowed)
            throws IOException {
        StoreRoute known = StoreRoute.of(operation);
        if (known == null) {
            return false;
        }
        StoreRequest in = new StoreRequest(new DataInputStream(request), length, batchBytesMax, reserve);
        DataOutputStream out = new DataOutputStream(response);
        try {
            answer(known, in, out, isAllowed);
        } catch (StoreUnavailableException e) {
            fail(out, StoreFrames.UNAVAILABLE, e);
        } catch (UnknownOutcomeException e) {
            fail(out, StoreFrames.UNKNOWN_OUTCOME, e);
            if (e instanceof UnacknowledgedWriteException) {
                out.writeByte(StoreFrames.UNACKNOWLEDGED);
            }
        } catch (StoreException e) {
            fail(out, StoreFrames.REFUSED, e);
        } catch (IllegalArgumentException e) {
            fail(out, StoreFrames.INVALID, e);
        }
        out.flush();
        return true;
    }

    /** Writes a fault. Its code differs from the mark of an element, so the client notices it within a list too. */
    private static void fail(DataOutputStream out, int code, RuntimeException fault) throws IOException {
        out.writeByte(code);
        StoreFrames.write(out, String.valueOf(fault.getMessage()));
    }

    private void answer(StoreRoute operation, StoreRequest in, DataOutputStream out, BooleanSupplier isAllowed)
            throws IOException {
        switch (operation) {
            case LIMITS -> {
                StoreLimits limits = store.limits();
                out.writeByte(StoreFrames.OK);
                out.writeLong(Math.min(limits.blobBytesMax(), batchBytesMax));
                out.writeInt(Math.min(limits.blobsPerBatchMax(), StoreRequest.BLOBS_MAX));
                out.writeLong(Math.min(limits.batchBytesMax(), batchBytesMax));
            }
            case READ -> read(List.copyOf(in.ids()), out);
            case WRITE -> {
                store.writeBlobs(in.blobs());
                out.writeByte(StoreFrames.OK);
            }
            case MOMENT -> {
                long moment = store.moment().value();
                out.writeByte(StoreFrames.OK);
                out.writeLong(moment);
            }
            case DELETE -> {
                StoreMoment before = in.moment();
                store.deleteBlobs(in.ids(), before);
                out.writeByte(StoreFrames.OK);
            }
            case SCAN -> scan(out);
            case REF -> {
                byte[] value = store.readRef(in.name());
                out.writeByte(StoreFrames.OK);
                StoreFrames.write(out, value);
            }
            case REFS -> refs(store.listRefs(in.name()), out);
            case MOVE -> {
                String name = in.name();
                byte @Nullable [] expected = in.refValue();
                moved(store.compareAndSetRef(name, expected, in.refValue()), out);
            }
            case PUBLISH -> {
                Map<BlobId, byte[]> blobs = in.blobs();
                String name = in.name();
                byte @Nullable [] expected = in.refValue();
                moved(store.publish(blobs, name, expected, in.refValue()), out);
            }
            case WATCH -> watch(in.name(), out, isAllowed);
        }
    }

    private static void moved(boolean hasMoved, DataOutputStream out) throws IOException {
        out.writeByte(StoreFrames.OK);
        out.writeBoolean(hasMoved);
    }

    private void read(List<BlobId> ids, DataOutputStream out) throws IOException {
        boolean hasBegun = false;
        for (int from = 0; from < ids.size() || !hasBegun; from += READ_AT_ONCE) {
            Map<BlobId, byte[]> found = store.readBlobs(ids.subList(from, Math.min(from + READ_AT_ONCE, ids.size())));
            if (!hasBegun) {
                out.writeByte(StoreFrames.OK);
                hasBegun = true;
            }
            for (Map.Entry<BlobId, byte[]> blob : found.entrySet()) {
                out.writeByte(StoreFrames.NEXT);
                out.write(blob.getKey().toBytes());
                StoreFrames.write(out, blob.getValue());
            }
        }
        out.writeByte(StoreFrames.END);
    }

    private void scan(DataOutputStream out) throws IOException {
        try (Stream<BlobId> ids = store.scanBlobs()) {
            Iterator<BlobId> each = ids.iterator();
            boolean hasNext = each.hasNext();
            out.writeByte(StoreFrames.OK);
            while (hasNext) {
                out.writeByte(StoreFrames.NEXT);
                out.write(each.next().toBytes());
                hasNext = each.hasNext();
            }
            out.writeByte(StoreFrames.END);
        }
    }

    private static void refs(Map<String, byte[]> refs, DataOutputStream out) throws IOException {
        out.writeByte(StoreFrames.OK);
        for (Map.Entry<String, byte[]> ref : refs.entrySet()) {
            out.writeByte(StoreFrames.NEXT);
            StoreFrames.write(out, ref.getKey());
            StoreFrames.write(out, ref.getValue());
        }
        out.writeByte(StoreFrames.END);
    }

    /** Sends hints until the client or the server ends, or the client is no longer allowed to get them. */
    @SuppressWarnings("try") // the registration ends with the block, which does not use it
    private void watch(String prefix, DataOutputStream out, BooleanSupplier isAllowed) throws IOException {
        BlockingQueue<String> names = new LinkedBlockingQueue<>();
        watches.add(names);
        try (RefSubscription watching = store.watchRefs(prefix, names::add)) {
            out.writeByte(StoreFrames.OK);
            out.flush();
            while (!isClosed) {
                String first = names.poll(ALIVE_SECONDS, TimeUnit.SECONDS);
                Set<String> changed = new HashSet<>();
                if (first != null) {
                    changed.add(first);
                    names.drainTo(changed);
                }
                if (!isAllowed.getAsBoolean()) { // last, so that no later name is sent
                    break;
                }
                if (changed.isEmpty()) {
                    out.writeByte(StoreFrames.ALIVE);
                }
                for (String name : changed) {
                    out.writeByte(StoreFrames.NEXT);
                    StoreFrames.write(out, name);
                }
                out.flush();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            watches.remove(names);
        }
        out.writeByte(StoreFrames.END);
    }
}

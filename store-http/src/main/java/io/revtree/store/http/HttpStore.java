package io.revtree.store.http;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.ReadRetries;
import io.revtree.store.RefHints;
import io.revtree.store.RefSubscription;
import io.revtree.store.Refs;
import io.revtree.store.StoreException;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreMoment;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Spliterator;
import java.util.Spliterators.AbstractSpliterator;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Store that reaches the blobs and refs of a remote Revtree server over HTTP. Thread-safe. */
final class HttpStore implements KvStore {

    /** Servers close connections that were idle for longer. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final StoreClient client;
    private final StoreLimits limits;
    private final RefHints hints = new RefHints();
    private final HintReader hintReader;
    private volatile long usedNanos = System.nanoTime();
    private volatile boolean isClosed;

    HttpStore(StoreClient client) {
        this.client = client;
        this.hintReader = new HintReader(client, hints, HintReader.SILENCE_MAX);
        this.limits = once(StoreRoute.LIMITS, out -> {}, HttpStore::readLimits);
    }

    private static StoreLimits readLimits(DataInputStream in) throws IOException {
        return new StoreLimits(in.readLong(), in.readInt(), in.readLong());
    }

    /** Reads the rest of a response. */
    @FunctionalInterface
    private interface Result<T extends @Nullable Object> {
        T read(DataInputStream in) throws IOException;
    }

    /** Sends a read again until it is answered, or the time of a request is over. */
    private <T extends @Nullable Object> T read(StoreRoute operation, StoreClient.Body body, Result<T> result) {
        checkOpen();
        return ReadRetries.read(client.requestTimeout(), remaining -> once(operation, body, result));
    }

    /** Sends a read once. An answer that is lost does not matter, since nothing can have changed. */
    private <T extends @Nullable Object> T once(StoreRoute operation, StoreClient.Body body, Result<T> result) {
        try {
            return send(operation, body, result);
        } catch (UnknownOutcomeException e) {
            throw new StoreUnavailableException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Sends a write once. A connection that the server may have closed is replaced before, not by it. */
    private <T extends @Nullable Object> T write(StoreRoute operation, StoreClient.Body body, Result<T> result) {
        checkOpen();
        if (System.nanoTime() - usedNanos > IDLE_NANOS) {
            StoreLimits _ = read(StoreRoute.LIMITS, out -> {}, HttpStore::readLimits);
        }
        return send(operation, body, result);
    }

    private <T extends @Nullable Object> T send(StoreRoute operation, StoreClient.Body body, Result<T> result) {
        try (DataInputStream in = client.send(operation, body, client.requestTimeout(), client.requestTimeout())) {
            T read = result.read(in);
            // To close a response before its end closes its connection, which another request may have taken by then.
            in.transferTo(OutputStream.nullOutputStream());
            usedNanos = System.nanoTime();
            return read;
        } catch (IOException e) {
            throw new UnknownOutcomeException(client.shown() + " broke off its answer: " + e, e);
        }
    }

    private void checkOpen() {
        if (isClosed) {
            throw new StoreException(client.shown() + " is closed; open it again");
        }
    }

    @Override
    public StoreLimits limits() {
        return limits;
    }

    @Override
    public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
        return read(StoreRoute.READ, out -> StoreFrames.write(out, ids), in -> {
            Map<BlobId, byte[]> blobs = new LinkedHashMap<>();
            while (StoreFrames.hasNext(in)) {
                BlobId id = StoreFrames.readId(in);
                byte[] value = StoreFrames.readValue(in);
                if (value != null) {
                    blobs.put(id, value);
                }
            }
            return blobs;
        });
    }

    @Override
    public void writeBlobs(Map<BlobId, byte[]> blobs) {
        limits.check(blobs);
        boolean _ = write(StoreRoute.WRITE, out -> StoreFrames.write(out, blobs), in -> true);
    }

    @Override
    public StoreMoment moment() {
        return read(StoreRoute.MOMENT, out -> {}, in -> new StoreMoment(in.readLong()));
    }

    @Override
    public void deleteBlobs(Collection<BlobId> ids, StoreMoment before) {
        boolean _ = write(
                StoreRoute.DELETE,
                out -> {
                    out.writeLong(before.value());
                    StoreFrames.write(out, ids);
                },
                in -> true);
    }

    @Override
    public Stream<BlobId> scanBlobs() {
        checkOpen();
        DataInputStream in = ReadRetries.read(client.requestTimeout(), remaining -> {
            try {
                return client.send(StoreRoute.SCAN, out -> {}, remaining, client.requestTimeout());
            } catch (UnknownOutcomeException e) {
                throw new StoreUnavailableException(String.valueOf(e.getMessage()), e);
            }
        });
        Spliterator<BlobId> ids = new AbstractSpliterator<>(Long.MAX_VALUE, Spliterator.NONNULL) {
            private boolean isOver;

            @Override
            public boolean tryAdvance(Consumer<? super BlobId> action) {
                BlobId id = isOver ? null : next(in); // iterators ask again after the end
                if (id == null) {
                    isOver = true;
                    return false;
                }
                action.accept(id);
                return true;
            }
        };
        return StreamSupport.stream(ids, false).onClose(() -> close(in));
    }

    private @Nullable BlobId next(DataInputStream in) {
        checkOpen();
        try {
            return StoreFrames.hasNext(in) ? StoreFrames.readId(in) : null;
        } catch (IOException e) {
            throw new StoreUnavailableException(client.shown() + " broke off a scan; begin it again", e);
        }
    }

    private static void close(DataInputStream in) {
        try {
            in.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        Refs.checkName(name);
        return read(StoreRoute.REF, out -> StoreFrames.write(out, name), StoreFrames::readValue);
    }

    @Override
    public Map<String, byte[]> listRefs(String prefix) {
        Refs.checkPrefix(prefix);
        return read(StoreRoute.REFS, out -> StoreFrames.write(out, prefix), in -> {
            Map<String, byte[]> refs = new TreeMap<>();
            while (StoreFrames.hasNext(in)) {
                String name = StoreFrames.readText(in);
                byte[] value = StoreFrames.readValue(in);
                if (value != null) {
                    refs.put(name, value);
                }
            }
            return refs;
        });
    }

    @Override
    public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        checkMove(name, expected, next);
        return write(
                StoreRoute.MOVE,
                out -> {
                    StoreFrames.write(out, name);
                    StoreFrames.write(out, expected);
                    StoreFrames.write(out, next);
                },
                DataInputStream::readBoolean);
    }

    @Override
    public boolean publish(Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
        checkMove(ref, expected, next);
        limits.check(blobs);
        return write(
                StoreRoute.PUBLISH,
                out -> {
                    StoreFrames.write(out, blobs);
                    StoreFrames.write(out, ref);
                    StoreFrames.write(out, expected);
                    StoreFrames.write(out, next);
                },
                DataInputStream::readBoolean);
    }

    private static void checkMove(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        Refs.checkName(name);
        Refs.checkValue(expected);
        Refs.checkValue(next);
    }

    @Override
    public RefSubscription watchRefs(String prefix, Consumer<String> hint) {
        checkOpen();
        RefSubscription registration = hints.add(prefix, hint);
        hintReader.start();
        return registration;
    }

    @Override
    public void close() {
        isClosed = true;
        hintReader.close();
        hints.close();
        client.http().shutdown(); // running requests end as usual
    }

    @Override
    public String toString() {
        return client.shown();
    }
}

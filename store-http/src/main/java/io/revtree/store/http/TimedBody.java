package io.revtree.store.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Body of a response as a stream whose reads fail after a time without a byte. Java's own stream would wait for
 * ever. One thread reads it, and any thread can close it.
 */
final class TimedBody extends InputStream implements BodySubscriber<InputStream> {

    private final Duration silenceMax;
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();

    // What the reader reads next.
    private ByteBuffer current = ByteBuffer.allocate(0);
    private Iterator<ByteBuffer> buffers = Collections.emptyIterator();

    // Guarded by this.
    private final Queue<List<ByteBuffer>> arrived = new ArrayDeque<>();
    private boolean isWhole;
    private @Nullable Throwable failure;

    TimedBody(Duration silenceMax) {
        this.silenceMax = silenceMax;
    }

    @Override
    public CompletionStage<InputStream> getBody() {
        return CompletableFuture.completedStage(this);
    }

    @Override
    public void onSubscribe(Flow.Subscription begun) {
        subscription.complete(begun);
        begun.request(1);
    }

    @Override
    public synchronized void onNext(List<ByteBuffer> next) {
        arrived.add(next);
        notifyAll();
    }

    @Override
    public synchronized void onError(Throwable fault) {
        failure = fault;
        notifyAll();
    }

    @Override
    public synchronized void onComplete() {
        isWhole = true;
        notifyAll();
    }

    @Override
    public int read() throws IOException {
        return hasMore() ? Byte.toUnsignedInt(current.get()) : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        if (length == 0) {
            return 0;
        }
        if (!hasMore()) {
            return -1;
        }
        int read = Math.min(length, current.remaining());
        current.get(bytes, offset, read);
        return read;
    }

    private boolean hasMore() throws IOException {
        while (!current.hasRemaining()) {
            if (!buffers.hasNext()) {
                List<ByteBuffer> next = awaitNext();
                if (next == null) {
                    return false;
                }
                buffers = next.iterator();
                subscription.join().request(1);
            } else {
                current = buffers.next();
            }
        }
        return true;
    }

    /** Returns the next buffers; null at the end. */
    private synchronized @Nullable List<ByteBuffer> awaitNext() throws IOException {
        long untilNanos = System.nanoTime() + silenceMax.toNanos();
        while (arrived.isEmpty() && !isWhole) {
            if (failure != null) {
                throw new IOException(failure.getMessage(), failure);
            }
            long leftNanos = untilNanos - System.nanoTime();
            if (leftNanos <= 0) {
                throw new HttpTimeoutException("nothing has arrived for " + silenceMax.toMillis() + " ms");
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for the answer");
            }
        }
        return arrived.poll();
    }

    /** Ends the connection too, unless the body has arrived whole. */
    @Override
    public void close() {
        synchronized (this) {
            if (isWhole) {
                return;
            }
            onError(new IOException("the response is closed"));
        }
        CompletableFuture<Void> _ = subscription.thenAccept(Flow.Subscription::cancel);
    }
}

package io.revtree.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The body of a response, with the timeout for reads that the JDK's client lacks. It buffers one delivery. Read by one thread. */
final class LiveBody extends InputStream implements Flow.Subscriber<List<ByteBuffer>> {
    private final Duration timeout;
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();

    /** An empty element is the end. A broken connection ends alike, since a frame shows by itself whether it is whole. */
    private final BlockingQueue<Optional<List<ByteBuffer>>> arrived = new LinkedBlockingQueue<>();

    private Iterator<ByteBuffer> buffers = Collections.emptyIterator();
    private ByteBuffer current = ByteBuffer.allocate(0);

    LiveBody(Duration timeout) {
        this.timeout = timeout;
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        subscription.complete(given);
        given.request(1);
    }

    @Override
    public void onNext(List<ByteBuffer> delivery) {
        arrived.add(Optional.of(delivery));
    }

    @Override
    public void onError(Throwable fault) {
        onComplete();
    }

    @Override
    public void onComplete() {
        arrived.add(Optional.empty());
    }

    @Override
    public int read() throws IOException {
        return awaitBytes() ? Byte.toUnsignedInt(current.get()) : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length > 0 && !awaitBytes()) {
            return -1;
        }
        int count = Math.min(length, current.remaining());
        current.get(into, offset, count);
        return count;
    }

    private boolean awaitBytes() throws IOException {
        try {
            while (!current.hasRemaining()) {
                if (buffers.hasNext()) {
                    current = buffers.next();
                    continue;
                }
                var next = arrived.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
                if (next == null) {
                    throw new IOException("the server has been silent for " + timeout.toSeconds() + " s");
                } else if (next.isEmpty()) {
                    return false;
                }
                buffers = next.get().iterator();
                subscription.join().request(1);
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    @Override
    public void close() {
        var unused = subscription.thenAccept(Flow.Subscription::cancel);
    }
}

package io.revtree.client;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The body of a response, with the timeout for silence that the JDK's client lacks. Its parser runs in that client's thread. */
final class LiveBody implements Flow.Subscriber<List<ByteBuffer>>, AutoCloseable {
    private final Duration timeout;
    private final Parser parser;
    private final Semaphore signal;
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private final AtomicReference<@Nullable IOException> end = new AtomicReference<>();
    private ByteString unparsed = ByteString.EMPTY;
    private volatile long heardNanos;

    interface Parser {
        /** Consumes the first bytes without blocking, and returns the others. */
        ByteString parse(ByteString bytes) throws IOException;
    }

    /** @param signal wakes the thread that {@linkplain #await waits} */
    LiveBody(Duration timeout, Semaphore signal, Parser parser) {
        this.timeout = timeout;
        this.signal = signal;
        this.parser = parser;
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        subscription.complete(given);
        given.request(Long.MAX_VALUE);
    }

    @Override
    public synchronized void onNext(List<ByteBuffer> buffers) {
        heardNanos = System.nanoTime();
        try {
            for (int i = 0; i < buffers.size() && end.get() == null; i++) {
                unparsed = parser.parse(unparsed.concat(ByteString.copyFrom(buffers.get(i))));
            }
        } catch (IOException | RuntimeException | Error e) { // the thread serves other watches too
            end(e instanceof IOException known ? known : new IOException(e));
        }
    }

    @Override
    public void onError(Throwable fault) {
        onComplete();
    }

    @Override
    public void onComplete() {
        end(new IOException("the server has ended the connection"));
    }

    private void end(IOException reason) {
        end.compareAndSet(null, reason);
        signal.release();
    }

    /** Waits for the end of the body, and returns its reason. Runs an action after each signal. */
    IOException await(Runnable action) throws InterruptedException {
        heardNanos = System.nanoTime();
        while (end.get() == null) {
            long leftNanos = heardNanos + timeout.toNanos() - System.nanoTime();
            if (leftNanos <= 0) {
                end(new IOException("the server has been silent for " + timeout.toSeconds() + " s"));
            } else if (signal.tryAcquire(leftNanos, TimeUnit.NANOSECONDS)) {
                action.run();
            }
        }
        return Objects.requireNonNull(end.get());
    }

    synchronized ByteString unparsed() {
        return unparsed;
    }

    /** Ends the connection. The parser does not run afterwards. */
    @Override
    public void close() {
        synchronized (this) {
            onComplete();
        }
        var _ = subscription.thenAccept(Flow.Subscription::cancel);
    }
}

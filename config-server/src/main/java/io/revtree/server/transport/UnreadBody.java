package io.revtree.server.transport;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Rest of the body of a refused request, which is discarded after the refusal was sent. Jetty would otherwise reset the
 * stream or the connection, and a client that is still sending then reports that instead of the refusal.
 */
public final class UnreadBody implements Runnable {

    private static final int BODIES_MAX = 1_000;
    private static final int CHUNKS_BEFORE_REFUSAL_MAX = 16;
    private static final long NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    private final Request request;
    private final Runnable ended;
    private final long began = System.nanoTime();

    private UnreadBody(Request request, Runnable ended) {
        this.request = request;
        this.ended = ended;
    }

    /** Returns the permits of one server, since clients without a login can keep such requests open. */
    public static Semaphore permits() {
        return new Semaphore(BODIES_MAX);
    }

    /** Returns a callback for the response that completes the request only when its body has ended. */
    public static Callback discardBefore(Callback completion, Request request, Semaphore permits) {
        if (request.getHeaders().contains("Expect")) { // the client sends nothing
            return completion;
        }
        Runnable ended = () -> {
            permits.release();
            completion.succeeded();
        };
        return Callback.from(
                () -> {
                    if (permits.tryAcquire()) {
                        new UnreadBody(request, ended).run();
                    } else {
                        completion.succeeded();
                    }
                },
                completion::failed);
    }

    /**
     * Tells a client of HTTP/1.1 that its connection ends, if the body has not arrived whole. The rest may never come, and
     * the client would send its next request into a closed connection.
     */
    public static void announceClose(Request request, Response response) {
        if (request.getConnectionMetaData().getHttpVersion() != HttpVersion.HTTP_2
                && !discard(request, CHUNKS_BEFORE_REFUSAL_MAX)) {
            response.getHeaders().put("Connection", "close");
        }
    }

    /** Discards up to a number of chunks that have arrived; returns whether no more can follow. */
    private static boolean discard(Request request, int chunksMax) {
        for (int i = 0; i < chunksMax; i++) {
            Content.Chunk chunk = request.read();
            if (chunk == null) {
                return false;
            }
            boolean isLast = chunk.isLast();
            chunk.release();
            if (isLast) {
                return true;
            }
        }
        return false;
    }

    /** Discards what has arrived; the server calls this again when there is more. */
    @Override
    public void run() {
        for (Content.Chunk chunk = request.read(); chunk != null; chunk = request.read()) {
            boolean isOver = chunk.isLast() || Content.Chunk.isFailure(chunk) || System.nanoTime() - began > NANOS_MAX;
            chunk.release();
            if (isOver) {
                ended.run();
                return;
            }
        }
        request.demand(this);
    }
}

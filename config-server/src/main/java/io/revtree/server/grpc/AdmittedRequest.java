package io.revtree.server.grpc;

import io.grpc.Status;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Components;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Attributes;
import org.eclipse.jetty.util.thread.Scheduler;
import org.eclipse.jetty.util.thread.ThreadPool;
import org.jspecify.annotations.Nullable;

/**
 * A request as the servlet sees it: with a bounded body, and only with the headers that grpc-java needs. It answers a
 * malformed header or path with an error page and a stack trace in the log. It would also end a call at its deadline from
 * another thread, in the middle of a message; so the deadline is left to the client, which cancels the call.
 */
abstract class AdmittedRequest extends Request.Wrapper {

    private static final HttpURI URI = HttpURI.from("http://localhost/");
    private static final String ENCODING = "grpc-encoding";

    private final HttpFields.Mutable headers = HttpFields.build(2).put("content-type", "application/grpc");
    private final Exchange exchange;

    private AdmittedRequest(Exchange exchange) {
        super(exchange.request());
        this.exchange = exchange;
        if (isGzip(exchange.request())) {
            headers.put(ENCODING, "gzip");
        }
    }

    /** Returns a request whose body has been received. */
    static Request received(Exchange exchange, byte[] body) {
        return new Received(exchange, body);
    }

    /** Returns a request whose messages arrive while it is answered. */
    static Request streaming(Exchange exchange) {
        return new Streaming(exchange);
    }

    static boolean isGzip(Request request) {
        return "gzip".equals(request.getHeaders().get(ENCODING));
    }

    @Override
    public HttpURI getHttpURI() {
        return URI;
    }

    @Override
    public HttpFields getHeaders() {
        return headers;
    }

    @Override
    public long getLength() {
        return -1;
    }

    /** Lets a message be finished before grpc-java hears of a cancellation, upon which it ends the response at once. */
    @Override
    public void addFailureListener(Consumer<Throwable> servlet) {
        super.addFailureListener(failure -> {
            exchange.stopSending();
            try {
                servlet.accept(failure);
            } finally {
                exchange.reset(failure);
            }
        });
    }

    /** Keeps Jetty from using the servlet's streams for another call: grpc-java may write to them after a cancellation. */
    @Override
    public Components getComponents() {
        return new WithoutCache(super.getComponents());
    }

    /** Keeps Jetty from clearing those streams for such a use, which fails for a call that was reset. */
    @Override
    public void addHttpStreamWrapper(Function<HttpStream, HttpStream> clearing) {}

    private record WithoutCache(Components shared) implements Components {

        @Override
        public ByteBufferPool getByteBufferPool() {
            return shared.getByteBufferPool();
        }

        @Override
        public Scheduler getScheduler() {
            return shared.getScheduler();
        }

        @Override
        @SuppressWarnings("removal") // the interface demands it
        public ThreadPool getThreadPool() {
            return shared.getThreadPool();
        }

        @Override
        public Attributes getCache() {
            return new Attributes.Mapped();
        }
    }

    private static final class Received extends AdmittedRequest {

        private Content.Chunk next;

        Received(Exchange exchange, byte[] body) {
            super(exchange);
            next = Content.Chunk.from(ByteBuffer.wrap(body), true);
        }

        @Override
        public synchronized Content.Chunk read() {
            Content.Chunk chunk = next;
            next = Content.Chunk.EOF;
            return chunk;
        }

        @Override
        public void demand(Runnable available) {
            getContext().execute(available);
        }

        @Override
        public boolean consumeAvailable() {
            return true;
        }
    }

    /** The questions of reflection. All of them wait in memory if the client reads no answers. */
    private static final class Streaming extends AdmittedRequest {

        private static final int BYTES_MAX = 64 << 10;

        private long bytes;

        Streaming(Exchange exchange) {
            super(exchange);
        }

        @Override
        public synchronized Content.@Nullable Chunk read() {
            Content.Chunk chunk = super.read();
            bytes += chunk == null ? 0 : chunk.remaining();
            if (chunk == null || bytes <= BYTES_MAX) {
                return chunk;
            }
            chunk.release();
            return Content.Chunk.from(Status.RESOURCE_EXHAUSTED
                    .withDescription("the messages of this call exceed " + BYTES_MAX + " bytes; begin another call")
                    .asException());
        }
    }
}

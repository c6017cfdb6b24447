package io.revtree.server.grpc;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.revtree.CommitId;
import io.revtree.server.message.Fields;
import io.revtree.server.message.TreeMessages;
import io.revtree.server.transport.RequestLimit;
import io.revtree.server.watch.EventFormat;
import io.revtree.server.watch.EventSink;
import io.revtree.server.watch.Watches;
import io.revtree.service.WatchEvent;
import io.revtree.v1.TreeProtos;
import io.revtree.v1.TreeProtos.WatchRequest;
import java.util.List;
import java.util.concurrent.Executor;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;

/**
 * The method {@code Watch}. The library copies an event for each client, so the copies of large events take turns in a
 * limited memory. Thread-safe.
 */
final class GrpcWatches {

    /** Length up to which the events that are sent together need no memory of their own. */
    private static final int SHORT_BYTES_MAX = 16 << 10;

    /** Longer than a client that does not read keeps its connection. */
    private static final long WAIT_MILLIS_MAX = 60_000;

    private static final EventFormat FORMAT = new EventFormat() {
        @Override
        public byte[] event(WatchEvent event) {
            return TreeMessages.event(event).toByteArray();
        }

        @Override
        public byte[] position(CommitId commit) {
            return TreeProtos.WatchEvent.newBuilder()
                    .setPosition(commit.toString())
                    .build()
                    .toByteArray();
        }
    };

    private final Watches watches;
    private final long copiesBytesMax;
    private final RequestLimit copies;
    private final Executor threads;

    GrpcWatches(Watches watches, long copiesBytesMax, Server server) {
        this.watches = watches;
        this.copiesBytesMax = copiesBytesMax;
        this.copies = new RequestLimit(copiesBytesMax, Watches.STREAMS_MAX, WAIT_MILLIS_MAX, () -> server);
        this.threads = server.getThreadPool();
    }

    /** Begins a watch. The call stays open when this returns. */
    void open(WatchRequest request, StreamObserver<byte[]> out) {
        Exchange exchange = Exchange.current();
        Watches.Accepted watch = watches.accept(
                exchange.tree(),
                Fields.optional(request.getBranch()),
                Fields.required("pattern", request.getPattern()),
                Fields.optional(request.getFrom()));
        ((ServerCallStreamObserver<byte[]>) out).setOnCancelHandler(() -> {}); // or a later event would throw
        Runnable close = watches.open(watch, exchange.caller(), FORMAT, new Sink(exchange, out));
        var unused = exchange.ended().whenCompleteAsync((nothing, fault) -> close.run(), threads);
    }

    private final class Sink implements EventSink {

        private final Exchange exchange;
        private final StreamObserver<byte[]> out;

        Sink(Exchange exchange, StreamObserver<byte[]> out) {
            this.exchange = exchange;
            this.out = out;
        }

        @Override
        public Request request() {
            return exchange.request();
        }

        @Override
        public void send(List<byte[]> events, Callback sent) {
            long bytes = events.stream().mapToLong(event -> event.length).sum();
            if (bytes <= SHORT_BYTES_MAX) {
                copy(events, sent);
                return;
            }
            long held = Math.min(bytes, copiesBytesMax);
            copies.acquire(held, () -> copy(events, Callback.from(() -> copies.release(held), sent)), sent::failed);
        }

        private void copy(List<byte[]> events, Callback sent) {
            try {
                events.forEach(out::onNext);
            } catch (RuntimeException | OutOfMemoryError e) {
                sent.failed(e);
                return;
            }
            // In another thread, since the library must not be called from within its own write.
            var unused = exchange.response().written().thenRunAsync(sent::succeeded, threads);
        }

        @Override
        public void end() {
            out.onError(Status.UNAVAILABLE
                    .withDescription("the server ends its watches; watch again from the last position")
                    .asRuntimeException());
        }

        @Override
        public void endDeleted(String branch) {
            out.onError(GrpcFaults.deleted(branch));
        }

        @Override
        public void abort(Throwable cause) {
            if (exchange.response().unwritten() > 0) {
                exchange.reset(cause);
            } else {
                end(); // between two events, the client can be told
            }
        }
    }
}

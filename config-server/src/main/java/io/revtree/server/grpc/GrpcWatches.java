package io.revtree.server.grpc;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.revtree.CommitId;
import io.revtree.server.message.RequestFields;
import io.revtree.server.message.TreeMessages;
import io.revtree.server.watch.EventFormat;
import io.revtree.server.watch.EventSink;
import io.revtree.server.watch.Watches;
import io.revtree.service.WatchEvent;
import io.revtree.v1.TreeProtos;
import io.revtree.v1.TreeProtos.WatchRequest;
import java.util.List;
import java.util.concurrent.Executor;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Callback;

/**
 * The method {@code Watch}. The library copies a message for each client, so large events pass it by: clients that
 * do not read would fill the heap with their copies. Thread-safe.
 */
final class GrpcWatches {

    /** Length up to which an event goes through the library. */
    private static final int COPIED_BYTES_MAX = 16 << 10;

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
    private final Executor threads;

    GrpcWatches(Watches watches, Executor threads) {
        this.watches = watches;
        this.threads = threads;
    }

    /** Begins a watch. The call stays open when this returns. */
    void open(WatchRequest request, StreamObserver<byte[]> out) {
        Exchange exchange = Exchange.current();
        Watches.Accepted watch = watches.accept(
                exchange.tree(),
                RequestFields.optional(request.getBranch()),
                RequestFields.required("pattern", request.getPattern()),
                RequestFields.optional(request.getFrom()));
        ((ServerCallStreamObserver<byte[]>) out).setOnCancelHandler(() -> {}); // or a later event would throw
        Runnable close = watches.open(watch, exchange.admission(), FORMAT, new Sink(exchange, out));
        var _ = exchange.ended().whenCompleteAsync((nothing, fault) -> close.run(), threads);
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
            // A large event comes alone, and after the position, with which the library has begun the response.
            if (events.size() == 1 && events.get(0).length > COPIED_BYTES_MAX) {
                exchange.response()
                        .writeShared(
                                events.get(0), Callback.from(() -> threads.execute(sent::succeeded), sent::failed));
                return;
            }
            try {
                events.forEach(out::onNext);
            } catch (RuntimeException | OutOfMemoryError e) {
                sent.failed(e);
                return;
            }
            // In another thread, since the library must not be called from within its own write.
            var _ = exchange.response().written().thenRunAsync(sent::succeeded, threads);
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

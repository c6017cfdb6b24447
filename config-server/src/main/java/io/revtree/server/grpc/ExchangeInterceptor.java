package io.revtree.server.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.revtree.server.transport.Refusal;
import io.revtree.server.transport.Refusal.Reason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/**
 * Interceptor of all methods, which ties a call to its {@link Exchange} and ends it with the status of whatever it throws.
 * It sees messages as streams, so that their parsing lies within it. Thread-safe.
 */
final class ExchangeInterceptor implements ServerInterceptor {

    /** The limit for a message that has not been received before its call began. */
    private static final int STREAMED_BYTES_MAX = 4 << 10;

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> plain, Metadata headers, ServerCallHandler<Q, A> next) {
        Exchange exchange = Exchange.current();
        CountedCall<Q, A> call = new CountedCall<>(plain, exchange);
        Context.current().addListener(context -> endIfCancelled(context, exchange), Runnable::run);
        Throwable refusal = exchange.refusal();
        if (refusal != null) {
            call.fail(refusal);
            return new ServerCall.Listener<>() {};
        }
        try {
            return new Steps<>(next.startCall(call, headers), call, exchange);
        } catch (RuntimeException e) {
            call.fail(e);
            return new ServerCall.Listener<>() {};
        }
    }

    /** Resets a cancelled call whose response has begun, which the servlet would leave open for good. */
    private static void endIfCancelled(Context context, Exchange exchange) {
        exchange.stopSending();
        Throwable cause = context.cancellationCause();
        if (cause != null
                && exchange.response().isCommitted()
                && !exchange.response().hasLastWrite()) {
            exchange.reset(cause);
        }
    }

    /** A call that any thread may end. It drops whatever follows its end. */
    private static final class CountedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

        private final Exchange exchange;

        CountedCall(ServerCall<Q, A> call, Exchange exchange) {
            super(call);
            this.exchange = exchange;
        }

        @Override
        public void sendHeaders(Metadata headers) {
            exchange.send(() -> super.sendHeaders(headers));
        }

        @Override
        public void sendMessage(A message) {
            exchange.send(() -> {
                exchange.response().queue(size((InputStream) message));
                super.sendMessage(message);
            });
        }

        private static int size(InputStream message) {
            try {
                return message.available(); // exact for the streams of protobuf
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close(Status status, Metadata trailers) {
            exchange.send(() -> {
                exchange.stopSending();
                super.close(status, trailers);
            });
        }

        void fail(Throwable fault) {
            StatusRuntimeException status = GrpcFaults.of(fault, exchange.method());
            exchange.auditEnd(status.getStatus());
            close(status.getStatus(), status.getTrailers() == null ? new Metadata() : status.getTrailers());
        }
    }

    /** The steps of a method: it parses each message, and answers when the client has sent all. */
    private static final class Steps<Q> extends SimpleForwardingServerCallListener<Q> {

        private final CountedCall<Q, ?> call;
        private final Exchange exchange;

        Steps(ServerCall.Listener<Q> method, CountedCall<Q, ?> call, Exchange exchange) {
            super(method);
            this.call = call;
            this.exchange = exchange;
        }

        @Override
        public void onMessage(Q message) {
            step(() -> {
                try {
                    super.onMessage(
                            call.getMethodDescriptor().getType().clientSendsOneMessage() ? message : bounded(message));
                } catch (StatusRuntimeException e) {
                    if (e.getCause() instanceof InvalidProtocolBufferException broken) {
                        throw ReceivedMessage.ofOtherType(broken);
                    }
                    throw e;
                }
            });
        }

        @SuppressWarnings("unchecked") // all messages are streams here
        private Q bounded(Q message) {
            byte[] bytes;
            try {
                bytes = ((InputStream) message).readNBytes(STREAMED_BYTES_MAX + 1);
            } catch (IOException e) {
                throw new Refusal(Reason.MALFORMED, "the message cannot be read: " + e, e);
            }
            if (bytes.length > STREAMED_BYTES_MAX) {
                throw new Refusal(
                        Reason.TOO_LARGE,
                        "the message is larger than " + STREAMED_BYTES_MAX + " bytes; ask for a shorter name");
            }
            return (Q) new ByteArrayInputStream(bytes);
        }

        @Override
        public void onHalfClose() {
            step(super::onHalfClose);
            if (call.getMethodDescriptor().getType().clientSendsOneMessage()) {
                exchange.endWork();
            }
        }

        private void step(Runnable step) {
            exchange.work(() -> {
                try {
                    step.run();
                } catch (Throwable e) { // whatever it is, the client gets an answer
                    call.fail(e);
                }
            });
        }
    }
}

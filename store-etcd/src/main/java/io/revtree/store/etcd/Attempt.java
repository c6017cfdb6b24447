package io.revtree.store.etcd;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Single attempt to send a request to one server. It is sent at most once, and its outcome tells whether it was sent.
 */
final class Attempt<Q, A> extends ClientCall.Listener<A> {

    /** Size of the largest answer: 64 blobs of 1 MiB with their keys, and some room. */
    private static final int ANSWER_BYTES_MAX = 72 << 20;

    /**
     * Outcome of an attempt.
     *
     * @param endpoint the server
     * @param connection the number of the connection to it
     * @param status the status, OK if there is an answer
     * @param answer the answer, null unless the status is OK
     * @param sent false if certainly nothing of the request has left this process
     */
    record Outcome<A>(
            Endpoint endpoint,
            int connection,
            Status status,
            @Nullable A answer,
            boolean sent) {}

    private final Endpoint endpoint;
    private final int connection;
    private final EtcdLogin.Token token;
    private final ClientCall<Q, A> call;
    private final CompletableFuture<Outcome<A>> end = new CompletableFuture<>();
    private volatile boolean sent;
    private volatile boolean answering;
    private @Nullable A answer; // gRPC calls the listener's methods one at a time

    private Attempt(Endpoint endpoint, MethodDescriptor<Q, A> method, EtcdLogin.Token token, Deadline deadline) {
        this.endpoint = endpoint;
        this.token = token;
        this.connection = endpoint.connection();
        this.call = endpoint.channel()
                .newCall(
                        method,
                        CallOptions.DEFAULT
                                .withDeadline(deadline)
                                .withMaxInboundMessageSize(ANSWER_BYTES_MAX)
                                .withStreamTracerFactory(new SentTracer()));
    }

    static <Q, A> Attempt<Q, A> start(
            Endpoint endpoint, MethodDescriptor<Q, A> method, Q request, EtcdLogin.Token token, Deadline deadline) {
        Attempt<Q, A> attempt = new Attempt<>(endpoint, method, token, deadline);
        attempt.call.start(attempt, token.headers());
        attempt.call.request(1);
        attempt.call.sendMessage(request);
        attempt.call.halfClose();
        return attempt;
    }

    /** Returns the token with which the request was sent. */
    EtcdLogin.Token token() {
        return token;
    }

    /**
     * Waits for the outcome. Gives up if there is no connection within one timeout, or no beginning of an answer within
     * the other. An interrupt takes effect afterwards.
     */
    Outcome<A> await(Duration connectTimeout, Duration answerTimeout) {
        long begun = System.nanoTime();
        long connectNanos = Math.min(connectTimeout.toNanos(), answerTimeout.toNanos());
        if (!endsUntil(begun + connectNanos) && !sent) {
            // The connection may be made at the same moment; the outcome tells whether the request was sent.
            call.cancel("no connection within " + TimeUnit.NANOSECONDS.toMillis(connectNanos) + " ms", null);
        } else if (!endsUntil(begun + answerTimeout.toNanos()) && !answering) {
            end.complete(new Outcome<>(endpoint, connection, Status.DEADLINE_EXCEEDED, null, sent));
            call.cancel("no answer within " + answerTimeout.toMillis() + " ms", null);
        }
        return end.join();
    }

    private boolean endsUntil(long deadlineNanos) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    end.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
                    return true;
                } catch (TimeoutException e) {
                    return false;
                } catch (InterruptedException e) {
                    interrupted = true;
                } catch (ExecutionException e) {
                    throw new IllegalStateException(e); // the future is never completed exceptionally
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void onHeaders(Metadata headers) {
        answering = true;
    }

    @Override
    public void onMessage(A message) {
        answer = message;
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        Status checked = status.isOk() && answer == null ? Status.INTERNAL.withDescription("an empty answer") : status;
        end.complete(new Outcome<>(endpoint, connection, checked, checked.isOk() ? answer : null, sent));
    }

    private final class SentTracer extends ClientStreamTracer.Factory {

        @Override
        public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
            return new ClientStreamTracer() {
                @Override
                public void streamCreated(Attributes transport, Metadata sentHeaders) {
                    sent = true;
                }
            };
        }
    }
}

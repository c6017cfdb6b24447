package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptors;
import io.grpc.ClientStreamTracer;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.revtree.v1.TreeProtos.Fault;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.URI;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A client of the gRPC services of a server. */
final class GrpcClient implements AutoCloseable {

    private static final String TREE = "revtree.v1.Tree/";
    private static final int MESSAGE_BYTES_MAX = 64 << 20;

    static final int ATTEMPTS_MAX = 3;

    /** Retries of Get. Other methods have no policy, so that a test sees their first answer. */
    private static final Map<String, ?> SERVICE_CONFIG = Map.of(
            "methodConfig",
            List.of(Map.of(
                    "name", List.of(Map.of("service", "revtree.v1.Tree", "method", "Get")),
                    "retryPolicy",
                            Map.of(
                                    "maxAttempts",
                                    (double) ATTEMPTS_MAX,
                                    "initialBackoff",
                                    "0.001s",
                                    "maxBackoff",
                                    "0.001s",
                                    "backoffMultiplier",
                                    1.0,
                                    "retryableStatusCodes",
                                    List.of("UNAVAILABLE", "UNAUTHENTICATED", "NOT_FOUND")))));

    private final ManagedChannel channel;
    private final CallOptions options;
    private final Metadata headers;

    private GrpcClient(ManagedChannel channel, CallOptions options, Metadata headers) {
        this.channel = channel;
        this.options = options;
        this.headers = headers;
    }

    static GrpcClient of(URI server) {
        return of(server, InsecureChannelCredentials.create());
    }

    static GrpcClient of(URI server, ChannelCredentials credentials) {
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(server.getHost(), server.getPort(), credentials)
                .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                .defaultServiceConfig(SERVICE_CONFIG)
                .build();
        return new GrpcClient(channel, CallOptions.DEFAULT, new Metadata());
    }

    /** Returns a client on the same connection that sends a header. */
    GrpcClient with(String header, String value) {
        Metadata more = new Metadata();
        more.merge(headers);
        more.put(Metadata.Key.of(header, Metadata.ASCII_STRING_MARSHALLER), value);
        return new GrpcClient(channel, options, more);
    }

    /** Returns a client on the same connection that compresses its messages. */
    GrpcClient compressing(String encoding) {
        return new GrpcClient(channel, options.withCompression(encoding), headers);
    }

    /** Calls a method of the tree. */
    <R extends Message> R call(String method, Message request, R response) {
        return callService(TREE + method, request, response);
    }

    <R extends Message> R callService(String method, Message request, R response) {
        return ClientCalls.blockingUnaryCall(
                channel(),
                method(method, MethodType.UNARY, request, response),
                options.withDeadlineAfter(1, TimeUnit.MINUTES),
                request);
    }

    /** Calls a method of the tree that fails, and returns how often the channel has sent the request. */
    int attempts(String method, Message request) {
        AtomicInteger attempts = new AtomicInteger();
        CallOptions counting = options.withStreamTracerFactory(new ClientStreamTracer.Factory() {
            @Override
            public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata sent) {
                attempts.addAndGet(info.isTransparentRetry() ? 0 : 1);
                return new ClientStreamTracer() {};
            }
        });
        assertThatThrownBy(() ->
                        new GrpcClient(channel, counting, headers).call(method, request, Empty.getDefaultInstance()))
                .isInstanceOf(StatusRuntimeException.class);
        return attempts.get();
    }

    /** Calls a method of the tree with an encoded message, and ignores the answer. */
    void callWithBytes(String method, byte[] request) {
        MethodDescriptor.Marshaller<InputStream> raw = new MethodDescriptor.Marshaller<>() {
            @Override
            public InputStream stream(InputStream bytes) {
                return bytes;
            }

            @Override
            public InputStream parse(InputStream bytes) {
                return InputStream.nullInputStream();
            }
        };
        MethodDescriptor<InputStream, InputStream> called = MethodDescriptor.newBuilder(raw, raw)
                .setFullMethodName(TREE + method)
                .setType(MethodType.UNARY)
                .build();
        InputStream _ = ClientCalls.blockingUnaryCall(
                channel(), called, options.withDeadlineAfter(5, TimeUnit.MINUTES), new ByteArrayInputStream(request));
    }

    /** Calls a method of the tree that answers with several messages. */
    <R extends Message> Iterator<R> stream(String method, Message request, R response) {
        return streamService(TREE + method, request, response);
    }

    <R extends Message> Iterator<R> streamService(String method, Message request, R response) {
        return ClientCalls.blockingServerStreamingCall(
                channel(),
                method(method, MethodType.SERVER_STREAMING, request, response),
                options.withDeadlineAfter(1, TimeUnit.MINUTES),
                request);
    }

    /** Sends a message, and returns the answer while the call is still open for more. */
    <R extends Message> R ask(String method, Message request, R response) {
        CompletableFuture<R> answer = new CompletableFuture<>();
        StreamObserver<Message> call = ClientCalls.asyncBidiStreamingCall(
                channel().newCall(method(method, MethodType.BIDI_STREAMING, request, response), options),
                new StreamObserver<R>() {
                    @Override
                    public void onNext(R message) {
                        answer.complete(message);
                    }

                    @Override
                    public void onError(Throwable fault) {
                        answer.completeExceptionally(fault);
                    }

                    @Override
                    public void onCompleted() {}
                });
        call.onNext(request);
        R answered = answer.orTimeout(1, TimeUnit.MINUTES).join();
        call.onCompleted();
        return answered;
    }

    /** Returns the details of an error. */
    static Fault fault(Throwable error) throws InvalidProtocolBufferException {
        return Objects.requireNonNull(StatusProto.fromThrowable(error))
                .getDetails(0)
                .unpack(Fault.class);
    }

    private Channel channel() {
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static <R extends Message> MethodDescriptor<Message, R> method(
            String name, MethodType type, Message request, R response) {
        return MethodDescriptor.newBuilder(
                        ProtoUtils.marshaller(request.getDefaultInstanceForType()), ProtoUtils.marshaller(response))
                .setFullMethodName(name)
                .setType(type)
                .build();
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}

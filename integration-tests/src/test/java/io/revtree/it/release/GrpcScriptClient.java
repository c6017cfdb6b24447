package io.revtree.it.release;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Any;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.JsonFormat.TypeRegistry;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.URI;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Sends the lines of a script over gRPC. It encodes and decodes by the services of a release, as its clients do. */
final class GrpcScriptClient implements Client {

    private final ManagedChannel channel;
    private final Map<String, MethodDescriptor> methods;
    private final TypeRegistry types;

    GrpcScriptClient(URI server, List<FileDescriptor> services, Descriptor root) {
        this.channel = Grpc.newChannelBuilderForAddress(
                        server.getHost(), server.getPort(), InsecureChannelCredentials.create())
                .build();
        this.methods = GrpcServices.methods(services);
        TypeRegistry.Builder known = TypeRegistry.newBuilder().add(root);
        services.forEach(file -> known.add(file.getMessageTypes()));
        this.types = known.build();
    }

    @Override
    public JsonObject send(ScriptLine line) throws IOException {
        JsonObject answer = new JsonObject();
        JsonArray messages = new JsonArray();
        answer.addProperty("status", "OK");
        answer.add("messages", messages);
        try {
            Iterator<Message> responses = call(line);
            while ((line.events() == 0 || messages.size() < line.events()) && responses.hasNext()) {
                Message response = responses.next();
                // An event of the tree with a single field has only a position.
                if (line.events() == 0
                        || response.getAllFields().size() > 1
                        || line.target().startsWith("grpc.health")) {
                    messages.add(json(response));
                }
            }
        } catch (StatusRuntimeException e) {
            answer.addProperty("status", e.getStatus().getCode().name());
            answer.addProperty("detail", e.getStatus().getDescription());
            for (Any detail :
                    Objects.requireNonNull(StatusProto.fromThrowable(e)).getDetailsList()) {
                messages.add(json(detail));
            }
        }
        return answer;
    }

    /** Calls a method. On the wire, a single response is a stream of one. */
    private Iterator<Message> call(ScriptLine line) throws IOException {
        MethodDescriptor method = Objects.requireNonNull(methods.get(line.target()), line.target());
        DynamicMessage.Builder request = DynamicMessage.newBuilder(method.getInputType());
        JsonFormat.parser().usingTypeRegistry(types).merge(line.body().toStringUtf8(), request);
        Metadata headers = new Metadata();
        line.headers()
                .forEach((name, text) -> headers.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), text));
        return ClientCalls.blockingServerStreamingCall(
                ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers)),
                io.grpc.MethodDescriptor.newBuilder(
                                ProtoUtils.<Message>marshaller(request.getDefaultInstanceForType()),
                                ProtoUtils.<Message>marshaller(
                                        DynamicMessage.getDefaultInstance(method.getOutputType())))
                        .setFullMethodName(line.target())
                        .setType(MethodType.SERVER_STREAMING)
                        .build(),
                CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.MINUTES),
                request.build());
    }

    /** Prints empty fields too, so that a value in one of them counts as a change and not as an addition. */
    private JsonElement json(Message message) throws IOException {
        return JsonParser.parseString(JsonFormat.printer()
                .usingTypeRegistry(types)
                .preservingProtoFieldNames()
                .alwaysPrintFieldsWithNoPresence()
                .print(message));
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}

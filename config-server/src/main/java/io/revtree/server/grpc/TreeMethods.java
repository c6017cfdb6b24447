package io.revtree.server.grpc;

import com.google.protobuf.Descriptors;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.protobuf.ProtoFileDescriptorSupplier;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.revtree.server.Role;
import io.revtree.server.message.RecordMessages;
import io.revtree.server.message.RequestFields;
import io.revtree.server.transport.ReplyRoom;
import io.revtree.service.TreeService;
import io.revtree.service.access.Identity;
import io.revtree.service.operation.Operation;
import io.revtree.service.operation.OperationType;
import io.revtree.service.operation.Served;
import io.revtree.service.request.RefKind;
import io.revtree.service.request.RequestException;
import io.revtree.v1.TreeProtos;
import io.revtree.v1.TreeProtos.ApplyRequest;
import io.revtree.v1.TreeProtos.BlameRequest;
import io.revtree.v1.TreeProtos.ChangeSchemaRequest;
import io.revtree.v1.TreeProtos.CheckRequest;
import io.revtree.v1.TreeProtos.CommitRequest;
import io.revtree.v1.TreeProtos.DeleteRefRequest;
import io.revtree.v1.TreeProtos.DiffRequest;
import io.revtree.v1.TreeProtos.GetRequest;
import io.revtree.v1.TreeProtos.GetSchemaRequest;
import io.revtree.v1.TreeProtos.GetTransactionRequest;
import io.revtree.v1.TreeProtos.ListReferencesRequest;
import io.revtree.v1.TreeProtos.ListRefsRequest;
import io.revtree.v1.TreeProtos.ListRequest;
import io.revtree.v1.TreeProtos.LogRequest;
import io.revtree.v1.TreeProtos.MergeRequest;
import io.revtree.v1.TreeProtos.RestoreRequest;
import io.revtree.v1.TreeProtos.SealRequest;
import io.revtree.v1.TreeProtos.SetRefRequest;
import io.revtree.v1.TreeProtos.ShowRequest;
import io.revtree.v1.TreeProtos.UndoRequest;
import io.revtree.v1.TreeProtos.WatchRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpFields;
import org.jspecify.annotations.Nullable;

/**
 * The table of the methods of {@code revtree.v1.Tree}. Each {@link Operation} has one; any other has a line here, and a
 * translation in {@link Reads} or {@link Writes}.
 */
final class TreeMethods {

    private static final Descriptors.ServiceDescriptor DECLARED =
            TreeProtos.getDescriptor().findServiceByName("Tree");

    static final String SERVICE = DECLARED.getFullName();
    static final String COMMIT = fullName("Commit");
    static final String PLAN = fullName("Plan");
    static final String CHANGE_SCHEMA = fullName("ChangeSchema");

    /** The methods whose messages have nodes, and can be as large as a body of HTTP. */
    static final Set<String> WITH_NODES = Set.of(COMMIT, PLAN, fullName("Apply"));

    private static final Pattern READS = Pattern.compile(".*/(Get\\w*|List\\w*|Log|Show|Blame|Diff|Check|Watch)");

    private static final Map<String, Boolean> OPERATION_READS = OperationType.all().stream()
            .map(OperationType::served)
            .collect(Collectors.toMap(each -> fullName(each.rpc()), each -> each.role() == Identity.Ceiling.READ));

    private TreeMethods() {}

    private static Stream<UnaryMethod<?>> handWritten() {
        return Stream.of(
                revealingRead("Get", GetRequest.parser(), GetRequest::getReveal, Reads::get),
                revealingRead("List", ListRequest.parser(), ListRequest::getReveal, Reads::list),
                read("Log", LogRequest.parser(), Reads::log),
                read("Show", ShowRequest.parser(), Reads::show),
                read("Blame", BlameRequest.parser(), Reads::blame),
                read("GetSchema", GetSchemaRequest.parser(), Reads::schema),
                read("GetTransaction", GetTransactionRequest.parser(), Reads::transaction),
                read("ListTags", ListRefsRequest.parser(), Reads::tags),
                read("ListBranches", ListRefsRequest.parser(), Reads::branches),
                write("Commit", CommitRequest.parser(), Writes::commit),
                write("Restore", RestoreRequest.parser(), Writes::restore),
                write("Undo", UndoRequest.parser(), Writes::undo),
                write("Merge", MergeRequest.parser(), Writes::merge),
                write("Revert", MergeRequest.parser(), Writes::revert),
                write("CherryPick", MergeRequest.parser(), Writes::cherryPick),
                write(Role.READ, "Plan", ApplyRequest.parser(), (call, request) -> Writes.apply(call, request, true)),
                write("Apply", ApplyRequest.parser(), (call, request) -> Writes.apply(call, request, false)),
                write(Role.WRITE, "ChangeSchema", ChangeSchemaRequest.parser(), Writes::changeSchema),
                write("Seal", SealRequest.parser(), Writes::seal),
                write("SetTag", SetRefRequest.parser(), Writes.setting(RefKind.TAG)),
                write("DeleteTag", DeleteRefRequest.parser(), Writes.deleting(RefKind.TAG)),
                write("CreateBranch", SetRefRequest.parser(), Writes.setting(RefKind.BRANCH)),
                write("DeleteBranch", DeleteRefRequest.parser(), Writes.deleting(RefKind.BRANCH)));
    }

    private static UnaryMethod<?> operation(OperationType type) {
        Served served = type.served();
        Descriptors.MethodDescriptor declared =
                Objects.requireNonNull(DECLARED.findMethodByName(served.rpc()), served.rpc());
        Parser<? extends Message> input =
                RecordMessages.prototype(declared.getInputType()).getParserForType();
        Message output = RecordMessages.prototype(declared.getOutputType());
        BiFunction<Exchange, Message, Message> translation = (call, request) -> {
            Record answer = ((Operation<?>) RequestFields.read(type.request(), request)).run(call.admission());
            return new RecordMessages(call.tree()).answer(output.toBuilder(), answer, request);
        };
        return served.role() == Identity.Ceiling.READ
                ? new UnaryMethod<>(fullName(served.rpc()), input, translation::apply)
                : write(Role.valueOf(served.role().name()), served.rpc(), input, translation::apply);
    }

    /** Returns the methods with one answer, by their full names. */
    static Map<String, UnaryMethod<?>> unary() {
        return Stream.concat(handWritten(), OperationType.all().stream().map(TreeMethods::operation))
                .collect(Collectors.toMap(UnaryMethod::name, method -> method));
    }

    /** Returns the service with the other methods. */
    static ServerServiceDefinition streaming(GrpcWatches watches) {
        List<ServerMethodDefinition<?, ?>> methods = List.of(
                stream("Diff", DiffRequest.getDefaultInstance(), Reads::diff),
                stream("Check", CheckRequest.getDefaultInstance(), Reads::check),
                stream("ListReferences", ListReferencesRequest.getDefaultInstance(), Reads::references),
                method("Watch", WatchRequest.getDefaultInstance(), watches::open));
        ServiceDescriptor.Builder described = ServiceDescriptor.newBuilder(SERVICE)
                .setSchemaDescriptor((ProtoFileDescriptorSupplier) TreeProtos::getDescriptor);
        methods.forEach(method -> described.addMethod(method.getMethodDescriptor()));
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(described.build());
        methods.forEach(service::addMethod);
        return service.build();
    }

    /** Returns whether a method only reads. Its calls take no places from writes, however slow their clients are. */
    static boolean isRead(String fullName) {
        return OPERATION_READS.getOrDefault(fullName, READS.matcher(fullName).matches());
    }

    static String fullName(String method) {
        return MethodDescriptor.generateFullMethodName(SERVICE, method);
    }

    /** Returns the declaration of a method by its full name; null if the tree has no such method. */
    static Descriptors.@Nullable MethodDescriptor declared(String fullName) {
        return fullName.startsWith(SERVICE + "/")
                ? DECLARED.findMethodByName(fullName.substring(SERVICE.length() + 1))
                : null;
    }

    private static <Q extends Message> UnaryMethod<Q> read(
            String name, Parser<Q> parser, BiFunction<TreeService, Q, Message> translation) {
        return revealingRead(name, parser, request -> false, translation);
    }

    /** Returns a read that can reveal secrets. A caller who may not is refused before the tree is read. */
    private static <Q extends Message> UnaryMethod<Q> revealingRead(
            String name, Parser<Q> parser, Predicate<Q> reveals, BiFunction<TreeService, Q, Message> translation) {
        return new UnaryMethod<>(fullName(name), parser, (exchange, request) -> {
            if (reveals.test(request)) {
                exchange.admission().requireMayReveal();
            }
            return translation.apply(exchange.tree(), request);
        });
    }

    private static <Q extends Message> UnaryMethod<Q> write(
            String name, Parser<Q> parser, BiFunction<Exchange, Q, Message> translation) {
        return write(Role.WRITE, name, parser, translation);
    }

    private static <Q extends Message> UnaryMethod<Q> write(
            Role role, String name, Parser<Q> parser, BiFunction<Exchange, Q, Message> translation) {
        return new UnaryMethod<>(fullName(name), parser, (exchange, request) -> {
            exchange.caller().require(role);
            if (role != Role.READ) {
                ReplyRoom.neverRefuse(exchange.request());
            }
            refuseConditions(exchange.request().getHeaders());
            RequestFields.refuseUnknown(request);
            return translation.apply(exchange, request);
        });
    }

    /** Refuses the conditions of HTTP, on which a client would rely in vain. */
    private static void refuseConditions(HttpFields metadata) {
        for (String header : List.of("If-Match", "If-None-Match", "If-Unmodified-Since")) {
            if (metadata.contains(header)) {
                throw RequestException.malformed(header + " cannot be checked here; Commit has base and require");
            }
        }
    }

    /** Translation of a read whose answers are sent while they are found. */
    private interface StreamedRead<Q> {
        void answer(TreeService tree, Q request, Consumer<Message> out);
    }

    private static <Q extends Message> ServerMethodDefinition<Q, byte[]> stream(
            String name, Q prototype, StreamedRead<Q> translation) {
        return method(name, prototype, (request, out) -> {
            translation.answer(Exchange.current().tree(), request, answer -> send(answer, out));
            out.onCompleted();
        });
    }

    private static void send(Message message, StreamObserver<byte[]> out) {
        Exchange.current().makeRoom(message.getSerializedSize());
        out.onNext(message.toByteArray());
    }

    private static <Q extends Message> ServerMethodDefinition<Q, byte[]> method(
            String name, Q prototype, ServerCalls.ServerStreamingMethod<Q, byte[]> body) {

        MethodDescriptor<Q, byte[]> method = MethodDescriptor.newBuilder(
                        ProtoUtils.marshaller(prototype), BytesMarshaller.INSTANCE)
                .setFullMethodName(fullName(name))
                .setType(MethodType.SERVER_STREAMING)
                .build();
        return ServerMethodDefinition.create(method, ServerCalls.asyncServerStreamingCall(body));
    }

    /** Marshaller of messages that are already encoded. */
    enum BytesMarshaller implements MethodDescriptor.Marshaller<byte[]> {
        INSTANCE;

        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream message) {
            try {
                return message.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}

package io.revtree.scenarios;

import static io.revtree.scenarios.Answers.list;
import static io.revtree.scenarios.Answers.text;
import static java.util.stream.Collectors.toMap;

import com.google.common.collect.Streams;
import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Any;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.util.JsonFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.revtree.scenarios.Door.Kind;
import io.revtree.v1.TreeProtos;
import io.revtree.v1.TreeProtos.GetSchemaResponse;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The service of {@code tree.proto}, by the client of grpc-java. Messages are written and read as JSON, with the types that the
 * server has named for the revision of a call, as grpcurl does it.
 */
final class GrpcDoor implements ApiDoor {

    private static final Descriptors.ServiceDescriptor TREE =
            TreeProtos.getDescriptor().findServiceByName("Tree");
    private static final TypeRegistry NO_TYPES = TypeRegistry.getEmptyTypeRegistry();

    private final Channel channel;

    GrpcDoor(Channel connection, String token) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
        channel = ClientInterceptors.intercept(connection, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    @Override
    public Kind kind() {
        return Kind.GRPC;
    }

    @Override
    public JsonElement get(String path, String revision, int depth) {
        return call("Get", Map.<String, Object>of("path", path, "at", revision, "depth", depth), revision)
                .get("value");
    }

    @Override
    public Revealed reveal(String path) {
        JsonObject node = call("Get", Map.<String, Object>of("path", path, "reveal", true), "main");
        return new Revealed(
                node.getAsJsonObject("value"),
                node.has("unrevealed") ? Answers.unrevealed(node.getAsJsonObject("unrevealed")) : List.of());
    }

    @Override
    public String seal(String path, String field, String value) {
        String bytes = Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
        return text(call("Seal", Map.of("path", path, "field", field, "value", bytes), "main"), "sealed");
    }

    @Override
    public Stream<String> keys(String container, String revision) {
        return pages(
                        "List",
                        Map.<String, Object>of("path", container, "at", revision, "limit", PAGE_SIZE),
                        revision,
                        "items")
                .map(item -> text(item, "key"));
    }

    @Override
    public List<String> find(String pattern, String revision, String... values) {
        Map<String, Object> request = Map.of("pattern", pattern, "at", revision, "where", values, "limit", PAGE_SIZE);
        return pages("Find", request, revision, "nodes")
                .map(node -> text(node, "path"))
                .toList();
    }

    @Override
    public List<String> log(String path, String revision, Map<String, String> filters) {
        Map<String, Object> request = new HashMap<>(Map.of("path", path, "at", revision, "limit", PAGE_SIZE));
        request.putAll(filters);
        if (filters.containsKey("author")) {
            request.put("authors", List.of(request.remove("author")));
        }
        return pages("Log", request, revision, "commits").map(Answers::commit).toList();
    }

    @Override
    public List<String> diff(String from, String to, String path) {
        return stream("Diff", Map.<String, Object>of("from", from, "to", to, "path", path, "schema", true), to)
                .flatMap(Answers::change)
                .toList();
    }

    @Override
    public Map<String, String> blame(String path, String revision) {
        return Answers.commits(
                call("Blame", Map.of("path", path, "at", revision), revision).getAsJsonObject("fields"));
    }

    @Override
    public List<String> check(String revision) {
        return stream("Check", Map.of("at", revision), revision)
                .map(Answers::violation)
                .toList();
    }

    @Override
    public List<String> references(String path, String revision) {
        return stream("ListReferences", Map.of("path", path, "at", revision), revision)
                .map(Answers::reference)
                .toList();
    }

    @Override
    public Outcome write(Write write) {
        JsonObject answer = answer(write);
        return Answers.outcome(answer, answer.getAsJsonObject("commit"));
    }

    @Override
    public JsonObject answer(Write write) {
        Map<String, Object> request = new HashMap<>();
        List<String> choices = new ArrayList<>();
        for (Map.Entry<String, String> option : write.options()) {
            if (option.getKey().equals("take")) {
                choices.add(option.getValue());
                request.put("take", choices);
            } else if (option.getKey().equals("fail_on")) {
                request.put("fail_on", List.of(option.getValue()));
            } else if (!option.getKey().equals("where")) {
                request.put(option.getKey(), option.getValue());
            }
        }
        request.put("dry_run", write.isDryRun());
        request.putAll(arguments(write));
        String method = switch (write.verb()) {
            case PATCH, ASSIGN, ADD, REPLACE, REMOVE, MOVE -> "Commit";
            case RESTORE -> "Restore";
            case UNDO -> "Undo";
            case MERGE -> "Merge";
            case REVERT -> "Revert";
            case CHERRY_PICK -> "CherryPick";
        };
        return call(method, request, write.branch());
    }

    private Map<String, Object> arguments(Write write) {
        return switch (write.verb()) {
            case PATCH -> edit(write, "patch", node(write));
            case ASSIGN -> edit(write, "assign", new Gson().toJsonTree(Map.of("values", write.value())));
            case ADD -> edit(write, "add", node(write));
            case REPLACE -> edit(write, "put_all", node(write));
            case REMOVE -> edit(write, "remove", new JsonObject());
            case MOVE -> edit(write, "move_to", write.value());
            case RESTORE -> Map.of("path", write.path(), "rev", write.revision());
            case UNDO -> Map.of("path", write.path());
            case MERGE, REVERT, CHERRY_PICK -> Map.of("rev", write.revision());
        };
    }

    private static Map<String, Object> edit(Write write, String name, JsonElement value) {
        return Map.of(
                "edits",
                List.of(Map.<String, Object>of("path", write.path(), name, value, "where", write.conditions())));
    }

    /** Returns the value of a write as an {@code Any}. */
    private JsonObject node(Write write) {
        JsonObject node = write.value().getAsJsonObject().deepCopy();
        node.addProperty(
                "@type",
                "type.googleapis.com/"
                        + schema(write.path().replace("*", "0"), write.branch()).getType());
        return node;
    }

    @Override
    public Map<String, String> refs(Ref kind) {
        return list(call(kind == Ref.TAG ? "ListTags" : "ListBranches", Map.of(), "main"), "refs")
                .collect(toMap(ref -> text(ref, "name"), ref -> Answers.commit(ref.getAsJsonObject("commit"))));
    }

    @Override
    public void setRef(Ref kind, String name, String revision) {
        call(kind == Ref.TAG ? "SetTag" : "CreateBranch", Map.of("name", name, "at", revision), "main");
    }

    @Override
    public void deleteRef(Ref kind, String name) {
        call(kind == Ref.TAG ? "DeleteTag" : "DeleteBranch", Map.of("name", name), "main");
    }

    @Override
    public long propose(String branch, String title) {
        return call("Propose", Map.of("branch", branch, "title", title), "main")
                .get("id")
                .getAsLong();
    }

    @Override
    public List<JsonObject> proposals(boolean hasEnded) {
        return list(call("ListProposals", Map.of("all", hasEnded), "main"), "proposals")
                .toList();
    }

    @Override
    public JsonObject review(long id) {
        return call("GetProposal", Map.of("id", id), "main");
    }

    @Override
    public void approve(long id, String change) {
        call("ApproveProposal", Map.<String, Object>of("id", id, "expect", change), "main");
    }

    @Override
    public void reject(long id, String reason) {
        call("RejectProposal", Map.<String, Object>of("id", id, "reason", reason), "main");
    }

    @Override
    public Outcome land(long id, @Nullable String change) {
        JsonObject answer =
                call("LandProposal", Map.<String, Object>of("id", id, "expect", Objects.toString(change, "")), "main");
        return Answers.outcome(answer, answer.getAsJsonObject("commit"));
    }

    @Override
    public List<String> unconfirmed() {
        return list(call("ListUnconfirmed", Map.of(), "main"), "commits")
                .map(status -> text(status, "commit"))
                .toList();
    }

    @Override
    public JsonObject deadline(String revision) {
        return call("GetDeadline", Map.of("rev", revision), "main");
    }

    @Override
    public void confirm(@Nullable String revision) {
        call("Confirm", Map.of("rev", Objects.toString(revision, "")), "main");
    }

    @Override
    public void extend(String revision, int seconds) {
        call("Extend", Map.of("rev", revision, "by", seconds + "s"), "main");
    }

    @Override
    public void rollback(@Nullable String revision) {
        call("Rollback", Map.of("rev", Objects.toString(revision, "")), "main");
    }

    @Override
    public JsonObject status(String reconciler) {
        return call("GetReconciler", Map.of("name", reconciler), "main");
    }

    @Override
    public List<String> pending(String reconciler) {
        return pages(
                        "ListTargets",
                        Map.<String, Object>of("name", reconciler, "pending", true, "limit", PAGE_SIZE),
                        "main",
                        "targets")
                .map(Answers::target)
                .toList();
    }

    @Override
    public boolean hasArrived(String reconciler, String revision) {
        return list(
                        call(
                                "ListArrivals",
                                Map.<String, Object>of("name", reconciler, "rev", List.of(revision)),
                                "main"),
                        "arrivals")
                .allMatch(arrival -> arrival.has("complete"));
    }

    @Override
    public void retry(String reconciler, @Nullable String path) {
        call(
                "RetryTargets",
                Map.<String, Object>of("name", reconciler, "path", Objects.toString(path, ""), "all", path == null),
                "main");
    }

    @Override
    public void setPaused(String reconciler, boolean isPaused) {
        call(isPaused ? "PauseReconciler" : "ResumeReconciler", Map.of("name", reconciler), "main");
    }

    @Override
    public List<String> watch(String pattern, String from, int count) {
        return stream("Watch", Map.of("pattern", pattern, "from", from), "main")
                .filter(event -> event.has("commit"))
                .map(event -> event.getAsJsonObject("commit"))
                .flatMap(result ->
                        list(result, "changes").map(change -> Answers.event(result.getAsJsonObject("commit"), change)))
                .limit(count)
                .toList();
    }

    @Override
    public JsonObject ask(String rpc, String route, String parameters) {
        return call(rpc, JsonParser.parseString(parameters), "main");
    }

    @Override
    public JsonObject sendFolder(String rpc, JsonObject folder, String type, String parameters) {
        JsonObject request = JsonParser.parseString(parameters).getAsJsonObject();
        folder.deepCopy().asMap().forEach(request::add);
        list(request, "files")
                .forEach(file -> file.getAsJsonObject("value").addProperty("@type", "type.googleapis.com/" + type));
        JsonObject answer = call(rpc, request, "main");
        for (String nested : List.of("result", "commit")) {
            if (answer.remove(nested) instanceof JsonObject members) {
                members.asMap().forEach(answer::add);
            }
        }
        return answer;
    }

    private Stream<JsonObject> pages(String method, Object request, String revision, String field) {
        return Answers.pages(call(method, request, revision), next -> call(method, next, revision))
                .flatMap(page -> list(page, field));
    }

    private JsonObject call(String method, Object request, String revision) {
        return stream(method, request, revision).toList().get(0);
    }

    private Stream<JsonObject> stream(String method, Object request, String revision) {
        TypeRegistry types = types(revision);
        return send(method, request, types).map(answer -> json(answer, types));
    }

    /** Starts a call, and returns its answers as they arrive. */
    private Stream<Message> send(String name, Object request, TypeRegistry types) {
        Descriptors.MethodDescriptor declared = Objects.requireNonNull(TREE.findMethodByName(name), name);
        Message.Builder message = DynamicMessage.newBuilder(declared.getInputType());
        MethodDescriptor<Message, Message> method = MethodDescriptor.<Message, Message>newBuilder(
                        ProtoUtils.marshaller(message.getDefaultInstanceForType()),
                        ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(declared.getOutputType())))
                .setFullMethodName(TREE.getFullName() + "/" + name)
                .setType(declared.isServerStreaming() ? MethodType.SERVER_STREAMING : MethodType.UNARY)
                .build();
        try {
            JsonFormat.parser().usingTypeRegistry(types).merge(new Gson().toJson(request), message);
            Iterator<Message> answers =
                    ClientCalls.blockingServerStreamingCall(channel, method, CallOptions.DEFAULT, message.build());
            boolean _ = answers.hasNext(); // A refusal arrives in place of the first answer.
            return Streams.stream(answers);
        } catch (StatusRuntimeException e) {
            throw refusal(e, types);
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Refusal refusal(StatusRuntimeException status, TypeRegistry types) {
        try {
            Any details = Objects.requireNonNull(StatusProto.fromThrowable(status), status::toString)
                    .getDetails(0);
            JsonObject fault = json(details.unpack(TreeProtos.Fault.class), types);
            return new Refusal(
                    status.getStatus().getCode() + " " + text(fault, "kind"),
                    String.valueOf(status.getStatus().getDescription()),
                    Answers.lines(fault.has("present") ? fault.getAsJsonObject("present") : fault),
                    Answers.advice(fault));
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    private GetSchemaResponse schema(String path, String revision) {
        Message answer = send("GetSchema", Map.of("path", path, "at", revision), NO_TYPES)
                .toList()
                .get(0);
        try {
            return GetSchemaResponse.parseFrom(answer.toByteString());
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the types of a revision; none if they are refused, so that the call itself has to show its fault. */
    private TypeRegistry types(String revision) {
        TypeRegistry.Builder types = TypeRegistry.newBuilder();
        List<FileDescriptor> files = new ArrayList<>();
        try {
            for (FileDescriptorProto file : schema("/", revision).getFiles().getFileList()) {
                FileDescriptor built = FileDescriptor.buildFrom(file, files.toArray(FileDescriptor[]::new));
                files.add(built);
                types.add(built.getMessageTypes());
            }
            return types.build();
        } catch (Refusal e) {
            return NO_TYPES;
        } catch (DescriptorValidationException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns a message as JSON in which nodes look as over HTTP, without the names of their types. */
    private static JsonObject json(Message message, TypeRegistry types) {
        try {
            String printed = JsonFormat.printer()
                    .usingTypeRegistry(types)
                    .preservingProtoFieldNames()
                    .omittingInsignificantWhitespace()
                    .print(message);
            return JsonParser.parseString(printed.replaceAll("\"@type\":\"[^\"]*\",?", ""))
                    .getAsJsonObject();
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }
}

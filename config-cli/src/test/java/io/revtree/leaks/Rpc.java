package io.revtree.leaks;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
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
import io.revtree.leaks.Attempt.Fate;
import io.revtree.leaks.Evidence.Place;
import io.revtree.v1.TreeProtos.Assignments;
import io.revtree.v1.TreeProtos.CommitRequest;
import io.revtree.v1.TreeProtos.CommitResult;
import io.revtree.v1.TreeProtos.Edit;
import io.revtree.v1.TreeProtos.FieldEdit;
import io.revtree.v1.TreeProtos.WatchEvent;
import io.revtree.v1.TreeProtos.WatchRequest;
import java.net.URI;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** The doors of gRPC. */
final class Rpc implements AutoCloseable {

    private final ManagedChannel connection;
    private final Channel channel;
    private final Function<Attempt, Message> device;
    private final Evidence evidence;

    Rpc(URI server, String token, Function<Attempt, Message> device, Evidence evidence) {
        this.connection = Grpc.newChannelBuilderForAddress(
                        server.getHost(), server.getPort(), InsecureChannelCredentials.create())
                .build();
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
        this.channel = ClientInterceptors.intercept(connection, MetadataUtils.newAttachHeadersInterceptor(headers));
        this.device = device;
        this.evidence = evidence;
    }

    List<Door> doors() {
        return List.of(
                Door.changing("put", it -> commit(it, edit(it.path()).setPut(packed(it)))),
                Door.changing("put_all", it -> commit(it, edit(it.path()).setPutAll(packed(it)))),
                Door.changing("patch", it -> commit(it, edit(it.path()).setPatch(packed(it)))),
                Door.adding("add", it -> commit(it, edit("/devices").setAdd(packed(it)))),
                Door.changing("assign", it -> commit(it, assign(it.path(), it.assignments()))),
                Door.changing(
                        "set",
                        it -> it.singleValues().stream()
                                .allMatch(value -> commit(
                                        it,
                                        set(
                                                it.path(),
                                                value.field(),
                                                value.json().toString())))));
    }

    /** Makes each slip with the device of an attempt. */
    void slip(Attempt attempt) {
        Any whole = packed(attempt);
        Any cut = whole.toBuilder()
                .setValue(whole.getValue().substring(0, whole.getValue().size() - 1))
                .build();
        refused(attempt, edit(attempt.path()).setPut(cut));
        refused(attempt, edit("/").setPut(whole));
        refused(attempt, set(attempt.path(), "password", Attempt.SECRET));
        refused(attempt, set(attempt.path(), "login.codes", '"' + Attempt.SECRET + '"'));
        Slips.ASSIGNMENTS.forEach(assignments -> refused(attempt, assign(attempt.path(), assignments)));
    }

    private void refused(Attempt attempt, Edit.Builder edit) {
        assertThat(commit(attempt, edit)).as("%s", edit).isFalse();
    }

    private Any packed(Attempt attempt) {
        return Any.pack(device.apply(attempt));
    }

    private static Edit.Builder edit(String path) {
        return Edit.newBuilder().setPath(path);
    }

    private static Edit.Builder assign(String path, List<String> assignments) {
        return edit(path).setAssign(Assignments.newBuilder().addAllValues(assignments));
    }

    private static Edit.Builder set(String path, String field, String json) {
        return edit(path).setSet(FieldEdit.newBuilder().setField(field).setJson(json));
    }

    private boolean commit(Attempt attempt, Edit.Builder edit) {
        CommitRequest request = CommitRequest.newBuilder()
                .addEdits(edit)
                .setBase(attempt.base())
                .setDryRun(attempt.fate() == Fate.PREVIEWED)
                .setExpect(attempt.fate() == Fate.UNEXPECTED ? Attempt.OTHER_CHANGE : "")
                .build();
        try {
            CommitResult result =
                    call("Commit", request, CommitResult.getDefaultInstance()).next();
            evidence.add(Place.GRPC_ANSWERS, request.toString(), result.toByteArray());
            return true;
        } catch (StatusRuntimeException e) {
            byte[] status = Objects.requireNonNull(StatusProto.fromThrowable(e)).toByteArray();
            evidence.add(Place.GRPC_ANSWERS, request.toString(), status);
            return false;
        }
    }

    /** Records the events behind one commit, up to another. */
    void watch(String from, String until) {
        WatchRequest request =
                WatchRequest.newBuilder().setPattern("/**").setFrom(from).build();
        Iterator<WatchEvent> events = call("Watch", request, WatchEvent.getDefaultInstance());
        for (WatchEvent event = events.next(); !event.getPosition().equals(until); event = events.next()) {
            evidence.add(Place.EVENTS, "Watch", event.toByteArray());
        }
    }

    private <A extends Message> Iterator<A> call(String name, Message request, A answer) {
        MethodDescriptor<Message, A> method = MethodDescriptor.newBuilder(
                        ProtoUtils.marshaller(request.getDefaultInstanceForType()), ProtoUtils.marshaller(answer))
                .setFullMethodName("revtree.v1.Tree/" + name)
                .setType(MethodType.SERVER_STREAMING)
                .build();
        return ClientCalls.blockingServerStreamingCall(channel, method, CallOptions.DEFAULT, request);
    }

    @Override
    public void close() {
        connection.shutdownNow();
    }
}

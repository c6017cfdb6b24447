package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.Any;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Empty;
import com.google.protobuf.FieldMask;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.protobuf.StatusProto;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.revtree.examples.access.Device;
import io.revtree.v1.TreeProtos;
import io.revtree.v1.TreeProtos.Change;
import io.revtree.v1.TreeProtos.CommitRequest;
import io.revtree.v1.TreeProtos.CommitResult;
import io.revtree.v1.TreeProtos.Condition;
import io.revtree.v1.TreeProtos.DiffRequest;
import io.revtree.v1.TreeProtos.Edit;
import io.revtree.v1.TreeProtos.Fault;
import io.revtree.v1.TreeProtos.GetRequest;
import io.revtree.v1.TreeProtos.Item;
import io.revtree.v1.TreeProtos.ListRequest;
import io.revtree.v1.TreeProtos.ListResponse;
import io.revtree.v1.TreeProtos.Node;
import io.revtree.v1.TreeProtos.WatchEvent;
import io.revtree.v1.TreeProtos.WatchRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrpcTest {

    private static final String DEVICE = "/devices/olt-01";

    private final ServedNetwork network = new ServedNetwork();
    private final GrpcClient client = GrpcClient.of(network.server.uri());

    @AfterEach
    void close() {
        client.close();
        network.close();
    }

    private static Any device(int vlan) {
        return Any.pack(Device.newBuilder().setVlan(vlan).build());
    }

    private static Edit vlan(int vlan) {
        return Edit.newBuilder().setPath(DEVICE).setPatch(device(vlan)).build();
    }

    private CommitResult commit(Edit... edits) {
        return commit(CommitRequest.newBuilder().addAllEdits(List.of(edits)));
    }

    private CommitResult commit(CommitRequest.Builder request) {
        return client.call("Commit", request.build(), CommitResult.getDefaultInstance());
    }

    private Node get(String path, int depth) {
        return client.call(
                "Get", GetRequest.newBuilder().setPath(path).setDepth(depth).build(), Node.getDefaultInstance());
    }

    private static Status.Code status(GrpcClient client, String method, Message request) {
        StatusRuntimeException refused = catchThrowableOfType(
                StatusRuntimeException.class,
                () -> client.stream(method, request, Empty.getDefaultInstance()).forEachRemaining(answer -> {}));
        return refused == null ? Status.Code.OK : refused.getStatus().getCode();
    }

    @Test
    void aNodeTravelsWithItsType() throws InvalidProtocolBufferException {
        Node node = get(DEVICE, 0);

        assertThat(node.getValue().unpack(Device.class).getVlan()).isEqualTo(7);
        assertThat(node.getCommit()).isEqualTo(network.root.head().commit().id().toString());
    }

    @Test
    void severalEditsMakeOneCommit() {
        CommitResult result = commit(CommitRequest.newBuilder()
                .setMessage("rebuild")
                .addEdits(vlan(9))
                .addEdits(Edit.newBuilder()
                        .setPath("/devices")
                        .setAdd(Any.pack(Device.newBuilder().setId("olt-03").build())))
                .addEdits(Edit.newBuilder().setPath("/devices/olt-02").setRemove(Empty.getDefaultInstance())));

        assertThat(result.getCommit().getMessage()).isEqualTo("rebuild");
        assertThat(result.getCommit().getAuthor()).isEqualTo("anna");
        assertThat(result.getChangesList())
                .extracting(change -> change.getKind() + " " + change.getPath())
                .containsExactlyInAnyOrder("UPDATE " + DEVICE, "ADD /devices/olt-03", "REMOVE /devices/olt-02");
    }

    @Test
    void aPatchLeavesOtherFieldsAlone() {
        Device labelled = Device.newBuilder().putLabels("site", "Faro").build();
        commit(Edit.newBuilder().setPath(DEVICE).setPatch(Any.pack(labelled)).build());

        commit(Edit.newBuilder()
                .setPath(DEVICE)
                .setPatch(Any.pack(Device.getDefaultInstance()))
                .setFields(FieldMask.newBuilder().addPaths("vlan"))
                .build());

        Device device = network.root.get(DEVICE, Device.class);
        assertThat(device.getLabelsMap()).containsEntry("site", "Faro");
        assertThat(device.getVlan()).isZero();
        assertThat(device.getId()).isEqualTo("olt-01");
    }

    @Test
    void aValueOfAnotherTypeIsRefused() {
        CommitRequest request = CommitRequest.newBuilder()
                .addEdits(Edit.newBuilder().setPath(DEVICE).setPut(Any.pack(Empty.getDefaultInstance())))
                .build();

        assertThat(status(client, "Commit", request)).isEqualTo(Status.Code.INVALID_ARGUMENT);
    }

    @Test
    void allPagesOfAContainerShowOneState() {
        ListRequest first =
                ListRequest.newBuilder().setPath("/devices").setLimit(1).build();
        ListResponse page = client.call("List", first, ListResponse.getDefaultInstance());
        commit(Edit.newBuilder()
                .setPath("/devices/olt-02")
                .setRemove(Empty.getDefaultInstance())
                .build());

        ListResponse next = client.call("List", page.getNext(), ListResponse.getDefaultInstance());

        assertThat(page.getItems(0).getKey()).isEqualTo("olt-01");
        assertThat(next.getItems(0).getKey()).isEqualTo("olt-02");
        assertThat(next.hasNext()).isFalse();
    }

    @Test
    void childrenAreFoundByTheBeginningOfTheirKeys() {
        ListRequest request =
                ListRequest.newBuilder().setPath("/devices").setBegins("olt-02").build();

        assertThat(client.call("List", request, ListResponse.getDefaultInstance())
                        .getItemsList())
                .extracting(Item::getKey)
                .containsExactly("olt-02");
    }

    @Test
    void aConflictIsAnsweredWithTheValuesOfBothSides() throws InvalidProtocolBufferException {
        String base = get(DEVICE, 0).getCommit();
        commit(vlan(8));

        StatusRuntimeException refused = catchThrowableOfType(
                StatusRuntimeException.class,
                () -> commit(CommitRequest.newBuilder().setBase(base).addEdits(vlan(9))));

        assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.ABORTED);
        Fault fault = Objects.requireNonNull(StatusProto.fromThrowable(refused))
                .getDetails(0)
                .unpack(Fault.class);
        assertThat(fault.getKind()).isEqualTo("CONFLICT");
        assertThat(fault.getConflicts(0).getPath()).isEqualTo(DEVICE);
        assertThat(List.of(
                        fault.getConflicts(0).getOurs().unpack(Device.class).getVlan(),
                        fault.getConflicts(0).getTheirs().unpack(Device.class).getVlan()))
                .containsExactlyInAnyOrder(8, 9);
    }

    @Test
    void anEtagProtectsWhatTheClientHasRead() {
        Condition read = Condition.newBuilder()
                .setPath(DEVICE)
                .setEtag(get(DEVICE, 0).getEtag())
                .build();
        CommitRequest update =
                CommitRequest.newBuilder().addRequire(read).addEdits(vlan(8)).build();
        CommitRequest removal = CommitRequest.newBuilder()
                .addRequire(read)
                .addEdits(Edit.newBuilder().setPath(DEVICE).setRemove(Empty.getDefaultInstance()))
                .build();

        assertThat(status(client, "Commit", removal))
                .as("the etag does not cover what is below the device")
                .isEqualTo(Status.Code.ABORTED);
        assertThat(status(client, "Commit", update)).isEqualTo(Status.Code.OK);
        assertThat(status(client, "Commit", update)).as("has changed").isEqualTo(Status.Code.ABORTED);
    }

    /** Returns the next event that has changes. */
    private static WatchEvent next(Iterator<WatchEvent> events) {
        WatchEvent event = events.next();
        while (event.getEventCase() == WatchEvent.EventCase.EVENT_NOT_SET) {
            event = events.next();
        }
        return event;
    }

    private Iterator<WatchEvent> watch(String from) {
        return watch(client, from);
    }

    private static Iterator<WatchEvent> watch(GrpcClient client, String from) {
        Iterator<WatchEvent> events = client.stream(
                "Watch",
                WatchRequest.newBuilder().setPattern("/devices/*").setFrom(from).build(),
                WatchEvent.getDefaultInstance());
        assertThat(events.hasNext()).as("the watch has begun").isTrue();
        return events;
    }

    private static int vlan(WatchEvent event) {
        try {
            return event.getCommit()
                    .getChanges(0)
                    .getAfter()
                    .unpack(Device.class)
                    .getVlan();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aWatchResumesAfterItsLastPosition() {
        Iterator<WatchEvent> events = watch("");
        commit(vlan(1));
        WatchEvent last = next(events);
        assertThat(vlan(last)).isEqualTo(1);
        commit(vlan(2));
        commit(vlan(3));

        Iterator<WatchEvent> resumed = watch(last.getPosition());

        assertThat(vlan(next(resumed))).isEqualTo(2);
        assertThat(vlan(next(resumed))).isEqualTo(3);
    }

    @Test
    @Tag("ci")
    void aSlowClientGetsEveryCommitInTheEnd() {
        String large = "x".repeat(100_000);
        Iterator<WatchEvent> events = watch("");
        for (int i = 1; i <= 60; i++) {
            Device device = Device.newBuilder().setVlan(i).putLabels("a", large).build();
            commit(Edit.newBuilder().setPath(DEVICE).setPatch(Any.pack(device)).build());
        }

        for (int i = 1; i <= 60; i++) {
            assertThat(vlan(next(events))).isEqualTo(i);
        }
    }

    @Test
    void aStoppingServerTellsItsWatchersToComeBack() {
        try (ServedNetwork patient =
                new ServedNetwork(builder -> builder.withoutLogin("anna").stopIdleMillis(60_000))) {
            CompletableFuture<Void> stop;
            try (GrpcClient watcher = GrpcClient.of(patient.server.uri())) {
                Iterator<WatchEvent> events = watch(watcher, "");

                stop = CompletableFuture.runAsync(patient.server::close, Thread.ofPlatform()::start);

                StatusRuntimeException ended = catchThrowableOfType(StatusRuntimeException.class, () -> next(events));
                assertThat(ended.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
                assertThat(ended.getStatus().getDescription()).contains("last position");
            }
            stop.join();
        }
    }

    @Test
    void aDiffListsEachChange() {
        String before = get(DEVICE, 0).getCommit();
        commit(vlan(8));

        List<Change> changes = new ArrayList<>();
        client.stream("Diff", DiffRequest.newBuilder().setFrom(before).build(), Change.getDefaultInstance())
                .forEachRemaining(changes::add);

        assertThat(changes)
                .singleElement()
                .satisfies(change -> assertThat(change.getFieldsList()).containsExactly("vlan"));
    }

    @Test
    void compressedMessagesAreRead() {
        GetRequest request = GetRequest.newBuilder().setPath(DEVICE).build();

        assertThat(status(client.compressing("gzip"), "Get", request)).isEqualTo(Status.Code.OK);
    }

    @Test
    void everyMethodOfTheServiceHasAnAnswer() {
        for (MethodDescriptor method :
                TreeProtos.getDescriptor().findServiceByName("Tree").getMethods()) {
            Message request = DynamicMessage.getDefaultInstance(method.getInputType());
            assertThat(status(client, method.getName(), request))
                    .as(method.getName())
                    .isNotIn(Status.Code.UNIMPLEMENTED, Status.Code.INTERNAL, Status.Code.UNKNOWN);
        }
        assertThat(status(client, "Put", Empty.getDefaultInstance())).isEqualTo(Status.Code.UNIMPLEMENTED);
    }

    private ServerReflectionResponse reflect(ServerReflectionRequest.Builder request) {
        return client.ask(
                "grpc.reflection.v1.ServerReflection/ServerReflectionInfo",
                request.build(),
                ServerReflectionResponse.getDefaultInstance());
    }

    @Test
    void reflectionKnowsTheTypesOfTheTree() {
        assertThat(reflect(ServerReflectionRequest.newBuilder().setListServices("*"))
                        .getListServicesResponse()
                        .getServiceList())
                .extracting(service -> service.getName())
                .contains("revtree.v1.Tree", "grpc.health.v1.Health");
        String device = Device.getDescriptor().getFullName();
        assertThat(reflect(ServerReflectionRequest.newBuilder().setFileContainingSymbol(device))
                        .hasFileDescriptorResponse())
                .isTrue();
        assertThat(reflect(ServerReflectionRequest.newBuilder().setFileContainingSymbol("access.Nothing"))
                        .getErrorResponse()
                        .getErrorCode())
                .isEqualTo(Status.Code.NOT_FOUND.value());
    }

    @Test
    void aCallTellsWhoMakesItByAToken(@TempDir Path folder) throws IOException {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        GetRequest read = GetRequest.newBuilder().setPath(DEVICE).build();
        CommitRequest write = CommitRequest.newBuilder().addEdits(vlan(8)).build();
        try (ServedNetwork guarded = new ServedNetwork(builder -> builder.tokens(tokens));
                GrpcClient unknown = GrpcClient.of(guarded.server.uri())) {
            GrpcClient rita = unknown.with("authorization", "Bearer " + tokens.add("rita", Role.READ));
            GrpcClient walter = unknown.with("authorization", "Bearer " + tokens.add("walter", Role.WRITE));

            assertThat(status(unknown, "Get", read)).isEqualTo(Status.Code.UNAUTHENTICATED);
            assertThat(status(rita, "Get", read)).isEqualTo(Status.Code.OK);
            assertThat(status(rita, "Commit", write)).isEqualTo(Status.Code.PERMISSION_DENIED);
            assertThat(walter.call("Commit", write, CommitResult.getDefaultInstance())
                            .getCommit()
                            .getAuthor())
                    .isEqualTo("walter");
            assertThat(status(rita.with("origin", "https://evil.example"), "Get", read))
                    .isEqualTo(Status.Code.PERMISSION_DENIED);
            assertThat(unknown.callService(
                                    "grpc.health.v1.Health/Check",
                                    HealthCheckRequest.getDefaultInstance(),
                                    HealthCheckResponse.getDefaultInstance())
                            .getStatus())
                    .isEqualTo(HealthCheckResponse.ServingStatus.SERVING);
        }
    }

    @Test
    void aMessageThatIsTooLargeIsRefused() {
        Device large = Device.newBuilder().putLabels("a", "x".repeat(5_000)).build();
        CommitRequest request = CommitRequest.newBuilder()
                .addEdits(Edit.newBuilder().setPath(DEVICE).setPatch(Any.pack(large)))
                .build();
        try (ServedNetwork small = new ServedNetwork(
                        builder -> builder.withoutLogin("anna").bodyBytes(1_000));
                GrpcClient caller = GrpcClient.of(small.server.uri())) {
            assertThat(status(caller, "Commit", request)).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            assertThat(status(caller.compressing("gzip"), "Commit", request))
                    .as("small only while it is compressed")
                    .isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        }
    }

    @Test
    void anUnknownRevisionIsNotFound() {
        GetRequest request =
                GetRequest.newBuilder().setPath(DEVICE).setAt("nowhere").build();

        assertThatThrownBy(() -> client.call("Get", request, Node.getDefaultInstance()))
                .hasMessageStartingWith("NOT_FOUND")
                .hasMessageContaining("nowhere");
    }
}

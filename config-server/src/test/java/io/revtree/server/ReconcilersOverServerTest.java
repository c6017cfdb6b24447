package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Port;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.v1.TreeProtos.GetTargetRequest;
import io.revtree.v1.TreeProtos.GetTargetResponse;
import io.revtree.v1.TreeProtos.ListReconcilersRequest;
import io.revtree.v1.TreeProtos.ListReconcilersResponse;
import io.revtree.v1.TreeProtos.ReconcilerRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The answers about reconcilers that only servers give: marks, unsent changes, and their bounds. */
class ReconcilersOverServerTest {

    private static final String ALL = "/v1/reconcilers";
    private static final String PUSH = ALL + "/push";
    private static final String FIRST = "/devices/olt-01";
    private static final String SECOND = "/devices/olt-02";

    private final ServedNetwork network = new ServedNetwork();

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    void oneRequestMarksThePlacesAboveAtAndInsideOfTargets() {
        settled("/devices/*", SECOND).close();

        assertThat(marks("path=/&child=devices&child=adapters")).containsExactly("/ 1 1", "/devices 1 1");
        assertThat(marks("path=/devices&child=olt-01&child=olt-02"))
                .containsExactly(
                        "/devices 1 1",
                        "/devices/olt-01 0 0 /devices/olt-01 APPLIED",
                        "/devices/olt-02 1 1 /devices/olt-02 FAILED refused");
        assertThat(marks("path=/devices/olt-02/ports&child=1"))
                .containsExactly(
                        "/devices/olt-02/ports 1 1 /devices/olt-02 FAILED refused",
                        "/devices/olt-02/ports/1 1 1 /devices/olt-02 FAILED refused");
        assertThat(marks("path=/adapters")).isEmpty();
    }

    @Test
    @Tag("ci")
    void aChildBehindTheCountedTargetsIsNotTakenForApplied() {
        settled("/devices/*/ports/*", "").close();
        Device.Builder large = Device.newBuilder().setId("olt-00");
        IntStream.rangeClosed(1, 10_001)
                .forEach(n -> large.addPorts(Port.newBuilder().setPortNo(n)));
        network.root.add("/devices", large.build());
        network.root.add(SECOND + "/ports", Port.newBuilder().setPortNo(1).build());

        assertThat(marks("path=/devices&child=olt-00&child=olt-01&child=olt-02"))
                .containsExactly(
                        "/devices 10000 0 or more",
                        "/devices/olt-00 100 0 or more",
                        "/devices/olt-01 0 0",
                        "/devices/olt-02 1 0");
    }

    @Test
    void aTargetShowsTheLeavesThatItHasNotGot() {
        settled("/devices/*", "").close();
        network.patch("/v1/tree" + FIRST, "{\"vlan\": 9}");

        JsonObject target = json(network.get(PUSH + "/target?path=" + FIRST));

        assertThat(target.get("state").getAsString()).isEqualTo("DUE");
        assertThat(target.get("changes").toString()).contains("\"leaves\":[", "\"value\":7", "\"value\":9");
        try (GrpcClient grpc = GrpcClient.of(network.server.uri())) {
            GetTargetResponse same = grpc.call(
                    "GetTarget",
                    GetTargetRequest.newBuilder().setName("push").setPath(FIRST).build(),
                    GetTargetResponse.getDefaultInstance());
            assertThat(same.getChanges(0).getLeaves(0).getAfter().getJson()).isEqualTo("9");
            ListReconcilersResponse all = grpc.call(
                    "ListReconcilers",
                    ListReconcilersRequest.newBuilder().setPath(FIRST).build(),
                    ListReconcilersResponse.getDefaultInstance());
            assertThat(all.getReconcilers(0).getMarks(0).getState()).isEqualTo("DUE");

            grpc.call(
                    "ForgetReconciler",
                    ReconcilerRequest.newBuilder().setName("push").build(),
                    Empty.getDefaultInstance());
        }
        assertThat(json(network.get(ALL)).getAsJsonArray("items")).isEmpty();
    }

    @Test
    void aWrongRequestIsRefusedAndChangesNothing() {
        try (Reconciler running = settled("/devices/*", "")) {
            assertRefused("DELETE", ALL + "/" + running.name(), 409, "stop it first");
        }
        assertRefused("GET", ALL + "?child=a", 400, "path is missing");
        assertRefused("GET", ALL + "?path=/devices&child=a/b", 400, "one segment");
        assertRefused("GET", ALL + "?path=/devices" + "&child=a".repeat(201), 400, "at most 200");
        assertRefused("GET", PUSH + "/arrivals", 400, "1 to 100");
        assertRefused("GET", PUSH + "/arrivals?rev=main" + "&rev=main".repeat(100), 400, "1 to 100");
        assertRefused("GET", PUSH + "/targets?limit=1001", 400, "1 to 1000");
        assertRefused("GET", PUSH + "/targets?below=devices", 400, "begins with /");
        assertRefused("GET", PUSH + "/target?path=/devices/none", 404, "not a target");
        assertRefused("GET", PUSH + "/other", 404, "nothing at");
        assertRefused("GET", ALL + "/pull/targets", 404, "there are push");
        assertRefused("POST", PUSH + "/retry", 400, "either");
        assertRefused("POST", PUSH + "/retry?all&path=" + FIRST, 400, "either");
        assertRefused("POST", PUSH + "/pause?dry_run=true", 400, "no parameter dry_run");

        assertThat(json(network.get(PUSH)).keySet()).doesNotContain("paused", "oldest_due");
    }

    private void assertRefused(String method, String target, int status, String words) {
        HttpResponse<String> response = network.send(method, target, "", "");
        assertThat(response.statusCode()).as(target).isEqualTo(status);
        assertThat(response.body()).contains(words);
    }

    /** Starts the reconciler {@code push}, and returns it when it has called each target. One target fails for good. */
    private Reconciler settled(String pattern, String failing) {
        Reconciler push = Reconciler.builder(network.root, "push", pattern, Message.class)
                .start(target -> {
                    if (target.path().equals(failing)) {
                        throw new PermanentFailure("refused");
                    }
                });
        long began = System.nanoTime();
        while (!push.isActive()
                || !network.root.reconcilers().targets("push", TargetQuery.PENDING).stream()
                        .allMatch(target -> target.state() == TargetStatus.State.FAILED)) {
            assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofMinutes(2));
            LockSupport.parkNanos(2_000_000);
        }
        return push;
    }

    /** Returns each mark as its path, its numbers of due and failing targets, and its target. */
    private List<String> marks(String query) {
        JsonObject push = json(network.get(ALL + "?" + query))
                .getAsJsonArray("items")
                .get(0)
                .getAsJsonObject();
        return push.getAsJsonArray("marks").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .map(mark -> String.join(
                                " ",
                                List.of("path", "due", "failing", "target", "state", "error").stream()
                                        .filter(mark::has)
                                        .map(name -> mark.get(name).getAsString())
                                        .toList())
                        + (mark.get("exact").getAsBoolean() ? "" : " or more"))
                .toList();
    }
}

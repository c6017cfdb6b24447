package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.Any;
import io.grpc.TlsChannelCredentials;
import io.revtree.ConfigTransaction;
import io.revtree.examples.access.Device;
import io.revtree.v1.TreeProtos.CommitRequest;
import io.revtree.v1.TreeProtos.CommitResult;
import io.revtree.v1.TreeProtos.Edit;
import io.revtree.v1.TreeProtos.GetRequest;
import io.revtree.v1.TreeProtos.Node;
import io.revtree.v1.TreeProtos.WatchEvent;
import io.revtree.v1.TreeProtos.WatchRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gRPC clients of Java, Python and Go, behind the proxy that the manual describes. */
@Tag("ci")
class NginxTest {

    private static final String DEVICE = "/devices/olt-01";
    private static final GetRequest MISSING =
            GetRequest.newBuilder().setPath("/devices/none").build();

    private final Programs programs;
    private final TokenFile tokens;
    private final String token;
    private final ServedNetwork network;
    private final Nginx nginx;
    private final GrpcClient nobody;
    private final GrpcClient walter;

    NginxTest(@TempDir Path folder) throws IOException, InterruptedException {
        Programs.find("nginx");
        programs = new Programs(folder);
        tokens = new TokenFile(folder.resolve("tokens"));
        token = tokens.add("python", Role.WRITE);
        network = new ServedNetwork(builder -> builder.tokens(tokens).behindProxy());
        nginx = new Nginx(network.server.uri(), folder);
        nobody = GrpcClient.of(
                nginx.uri,
                TlsChannelCredentials.newBuilder()
                        .trustManager(Nginx.CERTIFICATE.toFile())
                        .build());
        walter = nobody.with("authorization", "Bearer " + token);
    }

    @AfterEach
    void close() {
        nobody.close();
        nginx.close();
        network.close();
    }

    private static CommitRequest vendor(String vendor) {
        Any patch = Any.pack(Device.newBuilder().setVendor(vendor).build());
        return CommitRequest.newBuilder()
                .addEdits(Edit.newBuilder().setPath(DEVICE).setPatch(patch))
                .build();
    }

    @Test
    void errorsKeepTheirStatusAndDetails() throws IOException {
        GrpcClient rita = nobody.with("authorization", "Bearer " + tokens.add("rita", Role.READ));
        CommitRequest large = vendor("x".repeat(1 << 20));

        Throwable missing = catchThrowable(() -> walter.call("Get", MISSING, Node.getDefaultInstance()));

        assertThat(missing).hasMessageStartingWith("NOT_FOUND: /devices/none");
        assertThat(GrpcClient.fault(missing).getPath()).isEqualTo("/devices/none");
        assertThatThrownBy(() -> nobody.call("Commit", large, CommitResult.getDefaultInstance()))
                .hasMessageStartingWith("UNAUTHENTICATED");
        assertThatThrownBy(() -> rita.call("Commit", vendor("x"), CommitResult.getDefaultInstance()))
                .hasMessageStartingWith("PERMISSION_DENIED");
    }

    @Test
    void theLongestDetailsPass() throws IOException {
        String base = network.root.head().commit().id().toString();
        CommitRequest.Builder late = CommitRequest.newBuilder().setBase(base);
        try (ConfigTransaction transaction = network.root.begin()) {
            for (int i = 0; i < 100; i++) {
                Device.Builder device = Device.newBuilder().setId("\u00e9".repeat(20) + i);
                transaction.add("/devices", device.setVlan(1).build());
                late.addEditsBuilder()
                        .setPath("/devices")
                        .setAdd(Any.pack(device.setVlan(2).build()));
            }
            transaction.commit();
        }

        Throwable refused =
                catchThrowable(() -> walter.call("Commit", late.build(), CommitResult.getDefaultInstance()));

        assertThat(refused).hasMessageStartingWith("ABORTED");
        assertThat(GrpcClient.fault(refused).getConflictsList()).hasSizeBetween(2, 99);
    }

    @Test
    void aClientRetriesByItsPolicy() {
        assertThat(walter.attempts("Get", MISSING)).isEqualTo(GrpcClient.ATTEMPTS_MAX);
    }

    /** The defaults allow 128 streams in a channel, and 512 connections in a worker, or 768 on Debian. */
    @Test
    @Tag("full")
    void manyWatchesGetEventsAndLeaveRoomForOtherRequests() throws Exception {
        WatchRequest request = WatchRequest.newBuilder().setPattern(DEVICE).build();
        List<Iterator<WatchEvent>> watches = new ArrayList<>();
        for (int i = 0; i < 800; i++) {
            watches.add(walter.stream("Watch", request, WatchEvent.getDefaultInstance()));
        }
        watches.forEach(Iterator::next);

        String readyz = nginx.uri + "/readyz";
        assertThat(programs.run(
                        Programs.find("curl"),
                        "-sS",
                        "--noproxy",
                        "*",
                        "--cacert",
                        Nginx.CERTIFICATE.toString(),
                        readyz))
                .isEqualToIgnoringWhitespace("ok");
        CommitResult made = walter.call("Commit", vendor("Fjord"), CommitResult.getDefaultInstance());

        for (Iterator<WatchEvent> watch : watches) {
            WatchEvent event = watch.next();
            while (!event.hasCommit()) {
                event = watch.next();
            }
            assertThat(event.getCommit().getCommit()).isEqualTo(made.getCommit());
        }
    }

    @Test
    void aPythonProgramReadsCommitsWatchesAndIsRefused() throws Exception {
        String output = programs.run(
                programs.pythonWithService(),
                Programs.script("grpc_client.py"),
                nginx.uri.getAuthority(),
                token,
                Nginx.CERTIFICATE.toString());

        assertThat(output).isEmpty();
        assertThat(network.root.get(DEVICE, Device.class).getVlan()).isEqualTo(102);
    }

    private String grpcurl(String request, String... rest) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(Programs.find("grpcurl"), "-d", request));
        command.addAll(List.of("-cacert", Nginx.CERTIFICATE.toString(), "-H", "authorization: Bearer " + token));
        command.add(nginx.uri.getAuthority());
        command.addAll(List.of(rest));
        return programs.run(command.toArray(String[]::new));
    }

    @Test
    void grpcurlNeedsNoFiles() throws Exception {
        String commit = """
                {"edits": [{"path": "/devices/olt-01",
                            "patch": {"@type": "type.googleapis.com/access.Device", "vlan": 9}}]}""";

        assertThat(grpcurl(commit, "revtree.v1.Tree/Commit")).contains("\"vlan\": 7", "\"vlan\": 9");
        assertThat(grpcurl("{\"path\": \"/devices/none\"}", "revtree.v1.Tree/Get"))
                .contains("Code: NotFound", "\"kind\": \"NOT_FOUND\"");
        assertThat(grpcurl("{\"service\": \"revtree.v1.Tree\"}", "grpc.health.v1.Health/Check"))
                .contains("\"SERVING\"");
        assertThat(grpcurl("", "describe", "access.AdminState")).contains("enum AdminState {");
    }
}

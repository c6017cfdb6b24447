package io.revtree.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.workflow.reconciler.edit.LedgerEdit;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.server.login.AuditLog;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Protection;
import io.revtree.v1.TreeProtos.FreeTargetsRequest;
import io.revtree.v1.TreeProtos.FreeTargetsResponse;
import io.revtree.v1.TreeProtos.GetRequest;
import io.revtree.v1.TreeProtos.ListRefsRequest;
import io.revtree.v1.TreeProtos.Node;
import io.revtree.v1.TreeProtos.ReconcilerInfo;
import io.revtree.v1.TreeProtos.ReconcilerRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the lines of the audit log. {@link RevealingTest} has those of reveals. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AuditLogTest {

    private static final String LOGGER = "io.revtree.server.audit - ";
    private static final String HIDDEN = "/v1/tree/devices/olt-02";

    private final PrintStream stderr = System.err;
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final TokenFile tokens;
    private final String anna;
    private final String admin;
    private volatile AccessPolicy policy = caller -> List.of(Grant.writing("/devices/olt-01"));

    AuditLogTest(@TempDir Path folder) throws IOException {
        tokens = new TokenFile(folder.resolve("tokens"));
        anna = "Bearer " + tokens.add("anna", Role.WRITE);
        admin = "Bearer " + tokens.add("ada", Role.ADMIN);
    }

    @BeforeEach
    void record() {
        System.setErr(new PrintStream(log, true, UTF_8));
    }

    @AfterEach
    void restore() {
        System.setErr(stderr);
    }

    private ServedNetwork serve(UnaryOperator<RevtreeServer.Builder> settings) {
        return new ServedNetwork(
                builder -> settings.apply(builder.tokens(tokens).access(() -> policy)));
    }

    private ServedNetwork serve() {
        return serve(builder -> builder);
    }

    /** Returns the lines of one event, without their times. */
    private List<JsonObject> lines(String event) {
        assertThat(AuditLog.EVENTS)
                .as("the events that the metric counts from zero")
                .contains(event);
        return log.toString(UTF_8)
                .lines()
                .filter(line -> line.contains(LOGGER))
                .map(line -> JsonParser.parseString(line.split(LOGGER, 2)[1]).getAsJsonObject())
                .filter(line -> line.get("event").getAsString().equals(event))
                .map(AuditLogTest::withoutTime)
                .toList();
    }

    private static JsonObject withoutTime(JsonObject line) {
        assertThat(Instant.parse(line.remove("time").getAsString())).isAfter(Instant.EPOCH);
        return line;
    }

    /** Returns some members of each line of an event, with spaces between them. */
    private List<String> columns(String event, String... names) {
        return lines(event).stream()
                .map(line -> String.join(
                        " ",
                        Stream.of(names)
                                .map(name -> line.has(name) ? line.get(name).getAsString() : "-")
                                .toList()))
                .toList();
    }

    @Test
    void steeringARolloutIsRecordedOverHttpAndGrpc() {
        try (ServedNetwork network = serve();
                GrpcClient client = GrpcClient.of(network.server.uri())) {
            Bridge.CORE
                    .register(
                            network.root,
                            "push",
                            "/devices/*",
                            "main",
                            Message.class,
                            InstanceOptions.STORED.withWaves("1"),
                            null)
                    .edit(true, LedgerEdit::advanceRollouts);
            GrpcClient ada = client.with("Authorization", admin);

            ReconcilerInfo stopped = ada.call(
                    "StopRollouts",
                    ReconcilerRequest.newBuilder().setName("push").build(),
                    ReconcilerInfo.getDefaultInstance());
            FreeTargetsResponse freed = ada.call(
                    "FreeTargets",
                    FreeTargetsRequest.newBuilder()
                            .setName("push")
                            .setPath("/devices")
                            .build(),
                    FreeTargetsResponse.getDefaultInstance());
            for (String token : List.of(anna, admin, admin)) {
                network.send(network.to("/v1/reconcilers/push/rollout/next?rollout=1&wave=1")
                        .header("Authorization", token)
                        .POST(HttpRequest.BodyPublishers.noBody()));
            }

            Bridge.CORE
                    .register(network.root, "push", "/devices/*", "main", Message.class, InstanceOptions.STORED, null)
                    .edit(true, edit -> edit.calls().begin(List.of("/devices/olt-01"), Duration.ZERO));
            network.root.remove("/devices/olt-01");
            for (String token : List.of(anna, admin)) {
                network.send(network.to("/v1/reconcilers/push/retry?path=/devices&give_up=true")
                        .header("Authorization", token)
                        .POST(HttpRequest.BodyPublishers.noBody()));
            }

            for (String action : List.of("pause", "resume")) {
                for (String token : List.of(anna, admin)) {
                    network.send(network.to("/v1/reconcilers/push/" + action)
                            .header("Authorization", token)
                            .POST(HttpRequest.BodyPublishers.noBody()));
                }
            }

            assertThat(stopped.getRollouts().getOpen(0).getReason()).isEqualTo("stopped by ada");
            assertThat(freed.getFreed()).isEqualTo(2);
        }
        assertThat(columns("rollout", "caller", "reconciler", "action", "wave", "path"))
                .containsExactly(
                        "ada push stop - -",
                        "ada push now - /devices",
                        "ada push next 1 -",
                        "ada push give-up - /devices",
                        "ada push pause - -",
                        "ada push resume - -");
    }

    @Test
    void eachRefusalIsOneLineWithoutTokensQueriesOrValues() {
        try (ServedNetwork network = serve();
                GrpcClient client = GrpcClient.of(network.server.uri())) {
            network.patch(HIDDEN + "?message=private", "{\"vlan\": 4091}", "Authorization", anna);
            network.send(network.to(HIDDEN).header("Authorization", "Bearer mistyped"));
            network.send(network.to("/v1/nothing").header("Authorization", anna));
            GetRequest get = GetRequest.newBuilder().setPath("/devices/olt-02").build();
            assertThatThrownBy(() -> client.with("Authorization", anna).call("Get", get, Node.getDefaultInstance()));
            assertThatThrownBy(
                    () -> client.call("ListTags", ListRefsRequest.getDefaultInstance(), Node.getDefaultInstance()));
        }

        assertThat(columns("refusal", "caller", "peer", "status", "request"))
                .containsExactly(
                        "anna 127.0.0.1 403 PATCH " + HIDDEN,
                        "- 127.0.0.1 401 GET " + HIDDEN,
                        "anna 127.0.0.1 403 POST /revtree.v1.Tree/Get",
                        "- 127.0.0.1 401 POST /revtree.v1.Tree/ListTags");
        assertThat(log.toString(UTF_8)).doesNotContain(anna.substring(7), "mistyped", "private", "vlan");
    }

    @Test
    void theManualShowsARealLine() throws IOException {
        try (ServedNetwork network = serve()) {
            network.send(network.to(HIDDEN).header("Authorization", anna));
        }

        String afterTime = lines("refusal").get(0).toString().substring(1);
        assertThat(Files.readString(Path.of("../docs/operations/audit.md"))).contains(afterTime);
    }

    @Test
    void aTokenLogsInAtItsFirstUseAndEachSessionWhenItBegins() {
        try (ServedNetwork network = serve()) {
            network.send(network.to("/v1/caller").header("Authorization", anna));
            network.send(network.to("/v1/caller").header("Authorization", anna));
            String cookie = network.send("POST", "/v1/login", "", "", "Authorization", anna)
                    .headers()
                    .firstValue("Set-Cookie")
                    .orElseThrow()
                    .split(";", 2)[0];
            network.send(network.to("/v1/caller").header("Cookie", cookie));
            network.send(HttpRequest.newBuilder(network.server.loginUri("olga")));
        }

        assertThat(columns("login", "caller", "by", "role", "session"))
                .containsExactly("anna token write false", "anna token write true", "olga link admin true");
        assertThat(log.toString(UTF_8)).doesNotContain("code=");
    }

    @Test
    void anOverrideNamesItsCommitButADryRunIsNone() {
        try (ServedNetwork network = serve()) {
            network.patch(HIDDEN + "?override&dry_run", "{\"vlan\": 9}", "Authorization", admin);
            network.patch(HIDDEN + "?override", "{\"vlan\": 9}", "Authorization", admin);

            assertThat(columns("override", "caller", "branch", "commit"))
                    .containsExactly(
                            "ada main " + network.root.refresh().commit().id());
        }
    }

    @Test
    void anApprovalIsRecordedAndCountsOnlyWhileItsTokenDoes() throws IOException {
        policy = new AccessPolicy() {
            @Override
            public List<Grant> grants(Identity caller) {
                return List.of(Grant.writing("/**"));
            }

            @Override
            public List<Protection> protections() {
                return List.of(new Protection("main", List.of("/**"), 1));
            }
        };
        try (ServedNetwork network = serve()) {
            network.patch(HIDDEN + "?propose&message=faster", "{\"vlan\": 9}", "Authorization", anna);
            String change = ServedNetwork.json(network.send("GET", "/v1/proposals/1", "", "", "Authorization", admin))
                    .getAsJsonObject("change")
                    .get("change_id")
                    .getAsString();
            network.send("POST", "/v1/proposals/1/approve?expect=" + change, "", "", "Authorization", admin);
            IntSupplier landing = () -> network.send("POST", "/v1/proposals/1/land", "", "", "Authorization", anna)
                    .statusCode();

            assertThat(columns("approval", "caller", "proposal", "branch", "change"))
                    .containsExactly("ada 1 main " + change);
            tokens.remove("ada");
            assertThat(landing.getAsInt()).as("without the token").isBetween(400, 499);
            assertThat(tokens.add("ada", Role.READ)).isNotEmpty();
            assertThat(landing.getAsInt()).as("with a demoted one").isBetween(400, 499);
            tokens.remove("ada");
            String renewed = "Bearer " + tokens.add("ada", Role.ADMIN);
            assertThat(landing.getAsInt()).as("with a new one").isBetween(400, 499);
            network.send("POST", "/v1/proposals/1/approve?expect=" + change, "", "", "Authorization", renewed);
            assertThat(landing.getAsInt()).isEqualTo(200);
            assertThat(columns("landing", "caller", "proposal", "change", "approvers"))
                    .containsExactly("anna 1 " + change + " ada");
        }
    }

    @Test
    void aWatchThatEndsForItsRightsIsOneRefusal() {
        try (ServedNetwork network = serve(builder -> builder.beatMillis(20))) {
            HttpRequest watch = network.to("/v1/watch?pattern=/devices/olt-01")
                    .header("Authorization", anna)
                    .build();
            Stream<String> events = network.client
                    .sendAsync(watch, BodyHandlers.ofLines())
                    .join()
                    .body();
            policy = caller -> List.of();
            events.forEach(line -> {});
        }

        assertThat(columns("refusal", "caller", "status", "reason"))
                .containsExactly("anna 403 the watch ends, since its caller may no longer read /devices/olt-01");
    }

    @Test
    void theForwardedAddressStandsApartAndOnlyBehindAProxy() {
        for (boolean isBehindProxy : List.of(false, true)) {
            try (ServedNetwork network = serve(builder -> isBehindProxy ? builder.behindProxy() : builder)) {
                network.send(network.to(HIDDEN).header("X-Forwarded-For", "x".repeat(600) + ", 192.0.2.7"));
            }
        }

        assertThat(columns("refusal", "peer", "forwarded_for"))
                .containsExactly("127.0.0.1 -", "127.0.0.1 ..." + "x".repeat(489) + ", 192.0.2.7");
    }

    @Test
    void theTextOfACallerStaysShortAndInOneLineOfAscii() {
        try (ServedNetwork network = serve()) {
            network.send(network.to("/v1/" + "x".repeat(2_000)));
            network.send(network.to("/v1/caller").header("Origin", "https://\"" + "x".repeat(2_000)));
            network.send(HttpRequest.newBuilder(network.server.loginUri("a\n\u001b\u2028b")));
        }

        assertThat(log.toString(UTF_8).lines()).hasSize(3).allMatch(line -> line.matches("[ -~]{1,1000}"));
        assertThat(columns("login", "caller")).containsExactly("a\n\u001b\u2028b");
    }
}

package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.reconciler.Reconciler;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Grant;
import io.revtree.status.TargetStatus;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The two routes of agents. The device onu refers to the device olt, and each has a secret. */
class AgentsOverHttpTest {

    private static final String CALL = "/v1/reconcilers/web/call?path=";
    private static final List<String> OLT = List.of("/devices/olt/**");

    private final TokenFile tokens;
    private final String login;
    private final ServedNetwork network;
    private volatile AccessPolicy policy = driving(OLT, OLT);

    AgentsOverHttpTest(@TempDir Path folder) throws IOException {
        tokens = new TokenFile(folder.resolve("tokens"));
        login = "Bearer " + tokens.add("host", Role.READ);
        Keyring keys = Keyring.generate(folder.resolve("tree.key"));
        String device = Device.getDescriptor().getFullName();
        Schema schema = Schema.builder(Network.getDefaultInstance())
                .rules()
                .refersTo(device + ".parent_id", "/devices")
                .secret(device + ".snmp_community")
                .sealWith(keys.publicKey())
                .build();
        Network tree = Network.newBuilder()
                .addDevices(Device.newBuilder().setId("olt").setSnmpCommunity("neighbourly"))
                .addDevices(Device.newBuilder().setId("onu").setParentId("olt").setSnmpCommunity("own-secret"))
                .build();
        network = new ServedNetwork(
                ServedNetwork.memory(),
                store -> ConfigRoot.builder(store, schema).keyring(keys).create(tree),
                server -> server.tokens(tokens)
                        .access(() -> policy)
                        .metrics(new ServerMetrics(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT))));
        web().registerForAgents(List.of(), true);
    }

    @AfterEach
    void close() {
        network.close();
    }

    private static AccessPolicy driving(List<String> read, List<String> reveal) {
        return caller -> List.of(new Grant(
                read, List.of(), reveal, List.of(), Grant.ALL_BRANCHES, Map.of("web", List.of("/devices/onu"))));
    }

    private Reconciler.Builder<Device> web() {
        return Reconciler.builder(network.root, "web", "/devices/*", Device.class)
                .timeout(Duration.ofHours(1))
                .backoff(Duration.ofMillis(1), Duration.ofMillis(1));
    }

    private HttpResponse<String> call(String query) {
        return network.send("POST", CALL + query, "", "", "Authorization", login);
    }

    private HttpResponse<String> report(String members) {
        return network.send(
                "POST",
                "/v1/reconcilers/web/report",
                "application/json",
                "{" + members.replace('\'', '"') + "}",
                "Authorization",
                login);
    }

    private int report(HttpResponse<String> call, String members) {
        return report("'path':'/devices/onu','number':" + json(call).get("number") + "," + members)
                .statusCode();
    }

    private TargetStatus status() {
        return Objects.requireNonNull(network.root.reconcilers().target("web", "/devices/onu"));
    }

    /** Returns the connection of an agent that waits for a paused reconciler. A later wait has ended, so this one has begun. */
    private RawConnection waiting() throws IOException {
        network.root.reconcilers().pause("web", "ada");
        RawConnection agent = new RawConnection(network.server.uri())
                .request("POST " + CALL + "/devices/onu&wait=5m", "Authorization: " + login);
        assertThat(call("/devices/onu&wait=1s").statusCode()).isEqualTo(204);
        return agent;
    }

    @Test
    void driveAloneGivesTheOwnSecretsAndNothingElse() {
        web().registerForAgents(List.of(), false);
        policy = driving(List.of(), List.of());

        HttpResponse<String> call = call("/devices/*");

        assertThat(call.body()).contains("own-secret");
        assertThat(call.headers().firstValue("Cache-Control")).hasValue("no-store");
        assertThat(report(call, "'exit_code':0")).isEqualTo(204);
        assertThat(status().state()).isEqualTo(TargetStatus.State.APPLIED);
        assertThat(network.send("GET", "/v1/tree/devices/onu", "", "", "Authorization", login)
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void aReferenceFetchesNoNeighbourWithoutTheRights() {
        policy = driving(List.of(), OLT);
        assertThat(call("/devices/onu").body()).contains("403", "host may not read /devices/olt");
        policy = driving(OLT, List.of());
        assertThat(call("/devices/onu").body())
                .contains("403", "may not reveal the secrets of /devices/olt")
                .doesNotContain("neighbourly");

        web().sealed(true).registerForAgents(List.of(), true);
        assertThat(call("/devices/onu").body()).contains("revtree:sealed:").doesNotContain("neighbourly", "own-secret");
        assertThat(status().error()).contains("may not reveal");
    }

    @Test
    void aReportLosesTheSecretsOfItsCallWhichAreAudited() {
        assertThat(report(call("/devices/onu"), "'exit_code':65,'output':'own-secret is not neighbourly'"))
                .isEqualTo(204);

        assertThat(status().state()).isEqualTo(TargetStatus.State.FAILED);
        assertThat(status().error()).isEqualTo("exit code 65: [secret] is not [secret]");
        policy = driving(List.of("/**"), OLT);
        assertThat(network.send("GET", "/metrics", "", "", "Authorization", login)
                        .body())
                .contains("{event=\"reveal\"} 2");
    }

    @Test
    @Tag("ci")
    void aReportKeepsNoSecretOfAReadThatWasSwitchedOffMeanwhile() {
        HttpResponse<String> call = call("/devices/onu");
        web().registerForAgents(List.of(), false);
        assertThat(call("/devices/onu&wait=1s").statusCode()).isEqualTo(204);

        report(call, "'exit_code':1,'output':'neighbourly'");

        assertThat(status().error()).startsWith("exit code 1").doesNotContain("neighbourly");
    }

    @Test
    @Tag("ci")
    void aServerWithoutTheMemoryForACallSaysSoAndDropsNoSuccess() throws IOException {
        network.root
                .with(CommitOptions.standard().ignoreRules())
                .setField("/devices/onu", "model", "x".repeat(2 << 20));
        try (RevtreeServer small = RevtreeServer.builder(network.root)
                .tokens(tokens)
                .access(policy)
                .memory(4 << 20, 1)
                .stopIdleMillis(1)
                .start()) {
            HttpRequest.Builder request =
                    HttpRequest.newBuilder().header("Authorization", login).header("Content-Type", "application/json");
            assertThat(network.send(request.uri(small.uri().resolve(CALL + "/devices/onu"))
                                    .POST(BodyPublishers.noBody()))
                            .body())
                    .contains("/devices/onu: the call is too large");

            HttpResponse<String> call = call("/devices/onu");
            String success = "{\"path\":\"/devices/onu\",\"exit_code\":0,\"number\":"
                    + json(call).get("number") + "}";
            request.uri(small.uri().resolve("/v1/reconcilers/web/report")).POST(BodyPublishers.ofString(success));
            assertThat(network.send(request).statusCode()).isEqualTo(413);
            assertThat(report(call, "'exit_code':0")).isEqualTo(204);
        }
    }

    @Test
    void aServerWithoutLoginsRevealsNothing() throws IOException {
        try (RevtreeServer open = RevtreeServer.builder(network.root)
                        .withoutLogin("anna")
                        .stopIdleMillis(1)
                        .start();
                RawConnection agent = new RawConnection(open.uri())) {
            assertThat(agent.request("POST " + CALL + "/devices/olt").status()).isEqualTo(403);
        }
    }

    @Test
    @Tag("ci")
    void anAgentThatHasHungUpGetsNoCall() throws IOException {
        waiting().close();
        network.root.reconcilers().resume("web");

        assertThat(json(call("/devices/onu")).get("attempt").getAsInt()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("ci")
    void aWaitGetsNoCallAfterItsTokenOrItsRightIsGone(boolean losesToken) throws IOException {
        try (RawConnection agent = waiting()) {
            if (losesToken) {
                tokens.remove("host");
            } else {
                policy = caller -> List.of();
            }
            network.root.reconcilers().resume("web");

            assertThat(agent.status()).isIn(204, 401, 403);
            assertThat(status().attempts()).isZero();
        }
    }

    @Test
    void mistakesAreNamedAndOpenNoCall() {
        assertThat(call("/devices/olt").body()).contains("403", "may not drive /devices/olt");
        assertThat(call("/devices").body()).contains("400", "within /devices/*");
        assertThat(call("/adapters/onu").body()).contains("400", "within /devices/*");
        assertThat(call("/devices/**").body()).contains("400", "not **");
        assertThat(call("/devices/onu&wanted_only").body()).contains("400", "leave out --out");
        assertThat(call("/devices/onu&wait=1d").body()).contains("400", "from 1s to 5m");
        assertThat(call("/devices/onu&fall_back=2h").body()).contains("400", "at most 1h");
        assertThat(report("'path':'/devices/olt','number':1,'exit_code':0").statusCode())
                .isEqualTo(403);
        assertThat(report("'path':'/devices/*','number':1,'exit_code':0").body())
                .contains("400", "not a pattern");
        assertThat(report("'path':'/devices/onu','number':1").body()).contains("400", "either exit_code");
        assertThat(report("'path':'/devices/onu','number':1e999999999,'exit_code':0")
                        .statusCode())
                .isEqualTo(400);
        assertThat(report("'path':'/devices/onu','number':0,'exit_code':0").body())
                .contains("409", "is not open");
        assertThat(status().notFetched()).isTrue();
    }

    @Test
    void aMalformedStatementIsRefusedAndOneOfAnotherTargetIsIgnored() {
        String unknown = "number=7&commit=" + "a".repeat(64);
        Function<String, Integer> ask = header -> network.send(
                        "POST", CALL + "/devices/onu", "", "", "Authorization", login, "Revtree-Agent", header)
                .statusCode();

        assertThat(List.of("number=x", "number=7", "number=-1", unknown + "&path=%"))
                .map(ask)
                .containsOnly(400);
        assertThat(ask.apply(unknown + "&path=/devices/olt&later=1")).isEqualTo(200);
        assertThat(network.root.reconcilers().status("web").drifted()).isZero();
    }
}

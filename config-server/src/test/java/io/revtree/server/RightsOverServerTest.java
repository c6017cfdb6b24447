package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.revtree.server.login.Caller;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Identity.Ceiling;
import io.revtree.v1.TreeProtos.WatchEvent;
import io.revtree.v1.TreeProtos.WatchRequest;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a server tells a caller of its rights, and that open watches follow them. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RightsOverServerTest {

    private static final String FIRST = "/devices/olt-01";
    private static final String SECOND = "/devices/olt-02";

    private final TokenFile tokens;
    private final String anna;
    private final String admin;
    private final ServedNetwork network;
    private volatile AccessPolicy policy = caller -> List.of(Grant.writing(FIRST + "/**"));

    RightsOverServerTest(@TempDir Path folder) throws IOException {
        tokens = new TokenFile(folder.resolve("tokens"));
        anna = "Bearer " + tokens.add("anna", Role.WRITE);
        admin = "Bearer " + tokens.add("ada", Role.ADMIN);
        network = new ServedNetwork(builder -> builder.tokens(tokens)
                .access(() -> policy)
                .beatMillis(20)
                .metrics(new ServerMetrics(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT))));
    }

    @AfterEach
    void close() {
        network.close();
    }

    private HttpResponse<String> asAnna(String method, String target) {
        return network.send(method, target, "", "", "Authorization", anna);
    }

    private JsonObject read(String target) {
        return ServedNetwork.json(asAnna("GET", target));
    }

    private void change(String path) {
        assertThat(network.patch("/v1/tree" + path, "{\"vlan\": 99}", "Authorization", admin)
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void aCallerWithoutARuleLearnsThatAndNothingElse() {
        policy = caller -> List.of();

        assertThat(read("/v1/caller").toString())
                .contains(
                        "\"has_policy\":true,\"has_rules\":true,\"has_rights\":false,\"reads_all\":false,\"can_write\":false");
        assertThat(asAnna("POST", "/v1/login").statusCode()).isEqualTo(204);
        assertThat(asAnna("DELETE", "/v1/login").statusCode()).isEqualTo(204);
        for (String target : List.of("/v1/schema", "/v1/state", "/v1/branches", "/v1/rights", "/v1/openapi.json")) {
            assertThat(asAnna("GET", target).statusCode()).as(target).isEqualTo(403);
        }
    }

    @Test
    void theMetricsNeedTheRightToReadEverything() {
        assertThat(asAnna("GET", "/metrics").statusCode()).isEqualTo(403);

        policy = caller -> List.of(Grant.reading("/**"));

        assertThat(asAnna("GET", "/metrics").body())
                .contains("revtree_server_audit_events_total{event=\"refusal\"} 1.0");
    }

    @Test
    void theRightsAtAPlaceAreThoseOfTheRulesWhetherItExistsOrNot() {
        String others = "reveal: none, approve: none, protect: none}";

        assertThat(read("/v1/rights?path=/devices&child=olt-01&child=olt-02&child=absent"))
                .isEqualTo(JsonParser.parseString(
                        "{branch: main, may_write_branch: true, may_manage_branch: false, may_tag: true,"
                                + " rights: {read: below, write: below, propose: below, " + others
                                + ", children: {olt-01: {read: all, write: all, propose: all, " + others
                                + ", olt-02: {read: none, write: none, propose: none, " + others
                                + ", absent: {read: none, write: none, propose: none, " + others + "}}"));
        assertThat(read("/v1/rights?branch=new").get("may_manage_branch").getAsBoolean())
                .isTrue();
        assertThat(asAnna("GET", "/v1/rights?path=/devices" + "&child=a".repeat(201))
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void serverSentEventsFollowAChangedPolicy() {
        HttpRequest request = network.to("/v1/watch?pattern=/devices/*")
                .header("Authorization", anna)
                .build();
        try (Stream<String> lines =
                network.client.sendAsync(request, BodyHandlers.ofLines()).join().body()) {
            Iterator<String> events = lines.filter(line -> line.startsWith("event: ") || line.startsWith("data: "))
                    .iterator();

            policy = caller -> List.of(Grant.reading(SECOND));
            change(FIRST);
            change(SECOND);

            assertThat(events.next()).isEqualTo("event: state");
            assertThat(events.next()).doesNotContain("olt-01", "\"ada\"");
            assertThat(events.next()).isEqualTo("event: commit");
            assertThat(events.next()).contains(SECOND);

            policy = caller -> List.of(Grant.reading("/"));

            assertThat(events.hasNext()).isFalse();
        }
    }

    @Test
    void aGrpcWatchFollowsAChangedPolicy() {
        try (GrpcClient client = GrpcClient.of(network.server.uri()).with("Authorization", anna)) {
            WatchRequest request =
                    WatchRequest.newBuilder().setPattern("/devices/*").build();
            Iterator<WatchEvent> events = client.stream("Watch", request, WatchEvent.getDefaultInstance());
            assertThat(events.next().getPosition()).isNotEmpty();

            policy = caller -> List.of(Grant.reading(SECOND));
            change(FIRST);
            change(SECOND);

            assertThat(next(events).hasState()).isTrue();
            assertThat(next(events).getCommit().getChanges(0).getPath()).isEqualTo(SECOND);

            policy = caller -> List.of(Grant.reading("/"));

            assertThatThrownBy(() -> next(events)).hasMessageStartingWith("UNAVAILABLE");
            assertThatThrownBy(() -> next(client.stream("Watch", request, WatchEvent.getDefaultInstance())))
                    .hasMessageStartingWith("PERMISSION_DENIED");
        }
    }

    /** Returns the next event that is more than a heart-beat. */
    private static WatchEvent next(Iterator<WatchEvent> events) {
        return Stream.generate(events::next)
                .filter(event -> event.hasCommit() || event.hasState())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void anEarlierCallerHasThePresentRoleOfItsTokenOrNone() throws IOException {
        KnownCallers known = new KnownCallers();
        known.add(tokens);
        known.add(new Caller("link", Role.ADMIN, true));
        Identity ada = new Identity("ada", Ceiling.ADMIN);
        assertThat(known.current(ada)).isEqualTo(ada);

        tokens.remove("ada");
        assertThat(known.current(ada)).isNull();

        assertThat(tokens.add("ada", Role.READ)).isNotEmpty();
        assertThat(known.current(ada)).isEqualTo(new Identity("ada", Ceiling.READ));
        assertThat(known.current(new Identity("link", Ceiling.ADMIN))).isNotNull();
        assertThat(known.current(new Identity("link", Ceiling.WRITE)))
                .as("a removed token with the name of the link's admin")
                .isNull();
    }
}

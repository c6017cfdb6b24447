package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import io.revtree.Commit;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Port;
import io.revtree.examples.access.XgsSettings;
import io.revtree.server.http.Reply;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bodies of requests are JSON as RFC 8259 has it, and each of their parts has an effect. */
@Tag("ci")
class JsonBodiesTest {

    private static final String DEVICE = "/devices/olt-01";
    private static final String REMOVE = "{\"op\": \"remove\", \"path\": \"/devices/olt-02\"}";

    private final ServedNetwork network = new ServedNetwork();

    @BeforeEach
    void addPort() {
        network.root.add(DEVICE + "/ports", Port.newBuilder().setPortNo(1).build());
    }

    @AfterEach
    void close() {
        network.close();
    }

    private HttpResponse<String> commit(String body) {
        return network.send("POST", "/v1/commits", Reply.JSON, body);
    }

    private HttpResponse<String> edit(String op, String more) {
        return commit("{\"edits\": [{\"op\": \"" + op + "\", \"path\": \"" + DEVICE + "\", " + more + "}]}");
    }

    private HttpResponse<String> patch(String body) {
        return network.patch("/v1/tree" + DEVICE, body);
    }

    private void assertRefused(Supplier<HttpResponse<String>> request, String... detail) {
        Commit before = network.root.head().commit();
        HttpResponse<String> response = request.get();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
        assertThat(ServedNetwork.json(response).get("detail").getAsString())
                .contains(detail)
                .doesNotContainIgnoringCase("gson");
        assertThat(network.root.head().commit()).isEqualTo(before);
    }

    @Test
    void everyRouteRefusesTextThatIsNotJson() {
        for (String member : List.of(
                "\"vendor\": None",
                "\"vendor\": NULL",
                "\"vendor\": olt-01 /*c*/",
                "'vendor': 'x'",
                "\"vendor\": \"a\nb\"",
                "\"vendor\": \"a\\'b\"",
                "\"vlan\": 1,",
                "\"vlan\": 1, \"vlan\": 2",
                "\"labels\": {\"a\": \"1\", \"a\": \"2\"}",
                "\"labels\": " + "[".repeat(100_000))) {
            String node = "{\"id\": \"olt-01\", " + member + "}";
            assertRefused(() -> patch(node), "the body, line 1");
            assertRefused(() -> network.send("PUT", "/v1/tree" + DEVICE, Reply.JSON, node), "the body, line 1");
            assertRefused(() -> network.send("POST", "/v1/tree/devices", Reply.JSON, node), "the body, line 1");
            assertRefused(() -> edit("patch", "\"value\": " + node), "the body, line 1");
            assertRefused(() -> edit("put", "\"value\": " + node), "the body, line 1");
        }
    }

    @Test
    void noMemberOfACommitIsPassedOver() {
        assertRefused(() -> commit("{\"edits\": [" + REMOVE + "], \"edits\": [" + REMOVE + "]}"), "occurs twice");
        assertRefused(() -> commit("{\"edits\": [" + REMOVE + "], \"bse\": \"main\"}"), "bse", "base");
        assertRefused(() -> edit("remove", "\"value\": {\"vlan\": 7}"), "$.edits[0].value", "remove");
        assertRefused(() -> edit("move", "\"from\": \"/\""), "from");
        assertRefused(() -> edit("copy", "\"value\": null"), "$.edits[0].op", "patch, put, add");
        assertRefused(
                () -> network.send(
                        "POST",
                        "/v1/commits?message=a",
                        Reply.JSON,
                        "{\"message\": \"b\", \"edits\": [" + REMOVE + "]}"),
                "message");
    }

    @Test
    void aRouteThatReadsNoBodyRefusesOne() {
        String form = "application/x-www-form-urlencoded";
        assertRefused(() -> network.send("POST", "/v1/revert?rev=main", form, "dry_run=true"), "query");
        assertRefused(() -> network.send("DELETE", "/v1/tree" + DEVICE, form, "dry_run=true"), "query");
        assertRefused(() -> network.send("PUT", "/v1/tags/v1", Reply.JSON, "{\"at\": \"main~1\"}"), "query");
        assertThat(network.root.tags()).isEmpty();

        assertThat(network.send("PUT", "/v1/tags/v1", Reply.JSON, "{}\n").statusCode())
                .isEqualTo(200);
        assertRefused(() -> network.send("DELETE", "/v1/tags/v1", form, "dry_run=true"), "query");
    }

    @Test
    void anErrorNamesItsEditAndItsLine() {
        assertRefused(
                () -> commit("{\"edits\": [" + REMOVE + ",\n{\"op\": \"patch\", \"path\": \"" + DEVICE
                        + "\", \"value\": {\n\"parentPortNo\": \"x\"\n}}]}"),
                "the body, line 3, $.edits[1].value.parentPortNo of access.Device: \"x\" is not a whole number");
    }

    @Test
    void tooManyEditsAreRefusedBeforeTheRestIsRead() {
        assertRefused(() -> commit("{\"edits\": [" + "{},".repeat(10_001) + "not JSON"), "10000");
    }

    @Test
    void aRequirementIsAPathOrAnObjectAsInGrpc() {
        String base = network.root.head().commit().id().toString();
        String tag =
                network.get("/v1/tree" + DEVICE).headers().firstValue("ETag").orElseThrow();
        String form = "{\"base\": \"" + base + "\", \"require\": [%s], \"edits\": [" + REMOVE + "]}";
        String byTag = "{\"require\": [{\"path\": \"" + DEVICE + "\", \"etag\": %s}], \"edits\": [" + REMOVE + "]}";
        patch("{\"vlan\": 9}");

        for (String wrong : List.of("null", "7", "[\"/\"]", "{}", "{\"path\": \"/\", \"tag\": \"x\"}")) {
            assertRefused(() -> commit(form.formatted(wrong)), "$.require[0]");
        }
        assertThat(commit(form.formatted("\"" + DEVICE + "\"")).statusCode()).isEqualTo(409);
        assertThat(commit(form.formatted("{\"path\": \"" + DEVICE + "\"}")).statusCode())
                .isEqualTo(409);
        assertThat(commit(byTag.formatted(tag)).statusCode()).isEqualTo(412);
        patch("{\"vlan\": 7}");
        assertThat(commit(byTag.formatted(tag)).statusCode()).isEqualTo(201);
    }

    @Test
    void theDepthOfAnEditHasItsMeaningOrIsRefused() {
        String value = ", \"value\": {\"id\": \"olt-01\"}";
        for (String depth : List.of("1", "-2", "true", "\"ALL\"", "[\"all\"]", "0.5")) {
            assertRefused(() -> edit("put", "\"depth\": " + depth + value), "$.edits[0].depth");
        }
        assertRefused(() -> edit("patch", "\"depth\": \"all\"" + value), "$.edits[0].depth");
        assertRefused(() -> edit("remove", "\"depth\": 0"), "$.edits[0].depth");

        assertThat(edit("put", "\"depth\": 0" + value).statusCode()).isEqualTo(201);
        assertThat(network.root.count(DEVICE + "/ports")).isOne();
        assertThat(edit("put", "\"depth\": -1" + value).statusCode()).isEqualTo(201);
        assertThat(network.root.count(DEVICE + "/ports")).isZero();
    }

    @Test
    void aPatchSwitchesAOneof() {
        patch("{\"mac_address\": \"m\"}");

        assertThat(patch("{\"hostAndPort\": \"h:1\"}").statusCode()).isEqualTo(200);
        assertThat(network.root.get(DEVICE, Device.class).getHostAndPort()).isEqualTo("h:1");
    }

    @Test
    void aPatchReachesIntoAnAny() throws InvalidProtocolBufferException {
        XgsSettings settings = XgsSettings.newBuilder().setActivationSeconds(3).build();
        network.root.add(
                "/adapters",
                Adapter.newBuilder()
                        .setId("a")
                        .setVendorSettings(Any.pack(settings))
                        .build());

        network.patch("/v1/tree/adapters/a", "{\"vendor_settings\": {\"activationSeconds\": null}}");

        assertThat(network.root
                        .get("/adapters/a", Adapter.class)
                        .getVendorSettings()
                        .unpack(XgsSettings.class))
                .isEqualTo(XgsSettings.getDefaultInstance());
    }

    @Test
    void aPatchThatWouldRemoveChildrenIsRefused() {
        assertRefused(() -> patch("{\"ports\": null}"), DEVICE + "/ports");
        assertRefused(() -> edit("patch", "\"value\": {\"ports\": []}"), DEVICE + "/ports");

        assertThat(patch("{\"vlan\": 9, \"flows\": []}").statusCode()).isEqualTo(200);
    }
}

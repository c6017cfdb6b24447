package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.revtree.server.http.Reply;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nodes and the values in them as YAML: reads, writes, errors and limits. */
class YamlOverHttpTest {

    private static final String ADAPTER = """
            id: a
            vendor: "1.10"
            config:
              log_level: DEBUG
              endpoints:
              - north
              - south
            vendor_settings:
              "@type": type.googleapis.com/access.XgsSettings
              strict_ranging: true
            """;

    private final ServedNetwork network =
            new ServedNetwork(builder -> builder.withoutLogin("anna").bodyBytes(1 << 20));

    @AfterEach
    void close() {
        network.close();
    }

    private HttpResponse<String> send(String method, String url, String yaml) {
        return network.send(method, url, Reply.YAML, yaml);
    }

    private void addAdapter() {
        assertThat(send("POST", "/v1/tree/adapters", ADAPTER).statusCode()).isEqualTo(201);
    }

    private JsonObject parse(String query, String yaml) {
        return json(send("POST", "/v1/parse?" + query, yaml));
    }

    @Test
    void aParsedTextNamesTheLinesOfFieldPathsThatItHas() {
        JsonObject node = parse("path=/devices&locate=vlan&locate=labels.b", "id: x\nlabels:\n  b: y\nvlan: 7\n");
        JsonObject value = parse("path=/devices&field=labels&locate=labels.b&locate=vlan&locate=%5B", "a: x\nb: y\n");

        assertThat(node.get("lines")).hasToString("{\"vlan\":4,\"labels.b\":3}");
        assertThat(value.get("lines")).hasToString("{\"labels.b\":2}");
    }

    @Test
    void aNodeIsReadAsItWasWritten() {
        addAdapter();

        HttpResponse<String> read = network.get("/v1/tree/adapters/a?format=yaml");

        assertThat(read.body()).isEqualTo(ADAPTER);
        assertThat(read.headers().firstValue("Content-Type")).hasValue(Reply.YAML);
        assertThat(json(send("PUT", "/v1/tree/adapters/a", read.body()))
                        .get("outcome")
                        .getAsString())
                .isEqualTo("unchanged");
        assertThat(network.get("/v1/tree/adapters?format=yaml").statusCode()).isEqualTo(400);
        assertThat(network.get("/v1/tree/adapters/a?format=xml").statusCode()).isEqualTo(400);
    }

    @Test
    void aValueInsideANodeIsReadAndWrittenByItsFieldPath() {
        addAdapter();

        send("PUT", "/v1/tree/adapters/a?field=config.endpoints", "- 1.10\n- no\n");

        assertThat(network.get("/v1/tree/adapters/a?field=config&format=yaml").body())
                .isEqualTo("log_level: DEBUG\nendpoints:\n- \"1.10\"\n- \"no\"\n");
    }

    @Test
    void aTextIsParsedForAnyPlaceWithoutACommit() {
        addAdapter();
        var head = network.root.head().commit();

        assertThat(parse("path=/devices", "id: 007\nvlan: 0x10"))
                .hasToString("{\"value\":{\"id\":\"007\",\"vlan\":16}}");
        assertThat(parse("path=/devices&field=labels", "rack: 7")).hasToString("{\"value\":{\"rack\":\"7\"}}");
        assertThat(parse("path=/adapters/a&field=vendor_settings.activation_seconds", "5"))
                .hasToString("{\"value\":5}");
        assertThat(parse("path=/adapters/a&field=config.endpoints", "[]")).hasToString("{}");
        assertThat(network.root.refresh().commit()).isEqualTo(head);
    }

    @Test
    void anErrorHasItsLineAndTheNameThatWasMeant() {
        assertThat(parse("path=/adapters", "id: a\nconfig:\n  endponts:\n  - north\n")
                        .toString())
                .contains(
                        "\"line\":3,\"column\":3",
                        "\"access.AdapterConfig has no field endponts; did you mean endpoints?\"");
        assertThat(parse("path=/adapters&field=config", "retries: 1\nlog_level: debug")
                        .toString())
                .contains("\"line\":2,\"column\":12", "did you mean DEBUG?");
        assertThat(parse("path=/adapters", "id: a\nvendor_settings:\n  '@type': x/access.XgsSetings")
                        .toString())
                .contains("\"line\":2", "did you mean access.XgsSettings?");
        assertThat(parse("path=/adapters", "id: a\n vendor: b").toString()).contains("\"line\":2", "not YAML");
        assertThat(parse("path=/devices", "colour: red").get("problem").getAsString())
                .endsWith(" more")
                .hasSizeLessThan(200);
    }

    @Test
    void theSchemaDescribesALeafAtAnyDepth() {
        addAdapter();

        assertThat(network.get("/v1/schema?path=/adapters/a&field=config.log_level")
                        .body())
                .contains("\"field\":{\"name\":\"log_level\",\"type\":\"enum\"", "\"WARNING\"");
        assertThat(network.get("/v1/schema?path=/adapters/a&field=vendor_settings.strict_ranging")
                        .body())
                .contains("\"field\":{\"name\":\"strict_ranging\",\"type\":\"bool\"");
    }

    @Test
    void sizeAliasesAndDepthAreBounded() {
        StringBuilder laughs = new StringBuilder("x-0: &a0 [a, a]\n");
        for (int i = 1; i < 100; i++) {
            laughs.append("x-%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
        }

        assertThat(send("POST", "/v1/tree/devices", laughs.toString()).body()).contains("413", "MiB of memory");
        assertThat(send("POST", "/v1/tree/devices", "[".repeat(5_000)).body()).contains("400", "nest deeper than");
        assertThat(send("POST", "/v1/tree/devices", "#".repeat((1 << 20) + 1)).statusCode())
                .isEqualTo(413);
        assertThat(send("POST", "/v1/commits", "edits: []").statusCode()).isEqualTo(415);
    }
}

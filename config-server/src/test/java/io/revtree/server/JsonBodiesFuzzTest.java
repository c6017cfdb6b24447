package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.revtree.Commit;
import io.revtree.server.http.Reply;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damaged bodies are answered without a fault of the server, and are accepted only if another parser finds them JSON. */
@Tag("ci")
class JsonBodiesFuzzTest {

    private static final long SEED = Long.getLong("revtree.seed", 1);
    private static final int REQUESTS = 300 * Integer.getInteger("revtree.rounds", 1);

    private static final JsonMapper OTHER_PARSER = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private static final Pattern TOKEN = Pattern.compile("\"[^\"]*\"|[\\w.-]+|\\S");

    private static final String DEVICE = """
            {"id": "olt-01", "vlan": 9, "macAddress": "m", "labels": {"a": "1", "b": "2"},
             "installed": "2026-01-31T12:00:00Z", "admin_state": "ENABLED"}""";
    private static final String ADAPTER = """
            {"id": "a", "config": {"endpoints": ["e", "f"], "retries": 1}, "vendor_settings":
              {"@type": "type.googleapis.com/access.XgsSettings", "activationSeconds": 3, "strict_ranging": true}}""";
    private static final String FREE = """
            {"vendor_settings": {"@type": "type.googleapis.com/google.protobuf.Struct",
              "value": {"l": [1, null, {"a": 1.5}], "o": {"a": null, "b": false}}}}""";
    private static final String COMMIT = """
            {"message": "m", "base": "main", "require": ["/devices/olt-02", {"path": "/"}], "edits": [
              {"op": "put", "path": "/devices/olt-01", "depth": "all", "value": {"id": "olt-01", "ports": [{"port_no": 1}]}},
              {"op": "patch", "path": "/adapters/a", "value": {"vendor": "v"}},
              {"op": "add", "path": "/notes", "value": {"text": "t"}},
              {"op": "remove", "path": "/notes/0"}]}""";

    private record Sample(String method, String url, String type, String body) {}

    private static final List<Sample> SAMPLES = List.of(
            new Sample("PUT", "/v1/tree/adapters/a", Reply.JSON, ADAPTER),
            new Sample("PATCH", "/v1/tree/devices/olt-01", "application/merge-patch+json", DEVICE),
            new Sample("PATCH", "/v1/tree/adapters/a", "application/merge-patch+json", FREE),
            new Sample("PATCH", "/v1/tree/adapters/a", "application/merge-patch+json", ADAPTER),
            new Sample("POST", "/v1/commits", Reply.JSON, COMMIT));

    /** Literals of other languages, and JSON in places where it does not belong; one on each line or between bars. */
    private static final List<String> FOREIGN = List.of("""
            None|True|NULL|NaN|-Infinity|'x'|x|/*c*/|#c|;|=|01|+1|.5|1.|0x1|"\\x"|"\\'"|"\\u12"|"a\tb"|)]}'
            null|true|0|-1|-0|1e999999999|18446744073709551616|""|"\\ud800"|"\\u0000"|{}|[]|[[]]|[null]|{"":null}
            "/"|"//"|"/devices"|"/devices/%"|"/health"|"/devices/*"|"@type"|"@base64"|"@unknown"|"etag"|"ports"|"main~99\"""".split("[|\n]", -1));

    private final Random random = new Random(SEED);

    @Test
    void noBodyIsAFaultOfTheServerAndNoneThatIsNotJsonIsAccepted() {
        int accepted = 0;
        try (ServedNetwork network = new ServedNetwork()) {
            for (Sample sample : SAMPLES) {
                assertThat(send(network, sample, sample.body()).statusCode()).isBetween(200, 201);
            }
            for (int i = 0; i < REQUESTS; i++) {
                Sample sample = any(SAMPLES);
                String body = damaged(sample.body());
                Commit before = network.root.head().commit();

                HttpResponse<String> response = send(network, sample, body);

                String what = "seed " + SEED + ": " + sample.method() + " " + body + " -> " + response.body();
                assertThat(response.statusCode()).as(what).isLessThan(500);
                if (response.statusCode() < 300) {
                    accepted++;
                    assertThat(isJson(body)).as(what).isTrue();
                } else {
                    assertThat(network.root.head().commit()).as(what).isEqualTo(before);
                    assertThat(response.body()).as(what).doesNotContain("gson", "java.", "Exception");
                }
            }
        }
        assertThat(accepted).isBetween(REQUESTS / 50, REQUESTS / 2);
    }

    private static HttpResponse<String> send(ServedNetwork network, Sample sample, String body) {
        return network.send(sample.method(), sample.url(), sample.type(), body);
    }

    private String damaged(String body) {
        List<String> tokens = new ArrayList<>(
                TOKEN.matcher(body).results().map(MatchResult::group).toList());
        int at = random.nextInt(tokens.size());
        switch (random.nextInt(8)) {
            case 0 -> tokens.remove(at);
            case 1 -> tokens.add(at, random.nextBoolean() ? any(FOREIGN) : ",");
            case 2 ->
                tokens.addAll(at, List.copyOf(tokens.subList(at, Math.min(at + 4, tokens.size())))); // a member twice
            case 3 -> replaceValue(tokens, any(tokens));
            default -> replaceValue(tokens, any(FOREIGN));
        }
        return String.join(" ", tokens);
    }

    /** Replaces a name or a whole value, so that the brackets still match. */
    private void replaceValue(List<String> tokens, String other) {
        int from;
        do {
            from = random.nextInt(tokens.size());
        } while (":,]}".contains(tokens.get(from)));
        int depth = 0;
        do {
            String token = tokens.remove(from);
            depth += "[{".contains(token) ? 1 : "]}".contains(token) ? -1 : 0;
        } while (depth > 0);
        tokens.add(from, other);
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static boolean isJson(String text) {
        try {
            return !OTHER_PARSER.readTree(text).isMissingNode();
        } catch (JsonProcessingException e) {
            return false;
        }
    }
}

package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.Schema;
import io.revtree.Violation;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.json.TextPosition;
import io.revtree.internal.proto.json.ValuePositions;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.value.NodeValues;
import io.revtree.service.value.SourceMap;
import io.revtree.service.yaml.YamlText;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a violation is found in the text that its value came from. */
class SourceMapTest {

    private static final Schema SCHEMA = NestedTree.SCHEMA;

    private static final String YAML = """
            --- # an empty document
            ---
            x-defaults: &defaults
              port: 70000
              domains: &domains [a, b]
            listeners:
            - name: web
              <<: [{port: 1}, *defaults]
              routes:
              - name: api
                match:
                  prefix: /api
              - &shop {name: shop, timeout: 0s}
              - *shop
              labels:
                a: x
                a.b: y
              values: {image: {tag: v0}}
              config:
                "@type": type.googleapis.com/Router
                statPrefix: in
                headers: {k: v}
              fallbacks:
                7: {name: seven}
                0x10: {name: sixteen}
            - <<: *defaults
              name: a/b
              probes:
              - name: z
              - name: y
            - {name: own, <<: *defaults, port: 2, domains: *domains}
            spares: [{name: one}, {name: two}]
            """;

    private static final String JSON = """
            {"listeners": [
              {"name": "z", "labels": {"😀\\"]": "}", "b": "\\\\"}, "port": 1},
              {"n\\u0061me": "web",
               "routes":
                 [{}, {"match": null}],
               "config": {"@type": "type.googleapis.com/google.protobuf.Struct", "value": {"a": [1, True]}}}]}
            """;

    private static SourceMap map(JsonSource text) {
        Message root = new JsonCodec(SCHEMA.root(), SCHEMA.anyTypes()).read(text, SCHEMA.root());
        return new SourceMap.Source("f", text, SCHEMA).ofNode(ConfigPath.ROOT, root);
    }

    private static String locate(SourceMap map, String path, String field) {
        return String.valueOf(map.locate(new Violation(path, field, "rule", "message")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /listeners/web             | name                      | f:7:9
            /listeners/web             | routes[0].match.prefix    | f:12:15
            /listeners/web             | routes[0].match           | f:11:5
            /listeners/web             | routes[name=api].name     | f:10:11
            /listeners/web             | labels["a.b"]             | f:17:10
            /listeners/web             | values.image.tag          | f:18:25
            /listeners/web             | config.stat_prefix        | f:21:17
            /listeners/web             | config.headers["k"]       | f:22:18
            /listeners/web             | fallbacks["7"].name       | f:24:15
            /listeners/web             | fallbacks[16].name        | f:25:18
            /listeners/a%2Fb/probes/y  | name                      | f:30:11
            /listeners/a%2Fb           | probes                    | f:28:3
            /spares/1                  | name                      | f:32:30
            """)
    void aValueIsFoundAtAnyDepth(String path, String field, String location) {
        assertThat(locate(map(new YamlText(YAML)), path, field)).isEqualTo(location);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /listeners/a%2Fb | port              | f:4:9
            /listeners/web   | port              | f:8:15
            /listeners/own   | port              | f:31:36
            /listeners/own   | domains[1]        | f:5:25
            /listeners/web   | routes[2].timeout | f:13:33
            """)
    void aRepeatedValueIsFoundWhereItIsWritten(String path, String field, String location) {
        assertThat(locate(map(new YamlText(YAML)), path, field)).isEqualTo(location);
    }

    @ParameterizedTest
    @ValueSource(strings = {"routes[0]", "routes[0].timeout", "routes[0].action", "routes[0].redirect.prefix"})
    void aMissingFieldOrOneofIsFoundAtItsMessage(String field) {
        assertThat(locate(map(new YamlText(YAML)), "/listeners/web", field)).isEqualTo("f:10:5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "port]", "nonsense", "name[3]"})
    void aFieldThatDoesNotFitIsFoundAtItsNodeOrValue(String field) {
        assertThat(locate(map(new YamlText(YAML)), "/listeners/web", field)).startsWith("f:7:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/listeners/x", "/listeners", "/listeners/web/probes/z", "/spares/2", "/x", "no path"})
    void aNodeThatTheTextLacksHasNoLocation(String path) {
        assertThat(locate(map(new YamlText(YAML)), path, "name")).isEqualTo("null");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void jsonHasLinesAndColumnsWithAnyLineEnds(String end) {
        SourceMap json = map(JsonSource.ofJson(JSON.replace("\n", end)));

        assertThat(locate(json, "/listeners/z", "port")).isEqualTo("f:2:61");
        assertThat(locate(json, "/listeners/web", "name")).isEqualTo("f:3:17");
        assertThat(locate(json, "/listeners/web", "routes")).isEqualTo("f:4:4");
        assertThat(locate(json, "/listeners/web", "routes[1].match.prefix")).isEqualTo("f:5:21");
        assertThat(locate(json, "/listeners/web", "config.value.a[1]")).isEqualTo("f:6:89");
        assertThat(locate(map(new YamlText(YAML.replace("\n", end))), "/spares/1", "name"))
                .isEqualTo("f:32:30");
    }

    @Test
    void aTextForAPartOfTheTreeHasLocationsForThatPartAlone() {
        JsonCodec codec = new JsonCodec(SCHEMA.root());
        Descriptor listener = SCHEMA.root().findFieldByName("listeners").getMessageType();
        ConfigPath web = ConfigPath.parse(NestedTree.WEB);
        JsonSource text = new YamlText("# a route\nname: x");
        SourceMap.Source source = new SourceMap.Source("f", text, SCHEMA);
        Message route = codec.read(text, listener.findFieldByName("routes").getMessageType());

        SourceMap added = source.ofAdded(ConfigPath.parse("/spares"), route, () -> 2);
        assertThat(locate(added, "/spares/2", "name")).isEqualTo("f:2:7");
        assertThat(locate(added, "/spares/0", "name")).isEqualTo("null");

        SourceMap fields = source.ofFields(web, codec.read(text, listener));
        assertThat(locate(fields, NestedTree.WEB, "name")).isEqualTo("f:2:7");
        assertThat(locate(fields, NestedTree.WEB, "port")).isEqualTo("null");

        NestedValue node = NodeValues.of(SCHEMA, codec.read("{\"routes\": [{}]}", listener));
        SourceMap appended = source.ofValue(web, node.toEdit(FieldPath.parse("routes[+]")), route);
        assertThat(locate(appended, NestedTree.WEB, "routes[1].name")).isEqualTo("f:2:7");
        assertThat(locate(appended, NestedTree.WEB, "routes[1].match")).isEqualTo("f:2:1");
        assertThat(locate(appended, NestedTree.WEB, "routes[0].name")).isEqualTo("null");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /listeners/web | routes[0].name | "api"   | f:10:11
            /listeners/web | routes[0].name | "ap…    | f:10:11
            /listeners/web | routes[1].name | "api"   | null
            /listeners/web | routes[1].match|         | null
            /spares/1      | name           | "two"   | f:32:30
            /spares/1      | name           | "one"   | null
            /listeners/web | name           |         | f:7:9
            """)
    void afterAMergeAPositionOnlyCountsWithTheSameValue(String path, String field, String value, String location) {
        Violation violation = new Violation(path, field, "rule", "message", value, List.of());

        assertThat(String.valueOf(map(new YamlText(YAML)).locate(violation, true)))
                .isEqualTo(location);
    }

    @Test
    void allLookUpsShareOnePassThroughTheTextAndNoneIsMadeWithoutThem() {
        JsonSource text = JsonSource.ofJson(IntStream.range(0, 1000)
                .mapToObj(i -> "{\"name\": \"l" + i + "\"}")
                .collect(Collectors.joining(",\n", "{\"listeners\": [\n", "]}")));
        AtomicInteger passes = new AtomicInteger();
        SourceMap map = map(new JsonSource() {
            @Override
            public JsonElement parse() {
                passes.incrementAndGet();
                return text.parse();
            }

            @Override
            public TextPosition positionOf(String place) {
                passes.incrementAndGet();
                return text.positionOf(place);
            }

            @Override
            public ValuePositions positions() {
                passes.incrementAndGet();
                return text.positions();
            }
        });
        assertThat(passes).hasValue(1);

        for (int i = 0; i < 1000; i++) {
            assertThat(locate(map, "/listeners/l" + i, "name")).isEqualTo("f:" + (i + 2) + ":10");
        }
        assertThat(passes).hasValue(2);
    }
}

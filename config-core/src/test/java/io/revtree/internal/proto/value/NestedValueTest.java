package io.revtree.internal.proto.value;

import static io.revtree.internal.proto.value.Listeners.KEYED;
import static io.revtree.internal.proto.value.Listeners.ROUTES;
import static io.revtree.internal.proto.value.Listeners.SCHEMA;
import static io.revtree.internal.proto.value.Listeners.route;
import static io.revtree.internal.proto.value.Listeners.withRoutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Value;
import io.revtree.FieldPath;
import io.revtree.FieldValue;
import io.revtree.InvalidPathException;
import io.revtree.TypeMismatchException;
import io.revtree.sample.Gateways.Listener;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NestedValueTest {

    private static final Listener FULL =
            Listeners.of("""
            {'labels': {'a.b/c': 'x'}, 'values': {'image': {'tag': 'v1'}, 'args': [1, {'on': true}], 'x.y': 2, 'x': {'y': 3}},
             'fallbacks': {'7': {'timeout': '5s', 'overrides': {
               'free': {'@type': 'type.googleapis.com/google.protobuf.Struct', 'value': {'n': 1}},
               'alien': {'@type': 'type.googleapis.com/other.Type', '@base64': 'CAE='}}}}}""").toBuilder().mergeFrom(withRoutes("a", "b")).build();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                ROUTES + "[1].match.prefix|\"/b\"|/chains/0/filters/0/config/hosts/0/routes/1/match/prefix",
                ROUTES + "[name=b].cluster|\"to-b\"|/chains/0/filters/0/config/hosts/0/routes/1/cluster",
                ROUTES + "[match.prefix=/a].name|\"a\"|/chains/0/filters/0/config/hosts/0/routes/0/name",
                "chains[0].filters[0].config.statPrefix|\"ingress\"|/chains/0/filters/0/config/stat_prefix",
                "labels[\"a.b/c\"]|\"x\"|/labels/a.b~1c",
                "labels.a.b/c|\"x\"|/labels/a.b~1c",
                "labels|{\"a.b/c\":\"x\"}|/labels",
                "values.image.tag|\"v1\"|/values/image/tag",
                "values.args[1].on|true|/values/args/1/on",
                "values.x.y|2|/values/x.y",
                "values[\"x\"].y|3|/values/x/y",
                "fallbacks[7].timeout|\"5s\"|/fallbacks/7/timeout",
                "fallbacks[007].overrides[free].value.n|1|/fallbacks/7/overrides/free/value/n",
                "tls.server_name|null|/tls/server_name"
            })
    void aPathLeadsThroughListsMapsStructAndAny(String path, String json, String pointer) {
        FieldValue value = SCHEMA.get(FULL, FieldPath.parse(path));

        assertThat(value.json()).isEqualTo(json);
        assertThat(value.pointer()).isEqualTo(pointer);
    }

    @Test
    void everyPrintedPathLeadsToItsValue() {
        for (var schema : List.of(SCHEMA, KEYED)) {
            ((NestedValue) schema.get(FULL, FieldPath.NODE))
                    .forEachLeaf(leaf -> assertThat(
                                    schema.get(FULL, FieldPath.parse(leaf.path().toString()))
                                            .pointer())
                            .isEqualTo(leaf.pointer()));
        }
    }

    @Test
    void anElementIsNamedByItsMergeKeyIfThatTellsAllElementsApart() {
        FieldPath second = FieldPath.parse(ROUTES + "[1]");

        assertThat(KEYED.get(withRoutes("a", "b"), second).path()).hasToString(ROUTES + "[name=b]");
        assertThat(KEYED.get(withRoutes("b", "b"), second).path()).isEqualTo(second);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                ROUTES + "[0].macth|" + ROUTES + "[0]: sample.gateway.Route has no field macth; did you mean match?",
                ROUTES + "[2]|has no element 2; the last one is 1",
                ROUTES + "[name=c]|has no element with name=c",
                ROUTES + "[nmae=c]|did you mean name?",
                ROUTES + "[priority=NORMAL]|has 2 elements with priority=NORMAL; name one by its position",
                "chains.filters|chains: is a list; name one element, as in chains[0]",
                "port.x|port: is a single value",
                "tls[0]|tls: is not a list",
                "fallbacks.7.timeout|write its key in brackets",
                "fallbacks[7].overrides[alien].x|holds a type that the schema does not have"
            })
    void aPathThatLeadsNowhereIsRefusedWithARemedy(String path, String problem) {
        assertThatThrownBy(() -> SCHEMA.get(FULL, FieldPath.parse(path)))
                .isInstanceOf(InvalidPathException.class)
                .hasMessageContaining(problem);
    }

    @Test
    void aValueInsideAnAnyIsReplacedAndAnElementRemoved() {
        assertThat(with(withRoutes("a", "b"), ROUTES + "[1].cluster", "other"))
                .isEqualTo(withRoutes(List.of(
                        route("a"), route("b").toBuilder().setCluster("other").build())));
        assertThat(with(withRoutes("a", "b"), ROUTES + "[name=a]", null)).isEqualTo(withRoutes("b"));
    }

    @Test
    void absentValuesOnTheWayAreAddedOnlyForANewValue() {
        Listener empty = Listener.getDefaultInstance();

        assertThat(with(
                        empty,
                        "values.image.tag",
                        Value.newBuilder().setStringValue("v1").build()))
                .isEqualTo(Listeners.of("{'values': {'image': {'tag': 'v1'}}}"));
        assertThat(with(empty, "fallbacks[3].redirect.code", 301))
                .isEqualTo(Listeners.of("{'fallbacks': {'3': {'redirect': {'code': 301}}}}"));
        assertThat(with(empty, "tls.server_name", null)).isEqualTo(empty);
    }

    @Test
    void aValueOfAnotherTypeIsRefused() {
        assertThatThrownBy(() -> with(FULL, "port", "80")).isInstanceOf(TypeMismatchException.class);
        assertThatThrownBy(() -> with(FULL, "tls", route("a")))
                .isInstanceOf(TypeMismatchException.class)
                .hasMessage("tls: takes sample.gateway.Tls, not this sample.gateway.Route");
    }

    private static Listener with(Listener node, String path, @Nullable Object value) {
        return SCHEMA.with(node, FieldPath.parse(path), value);
    }
}

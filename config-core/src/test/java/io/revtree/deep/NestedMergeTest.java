package io.revtree.deep;

import static io.revtree.deep.Merging.ROUTES;
import static io.revtree.deep.Merging.gateway;
import static io.revtree.deep.Merging.headers;
import static io.revtree.deep.Merging.listener;
import static io.revtree.deep.Merging.routes;
import static io.revtree.deep.Merging.spares;
import static io.revtree.deep.Merging.withConfig;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.SourceCodeInfo.Location;
import com.google.protobuf.InvalidProtocolBufferException;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.Conflict;
import io.revtree.ConflictChoices;
import io.revtree.InvalidPathException;
import io.revtree.MergeChoice;
import io.revtree.MergePolicy;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.wire.DeepContent;
import io.revtree.internal.proto.wire.FieldMerge;
import io.revtree.internal.proto.wire.FieldRole;
import io.revtree.internal.proto.wire.MessageShape;
import io.revtree.internal.proto.wire.Shapes;
import io.revtree.sample.Gateways.Filter;
import io.revtree.sample.Gateways.Gateway;
import io.revtree.sample.Gateways.Match;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Deep merges of an Any, a Struct, scalars and children, in each kind of commit, and the conflicts that they report. */
class NestedMergeTest {

    private final Merging deep = new Merging(Merging.DEEP);

    @AfterEach
    void close() {
        deep.close();
    }

    private void merge(String... choices) {
        ConfigRoot root = deep.root;
        root.merge("topic", ConflictChoices.parse(List.of(choices)).in(root.head(), () -> root.previewMerge("topic")));
    }

    @Test
    void anAnyMergesByItsFieldsWhateverItsEncoding() {
        deep.merges(
                headers("b=1", "a=1"),
                headers("b=2", "a=1"),
                headers("c=1", "a=1", "b=1"),
                headers("a=1", "b=2", "c=1"));
        deep.conflicts(
                headers("b=1", "a=1"),
                headers("a=2", "b=1"),
                headers("b=1", "a=3"),
                "chains[0].filters[0].config.headers[\"a\"]");
    }

    @Test
    void anotherEncodingIsNoEdit() {
        Gateway base = headers("a=1", "b=1", "c=1");
        Gateway reencoded = headers("c=1", "b=1", "a=1");
        Gateway otherType = withConfig(Any.pack(Match.getDefaultInstance()));
        for (Gateway other : List.of(otherType, listener("'chains': []"), gateway("{}"))) {
            deep.merges(base, reencoded, other, other);
        }
        assertThat(deep.of(base, reencoded, headers("b=1", "a=1", "c=1")))
                .isEqualTo(deep.of(base, headers("b=1", "a=1", "c=1"), reencoded));
    }

    @Test
    void anAnyOfAnotherOrUnknownTypeOrWithOtherBytesIsOneValue() {
        String place = "chains[0].filters[0].config";
        deep.conflicts(headers("a=1"), headers("a=2"), withConfig(Any.pack(Match.getDefaultInstance())), place);
        for (String url : List.of("x/no.Such", "x/sample.gateway.Router")) {
            List<Gateway> sides = List.of("1", "2", "3").stream()
                    .map(text -> withConfig(Any.newBuilder()
                            .setTypeUrl(url)
                            .setValue(ByteString.copyFromUtf8(text))
                            .build()))
                    .toList();
            deep.conflicts(sides.get(0), sides.get(1), sides.get(2), place);
        }
    }

    @Test
    void anAnyBeyondTheGreatestDepthIsOneValue() {
        List<Gateway> sides = List.of(headers("a=1"), headers("a=1", "b=1"), headers("a=1", "c=1")).stream()
                .map(side -> {
                    Any any = side.getListeners(0).getChains(0).getFilters(0).getConfig();
                    for (int i = 0; i < 500; i++) {
                        any = Any.pack(
                                Filter.newBuilder().setName("n").setConfig(any).build());
                    }
                    return withConfig(any);
                })
                .toList();

        assertThat(deep.of(sides.get(0), sides.get(1), sides.get(2)).conflicts())
                .singleElement()
                .satisfies(conflict -> assertThat(conflict.field()).endsWith(".config.config"));
    }

    @Test
    void atomicTypesStayWhole() {
        try (Merging routes = new Merging(Merging.deep()
                        .merge("sample.gateway.Route", MergePolicy.ATOMIC)
                        .build());
                Merging routers = new Merging(Merging.deep()
                        .merge("sample.gateway.Router", MergePolicy.ATOMIC)
                        .build())) {
            routes.conflicts(routes("a b"), routes("a,retries=1 b"), routes("a,timeout=1 b"), "[0]");
            routes.merges(
                    routes("a b"), routes("a,retries=1 b"), routes("a b,timeout=1"), routes("a,retries=1 b,timeout=1"));
            routers.conflicts(
                    routes("a b"), routes("a,retries=1 b"), routes("a b,timeout=1"), "chains[0].filters[0].config");
        }
    }

    @Test
    void aStructMergesByItsMembersAndElements() {
        deep.merges(
                listener("'values': {'env': [{'name': 'a', 'value': 1}, {'name': 'b', 'value': 2}]}"),
                listener("'values': {'env': [{'name': 'b', 'value': 2}], 'new': true}"),
                listener("'values': {'env': [{'name': 'a', 'value': 1}, {'name': 'b', 'value': 3}]}"),
                listener("'values': {'env': [{'name': 'b', 'value': 3}], 'new': true}"));
        deep.conflicts(
                listener("'values': {'image': {'tag': 1}, 'a.b': 1}, 'fallbacks': {'-1': {'cluster': 'a'}}"),
                listener("'values': {'image': {'tag': 2}, 'a.b': 2}, 'fallbacks': {'-1': {'cluster': 'b'}}"),
                listener("'values': {'image': {'tag': 'v'}}, 'fallbacks': {'-1': {'cluster': 'c'}}"),
                "fallbacks[\"-1\"].cluster",
                "values.image.tag",
                "values[\"a.b\"]");
    }

    @Test
    void scalarsMergeAsLinesDoSoThatChangesOfNeighboursConflict() {
        for (String form : List.of("'tls': {'protocols': [%s]}", "'values': {'args': [%s]}")) {
            Gateway base = listener(form.formatted("'a', 'b', 'c'"));
            Gateway ours = listener(form.formatted("'x', 'b', 'c'"));
            deep.merges(
                    base,
                    ours,
                    listener(form.formatted("'a', 'b', 'y', 'z'")),
                    listener(form.formatted("'x', 'b', 'y', 'z'")));
            assertThat(deep.of(base, ours, listener(form.formatted("'a', 'y', 'c'")))
                            .places())
                    .singleElement()
                    .asString()
                    .endsWith("s[0]");
        }
    }

    @Test
    void packedNumbersMergeByElement() throws InvalidProtocolBufferException {
        MessageShape shape = new Shapes(field -> FieldRole.OWN, type -> false).node(Location.getDescriptor());
        DeepContent content = new DeepContent(TreeSchema.compile(Gateway.getDefaultInstance(), Declarations.NONE)
                .deepTypes());
        Function<List<Integer>, byte[]> path =
                numbers -> Location.newBuilder().addAllPath(numbers).build().toByteArray();

        FieldMerge.Merged merged = FieldMerge.of(
                shape,
                content,
                List.of(path.apply(List.of(1, 300, -3))),
                path.apply(List.of(300, -3)),
                path.apply(List.of(1, 300, -3, 70_000)),
                place -> MergeChoice.LEAVE);

        assertThat(Location.parseFrom(merged.own()).getPathList()).containsExactly(300, -3, 70_000);
    }

    @Test
    void aContainerWithoutKeysMergesByItsChildrenAndTheirs() {
        String a = "'name': 'a', 'port': 1";
        String b = "'name': 'b', 'port': 2";
        String probe = ", 'probes': [{'name': 'p'}]";
        String other = ", 'probes': [{'name': 'q'}]";
        deep.merges(
                spares(a, b),
                spares(b + probe),
                spares(a, b + other, "'name': 'c'"),
                spares(b + ", 'probes': [{'name': 'p'}, {'name': 'q'}]", "'name': 'c'"));
        deep.conflicts(spares(a, b), spares(b), spares(a + probe, b), "/ spares[0]");
        deep.conflicts(spares(a, a), spares(a), spares(a, a + probe), "/ spares[0]");

        deep.diverge(spares(a, b), spares("'name': 'b', 'port': 3"), spares(a + probe, "'name': 'b', 'port': 4"));
        List<Conflict> conflicts = deep.root.previewMerge("topic").conflicts();
        assertThat(conflicts).extracting(Conflict::path).containsExactly("/", "/spares/0");
        assertThat(conflicts.get(0).values().theirs())
                .isEqualTo(new Conflict.Value("spares[0]", "/spares/0", 1, "[{\"name\":\"a\",\"port\":1}]"));
        merge("theirs:/spares", "ours:/spares/0 port");
        assertThat(deep.head()).isEqualTo(spares(a + probe, "'name': 'b', 'port': 3"));
    }

    @Test
    void mergesRevertsCherryPicksAndTransactionsAreAllDeep() {
        deep.diverge(routes("a b"), routes("n a b"), routes("a b,retries=2"));
        deep.root.cherryPick("topic");
        assertThat(deep.head()).isEqualTo(routes("n a b,retries=2"));
        deep.root.revert("main~1");
        assertThat(deep.head()).isEqualTo(routes("a b,retries=2"));
        try (ConfigTransaction transaction = deep.root.begin()) {
            transaction.replaceSubtree("/", routes("a,timeout=1 b,retries=2"));
            deep.root.replaceSubtree("/", routes("m a b,retries=2"));
            transaction.commit();
        }
        deep.root.merge("topic");
        assertThat(deep.head()).isEqualTo(routes("m a,timeout=1 b,retries=2"));
    }

    @Test
    void theTreesSchemaDecidesAndNotTheProgramsOwn() {
        deep.diverge(routes("a b"), routes("n a b"), routes("a b,retries=2"));
        try (ConfigRoot program = ConfigRoot.builder(deep.store, Merging.FLAT).load()) {
            assertThat(program.previewMerge("topic").conflicts()).isEmpty();
        }
    }

    @Test
    void severalBasesMustAgree() {
        ConfigBranch topic = deep.diverge(routes("a b c"), routes("a,retries=1 b c"), routes("a,retries=2 b c"));
        String first = deep.root.head().commit().id().toString();
        deep.root.merge("topic", conflict -> MergeChoice.OURS);
        topic.merge(first, conflict -> MergeChoice.OURS);
        deep.root.replaceSubtree("/", routes("n a,retries=1 b c"));
        topic.replaceSubtree("/", routes("a,retries=2 b c,timeout=1"));

        assertThat(deep.root.previewMerge("topic").conflicts())
                .extracting(Conflict::field)
                .containsExactly(ROUTES + "[0].retries");
        merge("theirs");
        assertThat(deep.head()).isEqualTo(routes("n a,retries=2 b c,timeout=1"));
    }

    @Test
    void aListIsOneConflictIfSeveralBasesGiveItDifferentElements() {
        ConfigBranch topic = deep.diverge(routes("a b"), routes("a m b"), routes("a n b"));
        String first = deep.root.head().commit().id().toString();
        deep.root.merge("topic", conflict -> MergeChoice.OURS);
        topic.merge(first, conflict -> MergeChoice.OURS);

        assertThat(deep.root.previewMerge("topic").conflicts())
                .extracting(Conflict::field)
                .containsExactly(ROUTES + "[0]");
    }

    @Test
    void withoutTheOptionAListIsOneValue() {
        try (Merging flat = new Merging(Merging.FLAT)) {
            Merging.Result result = flat.of(routes("a b"), routes("n a b"), routes("a b,retries=2"));
            assertThat(result.places()).containsExactly("chains");
            assertThat(result.conflicts().get(0).values().ours()).hasFieldOrPropertyWithValue("pointer", "/chains");
            flat.conflicts(spares("'port': 1"), spares("'port': 2"), spares("'port': 1", "'port': 3"), "/ spares");
            flat.conflicts(
                    listener("'labels': {'a': '1'}, 'fallbacks': {'1': {'name': 'a'}}"),
                    listener("'labels': {'a': '2'}, 'fallbacks': {'1': {'name': 'b'}}"),
                    listener("'labels': {'a': '3'}, 'fallbacks': {'1': {'name': 'c'}}"),
                    "fallbacks.name",
                    "labels");
        }
    }

    @Test
    void aConflictHasTheValueAndPositionOfEachSide() {
        List<Conflict> conflicts = deep.of(routes("a b"), routes("n a,cluster=x b m"), routes("a,redirect=y b p q"))
                .conflicts();
        String pointer = "/chains/0/filters/0/config/hosts/0/routes/";

        assertThat(conflicts).extracting(Conflict::field).containsExactly(ROUTES + "[0].cluster", ROUTES + "[2]");
        assertThat(conflicts.get(0).values().base())
                .isEqualTo(new Conflict.Value(ROUTES + "[0].cluster", pointer + "0/cluster", 0, "\"to-a\""));
        assertThat(conflicts.get(0).values().ours())
                .isEqualTo(new Conflict.Value(ROUTES + "[1].cluster", pointer + "1/cluster", 0, "\"x\""));
        assertThat(conflicts.get(0).values().theirs())
                .isEqualTo(new Conflict.Value(ROUTES + "[0].redirect", pointer + "0/redirect", 0, "{\"host\":\"y\"}"));
        assertThat(conflicts.get(1).values().base()).isNull();
        assertThat(conflicts.get(1).values().ours()).hasFieldOrPropertyWithValue("pointer", pointer + 3);
        assertThat(conflicts.get(1).values().theirs()).hasFieldOrPropertyWithValue("count", 2);
    }

    @Test
    void conflictsAreDecidedOneByOneAndAChoiceOfOrderKeepsTheEdits() {
        deep.diverge(
                routes("a b c d e"), routes("b a c,retries=1 d e,cluster=x"), routes("a,timeout=1 c b d e,cluster=y"));
        String place = ":/listeners/web " + ROUTES;

        assertThatThrownBy(() -> merge("ours", "theirs" + place + "[3]"))
                .isInstanceOf(InvalidPathException.class)
                .hasMessageContainingAll("decides nothing", ROUTES + "[4].cluster");
        assertThatThrownBy(() -> merge("ours" + place, "theirs" + place)).hasMessageContaining("both sides");
        merge("ours" + place, "theirs" + place + "[4].cluster");
        assertThat(deep.head()).isEqualTo(routes("b a,timeout=1 c,retries=1 d e,cluster=y"));
    }

    @Test
    void aNodeWhoseKeyHasABlankGoesBeforeAField() {
        String form =
                "{'listeners': [{'name': 'a', 'port': %d}, {'name': 'a port', 'port': %d, 'labels': {'x/y z': '%d'}}]}";
        deep.diverge(
                gateway(form.formatted(1, 1, 1)), gateway(form.formatted(2, 2, 2)), gateway(form.formatted(3, 3, 3)));

        merge("ours", "theirs:/listeners/a port", "ours:/listeners/a port labels[\"x/y z\"]");

        assertThat(deep.head()).isEqualTo(gateway(form.formatted(2, 3, 2)));
    }
}

package io.revtree.internal.proto.value;

import static io.revtree.internal.proto.value.Listeners.KEYED;
import static io.revtree.internal.proto.value.Listeners.ROUTES;
import static io.revtree.internal.proto.value.Listeners.SCHEMA;
import static io.revtree.internal.proto.value.Listeners.route;
import static io.revtree.internal.proto.value.Listeners.withRoutes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.ConfigRoot;
import io.revtree.FieldPath;
import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.sample.Gateways.Gateway;
import io.revtree.sample.Gateways.Listener;
import io.revtree.sample.Gateways.Match;
import io.revtree.sample.Gateways.Probe;
import io.revtree.sample.Gateways.Route;
import io.revtree.sample.Gateways.Router;
import io.revtree.store.KvStores;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LeafDiffTest {

    private static final String CONFIG = "chains[0].filters[0].config";

    @Test
    void oneChangedValueInAListInAnAnyIsOneLine() {
        Listener before = withRoutes("a", "b", "c");

        assertThat(lines(SCHEMA, before, SCHEMA.with(before, FieldPath.parse(ROUTES + "[1].match.prefix"), "/new")))
                .containsExactly("routes[1].match.prefix: \"/b\" -> \"/new\"");
    }

    @Test
    void anInsertedOrRemovedElementIsOneLine() {
        assertThat(lines(SCHEMA, withRoutes("a", "b", "c", "d"), withRoutes("x", "a", "b", "d")))
                .containsExactly("routes[0]: inserted " + json("x"), "routes[2]: removed " + json("c"));
    }

    @Test
    void aMovedElementIsOneLine() {
        assertThat(lines(SCHEMA, withRoutes("a", "b", "c", "d"), withRoutes("b", "c", "d", "a")))
                .containsExactly("routes[3]: moved from position 0 to 3");
    }

    @Test
    void anElementThatWasMovedAndEditedIsRecognised() {
        Listener after = withRoutes(List.of(route("b"), route("c"), inCluster("a", "other")));

        assertThat(lines(SCHEMA, withRoutes("a", "b", "c"), after))
                .containsExactly("routes[2]: moved from position 0 to 2", "routes[2].cluster: \"to-a\" -> \"other\"");
    }

    @Test
    void anEditedElementIsToldFromOneThatWasInsertedBesideIt() {
        Listener after = withRoutes(List.of(route("a"), route("x"), inCluster("b", "other")));

        assertThat(lines(SCHEMA, withRoutes("a", "b"), after))
                .containsExactly("routes[1]: inserted " + json("x"), "routes[2].cluster: \"to-b\" -> \"other\"");
    }

    @Test
    void unrelatedElementsAtDifferentPlacesAreNotAMove() {
        assertThat(lines(
                        SCHEMA,
                        withRoutes(List.of(inCluster("a", "same"), route("b"))),
                        withRoutes(List.of(route("b"), inCluster("x", "same")))))
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("routes[0]: removed"),
                        line -> assertThat(line).startsWith("routes[1]: inserted"));
    }

    @Test
    void aMergeKeyNamesAndPairsElements() {
        Listener after = withRoutes(List.of(
                route("x"), Route.newBuilder().setName("b").setCluster("to-b").build()));

        assertThat(lines(KEYED, withRoutes("a", "b"), after))
                .containsExactly(
                        "routes[name=a]: removed " + json("a"),
                        "routes[name=x]: inserted " + json("x"),
                        "routes[name=b].match: {\"prefix\":\"/b\",\"methods\":[\"GET\"]} -> unset");
    }

    @Test
    void mapsStructsAndListsOfScalarsDifferByEntry() {
        Listener before = Listeners.of("""
                {'labels': {'a': '1', 'b.c': '2'}, 'values': {'image': {'tag': 'v1', 'pull': true}, 'args': ['-v'], 'n': {}},
                 'fallbacks': {'1': {'timeout': '1s', 'cluster': 'x'}}, 'tls': {'protocols': ['h2', 'h1']}}""");
        Listener after = Listeners.of("""
                {'labels': {'a': '1', 'd': '3'}, 'values': {'image': {'tag': 'v2', 'pull': true}, 'args': ['-v', 2], 'n': []},
                 'fallbacks': {'1': {'timeout': '1.500s', 'redirect': {'code': 301}}}, 'tls': {'protocols': ['h3', 'h1']}}""");

        assertThat(lines(SCHEMA, before, after))
                .containsExactly(
                        "labels[\"d\"]: unset -> \"3\"",
                        "labels[\"b.c\"]: \"2\" -> unset",
                        "values.image.tag: \"v1\" -> \"v2\"",
                        "values.args[1]: inserted 2",
                        "values.n: {} -> []",
                        "fallbacks[\"1\"].cluster: \"x\" -> unset",
                        "fallbacks[\"1\"].redirect: unset -> {\"code\":301}",
                        "fallbacks[\"1\"].timeout: \"1s\" -> \"1.500s\"",
                        "tls.protocols[0]: \"h2\" -> \"h3\"");
    }

    @Test
    void anAnyOfAnotherTypeChangesAsAWhole() {
        Listener before = config(Any.pack(Match.newBuilder().setPrefix("x").build()));
        Listener after = config(Any.pack(Router.newBuilder().setStatPrefix("x").build()));

        assertThat(lines(SCHEMA, before, after)).singleElement().asString().startsWith(CONFIG + ": {\"@type\"");
    }

    @Test
    void twoEncodingsOfOneValueSaySo() {
        Listener before = config(Any.pack(
                Router.newBuilder().putHeaders("a", "1").putHeaders("b", "2").build()));
        Listener after = config(Any.pack(
                Router.newBuilder().putHeaders("b", "2").putHeaders("a", "1").build()));

        assertThat(lines(SCHEMA, before, after)).containsExactly(CONFIG + ": same value, other encoding");
    }

    @Test
    void aFieldThatTheSchemaLacksIsNamedByItsNumber() {
        Route newer = route("a").toBuilder()
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().mergeVarintField(99, 5).build())
                .build();

        assertThat(lines(SCHEMA, withRoutes("a"), withRoutes(List.of(newer))))
                .containsExactly("routes[0].99: unset -> 99: 5");
    }

    @Test
    void inAContainerWithoutKeysALeafHasThePathOfItsOwnNode() {
        Listener probed = Listener.newBuilder()
                .setName("one")
                .setPort(80)
                .putLabels("zone", "a")
                .addProbes(Probe.newBuilder()
                        .setName("a/b")
                        .addMatches(Match.newBuilder().setPrefix("/")))
                .build();
        Listener other = Listener.newBuilder().setName("two").build();
        Listener changed = SCHEMA.with(probed, FieldPath.parse("probes[0].matches[0].prefix"), "/up");
        try (ConfigRoot root = ConfigRoot.create(
                KvStores.open("memory:"), Gateway.newBuilder().addSpares(probed).build())) {
            root.transact(edit -> {
                edit.remove("/spares/0");
                edit.add("/spares", other);
                edit.add("/spares", changed);
                return true;
            });

            assertThat(root.diff("main~1", "main").toString().lines())
                    .containsExactly(
                            "~ /spares/0: inserted {\"name\":\"two\"}",
                            "~ /spares/1/probes/a%2Fb matches[0].prefix: \"/\" -> \"/up\"");
        }
    }

    /** Comparing each pair of these elements would not end within the limit of a test. */
    @Test
    @Tag("ci")
    void aLongListInWhichEveryElementChangedAndShiftedIsAligned() {
        List<Route> before =
                IntStream.range(0, 10_000).mapToObj(i -> route("r" + i)).toList();
        List<Route> after = new ArrayList<>(List.of(route("x")));
        before.forEach(route -> after.add(inCluster(route.getName(), "other")));

        assertThat(Bridge.leaves(SCHEMA, change(withRoutes(before), withRoutes(after))))
                .hasSize(10_001)
                .filteredOn(leaf -> leaf.kind() != ChangedLeaf.Kind.CHANGED)
                .singleElement()
                .satisfies(leaf -> assertThat(leaf.field()).hasToString(ROUTES + "[0]"));
    }

    private static Route inCluster(String name, String cluster) {
        return route(name).toBuilder().setCluster(cluster).build();
    }

    private static Listener config(Any any) {
        return SCHEMA.with(withRoutes(), FieldPath.parse(CONFIG), any);
    }

    private static String json(String name) {
        return new JsonCodec(Gateway.getDescriptor()).line(route(name));
    }

    static ConfigChange change(Listener before, Listener after) {
        return new ConfigChange("/listeners/web", ChangeKind.UPDATE, before, after, List.of());
    }

    /** Returns the printed lines, without the way to the routes. */
    private static List<String> lines(Schema schema, Listener before, Listener after) {
        List<String> lines = new ArrayList<>();
        new ChangeLines(
                        new JsonCodec(schema.root()),
                        each -> Bridge.leaves(schema, each),
                        ChangeLines.Highlighter.NONE,
                        lines::add)
                .print(change(before, after));
        return lines.stream()
                .map(line -> line.replace("~ /listeners/web ", "").replace(ROUTES, "routes"))
                .toList();
    }
}

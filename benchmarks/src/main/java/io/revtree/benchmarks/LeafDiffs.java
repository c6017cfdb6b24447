package io.revtree.benchmarks;

import com.google.protobuf.Any;
import io.revtree.ConfigRoot;
import io.revtree.LeafChange;
import io.revtree.Schema;
import io.revtree.benchmarks.proto.Route;
import io.revtree.benchmarks.proto.RouteTable;
import io.revtree.benchmarks.proto.Router;
import io.revtree.store.KvStores;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/** Finds the leaves in which two commits differ, in a list of messages inside an Any. Each call unpacks both lists. */
@SuppressWarnings("NullAway.Init") // the set-up sets the fields
public class LeafDiffs extends Averaged {

    @Param({"10000", "100000"})
    public int elements;

    /** {@code ten} has four edits, two insertions, two removals and two moves; {@code all} edits every element and shuffles them. */
    @Param({"ten", "all"})
    public String changes;

    private ConfigRoot root;
    private Schema schema;

    static Stream<Goal> goals() {
        return Stream.of(
                new Goal(
                        "leaves of 10 changes in a list of 10,000 messages",
                        "ms",
                        true,
                        50,
                        figures -> millis(figures, 10_000, "ten")),
                growth("ten times the list, relative to that", "ten"),
                new Goal(
                        "all 10,000 edited and shuffled",
                        "ms",
                        true,
                        Double.NaN,
                        figures -> millis(figures, 10_000, "all")),
                growth("ten times that list, relative to that", "all"));
    }

    private static Goal growth(String what, String changes) {
        return new Goal(
                what,
                "times",
                true,
                25,
                figures -> millis(figures, 100_000, changes) / millis(figures, 10_000, changes));
    }

    private static double millis(Figures figures, int elements, String changes) {
        return figures.score("LeafDiffs.leaves", "elements=" + elements, "changes=" + changes) / 1_000;
    }

    @Setup
    public void commit() {
        List<Route> routes = new ArrayList<>(
                IntStream.range(0, elements).mapToObj(LeafDiffs::route).toList());
        root = ConfigRoot.create(KvStores.open("memory:"), router(routes));
        Random random = new Random(1);
        if (changes.equals("all")) {
            routes.replaceAll(LeafDiffs::edited);
            Collections.shuffle(routes, random);
        } else {
            random.ints(4, 0, elements).forEach(at -> routes.set(at, edited(routes.get(at))));
            random.ints(2, 0, elements).forEach(at -> routes.add(at, route(elements + at)));
            random.ints(2, 0, elements).forEach(routes::remove);
            random.ints(2, 0, elements).forEach(at -> routes.add(at / 2, routes.remove(at)));
        }
        root.update("/", router(routes));
        schema = root.head().schema();
        if (changes.equals("ten") && leaves().size() != 10) {
            throw new IllegalStateException("ten changes have " + leaves().size() + " leaves");
        }
    }

    private static Route route(int number) {
        return Route.newBuilder()
                .setName("route-" + number)
                .setMatch(Route.Match.newBuilder()
                        .setPrefix("/api/v1/" + number)
                        .addMethods("GET")
                        .addMethods("POST"))
                .setCluster("cluster-" + number % 50)
                .setWeight(100)
                .build();
    }

    private static Route edited(Route route) {
        return route.toBuilder().setWeight(50).build();
    }

    private static Router router(List<Route> routes) {
        return Router.newBuilder()
                .setConfig(Any.pack(RouteTable.newBuilder().addAllRoutes(routes).build()))
                .build();
    }

    @TearDown
    public void close() {
        root.close();
    }

    /** Measures the comparison of the two commits, down to the leaves. */
    @Benchmark
    public List<LeafChange> leaves() {
        return schema.leaves(root.diff("main~1", "main").changes().get(0));
    }
}

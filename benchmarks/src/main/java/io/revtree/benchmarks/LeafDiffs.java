package io.revtree.benchmarks;

import com.google.protobuf.Any;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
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

/** Finds the leaves in which two commits differ, in a long list of messages. */
@SuppressWarnings("NullAway.Init") // the set-up sets the fields
public class LeafDiffs extends Averaged {

    @Param({"10000", "100000"})
    public int elements;

    /** {@code ten} has four edits, two insertions, two removals and two moves; {@code all} edits every element and shuffles them. */
    @Param({"ten", "all"})
    public String changes;

    /** The list is in an {@code any}, or in the node itself, which is read as a {@code generated} class or as a {@code dynamic} message. */
    @Param({"any", "generated", "dynamic"})
    public String holder;

    private ConfigRoot root;
    private Schema schema;

    static Stream<Goal> goals() {
        return Stream.of("any", "generated", "dynamic")
                .flatMap(holder -> Stream.of(
                        goal("leaves of 10 changes in a list of 10,000 messages, " + holder, 50, "ten", holder),
                        growth("ten", holder),
                        goal("all 10,000 edited and shuffled", Double.NaN, "all", holder),
                        growth("all", holder)));
    }

    private static Goal goal(String what, double bound, String changes, String holder) {
        return new Goal(what, "ms", true, bound, figures -> millis(figures, 10_000, changes, holder));
    }

    private static Goal growth(String changes, String holder) {
        return new Goal(
                "100,000 relative to that",
                "times",
                true,
                25,
                figures -> millis(figures, 100_000, changes, holder) / millis(figures, 10_000, changes, holder));
    }

    private static double millis(Figures figures, int elements, String changes, String holder) {
        return figures.score("LeafDiffs.leaves", "elements=" + elements, "changes=" + changes, "holder=" + holder)
                / 1_000;
    }

    @Setup
    public void commit() {
        List<Route> routes = new ArrayList<>(
                IntStream.range(0, elements).mapToObj(LeafDiffs::route).toList());
        root = ConfigRoot.create(KvStores.open("memory:"), node(routes));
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
        root.update("/", node(routes));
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

    private Message node(List<Route> routes) {
        RouteTable table = RouteTable.newBuilder().addAllRoutes(routes).build();
        return switch (holder) {
            case "any" -> Router.newBuilder().setConfig(Any.pack(table)).build();
            case "dynamic" -> DynamicMessage.newBuilder(table).build();
            default -> table;
        };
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

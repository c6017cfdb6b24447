package io.revtree.deep;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.Conflict;
import io.revtree.MergeChoice;
import io.revtree.Schema;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.sample.Gateways.Chain;
import io.revtree.sample.Gateways.Filter;
import io.revtree.sample.Gateways.Gateway;
import io.revtree.sample.Gateways.Host;
import io.revtree.sample.Gateways.Listener;
import io.revtree.sample.Gateways.Match;
import io.revtree.sample.Gateways.Route;
import io.revtree.sample.Gateways.Router;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** A tree in memory that merges given states of a gateway. */
final class Merging implements AutoCloseable {

    static final Schema FLAT = Schema.of(Gateway.getDefaultInstance());
    static final Schema DEEP = deep().build();
    static final Schema KEYED = deep().mergeKey("sample.gateway.Host.routes", "name")
            .mergeKey("sample.gateway.Gateway.spares", "name")
            .build();

    /** The place of the list of {@link #withRoutes}. */
    static final String ROUTES = "chains[0].filters[0].config.hosts[0].routes";

    private static final JsonCodec CODEC = new JsonCodec(Gateway.getDescriptor());

    record Result(Gateway tree, List<Conflict> conflicts) {

        /** Returns the places of the conflicts, without the way to the routes. */
        List<String> places() {
            return conflicts.stream()
                    .map(conflict -> (conflict.path() + " " + conflict.field())
                            .replace("/listeners/web ", "")
                            .replace(ROUTES, "")
                            .strip())
                    .toList();
        }
    }

    final KvStore store = KvStores.open("memory:");
    final ConfigRoot root;

    Merging(Schema schema) {
        root = ConfigRoot.builder(store, schema).create(Gateway.getDefaultInstance());
    }

    static Schema.Builder deep() {
        return Schema.builder(Gateway.getDefaultInstance()).deepMerge();
    }

    /** Merges as a transaction does, and leaves the conflicts. */
    Result of(Gateway base, Gateway ours, Gateway theirs) {
        return of(base, ours, theirs, conflict -> MergeChoice.LEAVE);
    }

    Result of(Gateway base, Gateway ours, Gateway theirs, Function<Conflict, MergeChoice> decide) {
        root.replaceSubtree("/", base);
        try (ConfigTransaction transaction = root.begin()) {
            transaction.replaceSubtree("/", theirs);
            root.replaceSubtree("/", ours);
            List<Conflict> conflicts = transaction.rebase("main", decide);
            return new Result((Gateway) transaction.get("/", -1), conflicts);
        }
    }

    /** Commits the base, then ours on main and theirs on the branch topic. */
    ConfigBranch diverge(Gateway base, Gateway ours, Gateway theirs) {
        root.replaceSubtree("/", base);
        ConfigBranch topic = root.branch("topic", "main");
        topic.replaceSubtree("/", theirs);
        root.replaceSubtree("/", ours);
        return topic;
    }

    Gateway head() {
        return (Gateway) root.get("/", -1);
    }

    void merges(Gateway base, Gateway ours, Gateway theirs, Gateway expected) {
        for (Result result : List.of(of(base, ours, theirs), of(base, theirs, ours))) {
            assertThat(result.places()).isEmpty();
            assertThat(CODEC.element(result.tree)).isEqualTo(CODEC.element(expected));
        }
    }

    void conflicts(Gateway base, Gateway ours, Gateway theirs, String... places) {
        assertThat(of(base, ours, theirs).places()).containsExactly(places);
        assertThat(of(base, theirs, ours).places()).containsExactly(places);
    }

    /**
     * Returns a gateway with routes, such as {@code "a b,retries=2 c,cluster=x"}. The name, the prefix and the cluster of each
     * follow from its first word, unless they are given.
     */
    static Gateway routes(String text) {
        return withRoutes(Stream.of(text.split(" ", -1))
                .filter(word -> !word.isEmpty())
                .map(Merging::route)
                .toList());
    }

    static Route route(String text) {
        String[] words = text.split(",", -1);
        Route.Builder route = Route.newBuilder()
                .setName(words[0])
                .setMatch(Match.newBuilder().setPrefix("/" + words[0]))
                .setCluster("to-" + words[0]);
        for (int i = 1; i < words.length; i++) {
            String value = words[i].substring(words[i].indexOf('=') + 1);
            switch (words[i].substring(0, words[i].indexOf('='))) {
                case "name" -> route.setName(value);
                case "prefix" -> route.getMatchBuilder().setPrefix(value);
                case "cluster" -> route.setCluster(value);
                case "redirect" -> route.getRedirectBuilder().setHost(value);
                case "retries" -> route.getRetriesBuilder().setValue(Integer.parseInt(value));
                default -> route.getTimeoutBuilder().setSeconds(Integer.parseInt(value));
            }
        }
        return route.build();
    }

    static Gateway withRoutes(List<Route> routes) {
        return withConfig(Any.pack(Router.newBuilder()
                .setStatPrefix("ingress")
                .addHosts(Host.newBuilder().setName("all").addDomains("*").addAllRoutes(routes))
                .build()));
    }

    static Gateway withConfig(Any config) {
        return Gateway.newBuilder()
                .addListeners(Listener.newBuilder()
                        .setName("web")
                        .addChains(Chain.newBuilder()
                                .addFilters(
                                        Filter.newBuilder().setName("router").setConfig(config))))
                .build();
    }

    /** Returns a router whose headers are encoded in the given order, each written as {@code key=value}. */
    static Gateway headers(String... entries) {
        ByteString bytes = ByteString.EMPTY;
        for (String entry : entries) {
            String[] parts = entry.split("=", 2);
            bytes = bytes.concat(
                    Router.newBuilder().putHeaders(parts[0], parts[1]).build().toByteString());
        }
        return withConfig(Any.pack(Router.getDefaultInstance()).toBuilder()
                .setValue(bytes)
                .build());
    }

    /** Reads a gateway from JSON with single quotes. */
    static Gateway gateway(String json) {
        return Gateway.newBuilder()
                .mergeFrom(CODEC.read(json.replace('\'', '"'), Gateway.getDescriptor()))
                .build();
    }

    /** Returns a gateway whose only listener has these members. */
    static Gateway listener(String members) {
        return gateway("{'listeners': [{'name': 'web', " + members + "}]}");
    }

    /** Returns a gateway whose container without keys has a child for each text of members. */
    static Gateway spares(String... members) {
        return gateway("{'spares': [{" + String.join("}, {", members) + "}]}");
    }

    @Override
    public void close() {
        root.close();
        store.close();
    }
}

package io.revtree.internal.proto.value;

import com.google.protobuf.Any;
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
import java.util.Arrays;
import java.util.List;

/** Nested nodes for tests. */
final class Listeners {

    static final Schema SCHEMA = Schema.of(Gateway.getDefaultInstance());
    static final Schema KEYED = Schema.builder(Gateway.getDefaultInstance())
            .deepMerge()
            .mergeKey("sample.gateway.Host.routes", "name")
            .build();

    /** The place of the routes of {@link #withRoutes}. */
    static final String ROUTES = "chains[0].filters[0].config.hosts[0].routes";

    private Listeners() {}

    /** Returns a route whose prefix and cluster follow from its name. */
    static Route route(String name) {
        return Route.newBuilder()
                .setName(name)
                .setMatch(Match.newBuilder().setPrefix("/" + name).addMethods("GET"))
                .setCluster("to-" + name)
                .build();
    }

    static Listener withRoutes(String... names) {
        return withRoutes(Arrays.stream(names).map(Listeners::route).toList());
    }

    static Listener withRoutes(List<Route> routes) {
        Router router = Router.newBuilder()
                .setStatPrefix("ingress")
                .addHosts(Host.newBuilder().setName("all").addAllRoutes(routes))
                .build();
        return Listener.newBuilder()
                .setName("web")
                .addChains(Chain.newBuilder()
                        .addFilters(Filter.newBuilder().setName("router").setConfig(Any.pack(router))))
                .build();
    }

    /** Reads a listener from JSON with single quotes. */
    static Listener of(String json) {
        return Listener.newBuilder()
                .mergeFrom(
                        new JsonCodec(Gateway.getDescriptor()).read(json.replace('\'', '"'), Listener.getDescriptor()))
                .build();
    }
}

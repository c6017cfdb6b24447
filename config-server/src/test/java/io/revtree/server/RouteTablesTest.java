package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Network;
import io.revtree.server.http.Route;
import io.revtree.server.resource.Routes;
import io.revtree.server.resource.StoreResource;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The manual has a table of routes for each tag of {@code openapi.json}, with the summaries of that document. */
class RouteTablesTest {

    private final GeneratedTables tables = new GeneratedTables("route", "role", "gRPC", "effect");
    private final Map<String, List<String>> grpcMethods = OperationTableTest.grpcMethods();
    private final List<Route> listed = new ArrayList<>();

    @Test
    void theTablesFollowFromTheRoutes() throws IOException {
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.open(store, Network.getDefaultInstance())) {
            Routes routes = OpenApiTest.routes(root);
            OpenApiTest.operations().forEach(operation -> add(operation, routes));

            assertThat(routes.all())
                    .filteredOn(route -> !listed.contains(route) && !route.covers(StoreResource.PREFIX))
                    .as("routes that openapi.json lacks")
                    .isEmpty();
        }
        tables.assertInPage("docs/reference/server.md");
    }

    private void add(OpenApiTest.Operation operation, Routes routes) {
        String method = operation.method().toUpperCase(Locale.ROOT);
        String role = "none";
        List<String> grpc = List.of();
        if (!Routes.OPEN.contains(operation.path())) {
            Route route = routes.find(method, operation.path());
            listed.add(route);
            role = route.role().name().toLowerCase(Locale.ROOT);
            grpc = grpcMethods.getOrDefault(method + " " + route.path(), List.of());
        }
        JsonObject described = operation.description();
        tables.add(
                described.getAsJsonArray("tags").get(0).getAsString(),
                "`" + method + " " + operation.path() + "`",
                role,
                GeneratedTables.code(grpc.stream()),
                described.get("summary").getAsString());
    }
}

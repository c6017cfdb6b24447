package io.revtree.server.resource;

import static io.revtree.server.Role.ADMIN;
import static io.revtree.server.Role.READ;
import static io.revtree.server.Role.WRITE;

import io.revtree.FaultKind;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.Route;
import io.revtree.server.schema.SchemaResource;
import io.revtree.service.operation.Operation;
import io.revtree.service.operation.OperationType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The table of all routes that need a login. Each {@link Operation} has one; a line here is for a route that needs more of HTTP,
 * such as a body, a conditional header or a stream. The answers 403, 404 and 405 follow from the table. Thread-safe.
 */
public final class Routes {

    /** The name of all paths that lead nowhere. */
    public static final String OTHER = "other";

    /** A read with a body. Its clients can be slow, so it must not take the places of commits. */
    public static final String TABLE = "/v1/table";

    public static final String METRICS = "/metrics";

    /** Paths that are answered before a login. */
    public static final List<String> OPEN = List.of("/livez", "/readyz", LoginResource.CODE_PATH);

    /** Paths that also answer a caller who may read nothing: it must be able to learn that and to log out, and may be an agent. */
    public static final Set<String> WITHOUT_RIGHTS =
            Set.of("/v1/caller", "/v1/login", AgentResource.CALL, AgentResource.REPORT);

    private final List<Route> all;

    /** The routes of each path, in the order of the table. */
    private final Map<String, List<Route>> byPath;

    /** One route for each path that stands for many, by the {@linkplain #stem stem} of that path. */
    private final Map<String, List<Route>> wide;

    /** @param metrics returns the metrics in the format of Prometheus; null for a server without them */
    public Routes(
            LoginResource login,
            WatchResource watches,
            AgentResource agents,
            StoreResource store,
            String treeName,
            @Nullable Supplier<String> metrics) {
        all = new ArrayList<>(List.of(
                new Route("GET", "/v1/tree/*", READ, TreeRead::reply),
                new Route("PUT", "/v1/tree/*", WRITE, TreeResource::put),
                new Route("PATCH", "/v1/tree/*", WRITE, TreeResource::patch),
                new Route("POST", "/v1/tree/*", WRITE, TreeResource::add),
                new Route("DELETE", "/v1/tree/*", WRITE, TreeResource::remove),
                new Route("GET", "/v1/state", READ, StateResource::state),
                new Route("GET", "/v1/exists", READ, StateResource::exists),
                new Route("GET", "/v1/keys", READ, StateResource::keys),
                new Route("GET", "/v1/inheritance", READ, StateResource::inheritance),
                new Route("POST", TABLE, READ, TableResource::reply),
                new Route("GET", "/v1/violations", READ, RulesResource::violations),
                new Route("GET", "/v1/references", READ, RulesResource::references),
                new Route("GET", "/v1/schema", READ, SchemaResource::reply),
                new Route("POST", "/v1/schema", WRITE, SchemaWriteResource::reply),
                new Route("POST", "/v1/parse", WRITE, ValueResource::parse),
                new Route("POST", "/v1/seal", WRITE, ValueResource::seal),
                new Route("GET", "/v1/log", READ, HistoryResource::log),
                new Route("GET", "/v1/diff", READ, HistoryResource::diff),
                new Route("GET", "/v1/blame", READ, HistoryResource::blame),
                new Route("GET", "/v1/commits/*", READ, HistoryResource::commit),
                new Route("GET", "/v1/transactions/*", READ, HistoryResource::transaction),
                new Route("POST", "/v1/commits", WRITE, CommitsResource::commit),
                new Route("POST", "/v1/merge", WRITE, CommitsResource::merge),
                new Route("POST", "/v1/revert", WRITE, CommitsResource::revert),
                new Route("POST", "/v1/cherry-pick", WRITE, CommitsResource::cherryPick),
                new Route("POST", "/v1/restore", WRITE, CommitsResource::restore),
                new Route("POST", "/v1/undo", WRITE, CommitsResource::undo),
                new Route("POST", "/v1/plan", READ, CommitsResource::plan),
                new Route("POST", "/v1/apply", WRITE, CommitsResource::apply),
                new Route("GET", "/v1/tags/*", READ, RefsResource.TAGS::get),
                new Route("PUT", "/v1/tags/*", WRITE, RefsResource.TAGS::set),
                new Route("DELETE", "/v1/tags/*", WRITE, RefsResource.TAGS::delete),
                new Route("GET", "/v1/branches/*", READ, RefsResource.BRANCHES::get),
                new Route("PUT", "/v1/branches/*", WRITE, RefsResource.BRANCHES::set),
                new Route("DELETE", "/v1/branches/*", WRITE, RefsResource.BRANCHES::delete),
                new Route("GET", "/v1/deleted-branches", READ, RefsResource::deleted),
                new Route("GET", "/v1/watch", READ, watches::watch),
                new Route("GET", "/v1/live", READ, watches::live),
                new Route("POST", AgentResource.CALL, READ, agents::await),
                new Route("POST", AgentResource.REPORT, READ, agents::report),
                new Route("GET", "/v1/caller", READ, call -> ServerResource.caller(call, treeName)),
                new Route("POST", "/v1/login", READ, login::begin),
                new Route("DELETE", "/v1/login", READ, login::end),
                new Route("GET", "/v1/openapi.json", READ, ServerResource::description),
                new Route("POST", "/v1/store/*", ADMIN, store::operate)));
        OperationType.all().forEach(type -> all.add(new OperationResource(type).route()));
        if (metrics != null) {
            all.add(new Route("GET", METRICS, READ, call -> ServerResource.metrics(call, metrics)));
        }
        byPath = all.stream().collect(Collectors.groupingBy(Route::path));
        wide = byPath.values().stream()
                .map(routes -> routes.get(0))
                .filter(Route::isWide)
                .collect(Collectors.groupingBy(route -> stem(route.path())));
    }

    /**
     * Returns the route of a request.
     *
     * @throws HttpFault if there is none for the path, or none with the method
     */
    public Route find(String method, String path) {
        List<Route> ofPath = byPath.get(byPath.containsKey(path) ? path : widePath(path));
        if (ofPath == null) {
            throw new HttpFault(
                    404, FaultKind.NOT_FOUND, "there is nothing at " + path + "; see docs/reference/server.md");
        }
        String wanted = method.equals("HEAD") ? "GET" : method;
        for (Route route : ofPath) {
            if (route.method().equals(wanted)) {
                return route;
            }
        }
        throw HttpFault.notAllowed(method, ofPath.stream().map(Route::method).collect(Collectors.joining(", ")));
    }

    /** Returns the name of a path in metrics: the widest route that has it, or {@link #OTHER}. */
    public String of(String path) {
        String name = widePath(path);
        return name.equals(OTHER) && (OPEN.contains(path) || byPath.containsKey(path)) ? path : name;
    }

    /** Returns the path of the wide routes that cover a path, or {@link #OTHER}. */
    private String widePath(String path) {
        for (Route route : wide.getOrDefault(stem(path), List.of())) {
            if (route.covers(path)) {
                return route.path();
            }
        }
        return OTHER;
    }

    /** Returns the first two segments of a path, such as {@code /v1/tree}. No route has a placeholder in them. */
    private static String stem(String path) {
        int end = path.indexOf('/', "/v1/".length());
        return end < 0 ? path : path.substring(0, end);
    }

    public List<Route> all() {
        return all;
    }
}

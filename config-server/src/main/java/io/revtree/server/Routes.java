package io.revtree.server;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The routes of the API, and the resources that answer them. A route that ends with {@code /*} is answered with and
 * without something behind it: {@code /v1/tags/*} has {@code /v1/tags} and {@code /v1/tags/NAME}. Built by one thread,
 * then thread-safe.
 */
final class Routes {

    /** The name of all paths that lead nowhere. */
    static final String OTHER = "other";

    private static final String BELOW = "/*";

    private final Set<String> names = new TreeSet<>();
    private final Map<String, Function<Call, Reply>> resources = new LinkedHashMap<>();

    /**
     * Creates a table.
     *
     * @param others routes that are answered without a resource
     */
    Routes(List<String> others) {
        names.addAll(others);
    }

    /** Adds a route with the resource that answers it. */
    Routes add(String route, Function<Call, Reply> resource) {
        names.add(route);
        resources.put(route, resource);
        return this;
    }

    /** Returns the route of a path, or {@link #OTHER}. */
    String of(String path) {
        return names.stream()
                .filter(route -> route.endsWith(BELOW)
                        ? isAt(path, route.substring(0, route.length() - BELOW.length()))
                        : path.equals(route))
                .findFirst()
                .orElse(OTHER);
    }

    /** Returns the resource that answers a path; null if there is none. */
    @Nullable
    Function<Call, Reply> resource(String path) {
        return resources.get(of(path));
    }

    Set<String> names() {
        return names;
    }

    /** Returns the name or the revision behind a place in the path of a request, decoded; empty if there is none. */
    static String name(Call call, String place) {
        String rest = call.path().substring(place.length());
        return rest.isEmpty() ? "" : URLDecoder.decode(rest.substring(1).replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** Returns whether a path is a place or below it. */
    static boolean isAt(String path, String place) {
        return path.startsWith(place) && (path.length() == place.length() || path.charAt(place.length()) == '/');
    }
}

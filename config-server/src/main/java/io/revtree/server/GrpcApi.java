package io.revtree.server;

import io.revtree.FaultKind;
import io.revtree.server.wire.HealthProtos.HealthCheckRequest;
import io.revtree.server.wire.HealthProtos.HealthCheckResponse;
import io.revtree.server.wire.HealthProtos.HealthCheckResponse.ServingStatus;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Entry of all gRPC calls, which passes each to its service. Thread-safe. */
final class GrpcApi {

    static final String TREE = "/" + GrpcTree.SERVICE + "/";
    static final String COMMIT = TREE + "Commit";
    private static final String HEALTH = "/grpc.health.v1.Health/";

    private static final int PROBE_BYTES_MAX = 1 << 10;
    private static final int REFLECTION_BYTES_MAX = 4 << 10;

    /** Room for the longest paths and commit message. */
    private static final int PARAMETER_BYTES_MAX = 256 << 10;

    /** Room for the choices of a merge with many conflicts. */
    private static final int MERGE_BYTES_MAX = 1 << 20;

    private static final Set<String> MERGES = Set.of(TREE + "Merge", TREE + "Revert", TREE + "CherryPick");

    /** Services whose health a client can ask for; the empty name stands for the whole server. */
    private static final Set<String> HEALTHY = Set.of("", GrpcTree.SERVICE);

    private final BodyCosts costs;
    private final GrpcTree tree;
    private final GrpcReflection reflection;
    private final Semaphore longReplies;

    /**
     * Creates the entry.
     *
     * @param longReplies permits for long responses, as {@link ReplyStream} needs them
     */
    GrpcApi(BodyCosts costs, GrpcTree tree, GrpcReflection reflection, Semaphore longReplies) {
        this.costs = costs;
        this.tree = tree;
        this.reflection = reflection;
        this.longReplies = longReplies;
    }

    /** Answers a call, whose response can stay open when this returns. */
    void answer(Call call, Response response, Callback callback) throws IOException {
        String path = call.path();
        GrpcFrame.Cost cost = (bytes, offset) -> costs.ofMessage(path, bytes, offset);
        try (GrpcCall grpc = new GrpcCall(call, response, callback, longReplies, cost)) {
            if (path.startsWith(TREE)) {
                tree.answer(grpc);
            } else if (GrpcReflection.PATHS.contains(path)) {
                reflection.answer(grpc);
            } else if (path.equals(HEALTH + "Check")) {
                grpc.answer(Role.READ, HealthCheckRequest.parser(), (any, check) -> health(check));
            } else {
                throw unknown(path);
            }
        }
    }

    /** Returns whether a path is of the health service, which needs no login. */
    static boolean isHealth(String path) {
        return path.startsWith(HEALTH);
    }

    /** Returns a call of the health service. */
    static Call probe(Request request, MemoryBudget.Share memory) {
        BodyLimit limit = new BodyLimit(PROBE_BYTES_MAX, BodyLimit.BYTES_PER_SECOND);
        return new Call(request, new Caller("-", Role.READ, false), limit, memory);
    }

    /** Returns the limit for the messages of a call. Only callers who may write get room for larger ones. */
    static BodyLimit limit(String path, Caller caller, BodyLimit greatest) {
        if (GrpcReflection.PATHS.contains(path)) {
            return greatest.atMost(REFLECTION_BYTES_MAX);
        }
        boolean mayWrite = caller.role().includes(Role.WRITE);
        if (mayWrite && path.equals(COMMIT)) {
            return greatest;
        }
        return greatest.atMost(mayWrite && MERGES.contains(path) ? MERGE_BYTES_MAX : PARAMETER_BYTES_MAX);
    }

    /** Answers whether the process runs, as {@code /livez} does. */
    private static HealthCheckResponse health(HealthCheckRequest check) {
        if (!HEALTHY.contains(check.getService())) {
            throw new HttpFault(404, FaultKind.NOT_FOUND, "there is no service " + check.getService());
        }
        return HealthCheckResponse.newBuilder().setStatus(ServingStatus.SERVING).build();
    }

    static HttpFault unknown(String method) {
        return new HttpFault(
                501, FaultKind.NOT_FOUND, "there is no method " + method + "; revtree/v1/tree.proto lists all");
    }
}

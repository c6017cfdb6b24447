package io.revtree.server.grpc;

import io.grpc.Status;
import org.eclipse.jetty.server.Request;

/**
 * End of a gRPC call, for the log and the metrics.
 *
 * @param method the full name, such as {@code revtree.v1.Tree/Get}; {@code other} for all that the server does not have
 * @param status the name of the status, such as {@code NOT_FOUND}
 */
public record GrpcOutcome(String method, String status) {

    static final String OTHER = "other";

    private static final String ATTRIBUTE = GrpcOutcome.class.getName();

    static void note(Request request, String method, Status.Code status) {
        request.setAttribute(ATTRIBUTE, new GrpcOutcome(method, status.name()));
    }

    /** Returns the outcome of a call that has ended. */
    public static GrpcOutcome of(Request request) {
        return request.getAttribute(ATTRIBUTE) instanceof GrpcOutcome known
                ? known
                : new GrpcOutcome(OTHER, Status.Code.UNAVAILABLE.name()); // it was reset before it began
    }

    public boolean isOk() {
        return status.equals(Status.Code.OK.name());
    }
}

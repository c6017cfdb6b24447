package io.revtree.scenarios;

import io.grpc.Status.Code;

/** The faults of scenarios, and how each door signals them. */
enum Fault {
    INVALID("INVALID", 400, Code.INVALID_ARGUMENT, 1),
    MALFORMED("INVALID", 400, Code.INVALID_ARGUMENT, 2),
    NOT_FOUND("NOT_FOUND", 404, Code.NOT_FOUND, 1),
    EXISTS("EXISTS", 409, Code.ALREADY_EXISTS, 1),
    CONFLICT("CONFLICT", 409, Code.ABORTED, 1),
    GONE("GONE", 410, Code.NOT_FOUND, 1),
    TOO_LARGE("TOO_LARGE", 413, Code.RESOURCE_EXHAUSTED, 1),
    REFUSED("REFUSED", 422, Code.FAILED_PRECONDITION, 1),
    UNKNOWN_TOKEN("REFUSED", 401, Code.UNAUTHENTICATED, 3),
    FORBIDDEN("REFUSED", 403, Code.PERMISSION_DENIED, 1);

    private final String kind;
    private final int status;
    private final Code code;
    private final int exitCode;

    Fault(String kind, int status, Code code, int exitCode) {
        this.kind = kind;
        this.status = status;
        this.code = code;
        this.exitCode = exitCode;
    }

    /** Returns the {@link Refusal#signal} of this fault at a door. */
    String signalAt(Door.Kind door) {
        return switch (door) {
            case STORE_SHELL, SERVER_SHELL -> "exit " + exitCode;
            case HTTP -> status + " " + kind;
            case GRPC -> code + " " + kind;
        };
    }
}

package io.revtree.server.http;

import io.revtree.FaultKind;
import org.jspecify.annotations.Nullable;

/** Thrown for a request that the server itself refuses, with the status of the response. */
public final class HttpFault extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int status;
    private final FaultKind kind;
    private @Nullable String allowed;

    public HttpFault(int status, FaultKind kind, String message) {
        this(status, kind, message, null);
    }

    public HttpFault(int status, FaultKind kind, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.status = status;
        this.kind = kind;
    }

    public static HttpFault badRequest(String message) {
        return new HttpFault(400, FaultKind.INVALID, message);
    }

    /** Returns the fault for a method that a resource does not have, with those that it has. */
    public static HttpFault notAllowed(String method, String allowed) {
        HttpFault fault = new HttpFault(405, FaultKind.INVALID, method + " is not known here; there are " + allowed);
        fault.allowed = allowed.replace("GET", "GET, HEAD");
        return fault;
    }

    /** Returns the value of the header {@code Allow}; null unless the method was refused. */
    public @Nullable String allowed() {
        return allowed;
    }

    public int status() {
        return status;
    }

    public FaultKind kind() {
        return kind;
    }
}

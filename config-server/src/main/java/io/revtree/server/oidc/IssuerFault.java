package io.revtree.server.oidc;

import org.jspecify.annotations.Nullable;

/** Thrown for a call to an issuer that brought no usable answer. The message is for the server's log, and has no token. */
final class IssuerFault extends RuntimeException {

    private static final long serialVersionUID = 1L;

    IssuerFault(String message) {
        this(message, null);
    }

    IssuerFault(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}

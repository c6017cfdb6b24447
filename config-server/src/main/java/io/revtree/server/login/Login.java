package io.revtree.server.login;

import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/** A method of authenticating callers. Thread-safe. */
@FunctionalInterface
public interface Login {

    /** Returns who sent a request; null if the request has nothing that this login knows. */
    @Nullable
    Caller caller(Request request);

    /**
     * Returns the token that a request has, which alone decides who sends it; null if it has none. Other schemes of
     * {@code Authorization} are for a proxy.
     */
    static @Nullable String token(Request request) {
        String given = request.getHeaders().get("Authorization");
        String[] parts = given == null ? new String[] {""} : (given + " ").split(" ", 2);
        return parts[0].equalsIgnoreCase("Bearer") ? parts[1].strip() : null;
    }
}

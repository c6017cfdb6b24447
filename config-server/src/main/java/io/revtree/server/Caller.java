package io.revtree.server;

import java.util.function.BooleanSupplier;

/**
 * Sender of a request.
 *
 * @param name the author of the commits that the caller makes
 * @param role what the caller may do
 * @param byCookie whether a cookie proves this, which browsers also send with requests of other pages
 * @param login returns whether the login that proves this still holds
 */
public record Caller(String name, Role role, boolean byCookie, BooleanSupplier login) {

    /** Creates a caller whose login ends with the server. */
    Caller(String name, Role role, boolean byCookie) {
        this(name, role, byCookie, () -> true);
    }

    /** Returns whether the caller may still do what the role allows. The token may have been removed since the login. */
    boolean isLoggedIn() {
        try {
            return login.getAsBoolean();
        } catch (HttpFault e) {
            return false; // a file of tokens that cannot be read lets nobody in
        }
    }
}

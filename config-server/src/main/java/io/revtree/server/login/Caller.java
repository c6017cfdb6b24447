package io.revtree.server.login;

import io.revtree.server.Role;
import io.revtree.server.transport.Refusal;
import io.revtree.server.transport.Refusal.Reason;
import io.revtree.service.access.Identity;
import io.revtree.service.request.WriteOptions;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sender of a request.
 *
 * @param name the author of the commits that the caller makes
 * @param role what the caller may do
 * @param byCookie whether a cookie proves this, which browsers also send with requests of other pages
 * @param login returns whether the login that proves this still holds
 * @param isAnonymous whether the server lets everybody in under this name
 * @param ofIssuer the identity that an issuer has proven; null for all other callers
 * @param tokenSeries the {@linkplain TokenLine#series series} of the caller's token; empty for other logins
 */
public record Caller(
        String name,
        Role role,
        boolean byCookie,
        BooleanSupplier login,
        boolean isAnonymous,
        @Nullable Identity ofIssuer,
        String tokenSeries) {

    /** Creates a caller without an issuer. */
    public Caller(String name, Role role, boolean byCookie, BooleanSupplier login, boolean isAnonymous) {
        this(name, role, byCookie, login, isAnonymous, null, "");
    }

    /** Creates the user of an issuer. */
    public Caller(Identity ofIssuer, BooleanSupplier login) {
        this(ofIssuer.name(), Role.WRITE, false, login, false, ofIssuer, "");
    }

    /** Creates a caller who has proven the name. */
    public Caller(String name, Role role, boolean byCookie, BooleanSupplier login) {
        this(name, role, byCookie, login, false);
    }

    /** Creates a caller whose login ends with the server. */
    public Caller(String name, Role role, boolean byCookie) {
        this(name, role, byCookie, () -> true);
    }

    /** Returns this caller in a session, whose login also ends with that session. */
    Caller inSession(BooleanSupplier lasts) {
        return new Caller(
                name, role, true, () -> lasts.getAsBoolean() && isLoggedIn(), isAnonymous, ofIssuer, tokenSeries);
    }

    /** Returns this caller as rights know it. */
    public Identity identity() {
        if (ofIssuer != null) {
            return ofIssuer;
        }
        return new Identity(
                name, isAnonymous ? Identity.Ceiling.ANONYMOUS_ADMIN : Identity.Ceiling.valueOf(role.name()));
    }

    /**
     * Refuses a caller with a lesser role.
     *
     * @throws Refusal if the caller's role does not include the one given
     */
    public void require(Role needed) {
        require(needed, "this");
    }

    /**
     * Refuses exceptions from the rules of the tree to all but admins, also in a dry run.
     *
     * @param options the options of a write
     * @throws Refusal if the caller's role does not allow them
     */
    public void requireRoleFor(WriteOptions options) {
        if (options.ignoresRules()) {
            require(Role.ADMIN, "ignoring the rules");
        }
        if (options.keepsViolations()) {
            require(Role.ADMIN, "keeping violations");
        }
    }

    /** Refuses a caller who may not use the store itself. */
    public void requireStoreAccess() {
        if (!role.includes(Role.ADMIN)) {
            throw new Refusal(
                    Reason.FORBIDDEN,
                    "the store needs a token with the role admin, also for reading, and " + name + " has the role "
                            + role.name().toLowerCase(Locale.ROOT)
                            + "; make one at the server with revtree token NAME --role admin");
        }
    }

    void require(Role needed, String action) {
        if (!role.includes(needed)) {
            throw new Refusal(
                    Reason.FORBIDDEN,
                    name + " has the role " + role.name().toLowerCase(Locale.ROOT) + ", and " + action + " needs "
                            + needed.name().toLowerCase(Locale.ROOT) + "; use a token with that role");
        }
    }

    /** Returns whether the caller may still do what the role allows. The token may have been removed since the login. */
    public boolean isLoggedIn() {
        try {
            return login.getAsBoolean();
        } catch (RuntimeException e) {
            return false; // a file of tokens that cannot be read lets nobody in
        }
    }
}

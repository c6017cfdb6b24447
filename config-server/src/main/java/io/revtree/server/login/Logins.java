package io.revtree.server.login;

import io.revtree.server.transport.Refusal;
import io.revtree.server.transport.Refusal.Reason;
import java.util.List;
import java.util.Objects;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/** The logins of a server, which tell who sends a request. Thread-safe. */
public final class Logins {

    /** Header of requests by the server's own page, which other sites cannot send. */
    private static final String PAGE_HEADER = "Revtree-Page";

    private static final String NAME = Logins.class.getName();

    private final List<Login> logins;

    /** @param logins in the order in which they are asked */
    public Logins(List<Login> logins) {
        this.logins = List.copyOf(logins);
    }

    /**
     * Returns the caller of a request.
     *
     * @throws Refusal if no login knows the caller, or a cookie alone is to make changes
     */
    public Caller caller(Request request) {
        for (Login login : logins) {
            Caller caller = login.caller(request);
            if (caller == null) {
                continue;
            }
            request.setAttribute(NAME, caller.name());
            boolean isRead =
                    request.getMethod().equals("GET") || request.getMethod().equals("HEAD");
            if (caller.byCookie() && !isRead && !request.getHeaders().contains(PAGE_HEADER)) {
                throw new Refusal(
                        Reason.FORBIDDEN,
                        "a write needs more than a cookie; scripts send a token as Authorization: Bearer TOKEN");
            }
            return caller;
        }
        throw new Refusal(
                Reason.UNAUTHENTICATED,
                "authentication is required: send Authorization: Bearer TOKEN, with a token that revtree token has made");
    }

    /** Returns the name that {@link #caller} has found for a request; a dash if there is none. */
    public static String name(Request request) {
        return Objects.requireNonNullElse(knownName(request), "-");
    }

    static @Nullable String knownName(Request request) {
        return (String) request.getAttribute(NAME);
    }
}

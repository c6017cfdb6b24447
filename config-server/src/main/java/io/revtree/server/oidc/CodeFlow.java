package io.revtree.server.oidc;

import com.google.gson.stream.JsonWriter;
import io.revtree.FaultKind;
import io.revtree.server.Issuer;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.Parameters;
import io.revtree.server.http.Reply;
import io.revtree.server.login.AuditLog;
import io.revtree.server.login.Caller;
import io.revtree.server.login.SessionCookie;
import io.revtree.server.login.Sessions;
import io.revtree.server.transport.PathPrefix;
import io.revtree.server.transport.Refusal;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Objects;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;

/**
 * Login of the page at an issuer, by the authorization code flow with PKCE. It ends in a session.
 *
 * <p>Each issuer has a callback of its own, so that the code of one is never sent to another. The browser returns to the page by a
 * relative URL, and after a failure with the parameter {@code login}. That is a word, for which the page has a text: a link cannot
 * make the page say anything else. Thread-safe.
 */
public record CodeFlow(Issuers issuers, Sessions sessions, AuditLog audit) {

    private static final String ISSUERS = "/login/issuers";
    private static final String START = "/login/start";
    private static final String CALLBACK = "/login/callback/";

    /** Returns whether a path is one of the flow. None needs a login. */
    public static boolean has(String path) {
        return path.equals(ISSUERS)
                || path.equals(START)
                || (path.startsWith(CALLBACK) && path.indexOf('/', CALLBACK.length()) < 0);
    }

    /** Answers a request for a path that the flow {@link #has}. */
    public Reply answer(String path, Request request, Response response) {
        if (!request.getMethod().equals("GET") && !request.getMethod().equals("HEAD")) {
            throw HttpFault.notAllowed(request.getMethod(), "GET");
        }
        Parameters parameters = Parameters.parse(request.getHttpURI().getQuery());
        return switch (path) {
            case ISSUERS -> Reply.object(this::writeIssuers);
            case START -> start(parameters, request, response);
            default -> callback(path.substring(CALLBACK.length()), parameters, request, response);
        };
    }

    private void writeIssuers(JsonWriter out) throws IOException {
        out.name("issuers").beginArray();
        for (TrustedIssuer issuer : issuers.all()) {
            Issuer settings = issuer.settings();
            if (settings.client() != null) {
                out.beginObject().name("name").value(settings.name());
                out.name("url").value(settings.url().toString());
                String shell = Objects.requireNonNullElse(settings.shellClient(), settings.client());
                out.name("client").value(shell);
                if (settings.shellClientPublicSecret() != null) {
                    out.name("client_secret").value(settings.shellClientPublicSecret());
                }
                if (shell.equals(settings.audience())) {
                    out.name("takes_id_token").value(true);
                }
                out.name("scopes").beginArray();
                for (String scope : settings.scopes()) {
                    out.value(scope);
                }
                out.endArray().endObject();
            }
        }
        out.endArray();
    }

    /** Sends the browser to an issuer. */
    private Reply start(Parameters parameters, Request request, Response response) {
        TrustedIssuer issuer = issuers.named(parameters.required("issuer"));
        String client = issuer == null ? null : issuer.settings().client();
        if (issuer == null || client == null) {
            throw new HttpFault(
                    404, FaultKind.NOT_FOUND, "there is no such issuer with a client; " + ISSUERS + " lists them");
        }
        Flow flow = begin(issuer, parameters, request);
        URI endpoint;
        try {
            endpoint = issuer.endpoints().authorization();
        } catch (Refusal e) {
            return redirect(".." + withFailure(flow.next(), "away"));
        }
        String query = IssuerHttp.encode(Map.of(
                "response_type", "code",
                "client_id", client,
                "scope", String.join(" ", issuer.settings().scopes()),
                "redirect_uri", redirectUri(flow, request),
                "state", flow.state(),
                "nonce", flow.nonce(),
                "code_challenge", flow.challenge(),
                "code_challenge_method", "S256"));
        response.getHeaders().add("Set-Cookie", flow.cookie(request));
        return redirect(endpoint.toASCIIString() + (endpoint.getRawQuery() == null ? "?" : "&") + query);
    }

    /** Begins a flow. The page names its prefix, since a proxy can strip one of which the server knows nothing. */
    private static Flow begin(TrustedIssuer issuer, Parameters parameters, Request request) {
        String prefix = Objects.requireNonNullElse(parameters.text("prefix"), PathPrefix.of(request));
        String next = Objects.requireNonNullElse(parameters.text("next"), "/");
        parameters.refuseOthers();
        try {
            return Flow.begin(issuer.settings().name(), prefix, next);
        } catch (IllegalArgumentException e) {
            throw new HttpFault(400, FaultKind.INVALID, "the parameter prefix is not a plain path", e);
        }
    }

    /** Receives the browser from an issuer. */
    private Reply callback(String name, Parameters parameters, Request request, Response response) {
        Flow flow = Flow.of(request);
        TrustedIssuer issuer = issuers.named(name);
        String client = issuer == null ? null : issuer.settings().client();
        if (flow == null
                || issuer == null
                || client == null
                || !flow.issuer().equals(name)
                || !flow.state().equals(parameters.text("state"))) {
            return refuse(request, "/", "stale", "the login began in another browser, or too long ago");
        }
        response.getHeaders().add("Set-Cookie", Flow.removal(request));
        String code = parameters.text("code");
        if (code == null) {
            String error = IssuerHttp.errorCode(parameters.text("error"));
            String failure = error.equals("access_denied") ? "denied" : "refused";
            return refuse(
                    request,
                    flow.next(),
                    failure,
                    "the issuer " + name + " gives no code: " + error
                            + IssuerHttp.description(parameters.text("error_description")));
        }
        try {
            PageClient page = new PageClient(issuer, issuers);
            logIn(page, page.redeem(code, redirectUri(flow, request), flow), request, response);
            return redirect("../.." + flow.next());
        } catch (Refusal e) {
            String failure = e.reason() == Refusal.Reason.BUSY ? "away" : "refused";
            return refuse(request, flow.next(), failure, String.valueOf(e.getMessage()));
        }
    }

    private void logIn(PageClient client, PageClient.Granted granted, Request request, Response response) {
        TrustedIssuer.Token token = client.verify(granted);
        sessions.end(request, response);
        SessionCookie.set(IssuerSession.begin(client, granted, token, sessions), request, response);
        audit.login(request, new Caller(token.identity(), token::holds), AuditLog.Proof.ISSUER);
    }

    private Reply refuse(Request request, String next, String failure, String reason) {
        audit.refusal(request, 401, reason);
        return redirect("../.." + withFailure(next, failure));
    }

    private static String withFailure(String next, String failure) {
        int fragment = next.contains("#") ? next.indexOf('#') : next.length();
        String place = next.substring(0, fragment);
        return place + (place.contains("?") ? "&" : "?") + "login=" + failure + next.substring(fragment);
    }

    /** Returns the callback as the browser reaches it. {@code SiteGuard} has checked the host. */
    private static String redirectUri(Flow flow, Request request) {
        String host = request.getHeaders().get("Host");
        return (request.isSecure() ? "https://" : "http://")
                + (host == null ? request.getHttpURI().getAuthority() : host)
                + flow.prefix()
                + CALLBACK
                + flow.issuer();
    }

    private static Reply redirect(String location) {
        return Reply.empty(303)
                .with("Location", location)
                .with("Cache-Control", "no-store")
                .with("Referrer-Policy", "no-referrer");
    }
}

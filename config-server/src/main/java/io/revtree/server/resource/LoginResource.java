package io.revtree.server.resource;

import io.revtree.FaultKind;
import io.revtree.server.http.Answer;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.Parameters;
import io.revtree.server.http.Reply;
import io.revtree.server.login.AuditLog;
import io.revtree.server.login.Caller;
import io.revtree.server.login.Login;
import io.revtree.server.login.SessionCookie;
import io.revtree.server.login.Sessions;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;

/**
 * Logins of browsers, which get a cookie: for the code in the URL that the command line prints, or for a token that the
 * user enters. Tokens never stand in URLs.
 */
public final class LoginResource {

    public static final String CODE_PATH = "/login";

    private final Sessions sessions;
    private final AuditLog audit;

    public LoginResource(Sessions sessions, AuditLog audit) {
        this.sessions = sessions;
        this.audit = audit;
    }

    /** Takes the code in a URL, and sends the browser to the page: by a relative URL, since a proxy may add a prefix. */
    public Reply redeem(Request request, Response response) {
        Parameters parameters = Parameters.parse(request.getHttpURI().getQuery());
        Caller caller = sessions.redeem(parameters.required("code"));
        if (caller == null) {
            String accepted = request.getHeaders().get("Accept");
            if (accepted != null && accepted.contains("text/html")) {
                audit.refusal(request, 401, "this link has been used");
                return Reply.empty(303).with("Location", "./?used"); // a person, who may be logged in already
            }
            throw new HttpFault(
                    401,
                    FaultKind.REFUSED,
                    "this link has been used; start revtree serve again for a new one, or log in with a token");
        }
        begin(caller, AuditLog.Proof.LINK, request, response);
        return Reply.empty(303).with("Location", "./");
    }

    /** Begins a session for a caller who sent a token. */
    Answer.Direct begin(HttpCall call) {
        call.parameters().refuseOthers();
        return (response, callback) -> {
            if (!Sessions.isInSession(call.request())) { // a session begins no further one, which would depend on it
                begin(call.caller(), AuditLog.proof(call.request(), call.caller()), call.request(), response);
            }
            response.setStatus(204);
            callback.succeeded();
        };
    }

    /** Ends the session of a browser. */
    Answer.Direct end(HttpCall call) {
        call.parameters().refuseOthers();
        return (response, callback) -> {
            sessions.end(call.request(), response);
            SessionCookie.remove(call.request(), response);
            response.setStatus(204);
            callback.succeeded();
        };
    }

    private void begin(Caller caller, AuditLog.Proof proof, Request request, Response response) {
        String token = proof == AuditLog.Proof.LINK || caller.isAnonymous() ? null : Login.token(request);
        sessions.end(request, response);
        SessionCookie.set(sessions.begin(caller, token), request, response);
        audit.login(request, caller, proof);
    }
}

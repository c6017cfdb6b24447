package io.revtree.server.login;

import io.revtree.service.access.Access;
import io.revtree.service.access.Permit;
import io.revtree.service.root.RootService;
import org.eclipse.jetty.server.Request;

/** The way from a request of any protocol to its caller, permit and tree. Thread-safe. */
public final class Admissions {

    private final Logins logins;
    private final Access access;
    private final RootService service;
    private final AuditLog audit;

    public Admissions(Logins logins, Access access, RootService service, AuditLog audit) {
        this.logins = logins;
        this.access = access;
        this.service = service;
        this.audit = audit;
    }

    /**
     * Returns the admission of a request, also for a caller to whom no rule grants anything.
     *
     * @throws io.revtree.server.transport.Refusal if no login knows the caller
     */
    public Admission of(Request request) {
        Caller caller = logins.caller(request);
        if (!caller.isAnonymous() && !Sessions.isInSession(request)) {
            audit.loginIfNew(request, caller);
        }
        Permit permit = access.permit(caller.identity(), caller.tokenSeries(), audit.of(request, caller));
        return new Admission(
                caller,
                permit,
                service.as(permit),
                branch -> service.mayManageBranch(permit, branch),
                waiting -> service.mayDecide(permit, waiting));
    }
}

package io.revtree.server.login;

import io.revtree.Region;
import io.revtree.server.Role;
import io.revtree.server.transport.Refusal;
import io.revtree.server.transport.Refusal.Reason;
import io.revtree.service.TreeService;
import io.revtree.service.access.Permit;
import io.revtree.service.operation.Operation;
import io.revtree.status.DeadlineStatus;
import java.util.function.Predicate;

/**
 * The caller of one request, with the rights that hold for all of it.
 *
 * @param caller who sends the request
 * @param permit the caller's rights when the request came
 * @param tree the tree under that permit, and the only one that a request may use
 * @param mayManageBranch returns whether the caller may create and delete the branch of a name
 * @param mayDecide whether the caller may confirm a waiting commit, or roll it back
 */
public record Admission(
        Caller caller,
        Permit permit,
        TreeService tree,
        Predicate<String> mayManageBranch,
        Predicate<DeadlineStatus> mayDecide)
        implements Operation.Context {

    /** Refuses a caller who may reveal no secret at all. The service judges the path. */
    public void requireMayReveal() {
        if (permit.revealable() != Region.NONE) {
            return;
        }
        if (permit.isByRules()) {
            throw permit.refusal("reveal secrets");
        }
        caller.require(Role.ADMIN, "revealing secrets");
        // Every user of the machine is an anonymous admin, also those who cannot read the key file.
        throw new Refusal(
                Reason.FORBIDDEN,
                "a server without logins reveals no secrets; start it without --no-login, and use a token with the role admin");
    }
}

package io.revtree.service.agent;

import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.ConfigSnapshot;
import io.revtree.Region;
import io.revtree.Region.Extent;
import io.revtree.reconciler.internal.agent.AgentRights;
import io.revtree.reconciler.internal.agent.WaitingAgent;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Permit;
import io.revtree.service.request.RequestException;

/**
 * The meaning of the right {@code drive}: the calls of some targets, with their own secrets. Everything else in a call needs the usual rights,
 * because a reference can lead to a neighbour.
 *
 * @param state the state whose schema spells the paths
 */
record DriveRights(Permit permit, String reconciler, ConfigSnapshot state) implements AgentRights {

    @Override
    public boolean drives(String target) {
        try {
            return permit.drivable(reconciler).extent(state, target).hasPlace();
        } catch (ConfigException e) {
            return false; // a target of a newer schema, which the agent's next request has
        }
    }

    /** Refuses a target that the caller may not drive, and a pattern below whose beginning it drives nothing. */
    void require(ConfigPath targets) {
        boolean isAllowed = WaitingAgent.isPattern(targets)
                ? permit.drivable(reconciler)
                                .extent(state, WaitingAgent.beginning(targets).toString())
                        != Extent.NONE
                : drives(targets.toString());
        if (!isAllowed) {
            throw permit.refusal("drive " + targets + " for the reconciler " + reconciler);
        }
    }

    @Override
    public void requireRead(String target, String path) {
        require(permit.readable(), "read ", target, path);
    }

    @Override
    public void requireReveal(String target, String path) {
        if (permit.caller().ceiling() == Identity.Ceiling.ANONYMOUS_ADMIN) {
            throw RequestException.forbidden("a server without logins reveals no secrets; start it without --no-login");
        }
        require(permit.revealable(), "reveal the secrets of ", target, path);
    }

    private void require(Region granted, String action, String target, String path) {
        if (!ConfigPath.parse(path).startsWith(ConfigPath.parse(target)) && granted.extent(state, path) != Extent.ALL) {
            throw permit.refusal(action + path + " with everything below it, which the call for " + target + " reads");
        }
    }
}

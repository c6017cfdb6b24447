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
import java.util.List;
import java.util.function.Predicate;

/**
 * The meaning of the right {@code drive}: the calls of some targets, with their own and inherited secrets. Everything else in a call needs the usual rights,
 * because a reference can lead to a neighbour.
 *
 * @param state the state whose schema spells the paths
 */
record DriveRights(Permit permit, String reconciler, ConfigSnapshot state) implements AgentRights {

    /** Returns the test of whether the caller may drive a target. It takes some kilobytes. */
    Predicate<String> drives() {
        Region drivable = permit.drivable(reconciler);
        return target -> {
            try {
                return drivable.extent(state, target).hasPlace();
            } catch (ConfigException e) {
                return false; // a target of a newer schema, which the agent's next request has
            }
        };
    }

    /**
     * Replaces the wildcards at which all patterns of the caller have one key. The hosts of a fleet may all ask for the same pattern, and
     * must not each search all of its targets.
     */
    ConfigPath narrowed(ConfigPath targets) {
        List<List<String>> granted = permit.drivePatterns(reconciler).stream()
                .map(pattern -> ConfigPath.parse(pattern).segments().stream()
                        .takeWhile(segment -> !segment.equals("**"))
                        .toList())
                .toList();
        ConfigPath narrow = ConfigPath.ROOT;
        for (String segment : targets.segments()) {
            int at = narrow.segments().size();
            List<String> keys = granted.stream()
                    .map(each -> at < each.size() ? each.get(at) : "*")
                    .distinct()
                    .toList();
            narrow = narrow.with(segment.equals("*") && keys.size() == 1 ? keys.get(0) : segment);
        }
        return narrow;
    }

    /** Refuses a target that the caller may not drive, and a pattern below whose beginning it drives nothing. */
    void require(ConfigPath targets) {
        boolean isAllowed = WaitingAgent.isPattern(targets)
                ? permit.drivable(reconciler)
                                .extent(state, WaitingAgent.beginning(targets).toString())
                        != Extent.NONE
                : drives().test(targets.toString());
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

    @Override
    public void requireLayer(String path, String layer, boolean reveals) {
        boolean mayRead = permit.readable().extent(state, layer).hasPlace();
        if (!mayRead || (reveals && !permit.revealable().extent(state, layer).hasPlace())) {
            throw permit.refusal(
                    (mayRead ? "reveal the secrets of " : "read ") + layer + ", from which " + path + " inherits");
        }
    }

    private void require(Region granted, String action, String target, String path) {
        if (!ConfigPath.parse(path).startsWith(ConfigPath.parse(target)) && granted.extent(state, path) != Extent.ALL) {
            throw permit.refusal(action + path + " with everything below it, which the call for " + target + " reads");
        }
    }
}

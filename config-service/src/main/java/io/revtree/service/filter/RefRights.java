package io.revtree.service.filter;

import io.revtree.Commit;
import io.revtree.ConfigRoot;
import io.revtree.Region;
import io.revtree.service.access.Permit;
import io.revtree.service.request.RequestException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rights to create and delete tags and branches, for a caller for whom rules decide. Thread-safe. */
public record RefRights(ConfigRoot root, Permit permit) {
    private static final Logger LOG = LoggerFactory.getLogger(RefRights.class);

    /** Refuses a new tag, unless the caller may write somewhere. A name that a branch has would change what revisions mean. */
    public void checkNewTag(String name) {
        if (!permit.writesAnywhere()) {
            throw permit.refusal("create tags");
        }
        if (root.findTag(name) != null) {
            permit.requireAdmin("move a tag");
        }
        if (root.findBranch(name) != null) {
            permit.requireAdmin("give a tag the name of a branch");
        }
        // Only an admin could delete the tag, and until then nobody could create the branch.
        if (permit.isNamed(name) || (permit.isForBranches(name) && permit.writable(name) == Region.NONE)) {
            throw RequestException.forbidden("the access rules keep the name '" + name + "' for a branch that "
                    + permit.caller().name() + " may not create; choose another name for the tag");
        }
    }

    public void checkNewBranch(String name) {
        checkBranch(name);
        if (root.findTag(name) != null) {
            permit.requireAdmin("give a branch the name of a tag");
        }
    }

    /** Refuses to create or delete a branch that others rely on: a new one could have any content. */
    public void checkBranch(String name) {
        if (permit.writable(permit.judgedAs(name)) == Region.NONE) {
            throw permit.refusal("create or delete branch '" + name + "'");
        }
        if (permit.isNamed(name) || permit.isLive(name)) {
            permit.requireAdmin(
                    "create or delete branch '" + name + "', which the server, an access rule or a reconciler uses");
        }
    }

    /** Logs a new branch that only a wildcard protects: its creator has chosen its content, and can do so again after deleting it. */
    public void noteCreated(String branch, Commit head) {
        if (!permit.isAdmin()
                && permit.judgedAs(branch).equals(branch)
                && !permit.protections(branch).isEmpty()) {
            LOG.warn(
                    "{} has created the protected branch {} at commit {} without a review; to leave that to admins, write its full name in a protection",
                    permit.caller().name(),
                    branch,
                    head.id());
        }
    }
}

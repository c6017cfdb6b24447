package io.revtree.service.filter;

import io.revtree.ConfigRoot;
import io.revtree.Region;
import io.revtree.service.access.Permit;

/** The rights to create and delete tags and branches, for a caller for whom rules decide. Thread-safe. */
public record RefRights(ConfigRoot root, Permit permit) {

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
    }

    public void checkNewBranch(String name) {
        checkBranch(name);
        if (root.findTag(name) != null) {
            permit.requireAdmin("give a branch the name of a tag");
        }
    }

    /** Refuses to create or delete a branch that others rely on: a new one could have any content. */
    public void checkBranch(String name) {
        if (permit.writable(name) == Region.NONE) {
            throw permit.refusal("create or delete branch '" + name + "'");
        }
        if (name.equals(root.name())
                || permit.isNamed(name)
                || root.reconcilers().list().stream()
                        .anyMatch(each -> each.branch().equals(name))) {
            permit.requireAdmin(
                    "create or delete branch '" + name + "', which the server, a rule or a reconciler names");
        }
    }
}

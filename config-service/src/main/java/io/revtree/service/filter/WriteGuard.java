package io.revtree.service.filter;

import io.revtree.CommitGuard;
import io.revtree.CommitOptions;
import io.revtree.Region;
import io.revtree.service.access.Permit;
import io.revtree.service.request.Passage;
import io.revtree.service.request.RequestException;
import org.jspecify.annotations.Nullable;

/**
 * The judge of one caller's commits, by their change. Thread-safe.
 *
 * @param branch the branch whose rights and protections hold
 * @param passage the way past protections
 * @param written the branch that gets the commits; another one only if it belongs to a proposal
 */
public record WriteGuard(Permit permit, String branch, Passage passage, String written) implements CommitGuard {

    /** Creates the guard of a branch that has its own rights. */
    public WriteGuard(Permit permit, String branch, Passage passage) {
        this(permit, branch, passage, branch);
    }

    /**
     * Returns the options that hold commits to this guard; without a policy, there is nothing to hold them to.
     *
     * @throws RequestException if the caller may not write on the branch at all, or may not override
     */
    public CommitOptions options() {
        if (passage == Passage.OVERRIDE) {
            permit.requireAdmin("override a protection");
        }
        if (permit.writable(branch) == Region.NONE) {
            throw permit.refusal("write on " + where());
        }
        return permit.hasPolicy() ? CommitOptions.standard().guardedBy(this) : CommitOptions.standard();
    }

    @Override
    public void judge(Change change) {
        if (change.changesSchema()) {
            permit.requireAdmin("change the schema");
        }
        Region writable = permit.writable(branch);
        if (change.firstChange(Region.ALL, writable) != null) {
            String path = change.firstChange(permit.readable(), writable);
            throw permit.refusal(
                    path == null
                            ? "make this change, which reaches a part of the tree that it may not read"
                            : "change " + path + " on " + where());
        }
        if (passage != Passage.DIRECT) {
            return;
        }
        for (Permit.Protected each : permit.protections(branch)) {
            String path = change.firstChange(each.region(), Region.NONE);
            if (path != null) {
                throw new RequestException(
                        RequestException.Reason.PROTECTED,
                        path + " is protected on branch '" + branch + "'; propose the change for a review");
            }
        }
    }

    private String where() {
        return "branch '" + written + "'"
                + (written.equals(branch) ? "" : ", which has the rights of '" + branch + "'");
    }

    /** Returns the served branch if nobody relies on the written one. The merge back is judged anyway. */
    @Override
    public @Nullable String upstream() {
        boolean isProtected =
                written.equals(branch) && !permit.protections(branch).isEmpty();
        return isProtected || permit.isLive(written) ? null : permit.servedBranch();
    }

    @Override
    public Region visible() {
        return permit.readable();
    }

    @Override
    public String note() {
        return passage == Passage.OVERRIDE ? "protection overridden" : "";
    }
}

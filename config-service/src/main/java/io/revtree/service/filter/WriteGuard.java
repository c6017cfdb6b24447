package io.revtree.service.filter;

import io.revtree.CommitGuard;
import io.revtree.CommitOptions;
import io.revtree.Region;
import io.revtree.service.access.Permit;
import io.revtree.service.request.Passage;
import io.revtree.service.request.RequestException;

/**
 * The judge of one caller's commits, by their change. Thread-safe.
 *
 * @param branch the branch whose rights and protections hold
 * @param passage the way past protections
 */
public record WriteGuard(Permit permit, String branch, Passage passage) implements CommitGuard {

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
            throw permit.refusal("write on branch '" + branch + "'");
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
                            : "change " + path + " on branch '" + branch + "'");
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

    @Override
    public Region visible() {
        return permit.readable();
    }

    @Override
    public String note() {
        return passage == Passage.OVERRIDE ? "protection overridden" : "";
    }
}

package io.revtree.service.access;

import io.revtree.ConfigSnapshot;
import io.revtree.Region;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The check that a policy's required approvers can approve. It only warns, since a later token or a user's groups can give what is missing. */
record RequiredApprovers(Access access, BoundPolicy policy) {
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        for (BoundPolicy.Bound each : policy.protections) {
            for (Who who : each.compiled().required()) {
                String lack = lackOf(who, each.compiled().region());
                if (lack != null) {
                    warnings.add("the protection of "
                            + String.join(", ", each.protection().paths()) + " requires " + who.label() + ", but "
                            + lack);
                }
            }
        }
        return warnings;
    }

    private @Nullable String lackOf(Who who, Region region) {
        Identity approver = access.current(who.identity());
        if (approver == null) {
            return "there is no such token; make it with revtree token NAME --role write";
        } else if (approver.ceiling() == Identity.Ceiling.READ) {
            return "that token has the role read; give it the role write";
        }
        Permit rights = new Permit(access, policy, approver, "", Audit.NONE);
        ConfigSnapshot head = access.root().head();
        return rights.readable().includes(head, region) && rights.approvable().includes(head, region)
                ? null
                : "its rules do not grant read and approve on all of these paths; grant both";
    }
}

package io.revtree.simulation;

import io.revtree.Exemption;

/** The exemptions of {@link Simulation}. */
enum AuditExemption implements Exemption {
    DELETED_BRANCH("A commit may be refused if some thread has begun to delete its branch."),
    PRUNED_BASE("A commit may be refused for a pruned revision in a run that prunes."),
    LOST_REVISION("A request may miss its revision in a run that prunes and deletes."),
    EXISTING_BRANCH("A new branch may exist already, since an answer of the store was lost."),
    PRUNED_EVENTS("A listener may get the newest state instead of single commits in a run that prunes."),
    FOREIGN_CUTS("A branch that shares history with another one may be pruned down to its head.");

    private final String reason;

    AuditExemption(String reason) {
        this.reason = reason;
    }

    @Override
    public String reason() {
        return reason;
    }
}

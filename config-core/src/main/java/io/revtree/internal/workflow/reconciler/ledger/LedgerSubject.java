package io.revtree.internal.workflow.reconciler.ledger;

import io.revtree.FaultKind;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.workflow.reconciler.settings.StoredSettings;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;

/**
 * The facts of a reconciler that never change. LedgerRecords with other ones belong to another reconciler of the same name.
 *
 * @param agentsSince the time at which it was registered for agents; 0 if its instances have a driver
 */
record LedgerSubject(String pattern, String branch, long agentsSince) {

    static LedgerSubject of(LedgerRecords records) {
        StoredSettings settings = records.settings();
        StoredSettings.ForAgents agents = settings.agents();
        return new LedgerSubject(settings.pattern(), settings.branch(), agents == null ? 0 : agents.since());
    }

    boolean hasAgents() {
        return agentsSince != 0;
    }

    /** Throws {@link ReconcilerException} unless some records have this subject. */
    void checkIsOf(String name, LedgerRecords records) {
        LedgerSubject stored = of(records);
        if (!records.settings().isRegistered()) {
            throw forgotten(name);
        } else if (!stored.pattern.equals(pattern) || !stored.branch.equals(branch)) {
            throw taken(
                    name,
                    "has the pattern " + stored.pattern + " on the branch " + stored.branch + ", not " + pattern
                            + " on " + branch);
        } else if (stored.hasAgents() != hasAgents()) {
            throw taken(
                    name,
                    stored.hasAgents()
                            ? "is run by the servers, for agents"
                            : "has a driver of its own, and no agents");
        } else if (stored.agentsSince != agentsSince) {
            throw forgotten(name);
        }
    }

    static ReconcilerException forgotten(String name) {
        return new ReconcilerException(FaultKind.NOT_FOUND, "the reconciler " + name + " was forgotten");
    }

    private static ReconcilerException taken(String name, String difference) {
        return new ReconcilerException(
                FaultKind.CONFLICT,
                "the reconciler " + name + " " + difference
                        + "; choose another name, or delete its records with revtree reconcile --forget " + name);
    }
}

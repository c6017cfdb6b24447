package io.revtree.simulation;

import io.revtree.Exemption;

/** The exemptions of {@link AgentSimulation}. */
enum AgentExemption implements Exemption {
    TIMED_OUT_CALL("An unreported call no longer counts as running after its timeout."),
    UNANSWERED_REPORT("An applied target may differ from its device until a server has answered the report of a call."),
    REMOVABLE_TARGET("The agent of the removable target never freezes, since only fencing helps after a removal."),
    RESTORED_RECORDS("After a restore, the records are compared with the devices only at the end."),
    REUSED_NUMBER("A removal that was pending in the restored database may get a number that a lost call has had."),
    FORGOTTEN_TARGET("A device that the restored database does not know is not wiped.");

    private final String reason;

    AgentExemption(String reason) {
        this.reason = reason;
    }

    @Override
    public String reason() {
        return reason;
    }
}

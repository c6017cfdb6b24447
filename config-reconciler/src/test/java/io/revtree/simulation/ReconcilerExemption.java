package io.revtree.simulation;

import io.revtree.Exemption;

/** The exemptions of {@link ReconcilerSimulation}. */
enum ReconcilerExemption implements Exemption {
    TIMED_OUT_CALL("A call may begin during another instance's call whose timeout has passed."),
    LATE_WRITE("Without fencing, the status may be wrong until the end of a late call is recorded."),
    FALSE_CERTAINTY("Without fencing, a call may be certain of a state that a late call has overwritten."),
    CALL_DURING_PAUSE("One call for each target may begin during a pause, since it may have been recorded before."),
    PERMANENT_FAILURE("A device whose newest state has failed permanently needs a retry to catch up."),
    REPEAT_AFTER_RETRY("A successful call may be repeated after a requested retry."),
    REPEAT_AFTER_LATE_CALL("A successful call may be repeated if it or another call has ended late."),
    REPEAT_AFTER_TAKEOVER("A successful call may be repeated after a takeover during a call."),
    REPEAT_AFTER_UNCERTAIN_WRITE(
            "A successful call may be repeated after a write without an answer or without the lease."),
    REPEAT_AFTER_REMOVAL("A successful call for a new node may be repeated after a removal that it has overtaken.");

    private final String reason;

    ReconcilerExemption(String reason) {
        this.reason = reason;
    }

    @Override
    public String reason() {
        return reason;
    }
}

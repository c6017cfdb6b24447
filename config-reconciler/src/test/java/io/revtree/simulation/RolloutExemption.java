package io.revtree.simulation;

import io.revtree.Exemption;

/** The exemptions of {@link RolloutSimulation}. */
enum RolloutExemption implements Exemption {
    FAILING_DEVICE("A device that was dead or failing may get the bad value beside the first wave."),
    WAITING_COMMIT("Commits with deadlines are rolled back before the bad change comes."),
    SCRIPT("A bad script begins only after earlier changes have passed, since good ones could be its canaries."),
    NEW_OR_REMOVED_TARGET("The bad change begins only after additions, removals and moves have been applied."),
    NEXT_WAVE("A held target may be called in the write in which a roll-out takes a step."),
    UNSEEN_COMMIT("A target that a new commit holds may be called by a write that had begun before.");

    private final String reason;

    RolloutExemption(String reason) {
        this.reason = reason;
    }

    @Override
    public String reason() {
        return reason;
    }
}

package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.ledger.LedgerProtos.Plan;

/** The facts that one search for pending changes leaves to the next. Only reads are thread-safe. */
public final class ChangeSearchState {

    private boolean coversAllTargets;
    private boolean lacksExampleCall;
    private String ringProblem;

    ChangeSearchState(Plan plan) {
        coversAllTargets = plan.getIsDescribed();
        lacksExampleCall = plan.getLacksExample();
        ringProblem = plan.getProblem();
    }

    /** Returns false if the pending changes of all targets must be computed again, as after a change of {@code --wave-by}. */
    public boolean coversAllTargets() {
        return coversAllTargets;
    }

    public void setCoversAllTargets(boolean covers) {
        coversAllTargets = covers;
    }

    /** Returns whether the reads of a new target could not be predicted, because no call had succeeded yet. */
    public boolean lacksExampleCall() {
        return lacksExampleCall;
    }

    public void setLacksExampleCall(boolean lacks) {
        lacksExampleCall = lacks;
    }

    /** Returns whether the field of {@code --wave-by} cannot order the targets, so that no wave opens. */
    public boolean hasRingProblem() {
        return !ringProblem.isEmpty();
    }

    /** Returns the reason for that; empty for none. */
    public String ringProblem() {
        return ringProblem;
    }

    public void setRingProblem(String reason) {
        ringProblem = reason;
    }

    void writeTo(Plan.Builder plan) {
        plan.setIsDescribed(coversAllTargets).setLacksExample(lacksExampleCall).setProblem(ringProblem);
    }
}

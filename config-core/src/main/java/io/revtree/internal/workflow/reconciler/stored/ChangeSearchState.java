package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.ledger.LedgerProtos.Plan;

/** The facts that one search for pending changes leaves to the next. Only reads are thread-safe. */
public final class ChangeSearchState {

    private boolean coversAllTargets;
    private boolean lacksExampleCall;
    private String ringProblem;
    private String kindProblem;

    ChangeSearchState(Plan plan) {
        coversAllTargets = plan.getIsDescribed();
        lacksExampleCall = plan.getLacksExample();
        ringProblem = plan.getProblem();
        kindProblem = plan.getKindProblem();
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

    /** Returns whether the field of {@code --wave-by} or {@code --canary-per} cannot serve, so that no wave opens. */
    public boolean hasFieldProblem() {
        return !ringProblem.isEmpty() || !kindProblem.isEmpty();
    }

    /** Returns that option and its trouble, as a clause that names no field. */
    public String failingOption() {
        return ringProblem.isEmpty() ? "--canary-per cannot choose the canaries" : "--wave-by cannot order the targets";
    }

    /** Returns the reason for that; empty for none. */
    public String fieldProblem() {
        return ringProblem.isEmpty() ? kindProblem : ringProblem;
    }

    public void setFieldProblems(String ofRings, String ofKinds) {
        ringProblem = ofRings;
        kindProblem = ofKinds;
    }

    void writeTo(Plan.Builder plan) {
        plan.setIsDescribed(coversAllTargets)
                .setLacksExample(lacksExampleCall)
                .setProblem(ringProblem)
                .setKindProblem(kindProblem);
    }
}

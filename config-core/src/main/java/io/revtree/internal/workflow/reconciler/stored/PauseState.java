package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.ledger.LedgerProtos.Header;

/** The pause of a reconciler, by an operator or by a brake. Only reads are thread-safe. */
public final class PauseState {

    /** The reason for a pause. The names are those of the stored enum, and alarms store them too. */
    public enum Reason {
        NONE,
        OPERATOR,
        /** Too many targets have failed. */
        FAILURES,
        /** More than half of the targets would be removed. */
        REMOVALS,
        /** The tree is a copy or a restored backup, so the ledger does not know what the devices have. */
        COPY,
        /** A later release has stored a reason that this one does not know. */
        UNRECOGNIZED
    }

    private Reason reason;
    private String operator;

    PauseState(Header header) {
        reason = Reason.valueOf(header.getPause().name());
        operator = header.getPausedBy();
    }

    public Reason reason() {
        return reason;
    }

    /** Returns the name of the operator who has paused; empty for another reason. */
    public String operator() {
        return operator;
    }

    public boolean isPaused() {
        return reason != Reason.NONE;
    }

    /** Returns whether the calls that bring a rollback may begin. The brakes on failures and removals let them, since they remove the harm. */
    public boolean allowsUrgentCalls() {
        return reason == Reason.NONE || reason == Reason.FAILURES || reason == Reason.REMOVALS;
    }

    public boolean holds(TargetState target) {
        return isPaused() && !(target.isUrgent() && allowsUrgentCalls());
    }

    public void pause(Reason why) {
        reason = why;
        operator = "";
    }

    public void pauseBy(String author) {
        reason = Reason.OPERATOR;
        operator = author;
    }

    public void resume() {
        pause(Reason.NONE);
    }

    void writeTo(Header.Builder header) {
        if (reason != Reason.UNRECOGNIZED) {
            header.setPause(Header.Pause.valueOf(reason.name())).setPausedBy(operator);
        }
    }
}

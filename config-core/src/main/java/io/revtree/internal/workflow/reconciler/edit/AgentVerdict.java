package io.revtree.internal.workflow.reconciler.edit;

import io.revtree.internal.workflow.reconciler.state.TargetState;
import java.util.stream.Stream;

/**
 * The relation of an agent's host to the records of its target, from the mildest to the gravest.
 *
 * <p>A verdict is stored as the error of its target, and the stored format has no other field for it. Each {@link #storedText} is therefore
 * also the stored name of its verdict, and must not be reworded.
 */
enum AgentVerdict {
    AGREES(""),
    NO_FILE(
            "the agent was restarted without its --out, and gets no calls; correct its command, or accept that with revtree retry NAME PATH"),
    NO_PROGRAM(
            "the agent was restarted without its program, and gets no calls; correct its command, or accept that with revtree retry NAME PATH"),
    GAINED_EFFECT("the agent has gained an --out or a program since its last call; revtree retry repeats the call"),
    CHANGED_FILE(
            "the agent's file has changed since its last call, in content, group or mode, or the agent runs another command; revtree retry repeats the call"),
    MISSED_CALL(
            "the agent lacks the last call: its host was restored or reinstalled, it has another --out, or two agents serve this target; revtree retry sends the state again"),
    TWO_AGENTS("two agents serve this target, and each call reaches only one; stop the other, and run revtree retry"),
    UNKNOWN_CALL(
            "held, since the agent has had a call that this tree does not know, as after a restore or with a wrong store; if the tree is right, run revtree retry, after a restore also for the reconcilers with drivers");

    private final String storedText;

    AgentVerdict(String storedText) {
        this.storedText = storedText;
    }

    String storedText() {
        return storedText;
    }

    /** Returns the verdict that is stored for a target; {@link #AGREES} if it has another error or none. */
    static AgentVerdict storedFor(TargetState target) {
        return Stream.of(values())
                .filter(each -> each.storedText.equals(target.trouble().error()))
                .findAny()
                .orElse(AGREES);
    }

    /** Returns whether a correction of the agent's file or command can end this verdict without a call. */
    boolean canEndWithoutCall() {
        return this != AGREES && compareTo(MISSED_CALL) < 0;
    }
}

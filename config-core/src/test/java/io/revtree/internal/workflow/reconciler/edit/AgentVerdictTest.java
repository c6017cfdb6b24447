package io.revtree.internal.workflow.reconciler.edit;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AgentVerdictTest {

    /** The errors of targets as release 0.5 has stored them. */
    private static final Map<String, AgentVerdict> STORED = Map.of(
            "the agent was restarted without its --out, and gets no calls; correct its command, or accept that with revtree retry NAME PATH",
                    AgentVerdict.NO_FILE,
            "the agent was restarted without its program, and gets no calls; correct its command, or accept that with revtree retry NAME PATH",
                    AgentVerdict.NO_PROGRAM,
            "the agent has gained an --out or a program since its last call; revtree retry repeats the call",
                    AgentVerdict.GAINED_EFFECT,
            "the agent's file has changed since its last call, in content, group or mode, or the agent runs another command; revtree retry repeats the call",
                    AgentVerdict.CHANGED_FILE,
            "the agent lacks the last call: its host was restored or reinstalled, it has another --out, or two agents serve this target; revtree retry sends the state again",
                    AgentVerdict.MISSED_CALL,
            "two agents serve this target, and each call reaches only one; stop the other, and run revtree retry",
                    AgentVerdict.TWO_AGENTS,
            "held, since the agent has had a call that this tree does not know, as after a restore or with a wrong store; if the tree is right, run revtree retry, after a restore also for the reconcilers with drivers",
                    AgentVerdict.UNKNOWN_CALL);

    @Test
    void theVerdictsThatRelease05HasStoredAreRecognised() {
        STORED.forEach((error, verdict) -> assertThat(
                        AgentVerdict.storedFor(TargetState.applied("/hosts/a").after(new TargetEvent.Observed(error))))
                .isEqualTo(verdict));
    }
}

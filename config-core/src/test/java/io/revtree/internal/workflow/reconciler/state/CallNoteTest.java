package io.revtree.internal.workflow.reconciler.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The note of a target across those events that are hard to cause with real programs. */
class CallNoteTest {

    private static final CallNote OWED = new CallNote.Text("owed");
    private static final CallNote MISSING = new CallNote.Missing();
    private static final TargetState DUE = TargetState.applied("/a").after(new TargetEvent.Retried());

    private static TargetState begin(TargetState target, boolean isRemoval) {
        var call = new CallState.Running(1, 1, Duration.ofSeconds(1), ByteString.EMPTY, null, false);
        return target.after(new TargetEvent.Began(call, isRemoval, false));
    }

    private static TargetState succeed(TargetState target, String destination) {
        return target.after(
                new TargetEvent.Succeeded(new TargetEvent.Ending(!destination.isEmpty(), false, destination, 1, null)));
    }

    @Test
    void aLateCallOutranksEachEndOfTheRunningOne() {
        TargetState overtaken =
                begin(DUE, false).after(new TargetEvent.NoteMissed()).after(new TargetEvent.Retried());

        assertThat(overtaken
                        .after(new TargetEvent.Lost(ByteString.EMPTY, false, OWED))
                        .note())
                .isEqualTo(MISSING);
        assertThat(overtaken
                        .after(new TargetEvent.Unreached(DUE.device(), true, "off", 9))
                        .note())
                .isEqualTo(MISSING);
        assertThat(succeed(overtaken, "").note()).isEqualTo(MISSING);
    }

    @Test
    void theRemovalInASwapDoesNotFinishTheWorkOfTheArrivingDevice() {
        TargetState swapping = DUE.after(new TargetEvent.MovedTo("/b")).after(new TargetEvent.MovedFrom("/b", 0, 1, 1));

        assertThat(succeed(begin(swapping, true), "/b").note()).isEqualTo(new CallNote.None());
        assertThat(succeed(begin(swapping.after(new TargetEvent.NoteMissed()), true), "/b")
                        .note())
                .isEqualTo(MISSING);
    }

    @Test
    void anUnsuccessfulCallThatRelease05HasStoredMissesItsNote() {
        TargetState stored = new TargetState(
                "/a",
                DUE.call(),
                new MoveState.None(),
                CallPermit.HELD,
                0,
                0,
                0,
                new TargetState.TreeNode(TargetState.Existence.PRESENT, 0, 0),
                new TargetState.Device(
                        false, true, false, ByteString.copyFromUtf8("tried"), List.of(), new CallNote.None()),
                DUE.trouble());

        assertThat(stored.note()).isEqualTo(MISSING);
    }

    @Test
    void aCopyMissesNoNoteOfAnAppliedTarget() {
        assertThat(TargetState.applied("/a").after(new TargetEvent.Copied(1)).note())
                .isEqualTo(new CallNote.None());
        assertThat(DUE.after(new TargetEvent.Copied(1)).note()).isEqualTo(MISSING);
    }
}

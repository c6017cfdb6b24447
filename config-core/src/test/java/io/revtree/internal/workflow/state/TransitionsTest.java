package io.revtree.internal.workflow.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ways through the tables of docs/design/ledger.md. */
class TransitionsTest {

    private static final TargetEvent.Difference DIFFERENCE = new TargetEvent.Difference(1, 1, 0);
    private static final TargetState APPLIED = TargetState.applied("/a");

    @ParameterizedTest
    @CsvSource({
        "edit begin fail same, BackingOff, None",
        "edit begin retry succeed, Due, None",
        "edit begin edit refuse, Due, None",
        "edit begin unreached same, Applied, None",
        "leave arrive begin succeed, Due, Arriving",
        "edit begin refuse same, Refused, None",
        "edit same, Applied, None",
        "arrive begin succeed, Applied, None"
    })
    void aSeriesOfEventsEndsAsTheTablesSay(String events, String call, String move) {
        TargetState state = APPLIED;
        boolean isOutdated = false;
        for (String name : events.split(" ", -1)) {
            isOutdated |= name.equals("edit") && state.isRunning();
            state = state.after(event(name, state.move(), isOutdated));
        }

        assertThat(state.call().getClass().getSimpleName()).isEqualTo(call);
        assertThat(state.move().getClass().getSimpleName()).isEqualTo(move);
    }

    @Test
    void theEndOfACallThatHasNotBegunIsAFault() {
        assertThatThrownBy(() -> APPLIED.after(event("succeed", APPLIED.move(), false)))
                .hasMessage("/a is Applied, which excludes Succeeded");
    }

    private static TargetEvent event(String name, MoveState move, boolean isOutdated) {
        var ending = new TargetEvent.Ending(move.vacates(), false, move.to(), 2, isOutdated ? DIFFERENCE : null);
        return switch (name) {
            case "edit" -> new TargetEvent.Compared(DIFFERENCE, false, 1);
            case "same" -> new TargetEvent.Compared(null, false, 1);
            case "retry" -> new TargetEvent.Retried();
            case "leave" -> new TargetEvent.MovedTo("/b");
            case "arrive" -> new TargetEvent.MovedFrom("/c", 0, 1, 1);
            case "begin" ->
                new TargetEvent.Began(
                        new CallState.Running(1, 1, Duration.ZERO, ByteString.EMPTY, null, false),
                        move.vacates(),
                        false);
            case "succeed" -> new TargetEvent.Succeeded(ending);
            case "unreached" -> new TargetEvent.Unreached(APPLIED.device(), false, "off", 9);
            default ->
                new TargetEvent.Failed(
                        ending,
                        new TargetEvent.Lost(ByteString.EMPTY, false),
                        "error",
                        1,
                        name.equals("refuse") ? 0 : 9,
                        true);
        };
    }
}

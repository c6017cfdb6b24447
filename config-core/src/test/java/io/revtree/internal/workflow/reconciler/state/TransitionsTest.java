package io.revtree.internal.workflow.reconciler.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row has the events of one target, and then some facts of its last state and effects. A fact behind "!" must not hold. */
class TransitionsTest {

    private static final ByteString STATE = ByteString.copyFromUtf8("state");

    private TargetState state = TargetState.applied("/a");
    private Set<Transitions.Effect> effects = Set.of();

    /** The sequence of the head. An edit, a removal and a rollback are one commit each. */
    private long head;

    private long lastRollback;

    /** The head, the state and the kind of the last call at its beginning. */
    private long given;

    private TargetState called = state;
    private boolean isRemoval;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            edit                                  | Due since=1
            edit edit                             | Due since=1
            edit same                             | Applied
            edit begin                            | Running uncertain attempts=1 NOTE_ADDITION !REPEAT_ADDITIONS !HOLD_DESTINATION
            edit begin succeed                    | Applied !uncertain RECORD_RESULT !REPEAT_ADDITIONS !REPEAT_DESTINATION
            edit begin edit succeed               | Due since=2
            edit begin retry succeed              | Due uncertain
            edit permit begin succeed             | HELD
            edit permit begin retry succeed       | REPEATED
            edit begin lost                       | Due tried
            edit begin overdue                    | Running error=late brake
            retry                                 | Due uncertain
            unknown                               | Due uncertain
            edit begin unknown                    | Running since=0
            edit begin copy                       | Due uncertain since=0 PRESENT
            """)
    void aTargetIsDueUntilACallForTheHeadSucceeds(String events, String facts) {
        check(events, facts);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            edit begin fail same                  | BackingOff error=bad brake tried refusedBefore=0
            edit begin fail begin                 | Running attempts=2
            edit begin fail edit                  | Due attempts=0 error=bad
            edit begin fail begin succeed         | Applied error= !brake !tried
            edit begin fail begin fail            | brake
            edit begin fail resume begin fail     | !brake
            edit begin outage                     | BackingOff !brake
            edit begin refuse same                | Refused refusedBefore=2
            edit begin refuse retry               | Due attempts=0
            edit begin edit refuse                | Due attempts=0
            edit begin unreached                  | BackingOff absent !uncertain
            edit begin unreached same             | Applied
            edit begin unreachedSame              | Applied
            edit begin retry unreachedSame        | BackingOff uncertain
            edit begin fail begin unreachedSame   | BackingOff uncertain
            edit begin fail seal                  | error=sealed
            edit seal                             | error=
            """)
    void aFailureCountsOnceAndLeavesTheDeviceUncertain(String events, String facts) {
        check(events, facts);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            remove                                | Due NEWLY_REMOVED left=1
            edit remove                           | left=2
            edit                                  | left=0
            remove edit                           | PRESENT left=1
            remove resume                         | REMOVED
            remove begin                          | REMOVED wiped !NOTE_ADDITION
            remove begin copy                     | NEWLY_REMOVED
            remove begin succeed                  | Applied REPEAT_ADDITIONS left=1
            remove begin edit succeed begin succeed | Applied left=0
            remove begin retry succeed            | Due attempts=0 !RECORD_RESULT
            remove begin fail                     | BackingOff wiped !REPEAT_ADDITIONS
            remove begin fail edit begin          | REPEAT_ADDITIONS !wiped
            remove begin refuse                   | Refused REPEAT_ADDITIONS !wiped
            remove begin lost                     | Due !wiped
            remove begin unreached                | !wiped
            remove begin fail giveUp              | Applied
            remove renumber                       | left=0 since=0
            """)
    void aRemovalRepeatsTheAdditionsThatItMayHaveWiped(String events, String facts) {
        check(events, facts);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            leave                                 | Due Leaving
            leave same                            | Due left=1
            leave begin                           | HOLD_DESTINATION !wiped
            leave begin succeed                   | None REPEAT_DESTINATION !REPEAT_ADDITIONS
            leave begin return succeed            | Due None !RECORD_RESULT
            leave begin return fail               | Due
            leave arrive begin succeed            | Due Arriving
            arrive begin succeed                  | Applied None
            arrive begin unreachedSame            | BackingOff Arriving
            arrive strayed noted                  | Leaving uncertain tried
            edit begin strayed noted              | Swapping !tried
            edit begin strayed noted fail begin succeed | Due Swapping tried
            leave strayed return                  | Swapping !tried
            noted                                 | Applied None
            added                                 | added=7
            """)
    void aMoveIsARemovalAndThenAnAddition(String events, String facts) {
        check(events, facts);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rollBack                              | Applied !urgent
            drift rollBack                        | Drifted !urgent
            edit begin refuse rollBack            | Due urgent
            remove rollBack                       | REMOVED urgent
            edit rollBack begin succeed           | Applied !urgent
            edit begin rollBack succeed           | Due urgent
            edit rollBack begin retry succeed     | Due urgent
            edit begin rollBack refuse            | Due urgent
            edit rollBack begin refuse            | Refused urgent
            """)
    void aRollbackIsUrgentUntilItIsApplied(String events, String facts) {
        check(events, facts);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            drift                                 | Drifted uncertain error=differs
            drift agree                           | Applied !uncertain error=
            drift edit                            | Due error= since=1
            fallBack                              | Refused uncertain tried brake error=undone
            edit fallBack                         | Due
            edit begin fallBack succeed           | Due
            edit begin fail contradict edit       | Disputed uncertain !brake
            contradict overrule                   | Due error=
            """)
    void newsOfTheDeviceEndsTheCertainty(String events, String facts) {
        check(events, facts);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''         | succeed    | /a is Applied, which excludes Succeeded
            ''         | begin      | /a is Applied, which excludes Began
            edit       | lost       | /a is Due, which excludes Lost
            edit       | drift      | /a is Due, which excludes Observed
            edit       | overrule   | /a is Due, which excludes Overruled
            edit begin | contradict | /a is Running, which excludes Contradicted
            """)
    void anEventThatCannotHappenIsAFault(String events, String last, String message) {
        words(events).forEach(this::happen);

        assertThatThrownBy(() -> happen(last)).hasMessage(message);
    }

    private void check(String events, String expected) {
        words(events).forEach(this::happen);

        for (String fact : words(expected)) {
            if (fact.startsWith("!")) {
                assertThat(facts()).doesNotContain(fact.substring(1));
            } else {
                assertThat(facts()).contains(fact);
            }
        }
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" +", -1));
    }

    private List<String> facts() {
        List<String> facts = new ArrayList<>(List.of(
                state.call().getClass().getSimpleName(),
                state.move().getClass().getSimpleName(),
                state.node().existence().name(),
                state.permit().name(),
                "since=" + state.since(),
                "left=" + state.node().leftAt(),
                "added=" + state.node().added(),
                "attempts=" + state.trouble().attempts(),
                "error=" + state.trouble().error(),
                "refusedBefore=" + state.trouble().refusedBefore(),
                state.device().isUncertain() ? "uncertain" : "",
                state.device().mayBeWiped() ? "wiped" : "",
                state.device().tried().isEmpty() ? "" : "tried",
                state.countsAsFailure() ? "brake" : "",
                state.trouble().isAbsence() ? "absent" : "",
                state.isUrgent() ? "urgent" : ""));
        effects.forEach(effect -> facts.add(effect.name()));
        return facts;
    }

    private void happen(String name) {
        Transitions.Transition next = Transitions.next(state, event(name));
        state = next.state();
        effects = next.effects();
    }

    private TargetEvent event(String name) {
        return switch (name) {
            case "edit", "remove" -> {
                head++;
                yield new TargetEvent.Compared(new TargetEvent.Difference(head, 1, 0), name.equals("remove"), head);
            }
            case "same" -> new TargetEvent.Compared(null, false, head);
            case "rollBack" -> {
                lastRollback = ++head;
                yield new TargetEvent.RolledBack(head, state.isRemoved());
            }
            case "retry" -> new TargetEvent.Retried();
            case "unknown" -> new TargetEvent.StateUnknown(0);
            case "giveUp" -> new TargetEvent.GivenUp();
            case "permit" -> new TargetEvent.Permitted(CallPermit.REPEATED);
            case "resume" -> new TargetEvent.Resumed(true);
            case "copy" -> new TargetEvent.Copied(1);
            case "renumber" -> new TargetEvent.Renumbered(sequence -> 0);
            case "seal" -> new TargetEvent.Resealed(same -> same, error -> "sealed");
            case "leave" -> new TargetEvent.MovedTo("/b");
            case "return" -> new TargetEvent.MovedTo("/a");
            case "arrive" -> new TargetEvent.MovedFrom("/c", 0, 1, 1);
            case "strayed" -> new TargetEvent.MovedOn(STATE);
            case "noted" -> new TargetEvent.MovesNoted();
            case "added" -> new TargetEvent.Added(7);
            case "begin" -> begin();
            case "succeed" -> new TargetEvent.Succeeded(ending());
            case "fail" -> failure(9, true);
            case "refuse" -> failure(0, true);
            case "outage" -> failure(9, false);
            case "unreached" -> new TargetEvent.Unreached(called.device(), false, "off", 9);
            case "unreachedSame" -> new TargetEvent.Unreached(called.device(), true, "off", 9);
            case "lost" -> new TargetEvent.Lost(STATE, false, new CallNote.Missing());
            case "overdue" -> new TargetEvent.Overdue("late", 1);
            case "fallBack" -> new TargetEvent.FellBack(STATE, 1, head == 0, "undone", 1);
            case "drift" -> new TargetEvent.Observed("differs");
            case "agree" -> new TargetEvent.Observed(null);
            case "contradict" -> new TargetEvent.Contradicted("unknown call");
            case "overrule" -> new TargetEvent.Overruled();
            default -> throw new AssertionError("there is no event " + name);
        };
    }

    private TargetEvent begin() {
        given = head;
        called = state;
        isRemoval = state.isRemoved() || state.move().vacates();
        return new TargetEvent.Began(
                new CallState.Running(1, 1, Duration.ZERO, ByteString.EMPTY, null, false), isRemoval, wipes());
    }

    private boolean wipes() {
        return isRemoval && called.move().to().isEmpty();
    }

    private TargetEvent.Ending ending() {
        return new TargetEvent.Ending(isRemoval, wipes(), called.move().to(), given + 1, changeSinceCall());
    }

    private TargetEvent.@Nullable Difference changeSinceCall() {
        return head == given ? null : new TargetEvent.Difference(given + 1, 1, lastRollback > given ? lastRollback : 0);
    }

    private TargetEvent failure(long nextTry, boolean isOfDevice) {
        return new TargetEvent.Failed(
                ending(), new TargetEvent.Lost(STATE, true, new CallNote.Missing()), "bad", 1, nextTry, isOfDevice);
    }
}

package io.revtree.reconciler.differential;

import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.TextFormat;
import io.revtree.ConfigException;
import io.revtree.FaultKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The lines by which two runs of a history are compared. */
final class HistoryTranscript {

    /** The beginning of the first line of a step. */
    static final String STEP = "step ";

    /** The beginning of a line that says what the script does, as opposed to what the build answers. */
    static final String ACTION = "  > ";

    /** The beginning of the last line of a history that has ended with an unexpected exception. */
    static final String CRASH = "crashed: ";

    /** The line for a state in which the planner treats new targets otherwise than release 0.5 on purpose. No script can avoid such states. */
    static final String NEW_TARGETS = ACTION + "a new target has failed, has been edited, or waits beside others";

    private static final TextFormat.Printer ONE_LINE = TextFormat.printer().emittingSingleLine(true);

    private final List<String> lines = new ArrayList<>();
    private final Map<String, Object> states = new HashMap<>();

    List<String> lines() {
        return lines;
    }

    void step(int number, Instant time, String name) {
        lines.add(STEP + number + " at " + time + ": " + name);
    }

    void action(Object... words) {
        lines.add(ACTION + joined(words));
    }

    void answer(Object... words) {
        lines.add("    " + ComparedAnswers.reworded(joined(words)));
    }

    /** Notes the answer to a question that is asked again and again, unless it is the same as last time. */
    void state(String question, Supplier<@Nullable Object> source) {
        Object answer;
        try {
            answer = Objects.requireNonNullElse(source.get(), "null");
        } catch (ConfigException | IllegalArgumentException e) {
            answer = refusal(e);
        }
        answer = Objects.requireNonNull(ComparedAnswers.of(answer));
        if (answer.equals(states.put(question, answer))) {
            return;
        }
        if (answer instanceof List<?> list && !list.isEmpty()) {
            list.forEach(each -> answer(question + ":", each));
        } else {
            answer(question + ":", answer);
        }
    }

    /** Runs a request and notes its refusal; returns whether there was none. Any other exception fails the test. */
    boolean attempt(Runnable request) {
        try {
            request.run();
            return true;
        } catch (ConfigException | IllegalArgumentException e) {
            answer(refusal(e));
            return false;
        }
    }

    /** Leaves out the messages of the tree and the deadlines, which may be worded differently from release to release. */
    private static String refusal(RuntimeException e) {
        boolean isOfReconciler = Stream.of(e.getStackTrace())
                .limit(1)
                .map(StackTraceElement::getClassName)
                .anyMatch(origin -> origin.contains(".workflow.") && !origin.contains(".deadline."));
        return "refused " + FaultKind.of(e) + " "
                + (isOfReconciler ? e.toString() : e.getClass().getName());
    }

    private static String joined(Object[] words) {
        return Arrays.stream(words)
                .map(ComparedAnswers::of)
                .map(HistoryTranscript::text)
                .collect(Collectors.joining(" "));
    }

    static String text(@Nullable Object value) {
        return value instanceof MessageOrBuilder message
                ? "{" + ONE_LINE.printToString(message) + "}"
                : String.valueOf(value);
    }
}

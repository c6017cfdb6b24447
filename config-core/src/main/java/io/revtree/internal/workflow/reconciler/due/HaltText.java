package io.revtree.internal.workflow.reconciler.due;

import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The words for a halt, which its alarm and all reports share. They quote no value. */
public final class HaltText {

    private static final int NAMED_MAX = 5;

    /** The words for the stored names of changes of whole targets, which would read like fields. */
    private static final Map<String, String> WORDS = Map.of(
            "(addition)", "new targets",
            "(removal)", "removed targets",
            "(move)", "moved targets",
            "(repetition)", "repeated calls");

    private HaltText() {}

    /** Returns a text such as {@code roll-outs 32, 33 of motd, workers: the check failed}. */
    public static String title(Halt halt) {
        return rollouts(halt) + ": " + halt.reason();
    }

    /** Returns the first part of the title. */
    public static String rollouts(Halt halt) {
        Stream<String> subjects =
                halt.changes().values().stream().collect(Collectors.groupingBy(Change::rollout)).values().stream()
                        .flatMap(own -> Change.primary(own).stream())
                        .map(Change::subject);
        return rollouts(halt.rollouts(), abbreviated(subjects));
    }

    /** Returns the words for some roll-outs, with the names of their changes if there are any. */
    public static String rollouts(List<Long> numbers, List<String> subjects) {
        return (numbers.size() == 1 ? "roll-out " : "roll-outs ")
                + numbers.stream().map(String::valueOf).collect(Collectors.joining(", "))
                + (subjects.isEmpty() ? "" : " of " + String.join(", ", subjects));
    }

    /** Returns the stored name of a change as people read it. */
    public static String word(String name) {
        return WORDS.getOrDefault(name, name);
    }

    /** Returns the first few of some names in their order, and the number of the others. */
    public static List<String> abbreviated(Stream<String> names) {
        List<String> all = names.distinct().sorted().map(HaltText::word).toList();
        return all.size() <= NAMED_MAX
                ? all
                : Stream.concat(all.stream().limit(NAMED_MAX - 1), Stream.of((all.size() - NAMED_MAX + 1) + " more"))
                        .toList();
    }

    /** Returns a text, or its first characters and an ellipsis. */
    public static String shortened(String text, int charsMax) {
        return text.codePointCount(0, text.length()) <= charsMax
                ? text
                : text.substring(0, text.offsetByCodePoints(0, charsMax)) + "…";
    }
}

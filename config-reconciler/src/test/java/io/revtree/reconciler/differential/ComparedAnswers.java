package io.revtree.reconciler.differential;

import io.revtree.ledger.LedgerProtos.Alarm;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Pending;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The part of an answer that both builds must agree on. Release 0.5 explains no halt or wait, has one alarm for each halt, and no notes. */
final class ComparedAnswers {

    private static final Set<String> OMITTED_MEMBERS =
            Set.of("Rollouts.halts", "Rollouts.openWave", "Rollout.steps", "Rollout.causes");
    private static final Pattern HALT =
            Pattern.compile("halted roll-out.*|roll-out \\d+ .* is halted in wave .*", Pattern.DOTALL);
    private static final Pattern WAIT = Pattern.compile("(waits for (its wave|the window|the end of a halt)).*");
    private static final Pattern REFUSED_PASS = Pattern.compile("(?<=has not begun |has no roll-out ).*");
    private static final Pattern FURTHER_CONDITION = Pattern.compile("halt \\d+ \\d+");

    /** The present words by those of release 0.5. */
    private static final Map<String, String> REWORDED = Map.ofEntries(
            Map.entry("(addition)", "new targets"),
            Map.entry("(removal)", "removed targets"),
            Map.entry("(move)", "moved targets"),
            Map.entry("(repetition)", "repeated calls"),
            Map.entry(
                    "no target has succeeded with this change, so its failure is not tolerated",
                    "a target failed before any" + " had succeeded with this change"),
            Map.entry(
                    "the error is for those who may read all of the target",
                    "the error is hidden, because you may not read the whole target"),
            Map.entry(
                    "the error is for those who may read all layers of the target",
                    "the error is hidden, because you may not" + " read all layers of the target"),
            Map.entry(
                    "the error is for those who may read all that the call has read",
                    "the error is hidden, because you may" + " not read all nodes that the call has read"),
            Map.entry("was taken back", "was rolled back"),
            Map.entry("mend the cause", "fix the cause"),
            Map.entry("work; an admin sees why", "work; an admin can see why"),
            Map.entry("out; an admin sees why", "out; an admin can see why"),
            Map.entry("halted; an admin sees why", "halted; seeing why needs the right to steer"),
            Map.entry("an admin can resume it", "resuming needs the right to steer"),
            Map.entry("if the name is a slip", "if the name is a mistake"));

    private ComparedAnswers() {}

    /** Returns a line of either build in the present words. */
    static String reworded(String line) {
        String result = line;
        for (Map.Entry<String, String> words : REWORDED.entrySet()) {
            result = result.replace(words.getKey(), words.getValue());
        }
        return result;
    }

    static @Nullable Object of(@Nullable Object answer) {
        return switch (answer) {
            case List<?> list ->
                list.stream()
                        .filter(ComparedAnswers::isCompared)
                        .map(ComparedAnswers::of)
                        .toList();
            case String text ->
                HALT.matcher(text).matches()
                        ? "a halt"
                        : REFUSED_PASS
                                .matcher(WAIT.matcher(text).replaceAll("$1"))
                                .replaceAll("…");
            case Header header -> {
                List<String> raised = header.getRaisedList().stream()
                        .filter(ComparedAnswers::isCompared)
                        .toList();
                yield header.toBuilder().clearRaised().addAllRaised(raised).build();
            }
            case Pending row -> {
                Pending.Builder withoutNote = row.toBuilder();
                Pending.getDescriptor().getFields().stream()
                        .filter(field -> field.getName().startsWith("note"))
                        .forEach(withoutNote::clearField);
                yield withoutNote.build();
            }
            case Alarm alarm -> alarm.toBuilder().clearTime().clearPrevious().build();
            case Record record when record.getClass().getPackageName().equals("io.revtree.status") -> members(record);
            case null, default -> answer;
        };
    }

    /** The conditions in the header show that each halt has had an alarm. */
    static boolean isCompared(@Nullable Object element) {
        return element instanceof Alarm alarm
                ? !alarm.getCondition().startsWith("halt ")
                : !(element instanceof String text
                        && FURTHER_CONDITION.matcher(text).matches());
    }

    private static String members(Record record) {
        String type = record.getClass().getSimpleName();
        List<String> members = new ArrayList<>();
        for (RecordComponent member : record.getClass().getRecordComponents()) {
            if (!OMITTED_MEMBERS.contains(type + "." + member.getName())) {
                try {
                    members.add(member.getName() + "=" + of(member.getAccessor().invoke(record)));
                } catch (ReflectiveOperationException e) {
                    throw new LinkageError(e.getMessage(), e);
                }
            }
        }
        return type + members;
    }
}

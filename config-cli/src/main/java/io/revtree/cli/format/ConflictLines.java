package io.revtree.cli.format;

import com.google.protobuf.Message;
import io.revtree.CommitId;
import io.revtree.Conflict;
import io.revtree.FieldPath;
import io.revtree.cli.terminal.Output;
import io.revtree.internal.proto.value.ShortSecrets;
import io.revtree.service.text.Json;
import io.revtree.service.text.Text;
import io.revtree.service.value.SourceLocation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prints conflicts as lines: {@code !} and the place, then the values in the base, on our side and on their side. A long value is
 * cut to the part where it differs from the others.
 */
public final class ConflictLines {

    private static final List<String> SIDES = List.of("base", "ours", "theirs");

    private static final int VALUE_CHARS_MAX = 100;
    private static final int EXCERPT_CHARS = 70;
    private static final int CONTEXT_CHARS = 25;

    private final Json json;
    private final Output out;

    public ConflictLines(Json json, Output out) {
        this.json = json;
        this.out = out;
    }

    /** Prints the lines of {@link #located} with colours, and returns their number. */
    public int print(List<Conflict> conflicts, Function<Conflict, @Nullable SourceLocation> locator) {
        List<String> lines = lines(conflicts, json, locator, out.style()::conflict);
        lines.forEach(out::line);
        return lines.size();
    }

    /**
     * Returns the lines of conflicts without colours, each with the location of its value in a file. Conflicts within one JSON value share
     * a line.
     *
     * @param locator returns the location of a conflict; null if no file has the value
     */
    public static List<String> located(
            List<Conflict> conflicts, Json json, Function<Conflict, @Nullable SourceLocation> locator) {
        return lines(conflicts, json, locator, UnaryOperator.identity());
    }

    private static List<String> lines(
            List<Conflict> conflicts,
            Json json,
            Function<Conflict, @Nullable SourceLocation> locator,
            UnaryOperator<String> color) {
        Map<String, String> lines = new LinkedHashMap<>();
        for (Conflict conflict : conflicts) {
            String place = place(conflict);
            CommitId reverted = conflict.reverted();
            String sides = ": " + sides(conflict, json)
                    + (reverted == null ? "" : " (reverting " + CommitLines.shortId(reverted) + ")");
            lines.computeIfAbsent(place + sides, _ -> {
                SourceLocation location = locator.apply(conflict);
                return color.apply("! " + (location == null ? "" : Text.plain(location + ": ")) + place) + sides;
            });
        }
        return List.copyOf(lines.values());
    }

    /** Returns the path of a conflict, followed by the field if there is one. */
    public static String place(Conflict conflict) {
        FieldPath field = field(conflict, values(conflict));
        return conflict.path() + (field.steps().isEmpty() ? "" : " " + field);
    }

    private static List<Conflict.@Nullable Value> values(Conflict conflict) {
        return Arrays.asList(
                conflict.values().base(),
                conflict.values().ours(),
                conflict.values().theirs());
    }

    /** Returns the field of the values. Without deep merges, a conflict can name a part of a map's value, but not its key. */
    private static FieldPath field(Conflict conflict, List<Conflict.@Nullable Value> values) {
        List<FieldPath.Step> steps = FieldPath.parse(conflict.field()).steps();
        int length = values.stream()
                .filter(Objects::nonNull)
                .mapToInt(value -> FieldPath.parse(value.field()).steps().size())
                .max()
                .orElse(steps.size());
        return new FieldPath(steps.subList(0, Math.min(length, steps.size())));
    }

    private static String sides(Conflict conflict, Json json) {
        List<Conflict.@Nullable Value> values = values(conflict);
        if (!conflict.field().isEmpty() && values.stream().allMatch(Objects::isNull)) {
            return "changed in a field that was removed, or that the schema cannot show";
        }
        FieldPath field = field(conflict, values);
        boolean isRun = values.stream().anyMatch(value -> value != null && value.count() > 0);
        List<String> texts = conflict.field().isEmpty()
                ? Stream.of(conflict.base(), conflict.ours(), conflict.theirs())
                        .map(node -> node(node, json))
                        .toList()
                : values.stream()
                        .map(value -> value != null ? ShortSecrets.in(value.json()) : isRun ? "[]" : "unset")
                        .toList();
        List<String> sides = new ArrayList<>();
        for (int side = 0; side < SIDES.size(); side++) {
            Conflict.Value value = values.get(side);
            sides.add(SIDES.get(side) + " " + excerpt(texts.get(side), texts)
                    + (value == null ? "" : note(value, field)));
        }
        return String.join(", ", sides);
    }

    private static String node(@Nullable Message node, Json json) {
        return node == null ? "absent" : ShortSecrets.in(json.line(node));
    }

    /** Returns a remark with the length of a run that is cut, and with the steps in which a side's place differs. */
    private static String note(Conflict.Value value, FieldPath field) {
        List<String> notes = new ArrayList<>();
        if (value.count() > 1 && ShortSecrets.in(value.json()).length() > VALUE_CHARS_MAX) {
            notes.add(value.count() + " elements");
        }
        List<FieldPath.Step> own = FieldPath.parse(value.field()).steps();
        for (int i = 0; i < field.steps().size() && own.size() == field.steps().size(); i++) {
            FieldPath.Step step = own.get(i);
            if (step.getClass() == field.steps().get(i).getClass()
                    && !step.equals(field.steps().get(i))) {
                int from = step instanceof FieldPath.Index && i > 0 ? i - 1 : i;
                notes.add("in " + new FieldPath(own.subList(from, i + 1)));
            }
        }
        return notes.isEmpty() ? "" : " (" + String.join(", ", notes) + ")";
    }

    /** Returns a text, or its part around the last place at which another text begins to differ from it. */
    private static String excerpt(String text, List<String> all) {
        if (text.length() <= VALUE_CHARS_MAX) {
            return text;
        }
        int difference = all.stream()
                .mapToInt(other -> Arrays.mismatch(text.toCharArray(), other.toCharArray()))
                .max()
                .orElse(0);
        int from = Math.min(difference - CONTEXT_CHARS, text.length() - EXCERPT_CHARS);
        from = from < CONTEXT_CHARS / 2 ? 0 : wholeCharacter(text, from);
        int to = wholeCharacter(text, Math.min(text.length(), from + EXCERPT_CHARS));
        return (from > 0 ? "…" : "") + text.substring(from, to) + (to < text.length() ? "…" : "");
    }

    private static int wholeCharacter(String text, int at) {
        return at < text.length() && Character.isLowSurrogate(text.charAt(at)) ? at - 1 : at;
    }
}

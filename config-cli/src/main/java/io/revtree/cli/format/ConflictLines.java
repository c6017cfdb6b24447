package io.revtree.cli.format;

import com.google.protobuf.Message;
import io.revtree.Conflict;
import io.revtree.cli.terminal.Output;
import io.revtree.json.FieldValues;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints conflicts as lines: {@code !} and the path, then the values in the base, on our side and on their side. */
public final class ConflictLines {

    private final Json json;
    private final Output out;

    public ConflictLines(Json json, Output out) {
        this.json = json;
        this.out = out;
    }

    /** Prints the conflicts, and returns the number of lines. Conflicts within one JSON value share a line. */
    public int print(List<Conflict> conflicts) {
        List<String> lines = conflicts.stream().map(this::line).distinct().toList();
        lines.forEach(out::line);
        return lines.size();
    }

    /** Returns the path of a conflict, followed by the field if there is one. */
    public static String place(Conflict conflict) {
        String field = field(conflict);
        return conflict.path() + (field.isEmpty() ? "" : " " + field);
    }

    private static String field(Conflict conflict) {
        return Stream.of(conflict.ours(), conflict.theirs(), conflict.base())
                .filter(Objects::nonNull)
                .findFirst()
                .map(node -> conflict.field().isEmpty()
                        ? ""
                        : FieldValues.valuePath(node.getDescriptorForType(), conflict.field()))
                .orElse("");
    }

    private String line(Conflict conflict) {
        String field = field(conflict);
        return out.style().conflict("! " + place(conflict)) + ": base "
                + value(conflict.base(), field) + ", ours " + value(conflict.ours(), field) + ", theirs "
                + value(conflict.theirs(), field);
    }

    private String value(@Nullable Message side, String field) {
        if (side == null) {
            return "absent";
        }
        return field.isEmpty() ? json.line(side) : json.value(side, field);
    }
}

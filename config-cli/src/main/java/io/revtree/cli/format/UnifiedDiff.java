package io.revtree.cli.format;

import com.google.protobuf.Message;
import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.FieldPath;
import io.revtree.cli.format.LineDiff.Run;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Style;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.TreeService;
import io.revtree.service.value.NodeValues;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Printer of changes in the unified format of {@code diff} and Git. Each node is a file with the YAML that {@code get} prints, named by its
 * path and {@code .yaml}. The header of a hunk ends with the field path of its first change.
 */
public final class UnifiedDiff {

    private final TreeService service;
    private final int context;
    private final Output out;
    private final Style style;

    /** Creates a printer that shows a number of unchanged lines around each change. */
    public UnifiedDiff(TreeService service, int context, Output out) {
        this.service = service;
        this.context = context;
        this.out = out;
        this.style = out.style();
    }

    /** Prints the headers and hunks of one change; nothing if its YAML stays the same. */
    public void print(ConfigChange change) {
        YamlOutline before = outline(change, change.before());
        YamlOutline after = outline(change, change.after());
        List<Run> runs = LineDiff.between(before.lines(), after.lines());
        if (runs.isEmpty()) {
            return;
        }
        out.line(style.heading("--- " + file("a", change.path(), before)));
        out.line(style.heading("+++ " + file("b", change.path(), after)));
        int first = 0;
        for (int i = 1; i <= runs.size(); i++) {
            if (i == runs.size() || runs.get(i).oldBegin() - runs.get(i - 1).oldEnd() > 2L * context) {
                printHunk(runs.subList(first, i), before, after);
                first = i;
            }
        }
    }

    private YamlOutline outline(ConfigChange change, @Nullable Message message) {
        if (message == null) {
            return new YamlOutline(null);
        }
        NestedValue node = NodeValues.of(service.schemaOf(message.getDescriptorForType()), message);
        // The message of a container without keys is its owner, with that list alone.
        boolean isList = change.kind() == ChangeKind.LIST;
        return new YamlOutline(isList ? node.parts().stream().findFirst().orElse(null) : node);
    }

    /** Returns the name of a file as Git writes it: in quotes if it has one or a backslash, and before a tab if it has a space. */
    private static String file(String side, String path, YamlOutline content) {
        if (content.lines().isEmpty()) {
            return "/dev/null";
        }
        String name = side + path + ".yaml";
        if (name.contains("\"") || name.contains("\\")) {
            return '"' + name.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
        }
        return name.contains(" ") ? name + "\t" : name;
    }

    private void printHunk(List<Run> runs, YamlOutline before, YamlOutline after) {
        Run all = runs.get(0).through(runs.get(runs.size() - 1));
        int leading = Math.min(context, all.oldBegin());
        int trailing = Math.min(context, before.lines().size() - all.oldEnd());
        FieldPath place = before.lines().isEmpty() || after.lines().isEmpty()
                ? FieldPath.NODE
                : placeOf(runs.get(0), before, after);
        out.line(style.place("@@ -" + range(all.oldBegin() - leading, all.oldEnd() + trailing) + " +"
                        + range(all.newBegin() - leading, all.newEnd() + trailing) + " @@")
                + (place.steps().isEmpty() ? "" : " " + place));
        int next = all.oldBegin() - leading;
        for (Run run : runs) {
            before.lines().subList(next, run.oldBegin()).forEach(line -> out.line(" " + line));
            before.lines().subList(run.oldBegin(), run.oldEnd()).forEach(line -> out.line(style.removed("-" + line)));
            after.lines().subList(run.newBegin(), run.newEnd()).forEach(line -> out.line(style.added("+" + line)));
            next = run.oldEnd();
        }
        before.lines().subList(next, next + trailing).forEach(line -> out.line(" " + line));
    }

    private static FieldPath placeOf(Run run, YamlOutline before, YamlOutline after) {
        return run.newBegin() < run.newEnd()
                ? after.around(run.newBegin(), run.newEnd())
                : before.around(run.oldBegin(), run.oldEnd());
    }

    /** Returns a range of lines, counted from 1. An empty one has the number of the line before it. */
    private static String range(int begin, int end) {
        return end - begin == 1 ? Integer.toString(end) : (begin == end ? begin : begin + 1) + "," + (end - begin);
    }
}

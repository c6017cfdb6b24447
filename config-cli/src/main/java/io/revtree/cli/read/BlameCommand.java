package io.revtree.cli.read;

import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.Commit;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Style;
import io.revtree.json.FieldValues;
import io.revtree.service.TreeState;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BinaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code blame} command, which prints the commit that last set each field of a node. */
@Command(
        name = "blame",
        description = {
            "Print the commit that set each field of a node.",
            "Each line has the name of the field, then the columns of log, separated by tabs."
        },
        footer = {"", "Example: revtree blame /devices/olt-01"})
public final class BlameCommand extends ReadCommand {

    @Parameters(paramLabel = "PATH", description = "The node.")
    private String path = "";

    @Override
    void read(TreeConnection tree, TreeState state, Output out) {
        Descriptor type = state.get(path, 0).getDescriptorForType();
        Map<String, Commit> byValue = new LinkedHashMap<>();
        state.blame(path, false, false)
                .forEach((field, commit) -> byValue.merge(
                        FieldValues.valuePath(type, field),
                        commit,
                        BinaryOperator.maxBy(Comparator.comparing(Commit::time))));
        Style style = out.style();
        int width = byValue.keySet().stream().mapToInt(String::length).max().orElse(0);
        byValue.forEach((value, commit) ->
                out.line(style.place(style.column(value, width)) + "\t" + CommitLines.line(commit, style)));
    }
}

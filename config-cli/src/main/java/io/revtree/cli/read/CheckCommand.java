package io.revtree.cli.read;

import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.JsonLine;
import io.revtree.cli.format.ViolationLines;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.service.TreeState;
import io.revtree.service.json.TreeJson;
import io.revtree.service.text.Text;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code check} command, which prints all violations of the tree's rules. */
@Command(
        name = "check",
        description = {
            "Print all violations of the tree's rules.",
            "Each violation is one line. The exit code is 1 if there are any.",
            "A tree can have violations after --keep-violations or --ignore-rules. They do not block other commits."
        },
        footer = {"", "Examples:", "  revtree check", "  revtree check --at rollout --json"})
public final class CheckCommand extends ReadCommand {

    @Option(
            names = "--json",
            description = "Print each violation as a JSON object with path, field, rule, message and value.")
    private boolean isJson;

    private long count;

    @Override
    void read(TreeConnection tree, TreeState state, Output out) {
        if (!state.schema().hasRules() && state.schema().layers().isEmpty()) {
            note("this tree has no rules, so nothing was checked; schema --rules switches on those of its protos");
            return;
        }
        if (!state.schema().hasRules()) {
            note("this tree has no rules, so only its inheritance is checked");
        }
        ViolationLines lines = new ViolationLines(out);
        state.checkRules(violation -> {
            count++;
            if (isJson) {
                out.line(JsonLine.whole(line -> TreeJson.PLAIN.value(line, violation)));
            } else {
                lines.print(violation);
            }
        });
        if (count > 0) {
            out.flush();
            throw new CommandFault(Text.count(count, "violation", "violations"));
        }
        note("no violations");
    }
}

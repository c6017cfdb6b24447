package io.revtree.cli.completion;

import io.revtree.cli.command.Subcommand;
import io.revtree.cli.terminal.Output;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * The hidden command that the scripts of {@code completion} call. It prints the possible values of the last word, one
 * per line. It prints no errors, because they would end up in the line that the user is typing.
 */
@Command(name = CompleteCommand.NAME, hidden = true)
public final class CompleteCommand extends Subcommand {

    public static final String NAME = "__complete";

    @Parameters(
            arity = "1..*",
            description = "words, and the words after revtree up to the cursor; or bash, and the line and its"
                    + " COMP_WORDBREAKS.")
    private List<String> arguments = List.of();

    @Override
    protected void run(Output out) {
        try {
            candidates().forEach(out::line);
            out.flush();
        } catch (RuntimeException e) {
            // There is nothing to complete.
        }
    }

    private List<String> candidates() {
        Completer completer = new Completer(spec().parent(), terminal());
        if (!arguments.get(0).equals("bash")) {
            return completer.complete(arguments.subList(1, arguments.size())).stream()
                    .map(Completer.Candidate::line)
                    .toList();
        }
        BashLine line = BashLine.parse(arguments.get(1), arguments.get(2));
        return completer.complete(line.words().subList(1, line.words().size())).stream()
                .map(candidate -> candidate.isDirective() ? candidate.text() : line.inserted(candidate.text()))
                .toList();
    }
}

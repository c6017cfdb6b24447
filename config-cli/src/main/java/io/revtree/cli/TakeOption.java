package io.revtree.cli;

import io.revtree.ConflictChoices;
import java.util.List;
import picocli.CommandLine.Option;

/** The option {@code --take}, which decides conflicts. */
final class TakeOption {

    /** Advice on resolving conflicts, for messages. */
    static final String ADVICE = "Decide them with --take ours or --take theirs, for one place with --take theirs:PATH";

    @Option(
            names = "--take",
            paramLabel = "SIDE[:PATH]",
            description = "Decide conflicts: ours keeps what the branch has, theirs takes the other value. With a path,"
                    + " only those at PATH and below it; the longest path decides, and one without a conflict is refused."
                    + " Repeatable.")
    private List<String> choices = List.of();

    /** Returns the choices, or refuses one that names no side. */
    List<String> choices() {
        try {
            ConflictChoices unused = ConflictChoices.parse(choices);
            return choices;
        } catch (IllegalArgumentException e) {
            throw new UsageFault("--take " + e.getMessage());
        }
    }
}

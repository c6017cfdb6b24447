package io.revtree.cli.write;

import io.revtree.ConflictChoices;
import io.revtree.cli.terminal.UsageFault;
import java.util.List;
import picocli.CommandLine.Option;

/** The option {@code --take}, which decides conflicts. */
public final class TakeOption {

    /** Advice on resolving conflicts, for messages. */
    public static final String ADVICE =
            "Resolve with --take ours or --take theirs, for one place with --take theirs:PATH";

    @Option(
            names = "--take",
            paramLabel = "SIDE[:PATH]",
            description =
                    "Resolve conflicts: ours keeps what the branch has, theirs takes the other value. With a path,"
                            + " only those at PATH and below it; the longest matching path decides, and a path without a conflict is refused."
                            + " A field can follow the path after a space, as conflicts print it: 'theirs:/devices/olt-01 vlan'."
                            + " Repeatable.")
    private List<String> choices = List.of();

    /** Returns the choices, or refuses one that names no side. */
    public List<String> choices() {
        try {
            ConflictChoices _ = ConflictChoices.parse(choices);
            return choices;
        } catch (IllegalArgumentException e) {
            throw new UsageFault("--take " + e.getMessage());
        }
    }
}

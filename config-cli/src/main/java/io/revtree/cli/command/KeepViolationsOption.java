package io.revtree.cli.command;

import picocli.CommandLine.Option;

/** The option {@code --keep-violations} of the commands whose commit can change the rules of the tree. */
public final class KeepViolationsOption {

    @Option(
            names = "--keep-violations",
            description = "Accept changed rules although the data violates them; check lists these violations."
                    + " At a server, this needs the role admin.")
    private boolean isGiven;

    /** Returns whether the user gave the option. */
    public boolean isGiven() {
        return isGiven;
    }
}

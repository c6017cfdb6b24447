package io.revtree.cli.command;

import picocli.CommandLine.Option;

/** The option {@code --ignore-rules} of the commands that commit. */
public final class IgnoreRulesOption {

    @Option(
            names = "--ignore-rules",
            description = "Commit although the change violates the rules of the tree; the commit's message says so."
                    + " At a server, this needs the role admin.")
    private boolean isGiven;

    /** Returns whether the user gave the option. */
    public boolean isGiven() {
        return isGiven;
    }
}

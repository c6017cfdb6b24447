package io.revtree.cli.load;

import io.revtree.cli.terminal.UsageFault;
import picocli.CommandLine.Option;

/** The options of {@code import --prune}, which removes the {@link NodesWithoutFile}. */
final class PruneOptions {
    @Option(
            names = "--prune",
            description =
                    "For a directory: remove the children of its containers that have no file, unless a remaining node refers to them.")
    private boolean isGiven;

    @Option(
            names = "--allow-empty",
            description = "Let --prune remove the children of a container whose directory has no file at all.")
    private boolean allowsEmpty;

    boolean isGiven() {
        return isGiven;
    }

    boolean allowsEmpty() {
        return allowsEmpty;
    }

    /** Refuses options that cannot apply to the input. */
    void check(boolean isDirectory) {
        if (allowsEmpty && !isGiven) {
            throw new UsageFault("--allow-empty needs --prune");
        }
        if (isGiven && !isDirectory) {
            throw new UsageFault(
                    "--prune is only for a directory; a JSON or YAML file removes what it lacks anyway, and revtree rm removes the rows of a table");
        }
    }
}

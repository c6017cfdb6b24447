package io.revtree.cli.format;

import picocli.CommandLine.Option;

/** The option {@code --format} of a command that prints either columns or JSON. */
public final class FormatOption {

    /** The values of the option. */
    public enum Layout {
        TEXT,
        JSON
    }

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "text, or json with the members that the HTTP API has; by default text.")
    private Layout layout = Layout.TEXT;

    /** Returns whether the user has asked for JSON. */
    public boolean isJson() {
        return layout == Layout.JSON;
    }
}

package io.revtree.cli.command;

import io.revtree.cli.terminal.Terminal;
import io.revtree.internal.bridge.Bridge;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The author of a commit: from {@code --author}, else REVTREE_AUTHOR, else the name of the operating system's user. */
public final class Author {

    @Option(
            names = "--author",
            paramLabel = "NAME",
            description = "The author of the change; by default REVTREE_AUTHOR, or the name of the user.")
    private @Nullable String author;

    boolean isGiven() {
        return author != null;
    }

    public String name(Terminal terminal) {
        if (author != null) {
            return author;
        }
        String named = terminal.variable("REVTREE_AUTHOR");
        return named != null ? named : Bridge.defaultAuthor();
    }
}

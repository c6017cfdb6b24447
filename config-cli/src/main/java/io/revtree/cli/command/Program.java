package io.revtree.cli.command;

import io.revtree.cli.terminal.Style;
import io.revtree.cli.terminal.Terminal;

/** The {@code revtree} program as its commands see it. The interface keeps them from depending on the list of all commands. */
public interface Program {

    /** Returns the streams and variables of this run. */
    Terminal terminal();

    /** Returns the style for results. */
    Style style();

    /** Runs another command in this process, and returns its exit code. */
    int run(Terminal terminal, String... args);

    /** Returns the class with which another process starts the program. */
    Class<?> mainClass();
}

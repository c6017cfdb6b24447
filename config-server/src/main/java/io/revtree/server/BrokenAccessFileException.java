package io.revtree.server;

import java.io.IOException;
import java.util.List;

/** Thrown if an access file cannot be read, or has mistakes. The message has a line for each. */
public final class BrokenAccessFileException extends IOException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param problems the mistakes, each with its place and its remedy on one line
     */
    public BrokenAccessFileException(List<String> problems) {
        super(String.join("\n", problems));
    }

    /**
     * Returns the mistakes.
     *
     * @return a line for each, in the order of the file, such as {@code access.yaml:7: a rule has no key wirte; did you mean write?}
     */
    public List<String> problems() {
        return String.valueOf(getMessage()).lines().toList();
    }
}

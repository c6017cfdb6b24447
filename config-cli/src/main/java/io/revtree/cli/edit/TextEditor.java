package io.revtree.cli.edit;

import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.TerminalProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** The user's editor: the command in VISUAL, else the one in EDITOR, else {@code vi}. */
final class TextEditor {

    private static final int NOT_FOUND = 127;

    private final String command;

    TextEditor(Map<String, String> environment) {
        this.command = Stream.of("VISUAL", "EDITOR")
                .map(name -> environment.getOrDefault(name, ""))
                .filter(value -> !value.isBlank())
                .findFirst()
                .orElse("vi");
    }

    /**
     * Opens a file, and waits until the user has closed it.
     *
     * @throws CommandFault if the editor cannot be started, or reports a failure
     */
    void open(Path file) {
        try {
            Process process = TerminalProgram.start(TerminalProgram.command(command + " \"$@\"", file.toString())
                    .inheritIO());
            int code = process.waitFor();
            if (code == NOT_FOUND) {
                throw new CommandFault(
                        "the editor \"" + command + "\" was not found; set EDITOR to the command of another one");
            }
            if (code != 0) {
                throw new CommandFault(
                        "the editor \"" + command + "\" ended with exit code " + code + "; nothing was committed");
            }
        } catch (IOException e) {
            throw new CommandFault("the editor cannot be started: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFault("interrupted", e);
        }
    }
}

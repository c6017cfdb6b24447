package io.revtree.cli.admin;

import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Terminal;
import io.revtree.server.TokenFile;
import io.revtree.service.text.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The file with the tokens of the server's callers, from {@code --tokens} or beside the user's other settings. */
final class TokenFiles {

    @Option(
            names = "--tokens",
            paramLabel = "FILE",
            description =
                    "The file with the tokens; by default revtree/tokens in XDG_CONFIG_HOME, or else in ~/.config.")
    private @Nullable Path file;

    Path path(Terminal terminal) {
        if (file != null) {
            return file;
        }
        String settings = terminal.environment().get("XDG_CONFIG_HOME");
        Path folder = settings == null || settings.isEmpty()
                ? Path.of(System.getProperty("user.home"), ".config")
                : Path.of(settings);
        return folder.resolve("revtree").resolve("tokens");
    }

    /** Returns the tokens, in a folder that exists. */
    TokenFile open(Terminal terminal) {
        Path path = path(terminal);
        try {
            Path folder = path.toAbsolutePath().getParent();
            if (folder != null) {
                Files.createDirectories(folder);
            }
            TokenFile tokens = new TokenFile(path);
            tokens.checkPrivate();
            return tokens;
        } catch (IOException e) {
            throw new CommandFault("the tokens cannot be used: " + Text.reason(e), e);
        }
    }
}

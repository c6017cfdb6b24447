package io.revtree.cli.command;

import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.SecretException;
import io.revtree.cli.terminal.Terminal;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The private keys of a command: those in the file of {@code --key-file}, else in that of REVTREE_KEY_FILE. */
public final class KeyFileOption {

    private static final String VARIABLE = "REVTREE_KEY_FILE";

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description = "The file with the private key of the tree's secrets; by default that in " + VARIABLE + ".")
    private @Nullable Path file;

    /** The keys once they are read. A pipe gives them only once, and {@code edit} opens the tree several times. */
    private @Nullable Keyring keyring;

    /** Why the file of the variable is not used. */
    private @Nullable SecretException ignored;

    private boolean isNoted;

    /** Returns whether the user gave the option. */
    public boolean isGiven() {
        return file != null;
    }

    /**
     * Returns the keys for a command whose purpose needs them; null if no file is named.
     *
     * @throws SecretException if the file is unusable
     */
    public @Nullable Keyring read(Terminal terminal) {
        String named = terminal.variable(VARIABLE);
        if (keyring == null && (file != null || named != null)) {
            keyring = Keyring.read(file != null ? file : Path.of(named));
        }
        return keyring;
    }

    /**
     * Returns the keys for a commit, which seldom needs them; null if no file is named, or the variable names an
     * unusable one.
     *
     * @throws SecretException if the option names an unusable file
     */
    public @Nullable Keyring readForCommit(Terminal terminal) {
        try {
            return ignored == null ? read(terminal) : null;
        } catch (SecretException e) {
            if (isGiven()) {
                throw e;
            }
            ignored = e;
            return null;
        }
    }

    /** Tells once why the named file is of no use for the secrets of a schema. */
    public void noteIfUseless(Schema schema, Consumer<String> notes) {
        if (isNoted || schema.sealingKey() == null) {
            return;
        }
        isNoted = true;
        if (ignored != null) {
            notes.accept(VARIABLE + " is ignored: " + ignored.getMessage());
        } else if (keyring != null) {
            try {
                keyring.checkOpens(schema.sealingKey());
            } catch (SecretException e) {
                notes.accept(String.valueOf(e.getMessage()));
            }
        }
    }

    /** Returns whether the option or the variable has led to a file. */
    boolean namesFile() {
        return keyring != null || ignored != null;
    }
}

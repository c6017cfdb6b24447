package io.revtree.cli.admin.schema;

import io.revtree.Keyring;
import io.revtree.cli.command.Subcommand;
import io.revtree.cli.terminal.Output;
import io.revtree.service.text.Text;
import io.revtree.service.value.Arguments;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code keygen} command, which makes the key file for the secrets of a tree. */
@Command(
        name = "keygen",
        description = {
            "Write a private key for secrets to a new file, and print its public key.",
            "Only the owner of the file can read it. The public key seals secrets, and only the private key reveals"
                    + " them."
        },
        footer = {"", "Examples:", "  revtree keygen inventory.key", "  revtree keygen inventory.key > inventory.pub"})
public final class KeygenCommand extends Subcommand {

    @Parameters(paramLabel = "FILE", description = "The file to create. An existing file is never overwritten.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Path file;

    @Override
    protected void run(Output out) {
        if (file.toString().isEmpty() || file.toString().equals("-")) {
            throw usage("keygen needs the name of a new file, and never prints a private key");
        }
        String publicKey = Keyring.generate(file).publicKey();
        String name = Text.plain(file.toString());
        landed(name + " was written");
        out.line(publicKey);
        out.flush();
        note(name + " has the private key " + Keyring.idOf(publicKey)
                + ". Back it up separately from the store, and outside Git: without the key, the secrets are lost");
        note("give the public key to a tree with --seal-with " + Arguments.quoted(file.toString())
                + " of init or schema");
    }
}

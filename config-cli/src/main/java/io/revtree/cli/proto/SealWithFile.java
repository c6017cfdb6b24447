package io.revtree.cli.proto;

import io.revtree.Keyring;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.service.text.Text;
import io.revtree.service.text.TextInput;
import io.revtree.spi.SecretCipher;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The file of {@code --seal-with}: a key file, or the public key alone as {@code keygen} prints it.
 *
 * @param publicKey the public key; in a key file that of the newest key
 * @param keyring the private keys; null if the file has none
 */
public record SealWithFile(String publicKey, @Nullable Keyring keyring) {

    /** A public key with white space around it is shorter, also in UTF-16, and any key file is longer. */
    private static final int PUBLIC_BYTES_MAX = 200;

    /** Reads a file. No fault quotes its content. */
    public static SealWithFile read(Path file) {
        try {
            if (Files.isRegularFile(file) && Files.size(file) <= PUBLIC_BYTES_MAX) {
                String publicKey = TextInput.read(file.toString(), InputStream.nullInputStream())
                        .strip();
                check(publicKey, "--seal-with " + file + " is not a key file, and ");
                return new SealWithFile(publicKey, null);
            }
        } catch (IOException e) {
            throw new CommandFault(file + " cannot be read: " + Text.reason(e), e);
        }
        Keyring keyring = Keyring.read(file);
        return new SealWithFile(keyring.publicKey(), keyring);
    }

    /** Refuses a text that is not a public key, with a message that has a given beginning. */
    public static void check(String publicKey, String beginning) {
        try {
            SecretCipher.Encrypter _ = SecretCipher.load().encrypter(publicKey);
        } catch (IllegalArgumentException e) {
            throw new CommandFault(beginning + e.getMessage(), e);
        }
    }
}

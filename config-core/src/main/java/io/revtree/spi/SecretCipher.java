package io.revtree.spi;

import com.google.protobuf.ByteString;
import io.revtree.SecretException;
import java.util.List;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** Hybrid encryption of secrets: a public key encrypts, and only its private key decrypts. Thread-safe. */
public interface SecretCipher {

    /** Encryption with one public key. Thread-safe. */
    @FunctionalInterface
    interface Encrypter {

        /**
         * Encrypts a value, with another result each time.
         *
         * @param plain the value
         * @param context bytes that decryption needs too, and that the result does not hold
         * @return the ciphertext
         */
        byte[] encrypt(byte[] plain, byte[] context);
    }

    /** A private key. Thread-safe. */
    interface PrivateKey {

        /**
         * Returns the public key.
         *
         * @return one word of ASCII, which is the same each time that the key is read
         */
        String publicKey();

        /**
         * Decrypts a value.
         *
         * @param ciphertext any bytes
         * @param context the context of the encryption
         * @return the value; null if the ciphertext is damaged, or was made with another key or context
         */
        // Maven reads this file with a parser that fails at an annotated array, because module-info.java names it.
        @Nullable
        ByteString decrypt(byte[] ciphertext, byte[] context);
    }

    /**
     * Loads the cipher of the module {@code config-secrets}.
     *
     * @return the cipher
     * @throws SecretException if the program lacks the module
     */
    static SecretCipher load() {
        return ServiceLoader.load(SecretCipher.class, SecretCipher.class.getClassLoader())
                .findFirst()
                .or(() -> ServiceLoader.load(SecretCipher.class).findFirst())
                .orElseThrow(() -> new SecretException(
                        null,
                        "this program cannot seal or reveal secrets; add io.revtree:config-secrets to its class path"));
    }

    /**
     * Prepares encryption.
     *
     * @param publicKey the {@link PrivateKey#publicKey} of a key
     * @return the encryption
     * @throws IllegalArgumentException if the text is not such a key
     */
    Encrypter encrypter(String publicKey);

    /**
     * Reads the content of a key file.
     *
     * @param file the content
     * @return at least one key, the newest first
     * @throws IllegalArgumentException if it is not a key file; the message has nothing of the content
     */
    List<PrivateKey> read(String file);

    /**
     * Generates a key.
     *
     * @param file the content of a key file, whose keys are kept; null for a new file
     * @return the content of a key file in which the new key is the newest
     * @throws IllegalArgumentException as {@link #read} does
     */
    String withNewKey(@Nullable String file);
}

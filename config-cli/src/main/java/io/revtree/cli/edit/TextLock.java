package io.revtree.cli.edit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.revtree.cli.terminal.CommandFault;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encryption of a kept text with AES-GCM, under a random key that is printed and never stored. The tree's own key cannot do this: a text
 * with a syntax error has no fields to seal, and most writers cannot reveal.
 */
final class TextLock {

    private static final String PREFIX = "revtree:locked:";
    private static final int KEY_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final byte[] key;

    private TextLock(byte[] key) {
        this.key = key;
    }

    /** Returns a lock with a new key. */
    static TextLock generate() {
        return new TextLock(random(KEY_BYTES));
    }

    /** Returns the lock with the {@link #key} that an earlier command has printed. */
    static TextLock of(String key) {
        if (!key.matches("[0-9a-f]{" + 2 * KEY_BYTES + "}")) {
            throw new CommandFault("--unlock takes the " + 2 * KEY_BYTES + " hexadecimal digits that edit has printed");
        }
        return new TextLock(HexFormat.of().parseHex(key));
    }

    private static byte[] random(int count) {
        byte[] bytes = new byte[count];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }

    /** Returns whether a text is a result of {@link #lock}. */
    static boolean isLocked(String text) {
        return text.startsWith(PREFIX);
    }

    String key() {
        return HexFormat.of().formatHex(key);
    }

    /** Returns a text encrypted, as one line. */
    String lock(String text) {
        byte[] nonce = random(NONCE_BYTES);
        try {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, nonce).doFinal(text.getBytes(UTF_8));
            byte[] both = Arrays.copyOf(nonce, NONCE_BYTES + encrypted.length);
            System.arraycopy(encrypted, 0, both, NONCE_BYTES, encrypted.length);
            return PREFIX + Base64.getEncoder().encodeToString(both);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has AES-GCM", e);
        }
    }

    /**
     * Returns the text that was locked.
     *
     * @param name the file, for the error
     * @throws CommandFault if the key is another one, or the line is damaged
     */
    String unlock(String locked, String name) {
        try {
            byte[] both =
                    Base64.getDecoder().decode(locked.substring(PREFIX.length()).strip());
            if (both.length < NONCE_BYTES + TAG_BITS / Byte.SIZE) {
                throw new AEADBadTagException("cut short");
            }
            Cipher cipher = cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(both, NONCE_BYTES));
            return new String(cipher.doFinal(both, NONCE_BYTES, both.length - NONCE_BYTES), UTF_8);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new CommandFault(
                    name + " was locked with another key, or has changed; give --unlock as edit has printed it", e);
        }
    }

    private Cipher cipher(int mode, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
        return cipher;
    }
}

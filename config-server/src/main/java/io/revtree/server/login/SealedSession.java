package io.revtree.server.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import io.revtree.service.access.Identity;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a session: a plain header, a nonce, and the content under AES-GCM. Its id and its key are hashes of the cookie,
 * which only the browser keeps. So a reader of the store learns no credential.
 */
final class SealedSession {

    private static final int HEADER_BYTES = 3 * Long.BYTES;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final int CONTENT_START = HEADER_BYTES + NONCE_BYTES;
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Gson GSON = new Gson();

    /**
     * The facts by which a server makes room among sessions that it cannot open.
     *
     * @param writtenSeconds the time of the last write, since 1970
     * @param issuer a hash of the name of the user's issuer
     * @param user a hash of the user's name
     */
    record Header(long writtenSeconds, long issuer, long user) {

        static Header of(Identity owner, long seconds) {
            return new Header(
                    seconds,
                    ByteBuffer.wrap(hash("issuer " + owner.issuer())).getLong(),
                    ByteBuffer.wrap(hash("user " + owner.name())).getLong());
        }

        static Header of(byte[] value) {
            ByteBuffer bytes = ByteBuffer.wrap(Arrays.copyOf(value, HEADER_BYTES));
            return new Header(bytes.getLong(), bytes.getLong(), bytes.getLong());
        }

        Header at(long seconds) {
            return new Header(seconds, issuer, user);
        }
    }

    private SealedSession() {}

    static String id(String cookie) {
        return HexFormat.of().formatHex(hash("id " + cookie));
    }

    static byte[] seal(String cookie, Header header, Map<String, String> content) {
        byte[] plain = GSON.toJson(content).getBytes(UTF_8);
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        ByteBuffer value = ByteBuffer.allocate(CONTENT_START + plain.length + TAG_BYTES);
        value.putLong(header.writtenSeconds)
                .putLong(header.issuer)
                .putLong(header.user)
                .put(nonce);
        try {
            return value.put(cipher(Cipher.ENCRYPT_MODE, cookie, value.array()).doFinal(plain))
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e); // every JDK has it
        }
    }

    /** Returns the content; null if the value is damaged. */
    static @Nullable Map<String, String> open(String cookie, byte[] value) {
        if (value.length < CONTENT_START + TAG_BYTES) {
            return null;
        }
        try {
            byte[] plain = cipher(Cipher.DECRYPT_MODE, cookie, value)
                    .doFinal(value, CONTENT_START, value.length - CONTENT_START);
            return GSON.fromJson(new String(plain, UTF_8), new TypeToken<Map<String, String>>() {});
        } catch (AEADBadTagException e) {
            return null;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e); // every JDK has it
        }
    }

    private static Cipher cipher(int mode, String cookie, byte[] value) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(hash("key " + cookie), "AES"),
                new GCMParameterSpec(TAG_BYTES * Byte.SIZE, value, HEADER_BYTES, NONCE_BYTES));
        cipher.updateAAD(value, 0, HEADER_BYTES);
        return cipher;
    }

    private static byte[] hash(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // every JDK has it
        }
    }
}

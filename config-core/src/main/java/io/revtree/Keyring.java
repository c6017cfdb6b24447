package io.revtree;

import io.revtree.spi.SecretCipher;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The private keys of a key file, which reveal secrets. The newest key is for the present state of a tree, and the
 * older ones are for its history. A program needs the artifact {@code config-secrets} for this class. Thread-safe.
 */
public final class Keyring {

    private static final int ID_BYTES = 4;

    /** Null for a key that exists only in memory. */
    private final @Nullable KeyFile file;

    private final SecretCipher cipher;

    /** The keys by id, the newest first. */
    private volatile Map<String, SecretCipher.PrivateKey> keys;

    /** The version of the file from before the keys were read. Guarded by this. */
    private KeyFile.@Nullable Version version;

    private Keyring(KeyFile file, SecretCipher cipher) {
        this.file = file;
        this.cipher = cipher;
        this.version = file.version();
        this.keys = parse(file, cipher, file.read());
    }

    private Keyring(SecretCipher cipher) {
        SecretCipher.PrivateKey key = cipher.read(cipher.withNewKey(null)).getFirst();
        this.file = null;
        this.cipher = cipher;
        this.keys = Map.of(idOf(key.publicKey()), key);
    }

    /**
     * Reads a key file.
     *
     * @param file a file that only its owner can read, or a pipe
     * @return its keys
     * @throws SecretException if the file is missing, is not a key file, or is open to others
     */
    public static Keyring read(Path file) {
        return new Keyring(new KeyFile(file), SecretCipher.load());
    }

    /**
     * Generates a key, and writes it to a new file that only its owner can read.
     *
     * @param file the file, in a folder that exists
     * @return the key
     * @throws SecretException if the file exists, or cannot be written
     */
    public static Keyring generate(Path file) {
        SecretCipher cipher = SecretCipher.load();
        KeyFile created = new KeyFile(file);
        created.create(cipher.withNewKey(null));
        return new Keyring(created, cipher);
    }

    /**
     * Generates a key that exists only in memory, for tests. The secrets that it seals are lost with it.
     *
     * @return the key
     */
    public static Keyring generate() {
        return new Keyring(SecretCipher.load());
    }

    /**
     * Returns the id by which sealed texts and messages name a key.
     *
     * @param publicKey the public key
     * @return the first four bytes of its SHA-256, as eight hex digits
     */
    public static String idOf(String publicKey) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(publicKey.getBytes(StandardCharsets.US_ASCII));
            return HexFormat.of().formatHex(hash, 0, ID_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java has SHA-256", e);
        }
    }

    /**
     * Generates a key, and adds it to the file. The file is replaced in one step, and is on the disk when this method
     * returns. It keeps its keys, its owner and its permissions.
     *
     * @return the keys of the file, of which the new one is the newest
     * @throws SecretException if the file cannot be read or replaced, or another call is replacing it
     */
    public Keyring withNewKey() {
        KeyFile file = requireFile();
        file.replace(content -> {
            // A file that has become unusable since it was read stays as it is.
            parse(file, cipher, content);
            return cipher.withNewKey(content);
        });
        return new Keyring(file, cipher);
    }

    /**
     * Returns the public key of the newest key. It seals secrets and cannot reveal them, so everybody may see it.
     *
     * @return one word of ASCII
     */
    public String publicKey() {
        return keys.values().iterator().next().publicKey();
    }

    /**
     * Finds a key. An unknown id has the file read again if it has changed, so a running program gets a key that
     * another has added.
     *
     * @param keyId the {@linkplain #idOf id} of the key
     * @return the key; null if the file lacks it
     * @throws SecretException if the file has changed, and is unusable
     */
    public SecretCipher.@Nullable PrivateKey find(String keyId) {
        SecretCipher.PrivateKey key = keys.get(keyId);
        return key != null ? key : currentKeys().get(keyId);
    }

    /**
     * Returns whether the file has the private key of a public key. It compares the whole key, since an id can be forged.
     *
     * @param publicKey the public key
     * @return true if these keys reveal what it seals
     */
    public boolean opens(String publicKey) {
        SecretCipher.PrivateKey key = find(idOf(publicKey));
        return key != null && key.publicKey().equals(publicKey);
    }

    /**
     * Checks that the file has the private key of a public key.
     *
     * @param publicKey the key that seals a tree, as {@code Schema.sealingKey} returns it; null passes
     * @throws SecretException if the file lacks that key
     */
    public void checkOpens(@Nullable String publicKey) {
        if (publicKey != null && !opens(publicKey)) {
            throw new SecretException(
                    null,
                    (file == null ? "the generated keyring" : "the key file " + file.path()) + " lacks the key "
                            + idOf(publicKey)
                            + ", with which the secrets are sealed; its newest key is " + idOf(publicKey())
                            + ". Name this tree's key file, in the version that the last `revtree rekey` wrote");
        }
    }

    /**
     * Returns the key file.
     *
     * @return the path as it was given
     * @throws SecretException if the keys have no file
     */
    public Path file() {
        return requireFile().path();
    }

    private KeyFile requireFile() {
        if (file == null) {
            throw new SecretException(
                    null, "this keyring exists only in memory; make one with a file by Keyring.generate(Path)");
        }
        return file;
    }

    /** Returns the file and the ids of its keys. */
    @Override
    public String toString() {
        return "Keyring[" + (file == null ? "in memory" : file.path()) + ": " + String.join(", ", keys.keySet()) + "]";
    }

    private synchronized Map<String, SecretCipher.PrivateKey> currentKeys() {
        KeyFile.Version current = file == null ? null : file.version();
        if (file != null && current != null && !current.equals(version)) {
            keys = parse(file, cipher, file.read());
            version = current;
        }
        return keys;
    }

    private static Map<String, SecretCipher.PrivateKey> parse(KeyFile file, SecretCipher cipher, String content) {
        Map<String, SecretCipher.PrivateKey> byId = new LinkedHashMap<>();
        try {
            cipher.read(content).forEach(key -> byId.putIfAbsent(idOf(key.publicKey()), key));
        } catch (IllegalArgumentException e) {
            throw file.wrongContent(String.valueOf(e.getMessage()));
        }
        // The permissions come second, because `chmod` is not the remedy for a wrong file.
        file.requireClosedToOthers();
        return byId;
    }
}

package io.revtree.store.consul;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one tree in Consul: {@code PREFIX/,blobs/HH/HEX}, {@code PREFIX/,refs/NAME} and {@code PREFIX/,moment}. Immutable.
 *
 * <p>Prefixes and names of refs may be any text. Keys may not: they are part of URL paths, where servers and proxies treat
 * {@code ..}, {@code //} and {@code %} specially, and Consul 1.21.5 accepts only letters, digits and {@code ,_./-?&=}. These
 * bytes of the UTF-8 text are therefore encoded as a comma and two upper-case hex digits:
 *
 * <ul>
 *   <li>all but letters, digits, {@code -}, {@code _}, {@code .} and {@code /}
 *   <li>a dot or a slash at the beginning of a segment, and a dot after a dot
 *   <li>a slash at the end of the prefix
 * </ul>
 *
 * <p>The code of a character depends only on what is to its left. The key of a name therefore begins with the key of each
 * prefix of the name, as {@link KvStore#listRefs} needs it. No encoded text has a comma before a lower-case letter, so the keys of
 * a tree never lie among those of another.
 *
 * <p>Release 0.1 wrote a tilde for the comma, and did not encode a dot after a dot. {@link KeyLayout} finds out which keys a
 * tree has.
 */
final class ConsulKeys {

    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final int FOLDER_DIGITS = 2;

    private final char escape;
    private final boolean plainDots;
    private final String root;
    private final String blobs;
    private final String refs;

    private ConsulKeys(String prefix, char escape, boolean plainDots) {
        this.escape = escape;
        this.plainDots = plainDots;
        String name = encode(prefix);
        root = (name.endsWith("/") ? name.substring(0, name.length() - 1) + escape + "2F" : name) + "/";
        blobs = root + escape + "blobs/";
        refs = root + escape + "refs/";
    }

    /** Returns the keys that every version of Consul accepts, for the tree with this prefix. */
    static ConsulKeys of(String prefix) {
        return new ConsulKeys(prefix, ',', false);
    }

    /** Returns the keys that the tree with this prefix has if release 0.1 created it. */
    static ConsulKeys ofRelease01(String prefix) {
        return new ConsulKeys(prefix, '~', true);
    }

    /** Returns the beginning of all keys of the tree, for which a token needs rights. */
    String root() {
        return root;
    }

    /** Returns the folder of the blobs. It has up to 256 folders, named after the first two digits of the ids. */
    String blobs() {
        return blobs;
    }

    /** Returns the folder of the refs. */
    String refs() {
        return refs;
    }

    /** Returns the key that is written to learn the current index. */
    String moment() {
        return root + escape + "moment";
    }

    /** Returns whether a key in {@link #blobs} is a folder of blobs, not the key of another program. */
    boolean isFolder(String key) {
        return key.length() == blobs.length() + FOLDER_DIGITS + 1 && key.endsWith("/");
    }

    /** Returns the folder of the blobs whose ids begin with these digits. */
    String folder(String digits) {
        return blobs + digits.substring(0, FOLDER_DIGITS) + "/";
    }

    String blob(BlobId id) {
        String hex = id.toString();
        return folder(hex) + hex.substring(FOLDER_DIGITS);
    }

    /** Returns the id of the blob with this key; null for a key of another program. */
    @Nullable
    BlobId blobId(String key) {
        int folder = blobs.length();
        if (!key.startsWith(blobs) || key.length() != folder + 2 * BlobId.BYTES + 1) {
            return null;
        }
        int slash = folder + FOLDER_DIGITS;
        try {
            return key.charAt(slash) == '/'
                    ? BlobId.parse(key.substring(folder, slash) + key.substring(slash + 1))
                    : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns the key of a ref. For a prefix of names, this is the prefix of their keys. */
    String ref(String name) {
        return refs + encode(name);
    }

    /** Returns the name of the ref with this key; null for a key of another program. */
    @Nullable
    String refName(String key) {
        if (!key.startsWith(refs) || key.length() == refs.length()) {
            return null;
        }
        String name = decode(key.substring(refs.length()));
        return name != null && ref(name).equals(key) ? name : null;
    }

    private String encode(String text) {
        StringBuilder encoded = new StringBuilder(text.length());
        byte last = '/';
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            boolean plain = isPlain(b) || (last != '/' && (b == '/' || (b == '.' && (plainDots || last != '.'))));
            if (plain) {
                encoded.append((char) b);
            } else {
                encoded.append(escape).append(HEX.toHexDigits(b));
            }
            last = b;
        }
        return encoded.toString();
    }

    private static boolean isPlain(byte b) {
        return (b >= 'a' && b <= 'z') || (b >= 'A' && b <= 'Z') || (b >= '0' && b <= '9') || b == '-' || b == '_';
    }

    private @Nullable String decode(String encoded) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(encoded.length());
        for (int i = 0; i < encoded.length(); i++) {
            char c = encoded.charAt(i);
            if (c != escape) {
                bytes.write(c);
            } else if (i + 2 < encoded.length() && isHex(encoded.charAt(i + 1)) && isHex(encoded.charAt(i + 2))) {
                bytes.write(HexFormat.fromHexDigits(encoded, i + 1, i + 3));
                i += 2;
            } else {
                return null;
            }
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes.toByteArray()))
                    .toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }

    private static boolean isHex(char c) {
        return HexFormat.isHexDigit(c);
    }
}

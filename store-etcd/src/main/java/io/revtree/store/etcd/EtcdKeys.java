package io.revtree.store.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.revtree.store.BlobId;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUrl;
import java.nio.charset.StandardCharsets;

/**
 * Names of a tree's keys in etcd: {@code PREFIX//blobs/HEX} and {@code PREFIX//refs/NAME}.
 *
 * <p>A prefix has no empty segment, so the first double slash marks its end. Keys of different trees therefore never
 * share a range, even if one tree's prefix begins with the other's.
 */
final class EtcdKeys {

    private static final int PREFIX_BYTES_MAX = 255;
    private static final int ID_CHARS = 2 * BlobId.BYTES;

    /** Number of ranges in which the blobs of a tree are scanned: one for each value of an id's first byte. */
    static final int SEGMENTS = 256;

    private final String prefix;
    private final ByteString blobs;
    private final byte[] blobsBytes;
    private final ByteString refs;

    private EtcdKeys(String prefix) {
        this.prefix = prefix;
        this.blobs = ByteString.copyFromUtf8(prefix + "//blobs/");
        this.blobsBytes = blobs.toByteArray();
        this.refs = ByteString.copyFromUtf8(prefix + "//refs/");
    }

    /**
     * Returns the keys for a URL, whose path is the prefix. One slash at each end of the path is ignored.
     *
     * @throws InvalidStoreUrlException if the path is not a valid prefix
     */
    static EtcdKeys fromUrl(StoreUrl url) {
        String path = url.path();
        String withoutFirstSlash = path.startsWith("/") ? path.substring(1) : path;
        String prefix = withoutFirstSlash.endsWith("/")
                ? withoutFirstSlash.substring(0, withoutFirstSlash.length() - 1)
                : withoutFirstSlash;
        if (prefix.isEmpty()) {
            throw new InvalidStoreUrlException(
                    url + "  names no prefix; write the tree's own prefix after the hosts, as in"
                            + " etcd://host:2379/inventory");
        }
        if (prefix.startsWith("/") || prefix.endsWith("/") || prefix.contains("//")) {
            throw new InvalidStoreUrlException(
                    "the prefix of " + url + " has an empty segment; write a single slash there");
        }
        if (prefix.chars().anyMatch(Character::isISOControl)) {
            throw new InvalidStoreUrlException("the prefix of " + url + " has a control character; remove it");
        }
        if (prefix.getBytes(StandardCharsets.UTF_8).length > PREFIX_BYTES_MAX) {
            throw new InvalidStoreUrlException(
                    "the prefix of " + url + " is longer than " + PREFIX_BYTES_MAX + " bytes; choose a shorter one");
        }
        return new EtcdKeys(prefix);
    }

    /** Returns the prefix of all keys of this tree, with which no key of another tree begins. */
    String root() {
        return prefix + "//";
    }

    ByteString blob(BlobId id) {
        byte[] key = new byte[blobsBytes.length + ID_CHARS];
        System.arraycopy(blobsBytes, 0, key, 0, blobsBytes.length);
        byte[] hex = id.toString().getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(hex, 0, key, blobsBytes.length, ID_CHARS);
        return UnsafeByteOperations.unsafeWrap(key);
    }

    /**
     * Returns the blob id in a key.
     *
     * @throws StoreException if the key is not that of a blob
     */
    BlobId parseBlob(ByteString key) {
        try {
            return BlobId.parse(key.substring(blobs.size()).toStringUtf8());
        } catch (IllegalArgumentException e) {
            throw new StoreException(
                    "the key " + key.toStringUtf8() + "  is among the blobs of " + root()
                            + " but is not one; another program has written it: check what it is, and delete it with"
                            + " etcdctl del",
                    e);
        }
    }

    /**
     * Returns the first key of a segment, which is also the end of the one before. For {@link #SEGMENTS} this is the
     * end of all blobs.
     */
    ByteString segment(int number) {
        return number == 0 ? blobs : number == SEGMENTS ? endOfPrefix(blobs) : blobs("%02x".formatted(number));
    }

    /** Returns the beginning of the keys of the blobs whose ids begin with some digits. */
    ByteString blobs(String digits) {
        return blobs.concat(ByteString.copyFromUtf8(digits));
    }

    ByteString ref(String name) {
        return refs.concat(ByteString.copyFromUtf8(name));
    }

    /** Returns the prefix of the keys of all refs, which is not itself the key of a ref. */
    ByteString refs() {
        return refs;
    }

    String parseRef(ByteString key) {
        return key.substring(refs.size()).toStringUtf8();
    }

    /**
     * Returns the first key after all keys with a prefix. The last byte of the prefix must not be 255, which holds for
     * all prefixes here.
     */
    static ByteString endOfPrefix(ByteString prefixBytes) {
        byte[] end = prefixBytes.toByteArray();
        end[end.length - 1]++;
        return UnsafeByteOperations.unsafeWrap(end);
    }

    /** Returns the next possible key after a key. */
    static ByteString after(ByteString key) {
        return key.concat(ByteString.copyFrom(new byte[1]));
    }
}

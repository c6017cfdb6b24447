package io.revtree.internal.commit.refs;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.internal.tree.prolly.ChunkRules;
import io.revtree.refs.RefProtos;
import io.revtree.store.BlobId;
import io.revtree.store.LayoutMark;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;

/**
 * Value of the ref {@code meta}: the constants of a tree, which its creator decides once and for all, except for
 * compression and the format version.
 *
 * @param formatVersion from {@link #VERSION_FIRST} to {@link #VERSION_NEWEST}
 * @param storeId 16 random bytes as hex
 * @param rules where chunks end
 * @param firstCommit the commit that creates the tree
 * @param firstBranch the branch that begins with that commit
 * @param compress whether new objects are compressed
 */
public record StoreMeta(
        int formatVersion, String storeId, ChunkRules rules, BlobId firstCommit, String firstBranch, boolean compress) {

    /** Name of the ref. */
    public static final String REF = "meta";

    /** Format version of the trees that releases 0.1 and 0.2 have created. It has no side branches. */
    public static final int VERSION_FIRST = 1;

    /** Format version of new trees, which may have side branches. */
    public static final int VERSION_NEWEST = 2;

    private static final String MAGIC = "revtree";
    private static final String HASH = "SHA-256";
    private static final int SALT_BYTES = 16;
    private static final int CODEC_PLAIN = 0;
    private static final int CODEC_ZSTD = 1;

    /**
     * Decodes the value of the ref.
     *
     * @throws UnreadableTreeException if the value is not that of a tree, or is that of a tree that this program cannot
     *     read
     * @throws CorruptObjectException if the value is that of a tree, and damaged
     */
    public static StoreMeta parse(byte[] value) {
        RefProtos.Meta meta;
        try {
            meta = RefProtos.Meta.parseFrom(value);
        } catch (InvalidProtocolBufferException e) {
            throw new UnreadableTreeException("the ref meta of this store is not that of a tree", e);
        }
        if (!meta.getMagic().equals(MAGIC)) {
            throw new UnreadableTreeException("the ref meta of this store is not that of a tree");
        }
        if (meta.getFormatVersion() < VERSION_FIRST || meta.getFormatVersion() > VERSION_NEWEST) {
            throw unknownVersion(meta);
        }
        if (LayoutMark.isOn(value)) {
            throw new UnreadableTreeException(
                    "the keys of the tree have a layout that this store does not know; use a newer version of the program");
        }
        if (!meta.getHash().equals(HASH)) {
            throw new UnreadableTreeException("the tree is hashed with '" + meta.getHash() + "', this program knows "
                    + HASH + "; use a newer version of the program");
        }
        if (Integer.compareUnsigned(meta.getCodec(), CODEC_ZSTD) > 0) {
            throw new UnreadableTreeException(
                    "new objects of the tree are stored by codec " + Integer.toUnsignedString(meta.getCodec())
                            + ", this program knows 0 and 1; use a newer version of it");
        }
        if (!RefName.allowed(meta.getFirstBranch())) {
            throw new CorruptObjectException("the name of the first branch in the ref meta is not allowed");
        }
        return new StoreMeta(
                meta.getFormatVersion(),
                HexFormat.of().formatHex(meta.getStoreId().toByteArray()),
                rules(meta),
                RefValues.id(REF, meta.getFirstCommit()),
                meta.getFirstBranch(),
                meta.getCodec() == CODEC_ZSTD);
    }

    /**
     * Checks that a value, which may be damaged, is not that of a tree with a newer format version.
     *
     * @throws UnreadableTreeException if it is
     */
    public static void checkNotNewer(byte[] value) {
        try {
            RefProtos.Meta meta = RefProtos.Meta.parseFrom(value);
            if (meta.getMagic().equals(MAGIC) && meta.getFormatVersion() > VERSION_NEWEST) {
                throw unknownVersion(meta);
            }
        } catch (InvalidProtocolBufferException e) {
            // The value is damaged, and has no version.
        }
    }

    private static UnreadableTreeException unknownVersion(RefProtos.Meta meta) {
        return new UnreadableTreeException("the tree has format " + Integer.toUnsignedString(meta.getFormatVersion())
                + ", this program reads formats " + VERSION_FIRST + " to " + VERSION_NEWEST
                + "; use a newer version of the program");
    }

    private static ChunkRules rules(RefProtos.Meta meta) {
        if (meta.getSalt().size() != SALT_BYTES) {
            throw new CorruptObjectException(
                    "the salt in the ref meta has " + meta.getSalt().size() + " bytes, expected " + SALT_BYTES);
        }
        ByteBuffer salt = meta.getSalt().asReadOnlyByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
        try {
            return new ChunkRules(cut(meta.getLeaf()), cut(meta.getInner()), salt.getLong(), salt.getLong());
        } catch (IllegalArgumentException e) {
            throw new CorruptObjectException("the constants of chunks in the ref meta are invalid", e);
        }
    }

    private static ChunkRules.Cut cut(RefProtos.Cut cut) {
        return new ChunkRules.Cut(cut.getMin(), cut.getRate(), cut.getMax());
    }

    private static RefProtos.Cut.Builder cut(ChunkRules.Cut cut) {
        return RefProtos.Cut.newBuilder().setMin(cut.min()).setRate(cut.rate()).setMax(cut.max());
    }

    public byte[] value() {
        ByteBuffer salt = ByteBuffer.allocate(SALT_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(rules.salt0())
                .putLong(rules.salt1());
        return RefProtos.Meta.newBuilder()
                .setMagic(MAGIC)
                .setFormatVersion(formatVersion)
                .setStoreId(ByteString.copyFrom(HexFormat.of().parseHex(storeId)))
                .setHash(HASH)
                .setLeaf(cut(rules.leaf()))
                .setInner(cut(rules.inner()))
                .setSalt(UnsafeByteOperations.unsafeWrap(salt.array()))
                .setFirstCommit(RefValues.bytes(firstCommit))
                .setFirstBranch(firstBranch)
                .setCodec(compress ? CODEC_ZSTD : CODEC_PLAIN)
                .build()
                .toByteArray();
    }

    /** Returns the value of the ref with compression of new objects switched on or off. */
    public static byte[] withCompression(byte[] value, boolean compress) {
        return fields(value)
                .setCodec(compress ? CODEC_ZSTD : CODEC_PLAIN)
                .build()
                .toByteArray();
    }

    /** Returns the value of the ref with another format version. */
    public static byte[] withFormatVersion(byte[] value, int formatVersion) {
        return fields(value).setFormatVersion(formatVersion).build().toByteArray();
    }

    /** Returns all fields of a sound value, also those that this program does not know. */
    private static RefProtos.Meta.Builder fields(byte[] value) {
        var _ = parse(value);
        try {
            return RefProtos.Meta.parseFrom(value).toBuilder();
        } catch (InvalidProtocolBufferException e) {
            throw new UnreadableTreeException("the ref meta of this store is not that of a tree", e);
        }
    }
}

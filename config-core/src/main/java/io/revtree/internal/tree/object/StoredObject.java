package io.revtree.internal.tree.object;

import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.wire.ByteReader;
import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * An object in its stored form: a kind, links to other objects, and a body. Immutable; but the arrays are not copied
 * for callers.
 *
 * <p>Objects come from {@link #encode}, or from a reader that has checked their hash and form.
 */
public final class StoredObject {

    private final BlobId id;
    private final ObjectKind kind;
    private final byte[] stored;
    private final int partCount;
    private final int linkCount;
    private final int idsFrom;
    private final byte[] body;
    private final int bodyFrom;

    private StoredObject(BlobId id, Head head, byte[] stored, byte[] body, int bodyFrom) {
        this.id = id;
        this.kind = head.kind;
        this.stored = stored;
        this.partCount = head.partCount;
        this.linkCount = head.linkCount;
        this.idsFrom = head.idsFrom;
        this.body = body;
        this.bodyFrom = bodyFrom;
    }

    /**
     * Creates an object.
     *
     * @throws IllegalArgumentException if the body is larger than {@link Envelope#BODY_BYTES_MAX}
     */
    public static StoredObject encode(ObjectKind kind, List<BlobId> links, byte[] body) {
        if (body.length > Envelope.BODY_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the body of an object has at most " + Envelope.BODY_BYTES_MAX + " bytes, not " + body.length);
        }
        if (body.length <= Envelope.PART_BYTES) {
            return assemble(kind, List.of(), links, body, body.length);
        }
        List<BlobId> parts = new ArrayList<>();
        for (int from = 0; from < body.length; from += Envelope.PART_BYTES) {
            parts.add(part(body, from, body.length).id);
        }
        return assemble(kind, parts, links, body, body.length);
    }

    /** Creates an object with the bytes of a writer as its body, as {@link #encode(ObjectKind, List, byte[])} does. */
    public static StoredObject encode(ObjectKind kind, List<BlobId> links, ByteWriter body) {
        return body.size() <= Envelope.PART_BYTES
                ? assemble(kind, List.of(), links, body.array(), body.size())
                : encode(kind, links, body.toByteArray());
    }

    private static StoredObject assemble(
            ObjectKind kind, List<BlobId> parts, List<BlobId> links, byte[] body, int length) {
        int bodyFrom = Envelope.bodyFrom(parts.size(), links.size(), length);
        byte[] stored = new byte[bodyFrom + (parts.isEmpty() ? length : 0)];
        int idsFrom = Envelope.putHead(stored, kind, parts.size(), links.size());
        int at = idsFrom;
        for (BlobId part : parts) {
            part.writeTo(stored, at);
            at += BlobId.BYTES;
        }
        for (BlobId link : links) {
            link.writeTo(stored, at);
            at += BlobId.BYTES;
        }
        ByteWriter.putUvarint(stored, at, length);
        Head head = new Head(kind, parts.size(), links.size(), idsFrom, length, bodyFrom);
        if (parts.isEmpty()) {
            System.arraycopy(body, 0, stored, bodyFrom, length);
            return new StoredObject(Envelope.idOf(stored), head, stored, stored, bodyFrom);
        }
        return new StoredObject(Envelope.idOf(stored), head, stored, body, 0);
    }

    private static StoredObject part(byte[] body, int from, int to) {
        byte[] piece = Arrays.copyOfRange(body, from, Math.min(from + Envelope.PART_BYTES, to));
        return assemble(ObjectKind.PART, List.of(), List.of(), piece, piece.length);
    }

    /** The fields of an envelope that come before the body. */
    record Head(ObjectKind kind, int partCount, int linkCount, int idsFrom, int bodyLength, int bodyFrom) {

        /**
         * Decodes the head of an uncompressed object, and checks the form of the whole envelope, but not the hash.
         *
         * @throws CorruptObjectException if the form is wrong
         */
        static Head of(byte[] stored) {
            ByteReader reader = new ByteReader(stored);
            int codec = reader.u8();
            if (codec != Envelope.CODEC_PLAIN) {
                throw reader.damage("the codec " + codec + " is unknown");
            }
            int version = reader.u8();
            if (version != Envelope.VERSION) {
                throw reader.damage("the envelope has version " + version + ", this program reads " + Envelope.VERSION);
            }
            ObjectKind kind = ObjectKind.of(reader.u8());
            long partCount = reader.length();
            long linkCount = reader.length();
            int idsFrom = reader.position();
            if ((partCount + linkCount) * BlobId.BYTES > reader.left()) {
                throw reader.damage(partCount + " parts and " + linkCount + " links do not fit into the object");
            }
            reader.skip((int) (partCount + linkCount) * BlobId.BYTES);
            long bodyLength = reader.uvarint();
            if (bodyLength < 0 || bodyLength > Envelope.BODY_BYTES_MAX) {
                throw reader.damage("a body of " + Long.toUnsignedString(bodyLength) + " bytes is over the limit of "
                        + Envelope.BODY_BYTES_MAX);
            }
            long partsDue = bodyLength <= Envelope.PART_BYTES
                    ? 0
                    : (bodyLength + Envelope.PART_BYTES - 1) / Envelope.PART_BYTES;
            if (partCount != partsDue || (kind == ObjectKind.PART && partCount + linkCount > 0)) {
                throw reader.damage("a " + kind + " of " + bodyLength + " bytes has " + partCount + " parts and "
                        + linkCount + " links");
            }
            if (reader.left() != (partCount == 0 ? bodyLength : 0)) {
                throw reader.damage(reader.left() + " bytes follow instead of the body");
            }
            return new Head(kind, (int) partCount, (int) linkCount, idsFrom, (int) bodyLength, reader.position());
        }
    }

    /** Creates an object whose body follows its head. */
    static StoredObject whole(BlobId id, Head head, byte[] stored) {
        return new StoredObject(id, head, stored, stored, head.bodyFrom);
    }

    /** Creates an object whose body was assembled from its parts. */
    static StoredObject ofParts(BlobId id, Head head, byte[] stored, byte[] body) {
        return new StoredObject(id, head, stored, body, 0);
    }

    public BlobId id() {
        return id;
    }

    public ObjectKind kind() {
        return kind;
    }

    public int linkCount() {
        return linkCount;
    }

    /** Returns a link by its index, which starts at 0. */
    public BlobId link(int index) {
        if (index < 0 || index >= linkCount) {
            throw new IndexOutOfBoundsException("link " + index + " of " + linkCount);
        }
        return BlobId.of(stored, idsFrom + BlobId.BYTES * (partCount + index));
    }

    /** Returns all links, in order. */
    public List<BlobId> links() {
        List<BlobId> links = new ArrayList<>(linkCount);
        for (int i = 0; i < linkCount; i++) {
            links.add(link(i));
        }
        return links;
    }

    /**
     * Returns the array that holds the body, from {@link #bodyFrom} to before {@link #bodyTo}. Callers must not change
     * it.
     */
    public byte[] body() {
        return body;
    }

    public int bodyFrom() {
        return bodyFrom;
    }

    public int bodyTo() {
        return hasParts() ? body.length : stored.length;
    }

    /** Returns a reader of the body. */
    public ByteReader bodyReader() {
        return new ByteReader(body, bodyFrom, bodyTo());
    }

    /** Returns whether the body is stored in parts, which are objects of their own. */
    public boolean hasParts() {
        return partCount > 0;
    }

    /**
     * Returns the uncompressed bytes that the store holds under the id, without the parts. Callers must not change
     * them.
     */
    public byte[] stored() {
        return stored;
    }

    /** Adds this object and its parts to a batch. */
    public void addTo(ObjectBatch batch) {
        if (batch.add(id, stored) && hasParts()) {
            for (int from = 0; from < body.length; from += Envelope.PART_BYTES) {
                StoredObject part = part(body, from, body.length);
                batch.add(part.id, part.stored);
            }
        }
    }

    @Override
    public String toString() {
        return kind + " " + id;
    }
}

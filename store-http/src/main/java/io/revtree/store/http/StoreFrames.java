package io.revtree.store.http;

import io.revtree.store.BlobId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Binary format of the requests and responses. Numbers are big-endian; a text or value has its length in front, and -1
 * stands for none. A response begins with one of the codes below. A list in a response has {@link #NEXT} before each
 * element and {@link #END} behind the last one, so that a response that broke off is noticed.
 */
final class StoreFrames {

    static final int OK = 0;
    static final int UNAVAILABLE = 1;
    static final int UNKNOWN_OUTCOME = 2;
    static final int REFUSED = 3;
    static final int INVALID = 4;

    /** Follows the message of an {@link #UNKNOWN_OUTCOME} that reading does not decide. */
    static final int UNACKNOWLEDGED = 5;

    static final int END = 10;
    static final int NEXT = 11;

    /** Says that the connection lives, where a list has no element for a while. */
    static final int ALIVE = 12;

    private static final int BYTES_MAX = 1 << 30;

    private StoreFrames() {}

    static void write(DataOutputStream out, byte @Nullable [] value) throws IOException {
        out.writeInt(value == null ? -1 : value.length);
        if (value != null) {
            out.write(value);
        }
    }

    static byte @Nullable [] readValue(DataInputStream in) throws IOException {
        return readValue(in, BYTES_MAX);
    }

    static byte @Nullable [] readValue(DataInputStream in, long bytesMax) throws IOException {
        int length = in.readInt();
        if (length == -1) {
            return null;
        }
        if (length < 0 || length > bytesMax) {
            throw new IOException("a value has " + length + " bytes, and there is room for " + bytesMax);
        }
        byte[] value = in.readNBytes(length);
        if (value.length < length) {
            throw new IOException("a value ended early");
        }
        return value;
    }

    static void write(DataOutputStream out, String text) throws IOException {
        write(out, text.getBytes(StandardCharsets.UTF_8));
    }

    static String readText(DataInputStream in) throws IOException {
        return readText(in, BYTES_MAX);
    }

    static String readText(DataInputStream in, int bytesMax) throws IOException {
        byte[] text = readValue(in, bytesMax);
        if (text == null) {
            throw new IOException("a text is missing");
        }
        return new String(text, StandardCharsets.UTF_8);
    }

    static void write(DataOutputStream out, Collection<BlobId> ids) throws IOException {
        out.writeInt(ids.size());
        for (BlobId id : ids) {
            out.write(id.toBytes());
        }
    }

    static BlobId readId(DataInputStream in) throws IOException {
        byte[] id = new byte[BlobId.BYTES];
        in.readFully(id);
        return BlobId.of(id);
    }

    static void write(DataOutputStream out, Map<BlobId, byte[]> blobs) throws IOException {
        out.writeInt(blobs.size());
        for (Map.Entry<BlobId, byte[]> blob : blobs.entrySet()) {
            out.write(blob.getKey().toBytes());
            write(out, blob.getValue());
        }
    }

    /** Reads what stands before an element of a list; returns false at the end. */
    static boolean hasNext(DataInputStream in) throws IOException {
        int mark = in.readUnsignedByte();
        while (mark == ALIVE) {
            mark = in.readUnsignedByte();
        }
        if (mark != NEXT && mark != END) {
            throw new IOException("the server broke off");
        }
        return mark == NEXT;
    }
}

package io.revtree.client;

import com.google.protobuf.ByteString;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;

/**
 * One frame of a response; see "Live values" in docs/reference/server.md.
 *
 * @param sequence the number of the commit of a value; 0 for other kinds
 */
record LiveFrame(char kind, long sequence, ByteString content) {
    static final int BYTES_MAX = 16 << 20;

    static LiveFrame read(DataInputStream in) throws IOException {
        char kind = (char) in.readUnsignedByte();
        int length = in.readInt();
        int header = kind == 'V' ? Long.BYTES : 0;
        if (length < header || length > BYTES_MAX) {
            throw new IOException(
                    "the response is damaged: it has a frame of " + Integer.toUnsignedString(length) + " bytes");
        }
        long sequence = header == 0 ? 0 : in.readLong();
        byte[] content = in.readNBytes(length - header);
        if (content.length < length - header) {
            throw new EOFException();
        }
        return new LiveFrame(kind, sequence, ByteString.copyFrom(content));
    }
}

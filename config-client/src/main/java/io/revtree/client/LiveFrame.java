package io.revtree.client;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * One frame of a response; see "Live values" in docs/reference/server.md.
 *
 * @param sequence the number of the commit of a value; 0 for other kinds
 */
record LiveFrame(char kind, long sequence, ByteString content) {
    static final int BYTES_MAX = 16 << 20;
    private static final int HEAD_BYTES = 1 + Integer.BYTES;

    interface Handler {
        void accept(LiveFrame frame) throws IOException;
    }

    /** Passes on the whole frames at the beginning of some bytes, and returns the rest. */
    static ByteString parse(ByteString bytes, Handler handler) throws IOException {
        ByteString rest = bytes;
        while (rest.size() >= HEAD_BYTES) {
            ByteBuffer head = rest.substring(0, Math.min(rest.size(), HEAD_BYTES + Long.BYTES))
                    .asReadOnlyByteBuffer();
            char kind = (char) head.get();
            int length = head.getInt();
            if (length < (kind == 'V' ? Long.BYTES : 0) || length > BYTES_MAX) {
                throw new IOException("the response is damaged: it has a frame of " + length + " bytes");
            } else if (rest.size() < HEAD_BYTES + length) {
                break;
            }
            ByteString content = rest.substring(HEAD_BYTES + (kind == 'V' ? Long.BYTES : 0), HEAD_BYTES + length);
            handler.accept(new LiveFrame(kind, kind == 'V' ? head.getLong() : 0, content));
            rest = rest.substring(HEAD_BYTES + length);
        }
        return rest;
    }
}

package io.revtree.server.grpc;

import com.google.protobuf.Parser;
import io.revtree.server.transport.BodyLimit;
import io.revtree.server.transport.MemoryBudget;
import io.revtree.server.transport.Refusal;
import io.revtree.server.transport.Refusal.Reason;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.GZIPInputStream;
import org.eclipse.jetty.server.Request;

/**
 * The body of a call with one message, for which memory is reserved before it is parsed. A byte before the message
 * tells whether it is compressed, and four tell its length.
 */
final class ReceivedMessage {

    static final int PREFIX_BYTES = 5;

    private final byte[] body;
    private final BodyLimit limit;

    /** @throws Refusal if the body is not one message, or has an unknown compression */
    ReceivedMessage(Request request, byte[] body, BodyLimit limit) {
        this.body = body;
        this.limit = limit;
        long length = length(ByteBuffer.wrap(body));
        if (length > limit.bytesMax()) {
            throw limit.tooLarge();
        }
        if (length != body.length || (body[0] & ~1) != 0) {
            throw new Refusal(
                    Reason.MALFORMED, length > body.length ? "the message ends early" : "the method takes one message");
        }
        if (isCompressed() && !AdmittedRequest.isGzip(request)) {
            throw new Refusal(Reason.UNSUPPORTED, "the message has an unknown compression; use gzip, or none");
        }
    }

    /** Returns the form of the bodies of a method. */
    static BodyLimit.Form form(String method) {
        String remedy = method.equals(TreeMethods.COMMIT)
                ? "send the edits in several calls"
                : TreeMethods.WITH_NODES.contains(method)
                        ? "divide the files among folders with other names and patterns"
                        : method.equals(TreeMethods.CHANGE_SCHEMA)
                                ? "a schema needs the role admin, and must be within the limit for bodies"
                                : "only Commit, Plan and Apply take large messages";
        return new BodyLimit.Form("message", remedy, ReceivedMessage::length);
    }

    /** Returns the length of a message with its prefix; -1 if the prefix is not whole. */
    private static long length(ByteBuffer beginning) {
        return beginning.remaining() < PREFIX_BYTES
                ? -1
                : PREFIX_BYTES + Integer.toUnsignedLong(beginning.slice().getInt(1));
    }

    byte[] body() {
        return body;
    }

    private boolean isCompressed() {
        return body[0] == 1;
    }

    /**
     * Waits for the memory that the message needs.
     *
     * @throws Refusal if it is malformed or too large, or there is no memory in time
     */
    void reserve(MemoryBudget.Share memory, CallCost cost) {
        try {
            if (!isCompressed()) {
                memory.reserve(cost.of(body, PREFIX_BYTES));
                return;
            }
            // It is decompressed for each step anew, since a request that waits for memory must not hold any.
            int length = decompressedLength();
            memory.reserve(length);
            memory.reserve(cost.of(decompressed(length), 0));
        } catch (IOException e) {
            throw new Refusal(Reason.MALFORMED, "the message cannot be read: " + e, e);
        }
    }

    /**
     * Parses the message, after {@link #reserve}.
     *
     * @throws Refusal if it is malformed
     */
    <Q> Q parse(Parser<Q> parser) {
        try {
            return isCompressed()
                    ? parser.parseFrom(decompressed(decompressedLength()))
                    : parser.parseFrom(body, PREFIX_BYTES, body.length - PREFIX_BYTES);
        } catch (IOException e) {
            throw ofOtherType(e);
        }
    }

    /** Returns the refusal of a message that protobuf cannot parse. */
    static Refusal ofOtherType(IOException fault) {
        return new Refusal(Reason.MALFORMED, "the message does not fit this method: " + fault.getMessage(), fault);
    }

    private int decompressedLength() throws IOException {
        try (InputStream content = decompressing()) {
            byte[] part = new byte[1 << 13];
            long length = 0;
            for (int read = content.read(part); read >= 0; read = content.read(part)) {
                length += read;
                if (length > limit.bytesMax()) {
                    throw limit.tooLarge();
                }
            }
            return (int) length;
        }
    }

    private byte[] decompressed(int length) throws IOException {
        try (DataInputStream content = new DataInputStream(decompressing())) {
            byte[] whole = new byte[length];
            content.readFully(whole);
            return whole;
        }
    }

    private InputStream decompressing() throws IOException {
        return new GZIPInputStream(new ByteArrayInputStream(body, PREFIX_BYTES, body.length - PREFIX_BYTES));
    }
}

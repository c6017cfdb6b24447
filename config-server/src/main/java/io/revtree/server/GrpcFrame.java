package io.revtree.server;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.revtree.FaultKind;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * One message of a gRPC client, not yet parsed. It has a byte before it that tells whether it is compressed, and four
 * with its length.
 */
final class GrpcFrame {

    static final int HEADER_BYTES = 5;

    private final Call call;
    private final byte[] frame;

    /** Estimates the heap that a message needs. */
    @FunctionalInterface
    interface Cost {

        /** Returns the estimate for the message that stands in the bytes from an offset on. */
        long of(byte[] bytes, int offset) throws IOException;
    }

    private GrpcFrame(Call call, byte[] frame) {
        this.call = call;
        this.frame = frame;
    }

    /** Returns the length of a frame with its header; -1 if the header is not whole. */
    static long length(ByteBuffer beginning) {
        return beginning.remaining() < HEADER_BYTES
                ? -1
                : HEADER_BYTES + Integer.toUnsignedLong(beginning.slice().getInt(1));
    }

    /**
     * Returns the frame that is the whole body of a call.
     *
     * @throws HttpFault if the body is something else
     */
    static GrpcFrame received(Call call) {
        byte[] body = call.received();
        long length = length(ByteBuffer.wrap(body));
        if (length > call.bodyBytesMax()) {
            throw tooLarge(call);
        }
        if (length != body.length) {
            throw HttpFault.badRequest(
                    length > body.length ? "the message ends early" : "the method takes one message");
        }
        return new GrpcFrame(call, body);
    }

    /**
     * Waits for the next frame of a call that has several.
     *
     * @return null if there are no more
     */
    static @Nullable GrpcFrame next(Call call, DataInputStream in) {
        try {
            int isCompressed = in.read();
            if (isCompressed < 0) {
                return null;
            }
            int length = in.readInt();
            if (length < 0 || length > call.bodyBytesMax()) {
                throw tooLarge(call);
            }
            byte[] frame = new byte[HEADER_BYTES + length];
            frame[0] = (byte) isCompressed;
            in.readFully(frame, HEADER_BYTES, length); // readNBytes would wait for the next message
            return new GrpcFrame(call, frame);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /**
     * Parses the message, when there is memory for that.
     *
     * @throws HttpFault if it is malformed or too large, or there is no memory in time
     */
    <Q extends Message> Q parse(Parser<Q> parser, Cost cost) {
        try {
            if (frame[0] == 0) {
                call.reserve(cost.of(frame, HEADER_BYTES));
                return parser.parseFrom(frame, HEADER_BYTES, frame.length - HEADER_BYTES);
            }
            // It is decompressed for each step anew, since a request that waits for memory must not hold any.
            int length = decompressedLength();
            call.reserve(length);
            call.reserve(cost.of(decompressed(length), 0));
            return parser.parseFrom(decompressed(length));
        } catch (InvalidProtocolBufferException e) {
            throw new HttpFault(400, FaultKind.INVALID, "the message is not one of this method: " + e.getMessage(), e);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private int decompressedLength() throws IOException {
        try (InputStream content = decompressing()) {
            byte[] part = new byte[1 << 13];
            long length = 0;
            for (int read = content.read(part); read >= 0; read = content.read(part)) {
                length += read;
                if (length > call.bodyBytesMax()) {
                    throw tooLarge(call);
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
        String encoding = call.header("grpc-encoding");
        if (!"gzip".equals(encoding)) {
            throw new HttpFault(
                    501, FaultKind.INVALID, "messages are compressed with gzip or not at all, not with " + encoding);
        }
        return new GZIPInputStream(new ByteArrayInputStream(frame, HEADER_BYTES, frame.length - HEADER_BYTES));
    }

    private static HttpFault unreadable(IOException fault) {
        return new HttpFault(400, FaultKind.INVALID, "the message cannot be read: " + fault, fault);
    }

    private static HttpFault tooLarge(Call call) {
        return RequestBody.tooLarge(call.request(), call.bodyBytesMax());
    }
}

package io.revtree.server;

import com.google.protobuf.Message;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Client of HTTP/2 that sends exactly the frames that a test wants. */
final class RawHttp2 implements AutoCloseable {

    static final int DATA = 0;
    static final int HEADERS = 1;
    static final int RST_STREAM = 3;
    static final int SETTINGS = 4;
    static final int PING = 6;
    static final int GOAWAY = 7;
    static final int WINDOW_UPDATE = 8;

    /** The flag that ends a stream, and that acknowledges a PING. */
    static final int END = 1;

    private static final int END_HEADERS = 4;

    record Frame(int type, int flags, int stream, String content) {}

    /** All frames that were read. */
    final List<Frame> frames = new ArrayList<>();

    private final Socket socket;
    private final DataInputStream in;
    private int lastStream = -1;

    RawHttp2(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(60_000);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        send(SETTINGS, 0, 0, new byte[0]);
        send(WINDOW_UPDATE, 0, 0, number(1 << 30));
    }

    static byte[] number(int value) {
        return ByteBuffer.allocate(4).putInt(value).array();
    }

    /** Returns a message with the prefix of gRPC. */
    static byte[] framed(Message message) {
        return ByteBuffer.allocate(5 + message.getSerializedSize())
                .put((byte) 0)
                .putInt(message.getSerializedSize())
                .put(message.toByteArray())
                .array();
    }

    /** Sends frames that are all alike, at once. */
    void send(int times, int type, int flags, int stream, byte[] content) throws IOException {
        ByteBuffer all = ByteBuffer.allocate(times * (9 + content.length));
        for (int i = 0; i < times; i++) {
            all.putInt(content.length << 8 | type)
                    .put((byte) flags)
                    .putInt(stream)
                    .put(content);
        }
        socket.getOutputStream().write(all.array());
    }

    void send(int type, int flags, int stream, byte[] content) throws IOException {
        send(1, type, flags, stream, content);
    }

    /** Sends the headers of a call of the tree, and returns its stream. */
    int begin(String method) throws IOException {
        return beginAt("/revtree.v1.Tree/" + method);
    }

    /** Sends the headers of a call with the names and values of further ones, and returns its stream. */
    int beginAt(String path, String... metadata) throws IOException {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        List<String> headers =
                new ArrayList<>(List.of(":method", "POST", ":scheme", "http", ":authority", "localhost"));
        headers.addAll(List.of(":path", path, "content-type", "application/grpc"));
        headers.addAll(List.of(metadata));
        for (int i = 0; i < headers.size(); i++) {
            if (i % 2 == 0) {
                block.write(0); // a literal name and value
            }
            block.write(headers.get(i).length());
            block.writeBytes(headers.get(i).getBytes(StandardCharsets.US_ASCII));
        }
        lastStream += 2;
        send(HEADERS, END_HEADERS, lastStream, block.toByteArray());
        return lastStream;
    }

    /**
     * Reads up to a frame.
     *
     * @throws IOException if the server ends the connection before
     */
    Frame await(Predicate<Frame> isWanted) throws IOException {
        while (true) {
            int head = in.readInt();
            int flags = in.readUnsignedByte();
            int stream = in.readInt();
            String content = new String(in.readNBytes(head >>> 8), StandardCharsets.ISO_8859_1);
            Frame frame = new Frame(head & 0xff, flags, stream, content);
            frames.add(frame);
            if (isWanted.test(frame)) {
                return frame;
            }
            if (frame.type == GOAWAY) {
                throw new IOException("the server ended the connection: " + content.substring(8));
            }
        }
    }

    /** Reads up to the trailers of a stream. */
    void awaitEnd(int stream) throws IOException {
        await(frame -> frame.stream == stream && frame.type == HEADERS && (frame.flags & END) != 0);
    }

    /** Returns when the server has read all that was sent. */
    void ping() throws IOException {
        send(PING, 0, 0, new byte[8]);
        await(frame -> frame.type == PING);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

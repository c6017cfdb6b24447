package io.revtree.server;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** Client that sends and reads only what a test wants, and as slowly. */
final class RawConnection implements AutoCloseable {

    private static final int SILENCE_MILLIS_MAX = 20_000;

    private final Socket socket = new Socket();
    private final InputStream in;

    RawConnection(URI server) throws IOException {
        socket.setReceiveBufferSize(4_096); // so that a client that does not read is soon noticed
        socket.connect(new InetSocketAddress(server.getHost(), server.getPort()));
        socket.setSoTimeout(SILENCE_MILLIS_MAX);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /** Sends the beginning of a request: its first line, the given headers, and the end of the headers. */
    RawConnection request(String line, String... headers) throws IOException {
        return send(line + " HTTP/1.1\r\nHost: localhost\r\n" + String.join("", lines(headers)) + "\r\n");
    }

    private static String[] lines(String... headers) {
        String[] lines = headers.clone();
        for (int i = 0; i < lines.length; i++) {
            lines[i] += "\r\n";
        }
        return lines;
    }

    RawConnection send(String text) throws IOException {
        return send(text.getBytes(StandardCharsets.UTF_8));
    }

    RawConnection send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        return this;
    }

    /** Reads until the given text has come; returns all that came before it, and the text. */
    String readTo(String text) throws IOException {
        StringBuilder read = new StringBuilder();
        while (read.indexOf(text, read.length() - text.length()) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the connection ended after " + read);
            }
            read.append((char) next);
        }
        return read.toString();
    }

    /** Reads the status of the response. */
    int status() throws IOException {
        return Integer.parseInt(readTo("\r\n").split(" ", 3)[1]);
    }

    /** Sends nothing more, as a client that has died. */
    RawConnection endSending() throws IOException {
        socket.shutdownOutput();
        return this;
    }

    /** Reads until the server ends the connection. */
    String readAll() throws IOException {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

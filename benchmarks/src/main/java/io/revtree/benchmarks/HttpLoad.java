package io.revtree.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/**
 * Load generator for HTTP/1.1 that works as wrk does: one thread keeps one request open on each connection. Java's own client
 * takes more processor time for a request than the servers that are measured. Not thread-safe.
 */
public final class HttpLoad {

    private static final int ANSWER_BYTES_MAX = 1 << 16;
    private static final long WAIT_MILLIS_MAX = TimeUnit.MINUTES.toMillis(1);
    private static final String LENGTH = "\r\nContent-Length: ";
    private static final String LOWER_CASE_LENGTH = LENGTH.toLowerCase(Locale.ROOT);

    private final InetSocketAddress server;
    private final LongFunction<String> requests;
    private final LongFunction<String> expected;
    private long sent;
    private long answered;
    private long nanos;
    private long longestNanos;

    /** @param requests returns the request with a number, as {@link #request} makes it */
    HttpLoad(InetSocketAddress server, LongFunction<String> requests) {
        this(server, requests, number -> "");
    }

    /** Creates a load that fails unless the body of each answer contains the text that is expected for the number of its request. */
    public HttpLoad(InetSocketAddress server, LongFunction<String> requests, LongFunction<String> expected) {
        this.server = server;
        this.expected = expected;
        this.requests = requests;
    }

    /** Returns the text of a request, which must be ASCII. */
    public static String request(String method, String path, String type, String body) {
        return method + " " + path + " HTTP/1.1\r\nHost: localhost"
                + (body.isEmpty() ? "" : "\r\nContent-Type: " + type + LENGTH + body.length()) + "\r\n\r\n" + body;
    }

    /**
     * Sends requests for some time, and waits for the last answers.
     *
     * @throws IllegalStateException if an answer has another status than 200
     */
    public void run(int clients, long millis) {
        List<SocketChannel> channels = new ArrayList<>();
        try (Selector selector = Selector.open()) {
            try {
                while (channels.size() < clients) {
                    channels.add(SocketChannel.open(server));
                }
                run(selector, channels, TimeUnit.MILLISECONDS.toNanos(millis));
            } finally {
                for (SocketChannel channel : channels) {
                    channel.close();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void run(Selector selector, List<SocketChannel> channels, long runNanos) throws IOException {
        long began = System.nanoTime();
        for (SocketChannel channel : channels) {
            Client client = new Client(channel);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
            channel.register(selector, SelectionKey.OP_READ, client);
            client.send();
        }
        int open = channels.size();
        while (open > 0) {
            if (selector.select(WAIT_MILLIS_MAX) == 0) {
                throw new IllegalStateException(server + " does not answer");
            }
            for (SelectionKey key : selector.selectedKeys()) {
                Client client = (Client) key.attachment();
                if (!client.receive()) {
                    continue;
                }
                if (System.nanoTime() - began < runNanos) {
                    client.send();
                } else {
                    open--;
                }
            }
            selector.selectedKeys().clear();
        }
        nanos += System.nanoTime() - began;
    }

    /** Forgets the runs so far. */
    public void reset() {
        answered = 0;
        nanos = 0;
        longestNanos = 0;
    }

    public long answered() {
        return answered;
    }

    public double perSecond() {
        return answered * 1e9 / nanos;
    }

    /** Returns the longest wait for an answer. */
    double longestMillis() {
        return longestNanos / 1e6;
    }

    /** One connection, with its open request. */
    private final class Client {

        private final SocketChannel channel;
        private final ByteBuffer answer = ByteBuffer.allocate(ANSWER_BYTES_MAX);
        private long number;
        private long sentNanos;

        Client(SocketChannel channel) {
            this.channel = channel;
        }

        void send() throws IOException {
            number = sent++;
            ByteBuffer request = ByteBuffer.wrap(requests.apply(number).getBytes(StandardCharsets.ISO_8859_1));
            answer.clear();
            sentNanos = System.nanoTime();
            while (request.hasRemaining()) {
                channel.write(request);
            }
        }

        /** Reads what has arrived; returns whether the answer is whole. */
        boolean receive() throws IOException {
            if (channel.read(answer) < 0 || !answer.hasRemaining()) {
                throw new IllegalStateException(server + " has closed a connection, or its answer is too long");
            }
            String text = new String(answer.array(), 0, answer.position(), StandardCharsets.ISO_8859_1);
            int headEnd = text.indexOf("\r\n\r\n");
            if (headEnd < 0) {
                return false;
            }
            int length = text.indexOf(LENGTH);
            if (length < 0) {
                length = text.indexOf(LOWER_CASE_LENGTH);
            }
            if (!text.startsWith("HTTP/1.1 200") || length < 0) {
                throw new IllegalStateException(server + " did not answer with 200 and a length: " + text);
            }
            int digits = length + LENGTH.length();
            if (text.length() < headEnd + 4 + Integer.parseInt(text, digits, text.indexOf('\r', digits), 10)) {
                return false;
            }
            if (text.indexOf(expected.apply(number), headEnd) < 0) {
                throw new IllegalStateException(
                        server + " did not answer with " + expected.apply(number) + ": " + text);
            }
            answered++;
            longestNanos = Math.max(longestNanos, System.nanoTime() - sentNanos);
            return true;
        }
    }
}

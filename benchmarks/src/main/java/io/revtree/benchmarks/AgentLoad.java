package io.revtree.benchmarks;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A fleet of agents that apply nothing, each with a token and a connection of its own, all in one thread as in {@link HttpLoad}. An agent
 * that loses its server returns after a random pause. Not thread-safe.
 */
final class AgentLoad implements AutoCloseable {

    private static final String ROUTES = "/v1/reconcilers/" + ReconciledDepot.NAME;
    private static final long HANG_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(8);
    private static final Pattern NUMBER = Pattern.compile("\"number\":(\\d+)");

    private static final Pattern COMMIT = Pattern.compile("\"commit\":\"(\\w+)");

    private final Selector selector = Selector.open();
    private final ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
    private final PriorityQueue<Host> pausing = new PriorityQueue<>(Comparator.comparingLong(host -> host.returnNanos));
    private final SplittableRandom random = new SplittableRandom(1);

    /** The hosts whose wait has ended without a call, on their present connections. */
    private final Set<Host> idle = new HashSet<>();

    private long calls;
    private long reports;

    /** @param keys the keys of the targets, which are also the tokens */
    AgentLoad(List<InetSocketAddress> servers, List<String> keys) throws IOException {
        for (int i = 0; i < keys.size(); i++) {
            new Host(servers.get(i % servers.size()), keys.get(i)).pause();
        }
    }

    long calls() {
        return calls;
    }

    /** Returns the number of reports that the servers have stored. */
    long reports() {
        return reports;
    }

    int idle() {
        return idle.size();
    }

    void runUntil(BooleanSupplier isDone) throws IOException {
        long began = System.nanoTime();
        while (!isDone.getAsBoolean()) {
            if (System.nanoTime() - began > HANG_NANOS) {
                throw new IllegalStateException("stuck after " + calls + " calls and " + reports + " reports");
            }
            while (!pausing.isEmpty() && pausing.element().returnNanos - System.nanoTime() < 0) {
                pausing.remove().connect();
            }
            selector.select(10);
            for (SelectionKey ready : selector.selectedKeys()) {
                ((Host) ready.attachment()).proceed(ready);
            }
            selector.selectedKeys().clear();
        }
    }

    @Override
    public void close() throws IOException {
        for (SelectionKey each : selector.keys()) {
            each.channel().close();
        }
        selector.close();
    }

    private final class Host {
        private final InetSocketAddress server;
        private final String key;
        private String received = "";

        /** The body of the report that is not acknowledged yet; empty for none. */
        private String report = "";

        private String lastCall = "number=0";
        private long returnNanos;

        Host(InetSocketAddress server, String key) {
            this.server = server;
            this.key = key;
        }

        void pause() {
            idle.remove(this);
            returnNanos = System.nanoTime() + random.nextLong(PAUSE_NANOS_MAX);
            pausing.add(this);
        }

        void connect() throws IOException {
            SocketChannel channel = SocketChannel.open();
            SelectionKey registered =
                    channel.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT, this);
            channel.connect(server);
            proceed(registered);
        }

        void proceed(SelectionKey ready) throws IOException {
            SocketChannel channel = (SocketChannel) ready.channel();
            try {
                if (ready.interestOps() == SelectionKey.OP_CONNECT ? channel.finishConnect() : receive(channel)) {
                    ready.interestOps(SelectionKey.OP_READ);
                    send(channel);
                }
            } catch (IOException e) {
                channel.close();
                pause();
            }
        }

        private void send(SocketChannel channel) throws IOException {
            received = "";
            String request = HttpLoad.request(
                    "POST",
                    ROUTES + (report.isEmpty() ? "/call?path=/lines/" + key : "/report"),
                    "application/json",
                    report);
            channel.write(StandardCharsets.ISO_8859_1.encode(request.replace(
                    "\r\nHost:",
                    "\r\nAuthorization: Bearer " + key + "\r\nRevtree-Agent: " + lastCall + "&process=" + key
                            + "\r\nHost:")));
        }

        /** Returns whether the answer is whole. */
        private boolean receive(SocketChannel channel) throws IOException {
            if (channel.read(buffer.clear()) < 0) {
                throw new EOFException();
            }
            received += StandardCharsets.ISO_8859_1.decode(buffer.flip());
            if (!received.endsWith(received.startsWith("HTTP/1.1 204") ? "\r\n\r\n" : "}\n")) {
                return false;
            }
            Matcher number = NUMBER.matcher(received);
            Matcher commit = COMMIT.matcher(received);
            if (received.startsWith("HTTP/1.1 503")) {
                throw new IOException("the server is busy");
            } else if (number.find() && commit.find()) {
                lastCall = "number=" + number.group(1) + "&commit=" + commit.group(1);
                calls++;
                report = "{\"path\":\"/lines/" + key + "\",\"number\":" + number.group(1) + ",\"exit_code\":0}";
            } else if (!received.startsWith("HTTP/1.1 204")) {
                throw new IllegalStateException(received);
            } else if (report.isEmpty()) {
                idle.add(this);
            } else {
                reports++;
                report = "";
            }
            return true;
        }
    }
}

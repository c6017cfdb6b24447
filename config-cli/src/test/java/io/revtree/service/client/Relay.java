package io.revtree.service.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** A network between a client and a server on this machine, which can lose connections and answers. */
final class Relay implements AutoCloseable {

    /** The number of writes that have reached the relay. */
    final AtomicInteger writes = new AtomicInteger();

    /** True if the connection of a write ends when its answer begins. */
    volatile boolean losesAnswersOfWrites;

    /** True if a connection ends before the last bytes of an answer. */
    volatile boolean cutsAnswers;

    private final ServerSocket entrance = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final int port;
    private boolean isDown;

    Relay(URI server) throws IOException {
        port = server.getPort();
        Connection.startDaemon("relay", () -> {
            try {
                while (true) {
                    connect(entrance.accept());
                }
            } catch (IOException e) {
                // The relay is closed.
            }
        });
    }

    String url() {
        return "http://127.0.0.1:" + entrance.getLocalPort();
    }

    private synchronized void connect(Socket client) throws IOException {
        if (isDown) {
            client.close();
            return;
        }
        Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
        sockets.addAll(List.of(client, server));
        AtomicBoolean isWrite = new AtomicBoolean();
        pass(client, server, text -> {
            if (Stream.of("POST ", "PUT ", "DELETE ").anyMatch(text::startsWith)) {
                writes.incrementAndGet();
                isWrite.set(true);
            }
            return text.length();
        });
        pass(server, client, text -> isWrite.get() && losesAnswersOfWrites ? 0 : text.length() - (cutsAnswers ? 5 : 0));
    }

    /** @param passing returns how many of the bytes pass; if not all do, the connection ends */
    private static void pass(Socket from, Socket to, ToIntFunction<String> passing) {
        Connection.startDaemon("relay", () -> {
            try (from;
                    to) {
                byte[] bytes = new byte[1 << 14];
                for (int count = from.getInputStream().read(bytes);
                        count > 0;
                        count = from.getInputStream().read(bytes)) {
                    int passed = passing.applyAsInt(new String(bytes, 0, count, StandardCharsets.ISO_8859_1));
                    to.getOutputStream().write(bytes, 0, Math.max(passed, 0));
                    if (passed < count) {
                        return;
                    }
                }
            } catch (IOException e) {
                // The other direction has ended.
            }
        });
    }

    /** Ends all connections, and with {@code true} also those that follow. */
    synchronized void setDown(boolean down) throws IOException {
        isDown = down;
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Override
    public void close() throws IOException {
        entrance.close();
        setDown(true);
    }
}

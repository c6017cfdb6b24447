package io.revtree.store.redis;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ServerSocketFactory;

/** Local server that speaks the protocol of Redis and replies as a test tells it to. */
final class ScriptedServer implements AutoCloseable {

    static final String OK = "+OK\r\n";
    static final String ABSENT = "$-1\r\n";

    /** Replies of the server. */
    interface ReplyScript {

        /**
         * Returns the reply to a command, in the form of the protocol.
         *
         * @param connection the number of the connection, from 1
         * @param command the name and the arguments, one character per byte
         */
        String answer(int connection, List<String> command) throws IOException, InterruptedException;
    }

    private final ServerSocket socket;
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
    private final AtomicInteger connections = new AtomicInteger();
    private final ReplyScript script;
    private volatile boolean refusesConnections;

    ScriptedServer(ReplyScript script) throws IOException {
        this(script, ServerSocketFactory.getDefault());
    }

    /** Starts a server with the sockets of a factory, such as one for TLS. */
    ScriptedServer(ReplyScript script, ServerSocketFactory sockets) throws IOException {
        this.script = script;
        socket = sockets.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        start(() -> {
            while (true) {
                Socket client = socket.accept();
                if (refusesConnections) {
                    client.close();
                    continue;
                }
                int connection = connections.incrementAndGet();
                start(() -> serve(client, connection));
            }
        });
    }

    /** Returns the reply of an empty master that evicts no keys. */
    static String master(List<String> command) {
        return switch (command.get(0)) {
            case "HELLO" -> hello("master");
            case "CONFIG" ->
                "*2\r\n" + text(command.get(2)) + text(command.contains("appendfsync") ? "always" : "noeviction");
            case "HGET" -> ABSENT;
            case "SUBSCRIBE" -> "*3\r\n" + text("subscribe") + text(command.get(1)) + ":1\r\n";
            default -> OK;
        };
    }

    /** Returns the reply to {@code HELLO} of a server with this role. */
    static String hello(String role) {
        return "*6\r\n" + text("proto") + ":2\r\n" + text("mode") + text("standalone") + text("role") + text(role);
    }

    /** Returns a text in the form of the protocol. */
    static String text(String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    private static void start(Task task) {
        Thread thread = new Thread(() -> {
            try {
                task.run();
            } catch (IOException | InterruptedException e) {
                // The server or a client has closed the connection.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private void serve(Socket client, int connection) throws IOException, InterruptedException {
        clients.add(client);
        try (client) {
            client.setTcpNoDelay(true);
            DataInputStream in = new DataInputStream(new BufferedInputStream(client.getInputStream()));
            OutputStream out = client.getOutputStream();
            while (true) {
                List<String> command = new ArrayList<>();
                int count = readNumber(in);
                for (int i = 0; i < count; i++) {
                    command.add(new String(in.readNBytes(readNumber(in)), StandardCharsets.ISO_8859_1));
                    in.skipNBytes(2);
                }
                out.write(script.answer(connection, command).getBytes(StandardCharsets.ISO_8859_1));
                out.flush();
            }
        }
    }

    /** Reads a line with a number, which follows one character for the type. */
    private static int readNumber(DataInputStream in) throws IOException {
        in.readByte();
        int number = 0;
        for (int c = in.read(); c != '\r'; c = in.read()) {
            if (c < 0) {
                throw new EOFException();
            }
            number = 10 * number + c - '0';
        }
        in.readByte();
        return number;
    }

    int port() {
        return socket.getLocalPort();
    }

    /** Returns how many connections were accepted. */
    int connections() {
        return connections.get();
    }

    /** Closes all connections, as a server does with idle ones. Later ones are accepted. */
    void closeConnections() throws IOException {
        for (Socket client : List.copyOf(clients)) {
            clients.remove(client);
            client.close();
        }
    }

    /** Closes all later connections at once. Existing ones continue. */
    void refuseConnections() {
        refusesConnections = true;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

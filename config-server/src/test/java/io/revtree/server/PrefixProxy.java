package io.revtree.server;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A reverse proxy that serves a server under a prefix and strips it. Each connection has one request. */
final class PrefixProxy implements AutoCloseable {

    private final String prefix;
    private final URI server;
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<String> strays = new CopyOnWriteArrayList<>();

    PrefixProxy(String prefix, URI server) throws IOException {
        this.prefix = prefix;
        this.server = server;
        run(() -> {
            while (!listener.isClosed()) {
                Socket client = listener.accept();
                run(() -> relay(client));
            }
        });
    }

    String url() {
        return "http://127.0.0.1:" + listener.getLocalPort() + prefix;
    }

    /** Returns the targets of the requests that were not under the prefix. */
    List<String> strays() {
        return strays;
    }

    private void relay(Socket client) throws IOException {
        try (client;
                Socket upstream = new Socket(server.getHost(), server.getPort())) {
            String[] request = head(client.getInputStream()).split(" ", 3);
            if (!request[1].startsWith(prefix + "/")) {
                strays.add(request[1]);
                return;
            }
            String stripped = request[0] + " " + request[1].substring(prefix.length()) + " "
                    + request[2].replace("Connection: keep-alive", "Connection: close");
            upstream.getOutputStream().write(stripped.getBytes(StandardCharsets.ISO_8859_1));
            run(() -> {
                try (upstream) {
                    client.getInputStream().transferTo(upstream.getOutputStream());
                }
            });
            upstream.getInputStream().transferTo(client.getOutputStream());
        }
    }

    private static String head(InputStream in) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        while (!head.toString(StandardCharsets.ISO_8859_1).endsWith("\r\n\r\n")) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("the connection was closed without a request");
            }
            head.write(next);
        }
        return head.toString(StandardCharsets.ISO_8859_1);
    }

    private interface Work {
        void run() throws IOException;
    }

    private void run(Work work) {
        threads.execute(() -> {
            try {
                work.run();
            } catch (IOException ignored) {
                // One side has closed its connection, which ends the other.
            }
        });
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdown();
    }
}

package io.revtree.it.stand;

import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * TLS in front of plain servers, as balancers provide it. It requires client certificates, and closes connections that
 * are idle for a second. All certificates can be renewed. Thread-safe.
 */
public final class TlsFront implements AutoCloseable {

    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int BUFFER = 64 * 1024;

    private final Path folder;
    private final SSLContext context;
    private final List<Entry> entries = new ArrayList<>();
    private final Set<Line> lines = ConcurrentHashMap.newKeySet();
    private final Map<Server, Server> successors = new ConcurrentHashMap<>();
    private int renewals;
    private Certificates certificates = Certificates.named("front-0");
    private volatile boolean ended;

    /** A port that leads to a server. */
    private record Entry(Server server, ServerSocket socket) {}

    /** Opens a port for each server. */
    public TlsFront(List<Server> servers) {
        try {
            folder = Files.createTempDirectory("revtree-tls-");
            write(certificates, certificates.authority());
            // The files are read at each handshake, so they can change.
            context = TlsSettings.of(StoreUrl.parse("x://h?ca=" + folder.resolve("ca.crt") + "&cert="
                            + folder.resolve("server.crt") + "&key=" + folder.resolve("server.key")))
                    .context();
            for (Server server : servers) {
                Entry entry = new Entry(server, new ServerSocket(Ports.free(), 0, InetAddress.getLoopbackAddress()));
                entries.add(entry);
                start(() -> accept(entry));
            }
            start(this::closeIdle);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(Certificates current, String authorities) throws IOException {
        Files.writeString(folder.resolve("ca.crt"), authorities);
        Files.writeString(folder.resolve("server.crt"), current.server());
        Files.writeString(folder.resolve("server.key"), current.key());
        Files.writeString(folder.resolve("client.crt"), current.client());
        Files.writeString(folder.resolve("client.key"), current.clientKey());
    }

    /** Returns the URL of a store with the ports of this front in place of those of the servers, and the options for TLS. */
    public String through(String url, String scheme) {
        Matcher port = Pattern.compile(":(\\d+)").matcher(url);
        String secured = port.replaceAll(found -> ":" + portFor(Integer.parseInt(found.group(1))));
        return secured.replaceFirst("^[a-z]+:", scheme + ":") + (url.contains("?") ? "&" : "?") + "ca="
                + folder.resolve("ca.crt") + "&cert=" + folder.resolve("client.crt") + "&key="
                + folder.resolve("client.key");
    }

    private int portFor(int port) {
        return entries.stream()
                .filter(entry -> entry.server.port() == port)
                .findFirst()
                .orElseThrow()
                .socket
                .getLocalPort();
    }

    /** Leads new connections to the port of one server to another server. Those that are open stay where they are. */
    public void redirect(Server from, Server to) {
        successors.put(from, to);
    }

    /**
     * Replaces the authority and all certificates, as administrators do: both authorities are trusted in between.
     *
     * @param inBetween waits until handshakes with the old certificates have ended
     */
    public void renewCertificates(Runnable inBetween) {
        Certificates next = Certificates.named("front-" + ++renewals);
        try {
            Files.writeString(folder.resolve("ca.crt"), certificates.authority() + next.authority());
            write(next, certificates.authority() + next.authority());
            inBetween.run();
            Files.writeString(folder.resolve("ca.crt"), next.authority());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        certificates = next;
    }

    /** Closes the open connections, so that clients need a new handshake. */
    public void closeConnections() {
        lines.forEach(Line::close);
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "tls-front");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept(Entry entry) {
        while (!ended) {
            try {
                Socket client = entry.socket.accept();
                int target = successors.getOrDefault(entry.server, entry.server).port();
                start(() -> connect(client, target));
            } catch (IOException e) {
                return; // the front is closed
            }
        }
    }

    private void connect(Socket client, int target) {
        try (client;
                SSLSocket secured =
                        (SSLSocket) context.getSocketFactory().createSocket(client, "127.0.0.1", target, true);
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target)) {
            secured.setUseClientMode(false);
            SSLParameters parameters = secured.getSSLParameters();
            parameters.setNeedClientAuth(true);
            parameters.setApplicationProtocols(new String[] {"h2", "http/1.1"});
            secured.setSSLParameters(parameters);
            secured.startHandshake();
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            Line line = new Line(secured, server);
            lines.add(line);
            start(line::passAnswers);
            line.passRequests();
        } catch (IOException e) {
            // The server is down, or the client is refused.
        }
    }

    private void closeIdle() {
        while (!ended) {
            lines.stream().filter(Line::isIdle).forEach(Line::close);
            LockSupport.parkNanos(IDLE_NANOS / 10);
        }
    }

    @Override
    public void close() {
        ended = true;
        try {
            for (Entry entry : entries) {
                entry.socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        closeConnections();
        Processes.delete(folder);
    }

    /** One connection. It is idle if the last data came from the server, so that no request waits for an answer. */
    private final class Line {

        private final Socket client;
        private final Socket server;
        private volatile boolean asked;
        private volatile long lastNanos = System.nanoTime();

        Line(Socket client, Socket server) {
            this.client = client;
            this.server = server;
        }

        void passRequests() {
            pass(client, server, true);
        }

        void passAnswers() {
            pass(server, client, false);
        }

        private void pass(Socket from, Socket to, boolean requests) {
            byte[] buffer = new byte[BUFFER];
            try {
                InputStream in = from.getInputStream();
                OutputStream out = to.getOutputStream();
                for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                    asked = requests;
                    lastNanos = System.nanoTime();
                    out.write(buffer, 0, read);
                    out.flush();
                }
            } catch (IOException e) {
                // One end is closed, so close the other one too.
            }
            close();
        }

        boolean isIdle() {
            return !asked && System.nanoTime() - lastNanos > IDLE_NANOS;
        }

        void close() {
            lines.remove(this);
            try {
                client.close();
                server.close();
            } catch (IOException e) {
                // The connection is unusable either way.
            }
        }
    }
}

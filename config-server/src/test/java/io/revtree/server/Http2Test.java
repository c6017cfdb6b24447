package io.revtree.server;

import static io.revtree.server.RawHttp2.DATA;
import static io.revtree.server.RawHttp2.END;
import static io.revtree.server.RawHttp2.GOAWAY;
import static io.revtree.server.RawHttp2.PING;
import static io.revtree.server.RawHttp2.RST_STREAM;
import static io.revtree.server.RawHttp2.SETTINGS;
import static io.revtree.server.RawHttp2.WINDOW_UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import io.revtree.v1.TreeProtos.GetRequest;
import io.revtree.v1.TreeProtos.WatchRequest;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The choice of HTTP/2, the frames that gRPC clients send beside their calls, and floods of such frames. */
@Tag("ci")
class Http2Test {

    private static final Path FILES = Path.of("src/test/resources/io/revtree/server/tls");
    private static final byte[] CANCEL = RawHttp2.number(8);
    private static final byte[] GET =
            RawHttp2.framed(GetRequest.newBuilder().setPath("/devices/olt-01").build());
    private static final byte[] WATCH =
            RawHttp2.framed(WatchRequest.newBuilder().setPattern("/devices/*").build());

    private static ServedNetwork serve(boolean hasTls) {
        return new ServedNetwork(builder -> hasTls
                ? builder.withoutLogin("anna").tls(FILES.resolve("first.crt"), FILES.resolve("first.key"))
                : builder.withoutLogin("anna"));
    }

    private static SSLContext trust() {
        return TlsSettings.of(StoreUrl.parse("https://localhost?ca=" + FILES + "/first.crt"))
                .context();
    }

    private static RawHttp2 connect(ServedNetwork network) throws IOException {
        int port = network.server.uri().getPort();
        if (network.server.uri().getScheme().equals("http")) {
            return new RawHttp2(new Socket(network.server.uri().getHost(), port));
        }
        SSLSocket socket = (SSLSocket)
                trust().getSocketFactory().createSocket(network.server.uri().getHost(), port);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        return new RawHttp2(socket);
    }

    private static int call(RawHttp2 client, String method, byte[] message) throws IOException {
        int stream = client.begin(method);
        client.send(DATA, END, stream, message);
        return stream;
    }

    /** The frames come at once here, so that the test does not depend on how quickly the calls are answered. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClientMayPingAndResetAfterEachAnswer(boolean hasTls) throws IOException {
        try (ServedNetwork network = serve(hasTls);
                RawHttp2 client = connect(network)) {
            int calls = 300;
            int stream = 0;
            for (int i = 0; i < calls; i++) {
                stream = call(client, "Get", GET);
                client.awaitEnd(stream);
            }

            client.send(calls, PING, 0, 0, new byte[8]);
            client.send(calls, WINDOW_UPDATE, 0, stream, RawHttp2.number(1));
            client.send(calls, RST_STREAM, 0, stream, CANCEL);

            client.awaitEnd(call(client, "Get", GET));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneConnectionHasManyWatchesAndEndsThemAtOnce(boolean hasTls) throws IOException {
        try (ServedNetwork network = serve(hasTls);
                RawHttp2 client = connect(network)) {
            List<Integer> watches = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                int watch = call(client, "Watch", WATCH);
                assertThat(client.await(frame -> frame.stream() == watch).type())
                        .isEqualTo(RawHttp2.HEADERS);
                watches.add(watch);
            }
            client.awaitEnd(call(client, "Get", GET));

            for (int watch : watches) {
                client.send(RST_STREAM, 0, watch, CANCEL);
            }

            client.awaitEnd(call(client, "Get", GET));
        }
    }

    @Test
    void aConnectionMayHaveMoreCallsThanTheServerHasWatches() throws IOException {
        try (ServedNetwork network = serve(false);
                RawHttp2 client = connect(network)) {
            String content = client.await(frame -> frame.type() == SETTINGS).content();
            ByteBuffer settings = ByteBuffer.wrap(content.getBytes(StandardCharsets.ISO_8859_1));
            while (settings.getShort() != 3) { // SETTINGS_MAX_CONCURRENT_STREAMS
                settings.getInt();
            }

            assertThat(settings.getInt()).isGreaterThan(10_000);
        }
    }

    @Test
    void aClientMayCancelCallsThatHaveNoAnswerYet() throws IOException {
        try (ServedNetwork network = serve(false);
                RawHttp2 client = connect(network)) {
            int first = client.begin("Get");
            int last = first;
            for (int i = 0; i < 500; i++) {
                last = client.begin("Get");
            }
            for (int stream = first; stream <= last; stream += 2) {
                client.send(RST_STREAM, 0, stream, CANCEL);
            }

            client.awaitEnd(call(client, "Get", GET));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFloodOfPingsEndsTheConnection(boolean hasTls) throws IOException {
        try (ServedNetwork network = serve(hasTls);
                RawHttp2 client = connect(network)) {
            client.awaitEnd(call(client, "Get", GET));

            client.send(900, PING, 0, 0, new byte[8]);

            assertThat(client.await(frame -> frame.type() == GOAWAY).content()).endsWith("invalid_ping_frame_rate");
        }
    }

    @Test
    void aFloodOfResetsEndsTheConnection() throws IOException {
        try (ServedNetwork network = serve(false);
                RawHttp2 client = connect(network)) {
            int stream = call(client, "Get", GET);
            client.awaitEnd(stream);

            // More than twice the limit of a second, since a pause of the JVM can divide the flood.
            client.send(6_000, RST_STREAM, 0, stream, CANCEL);

            assertThat(client.await(frame -> frame.type() == GOAWAY).content()).contains("rst_stream_frame_rate");
        }
    }

    /** Clients report a call that is reset as cancelled, whatever its trailers have said. */
    @Test
    void aCallThatIsRefusedBeforeItsMessageHasArrivedIsNotReset(@TempDir Path folder) throws IOException {
        try (ServedNetwork network = new ServedNetwork(builder -> builder.tokens(new TokenFile(folder.resolve("t"))));
                RawHttp2 client = connect(network)) {
            for (int i = 0; i < 20; i++) {
                int stream = client.begin("Commit");
                client.awaitEnd(stream);
                client.send(3, DATA, 0, stream, new byte[1 << 14]);
                client.send(DATA, END, stream, new byte[1]);
                client.ping();
            }

            assertThat(client.frames).noneMatch(frame -> frame.type() == RST_STREAM);
        }
    }

    @Test
    void theClientOfJavaStaysWithHttp1WithoutTls() {
        try (ServedNetwork network = serve(false)) {
            assertThat(network.get("/v1/openapi.json").version()).isEqualTo(HttpClient.Version.HTTP_1_1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "User-Agent: curl/8.5.0\r\n"})
    void otherClientsMayUpgrade(String agent) throws IOException {
        try (ServedNetwork network = serve(false);
                Socket socket = new Socket(
                        network.server.uri().getHost(), network.server.uri().getPort())) {
            String request = "GET / HTTP/1.1\r\nHost: " + network.server.uri().getAuthority() + "\r\n" + agent
                    + "Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\nHTTP2-Settings: AAMAAABk\r\n\r\n";

            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));

            assertThat(socket.getInputStream().readNBytes(12))
                    .asString(StandardCharsets.US_ASCII)
                    .isEqualTo("HTTP/1.1 101");
        }
    }

    @Test
    void theHttpApiSendsLargeAnswersRefusalsAndEventsOverHttp2() throws Exception {
        HttpClient client = HttpClient.newBuilder().sslContext(trust()).build();
        try (ServedNetwork network = serve(true)) {
            var description = client.send(network.to("/v1/openapi.json").build(), BodyHandlers.ofString());
            assertThat(description.version()).isEqualTo(HttpClient.Version.HTTP_2);
            assertThat(ServedNetwork.json(description).keySet()).contains("paths");

            var head = network.to("/v1/watch?pattern=/devices/*").method("HEAD", BodyPublishers.noBody());
            assertThat(client.send(head.build(), BodyHandlers.ofString()).statusCode())
                    .isEqualTo(200);

            var upload = network.to("/v1/nothing").PUT(BodyPublishers.ofByteArray(new byte[1 << 20]));
            assertThat(client.send(upload.build(), BodyHandlers.ofString()).statusCode())
                    .isEqualTo(404);

            try (var events = client.send(
                            network.to("/v1/watch?pattern=/devices/*").build(), BodyHandlers.ofLines())
                    .body()) {
                network.root.remove("/devices/olt-02");
                assertThat(events.anyMatch(line -> line.contains("/devices/olt-02")))
                        .isTrue();
            }
        }
    }
}

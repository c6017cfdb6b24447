package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.examples.access.Device;
import java.io.IOException;
import java.net.SocketException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that send too much, too little or nothing: none of them harms others. */
@Tag("ci")
class BadClientsTest {

    private static final String JSON = "application/json";
    private static final String DEVICE = "/v1/tree/devices/olt-01";
    private static final int CLIENTS = 220;

    /**
     * Text just above the limit of a URL with its headers. The server closes the connection as soon as it has refused
     * them, so a client with much more to send may fail to write.
     */
    private static final String TOO_LONG = "x".repeat(33_000);

    private final ServedNetwork network = new ServedNetwork();
    private final List<RawConnection> connections = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (RawConnection connection : connections) {
            connection.close();
        }
        network.close();
    }

    private RawConnection connect() throws IOException {
        RawConnection connection = new RawConnection(network.server.uri());
        connections.add(connection);
        return connection;
    }

    private void assertThatOthersAreServed() {
        assertThat(network.send(network.to(DEVICE).timeout(Duration.ofSeconds(20)))
                        .statusCode())
                .isEqualTo(200);
        assertThat(network.patch(DEVICE, "{\"vlan\": 3}").statusCode()).isEqualTo(200);
    }

    @Test
    void clientsThatStopInTheMiddleOfTheirBodyHoldUpNobody() throws IOException {
        for (int i = 0; i < CLIENTS; i++) {
            connect()
                    .request("PUT " + DEVICE, "Content-Type: application/json", "Content-Length: 1000")
                    .send("{\"id\"");
        }

        assertThatOthersAreServed();
    }

    @Test
    void clientsThatDoNotReadTheirResponseHoldUpNobody() throws IOException {
        for (int i = 0; i < 6; i++) {
            network.root.add(
                    "/devices",
                    Device.newBuilder()
                            .setId("large-" + i)
                            .putLabels("text", "x".repeat(1 << 20))
                            .build());
        }
        for (int i = 0; i < CLIENTS; i++) {
            assertThat(connect().request("GET /v1/tree/devices").status()).isIn(200, 429, 503);
        }

        assertThatOthersAreServed();
    }

    @Test
    void aClientThatDiesInItsBodyChangesNothing() throws IOException {
        String answer = connect()
                .request("PUT " + DEVICE, "Content-Type: application/json", "Content-Length: 1000")
                .send("{\"id\": \"olt-01\", \"vlan\": 99}")
                .endSending()
                .readAll();

        assertThat(answer).doesNotContain(" 200 ");
        assertThat(json(network.get(DEVICE)).get("vlan").getAsInt()).isEqualTo(7);
    }

    @Test
    void aBodyThatArrivesTooSlowlyIsRefused() throws IOException {
        try (ServedNetwork strict = new ServedNetwork(
                        builder -> builder.withoutLogin("anna").bodyBytesPerSecond(Long.MAX_VALUE));
                RawConnection client = new RawConnection(strict.server.uri())) {
            client.request("PUT " + DEVICE, "Content-Type: application/json", "Content-Length: 1000")
                    .send("{");

            assertThat(client.status()).isEqualTo(408);
        }
    }

    @Test
    void aConnectionOnWhichNoWholeRequestArrivesIsClosed() throws IOException {
        try (ServedNetwork strict = new ServedNetwork(
                        builder -> builder.withoutLogin("anna").firstRequestMillis(1));
                RawConnection client = new RawConnection(strict.server.uri())) {
            try {
                client.send("GET /livez HTTP/1.1\r\nHost: loc");
                assertThat(client.readAll()).doesNotContain(" 200 "); // times out if the connection stays open
            } catch (SocketException reset) {
                // The server has closed the connection before it read the bytes.
            }
        }
    }

    @Test
    void aBodyThatIsTooLargeIsRefusedBeforeItIsSent() throws IOException {
        RawConnection client =
                connect().request("PUT " + DEVICE, "Content-Type: application/json", "Content-Length: 104857600");

        assertThat(client.status()).isEqualTo(413);
        assertThat(client.readTo("\r\n\r\n")).contains("application/problem+json", "Connection: close");
    }

    @Test
    void aClientMayEndItsBodyAfterItWasRefused() throws IOException {
        RawConnection client = connect().request("POST /v1/store/write", "Content-Length: " + (32 << 20));
        assertThat(client.readAll()).contains(" 404 ");

        client.send(new byte[32 << 20]); // fails if the server has closed its side for reading too
    }

    @Test
    void aClientThatSendsTooMuchAnywayReadsWhy() {
        HttpResponse<String> refused = network.send(
                network.to(DEVICE).header("Content-Type", JSON).PUT(BodyPublishers.ofByteArray(new byte[100 << 20])));

        assertThat(refused.statusCode()).isEqualTo(413);
        assertThat(json(refused).get("kind").getAsString()).isEqualTo("TOO_LARGE");
    }

    @Test
    void aBodyOfUnknownLengthIsReadAsFarAsItMayBeLong() throws IOException {
        RawConnection client =
                connect().request("PUT " + DEVICE, "Content-Type: application/json", "Transfer-Encoding: chunked");
        String chunk = "100000\r\n" + " ".repeat(1 << 20) + "\r\n";
        for (int i = 0; i < 17; i++) {
            client.send(chunk);
        }

        assertThat(client.status()).isEqualTo(413);
    }

    @Test
    void aNodeWithTheLongestKeyHasAUrl() {
        String key = "ü".repeat(2_000);
        HttpResponse<String> added =
                network.send("POST", "/v1/tree/devices", JSON, "{\"id\": \"" + key + "\", \"vlan\": 3}");

        assertThat(added.statusCode()).isEqualTo(201);
        String url = added.headers().firstValue("Location").orElseThrow();
        assertThat(json(network.get(url)).get("vlan").getAsInt()).isEqualTo(3);
    }

    @Test
    void aUrlThatIsTooLongIsAProblemLikeOthers() throws IOException {
        RawConnection client = connect().request("GET /v1/tree/devices/" + TOO_LONG);

        assertThat(client.status()).isEqualTo(414);
        assertThat(client.readTo("\r\n\r\n")).contains("application/problem+json");
    }

    @Test
    void headersThatAreTooLongAreAProblemLikeOthers() throws IOException {
        RawConnection client = connect().request("GET " + DEVICE, "X-Long: " + TOO_LONG);

        assertThat(client.status()).isEqualTo(431);
        assertThat(client.readTo("\r\n\r\n")).contains("application/problem+json");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[", "{\"labels\":"})
    void deepJsonIsABadRequest(String level) {
        String deep = level.repeat(200_000);

        assertThat(network.patch(DEVICE, deep).statusCode()).isEqualTo(400);
        assertThat(network.send("PUT", DEVICE, JSON, deep).statusCode()).isEqualTo(400);
        assertThat(network.send("POST", "/v1/commits", JSON, deep).statusCode()).isEqualTo(400);
    }
}

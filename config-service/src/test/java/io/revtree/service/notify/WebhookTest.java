package io.revtree.service.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A receiver cannot keep an exchange going. */
class WebhookTest {

    @Test
    void anAnswerWithoutEndIsNotRead() throws IOException {
        assertThat(send(
                                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n",
                                "1\r\nx\r\n",
                                Duration.ofMinutes(1),
                                false)
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aRefusedLoginIsAStatus() throws IOException {
        assertThat(send("HTTP/1.1 401 No\r\n\r\n", "x", Duration.ofMinutes(1), false)
                        .status())
                .isEqualTo(401);
    }

    @Test
    void headersThatTrickleTimeOutAndTheErrorHasNoPath() {
        assertThatThrownBy(() -> send("HTTP/1.1 200 OK\r\nSlow: ", "x", Duration.ofMillis(300), false))
                .hasMessageContaining("has not answered")
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            429 | 60                             | false | 60
            429 | 1.5                            | false | 2
            503 | Sun, 06 Nov 1994 08:02:00 GMT  | false | 120
            503 | Sunday, 06-Nov-94 08:02:00 GMT | false | 120
            503 | Sun Nov  6 08:02:00 1994       | false | 120
            503 | Sun, 06 Nov 1994 07:00:00 GMT  | false | 0
            429 | 99999999999999999999999        | false | 900
            429 | -5                             | false | 0
            429 | soon                           | false | 0
            200 | 60                             | false | 0
            200 | 60                             | true  | 1
            429 | 60                             | true  | 60
            """)
    void aPauseIsBounded(int status, String retryAfter, boolean isSlack, int seconds) throws IOException {
        String head = "HTTP/1.1 " + status + " X\r\nDate: Sun, 06 Nov 1994 08:00:00 GMT\r\nRetry-After: " + retryAfter
                + "\r\n\r\n";
        assertThat(send(head, "x", Duration.ofMinutes(1), isSlack).pause()).hasSeconds(seconds);
    }

    /** Sends an event to a receiver that repeats a text until the sender hangs up. */
    private static EventReceiver.Answer send(String beginning, String repeated, Duration timeout, boolean isSlack)
            throws IOException {
        CompletableFuture<Void> hungUp = new CompletableFuture<>();
        ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        new Thread(() -> {
                    try (Socket socket = server.accept()) {
                        for (String text = beginning; ; text = repeated) {
                            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
                            LockSupport.parkNanos(1_000_000);
                        }
                    } catch (IOException e) {
                        hungUp.complete(null);
                    }
                })
                .start();
        try (server) {
            URI url = URI.create("http://localhost:" + server.getLocalPort() + "/hunter2");
            return new Webhook(url, List.of(), isSlack, url, timeout)
                    .send("id", Notification.gap(EventKind.HALT, Instant.EPOCH, ""));
        } finally {
            hungUp.join();
        }
    }
}

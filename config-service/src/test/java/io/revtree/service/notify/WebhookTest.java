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

/** A receiver cannot keep an exchange going. */
class WebhookTest {

    @Test
    void anAnswerWithoutEndIsNotRead() throws IOException {
        assertThat(send("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n", "1\r\nx\r\n", Duration.ofMinutes(1)))
                .isEqualTo(200);
    }

    @Test
    void aRefusedLoginIsAStatus() throws IOException {
        assertThat(send("HTTP/1.1 401 No\r\n\r\n", "x", Duration.ofMinutes(1))).isEqualTo(401);
    }

    @Test
    void headersThatTrickleTimeOutAndTheErrorHasNoPath() {
        assertThatThrownBy(() -> send("HTTP/1.1 200 OK\r\nSlow: ", "x", Duration.ofMillis(300)))
                .hasMessageContaining("has not answered")
                .hasMessageNotContaining("hunter2");
    }

    /** Sends an event to a receiver that repeats a text until the sender hangs up. */
    private static int send(String beginning, String repeated, Duration timeout) throws IOException {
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
            return new Webhook(url, List.of(), false, url, timeout)
                    .send("id", Notification.gap(EventKind.HALT, Instant.EPOCH, ""));
        } finally {
            hungUp.join();
        }
    }
}

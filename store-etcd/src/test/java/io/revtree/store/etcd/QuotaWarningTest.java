package io.revtree.store.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.revtree.store.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QuotaWarningTest {

    private static Optional<String> warningFor(String metrics) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        HttpServer server = HttpServer.create(new InetSocketAddress(loopback, 0), 0);
        server.createContext("/metrics", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(metrics.getBytes(UTF_8));
            }
        });
        server.start();
        try {
            return new QuotaWarning(
                            List.of(new HostPort(
                                    loopback.getHostAddress(),
                                    server.getAddress().getPort())),
                            null)
                    .find();
        } finally {
            server.stop(0);
        }
    }

    private static String metrics(String size, String quota) {
        return """
                # TYPE etcd_mvcc_db_total_size_in_bytes gauge
                etcd_mvcc_db_total_size_in_bytes %s
                etcd_server_quota_backend_bytes %s
                """.formatted(size, quota);
    }

    @Test
    void aDatabaseNearItsQuotaIsReported() throws IOException {
        assertThat(warningFor(metrics("6.5536e+06", "8e+06")).orElseThrow())
                .contains("82 % of its quota of 8000000 bytes");
    }

    @Test
    void oneWithRoomOrWithoutAKnownQuotaIsNot() throws IOException {
        assertThat(warningFor(metrics("6.3e+06", "8e+06"))).isEmpty();
        assertThat(warningFor(metrics("20480", "-1"))).isEmpty();
        assertThat(warningFor("<html>a proxy</html>")).isEmpty();
    }
}

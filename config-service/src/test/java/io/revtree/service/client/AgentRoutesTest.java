package io.revtree.service.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.service.request.CallRequest;
import io.revtree.store.StoreUrl;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The connections of an agent that falls back, over TLS. */
@Tag("ci")
class AgentRoutesTest {

    private static final String PASSWORD = "password";

    @TempDir
    private Path folder;

    @Test
    void waitsShareAConnectionAndEachReportHasANewOne() throws Exception {
        List<Integer> ports = new CopyOnWriteArrayList<>();
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(selfSigned()));
        server.createContext("/", http -> {
            try (http) {
                ports.add(http.getRemoteAddress().getPort());
                http.getRequestBody().transferTo(OutputStream.nullOutputStream());
                http.getResponseHeaders()
                        .add("Connection", http.getRequestHeaders().getFirst("Connection"));
                http.getResponseHeaders().add("Keep-Alive", "timeout=600");
                http.sendResponseHeaders(204, -1);
            }
        });
        server.start();
        try {
            AgentRoutes routes = new AgentRoutes(
                    "https://localhost:" + server.getAddress().getPort() + "?connectTimeout=1m&ca="
                            + StoreUrl.encode(folder.resolve("ca").toString()),
                    () -> "token",
                    new CallRequest("web", "/hosts/a", Duration.ofMinutes(2), false, false));
            for (int i = 0; i < 2; i++) {
                assertThat(routes.call(false, AgentStatement.NONE).join().fault())
                        .isEmpty();
                assertThat(routes.report(new JsonObject(), Duration.ofMinutes(1))
                                .fault())
                        .isEmpty();
            }
        } finally {
            server.stop(0);
        }

        assertThat(ports.get(2)).isEqualTo(ports.get(0));
        assertThat(Set.copyOf(ports)).hasSize(3);
    }

    private SSLContext selfSigned() throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        command.addAll(
                List.of(("-genkeypair -keyalg EC -dname CN=localhost -ext san=dns:localhost -keystore keys -storepass "
                                + PASSWORD)
                        .split(" ", -1)));
        assertThat(new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
        KeyStore keys = KeyStore.getInstance(folder.resolve("keys").toFile(), PASSWORD.toCharArray());
        Files.writeString(
                folder.resolve("ca"),
                "-----BEGIN CERTIFICATE-----\n"
                        + Base64.getMimeEncoder()
                                .encodeToString(keys.getCertificate("mykey").getEncoded())
                        + "\n-----END CERTIFICATE-----\n");
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }
}

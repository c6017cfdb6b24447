package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A Keycloak process on this machine, with the realm of {@code corp-realm.json} in memory. */
final class Keycloak implements AutoCloseable {

    private static final Duration START_MAX = Duration.ofMinutes(10);

    private final HttpClient http = HttpClient.newHttpClient();
    private final String adminPassword = UUID.randomUUID().toString();
    private final String url;
    private final Process process;

    /**
     * Starts Keycloak, and waits until it has the realm.
     *
     * @param home the folder of its distribution
     * @param server the URL of the server to which it returns browsers
     */
    Keycloak(Path home, String server) throws IOException, InterruptedException {
        Path imports = Files.createDirectories(home.resolve("data/import"));
        try (InputStream realm = Objects.requireNonNull(Keycloak.class.getResourceAsStream("corp-realm.json"))) {
            Files.copy(realm, imports.resolve("corp-realm.json"), StandardCopyOption.REPLACE_EXISTING);
        }
        int port = freePort();
        url = "http://127.0.0.1:" + port;
        Path log = home.resolve("keycloak.log");
        ProcessBuilder builder = new ProcessBuilder(
                        "sh",
                        home.resolve("bin/kc.sh").toString(),
                        "start-dev",
                        "--db=dev-mem",
                        "--cache=local",
                        "--http-host=127.0.0.1",
                        "--http-port=" + port,
                        "--import-realm")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("KC_"));
        builder.environment()
                .putAll(Map.of(
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "JAVA_OPTS_APPEND",
                        "-XX:TieredStopAtLevel=1",
                        "KC_BOOTSTRAP_ADMIN_USERNAME",
                        "admin",
                        "KC_BOOTSTRAP_ADMIN_PASSWORD",
                        adminPassword,
                        "REVTREE_URL",
                        server));
        process = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));

        long began = System.nanoTime();
        while (!hasRealm()) {
            assertThat(process.waitFor(250, TimeUnit.MILLISECONDS))
                    .as("Keycloak has ended; see %s", log)
                    .isFalse();
            assertThat(Duration.ofNanos(System.nanoTime() - began))
                    .as("the start; see %s", log)
                    .isLessThan(START_MAX);
        }
    }

    static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private boolean hasRealm() throws InterruptedException {
        try {
            return send(HttpRequest.newBuilder(URI.create(issuer()))).statusCode() == 200;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the URL of the realm. */
    String issuer() {
        return url + "/realms/corp";
    }

    /** Lets the realm sign with a new key. The earlier one stays published. */
    void rotateKey() throws IOException, InterruptedException {
        administer("/components", """
                {"name": "second", "providerId": "rsa-generated", "providerType": "org.keycloak.keys.KeyProvider",
                 "config": {"priority": ["200"]}}""");
    }

    private void administer(String path, String json) throws IOException, InterruptedException {
        String login = post(
                HttpRequest.newBuilder(URI.create(url + "/realms/master/protocol/openid-connect/token"))
                        .header("Content-Type", "application/x-www-form-urlencoded"),
                "grant_type=password&client_id=admin-cli&username=admin&password=" + adminPassword);
        String token = JsonParser.parseString(login)
                .getAsJsonObject()
                .get("access_token")
                .getAsString();
        String _ = post(
                HttpRequest.newBuilder(URI.create(url + "/admin/realms/corp" + path))
                        .header("Content-Type", "application/json")
                        .header("Authorization", "Bearer " + token),
                json);
    }

    private String post(HttpRequest.Builder request, String body) throws IOException, InterruptedException {
        HttpResponse<String> answer = send(request.POST(HttpRequest.BodyPublishers.ofString(body)));
        assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 299);
        return answer.body();
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(
                request.version(HttpClient.Version.HTTP_1_1)
                        .timeout(Duration.ofMinutes(2))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** Kills the process, and the JVM that its script runs while it builds. */
    @Override
    public void close() {
        Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                .toList()
                .forEach(ProcessHandle::destroyForcibly);
        Process _ = process.onExit().join();
    }
}

package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.sun.net.httpserver.HttpServer;
import io.revtree.ConfigRoot;
import io.revtree.it.stand.Eventually;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TokenFile;
import io.revtree.server.login.TokenList;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes the files of a release that hold its server. */
final class ServerRecorder {

    private static final Path SCRIPTS = Path.of(System.getProperty("basedir", "."), "src/test/resources/release");

    private ServerRecorder() {}

    /** Writes the files that the server and its clients need to start. */
    static void recordCallers(Release release, Path folder) throws IOException, JOSEException {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        TokenList expiring = new TokenList(folder.resolve("tokens"), Release.CLOCK);
        Duration century = Duration.ofDays(36_500);
        ECKey issuer = new ECKeyGenerator(Curve.P_256).keyID("corp").generate();
        release.writeLines(
                "callers.txt",
                List.of(
                        "ann " + tokens.add("ann", Role.WRITE),
                        "rob " + tokens.add("rob", Role.READ),
                        "ida " + tokens.add("Ida Müller", Role.ADMIN),
                        "tom " + tokens.add("tom", Role.WRITE),
                        "zoe " + tokens.add("zoe", Role.WRITE),
                        "nina " + tokens.add("nina", Role.WRITE),
                        "checker " + tokens.add("checker", Role.WRITE),
                        "d3 " + tokens.add("host-d3", Role.READ),
                        "replaced " + tokens.add("ci", Role.WRITE),
                        "expiring " + expiring.add("ci", Role.READ, century, century),
                        "expired "
                                + new TokenList(folder.resolve("tokens"), () -> Instant.parse("2020-01-01T00:00:00Z"))
                                        .add("former", Role.READ, Duration.ofDays(1), Duration.ZERO),
                        "gil " + issue(issuer, "gil", "teams", List.of("reviewers")),
                        "uma " + issue(issuer, "uma", "teams", List.of("guests")),
                        "job " + issue(issuer, "job", "repository_id", "123")));
        release.write("tokens", Files.readAllBytes(folder.resolve("tokens")));
        release.writeLines("issuer-keys.json", List.of(new JWKSet(issuer.toPublicJWK()).toString()));
        release.write("access.yaml", Files.readAllBytes(SCRIPTS.resolve("access.yaml")));
        release.write("services.binpb", GrpcServices.ofThisBuild());
    }

    /** Returns a token of the issuer in the access file. The server checks its expiry by the real clock. */
    private static String issue(ECKey key, String user, String claim, Object value) throws JOSEException {
        long expiry = Instant.parse("2200-01-01T00:00:00Z").getEpochSecond();
        JWSObject token = new JWSObject(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(),
                new Payload(Map.of(
                        "iss", "https://login.invalid", "aud", "revtree", "sub", user, "exp", expiry, claim, value)));
        token.sign(new ECDSASigner(key));
        return token.serialize();
    }

    /** Adds receivers of notifications to the tree that will be saved, and delivers one halt to them. */
    @SuppressWarnings("try") // the server only has to run
    static void deliverHalt(Release release, ConfigRoot root, KvStore store, Runnable halt, Path folder)
            throws IOException {
        release.write("notify.yaml", Files.readAllBytes(SCRIPTS.resolve("notify.yaml")));
        HttpServer inbox = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        inbox.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(204, -1);
            }
        });
        for (String receiver : List.of("program", "chat")) {
            Files.writeString(
                    folder.resolve(receiver + ".url"),
                    "http://localhost:" + inbox.getAddress().getPort());
        }
        inbox.start();
        try (RevtreeServer server = RevtreeServer.builder(root)
                .port(0)
                .notifications(release.privateCopy("notify.yaml", folder))
                .start()) {
            String position = "leases/notify/program/halt";
            byte[] before = store.readRef(position);
            halt.run();
            Eventually.holds("the halt is delivered", () -> !Arrays.equals(before, store.readRef(position)));
        } finally {
            inbox.stop(0);
        }
    }

    /** Adds proposals, calls of agents and a session to the tree that will be saved. The library has no API for them. */
    static void addServerRecords(Release release, KvStore store, Clock clock, Path folder)
            throws IOException, InterruptedException {
        try (ServedRelease server = new ServedRelease(release, store, clock, true, folder);
                Client client = server.client("http")) {
            for (String line : script("saved-tree")) {
                JsonObject exchange = server.exchange(client, line);
                assertThat(exchange.getAsJsonObject("answer").get("status").getAsInt())
                        .as("%s", exchange)
                        .isBetween(200, 204);
            }
        }
    }

    /** Writes the conversations. The tree of the release must be saved already. */
    static void recordConversations(Release release, Path folder) throws IOException, InterruptedException {
        try (KvStore store = new RocksDbBackup().open(release);
                ServedRelease server = ServedRelease.of(release, "store", store, folder);
                Client client = server.client("http")) {
            assertAsksFor("http", operations(server, client));
            assertAsksFor("grpc", methods());
            record(release, "store", StoreRequests.ofThisBuild(server), folder);
        }
        for (String name : List.of("http", "grpc", "http-access", "grpc-access")) {
            record(release, name, script(name), folder);
        }
    }

    private static void record(Release release, String name, List<String> script, Path folder)
            throws IOException, InterruptedException {
        try (KvStore store = new RocksDbBackup().open(release);
                ServedRelease server = ServedRelease.of(release, name, store, folder);
                Client client = server.client(name)) {
            List<String> exchanges = new ArrayList<>();
            for (String line : script) {
                exchanges.add(server.exchange(client, line).toString());
            }
            release.writeLines(name + ".txt", exchanges);
            release.writeLines(name + "-metrics.txt", List.copyOf(server.metrics()));
        }
    }

    private static List<String> script(String name) throws IOException {
        return Files.readAllLines(SCRIPTS.resolve(name + ".txt")).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    private static void assertAsksFor(String name, List<String> patterns) throws IOException {
        List<String> script = script(name);
        assertThat(patterns)
                .as("what %s.txt must ask for", name)
                .allMatch(pattern -> script.stream().anyMatch(line -> line.matches(pattern + "([/? ].*)?")));
    }

    /** Returns a pattern for each operation in the description of the API. */
    private static List<String> operations(ServedRelease server, Client client)
            throws IOException, InterruptedException {
        JsonObject paths = client.send(ScriptLine.parse("GET /v1/openapi.json", server))
                .getAsJsonObject("body")
                .getAsJsonObject("paths");
        return paths.keySet().stream()
                .flatMap(path -> paths.getAsJsonObject(path).keySet().stream()
                        .map(method -> method.toUpperCase(Locale.ROOT) + " " + path.replaceAll("\\{.*}", ".+")))
                .toList();
    }

    /** Returns the methods of the tree. */
    private static List<String> methods() {
        return GrpcServices.methods(GrpcServices.read(GrpcServices.ofThisBuild())).keySet().stream()
                .filter(method -> method.startsWith("revtree."))
                .toList();
    }
}

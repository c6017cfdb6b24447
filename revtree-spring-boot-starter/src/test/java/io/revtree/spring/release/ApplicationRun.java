package io.revtree.spring.release;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.Keyring;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;

/** Runs the application of a release on the starter of this build, and lists what it answers. */
final class ApplicationRun implements AutoCloseable {

    /** The settings of a new application. */
    static final List<String> ARGUMENTS = List.of(
            "--revtree.url=memory:",
            "--revtree.root-type=io.revtree.spring.release.schema.Office",
            "--revtree.author=inventory",
            "--revtree.follow=false",
            "--revtree.retention.commits=100",
            "--revtree.retention.age=30d",
            "--revtree.retention.grace=2h",
            "--revtree.retention.interval=3h",
            "--revtree.format-version=2",
            "--revtree.keep-deadlines=true",
            "--revtree.key-file=<key file>",
            "--revtree.public-key=<public key>",
            "--revtree.reconcilers.push.branch=main",
            "--revtree.reconcilers.push.instance=first",
            "--revtree.reconcilers.push.concurrency=2",
            "--revtree.reconcilers.push.timeout=90",
            "--revtree.reconcilers.push.backoff.first=2s",
            "--revtree.reconcilers.push.backoff.max=1m",
            "--revtree.reconcilers.push.calls-per-second=500",
            "--revtree.reconcilers.push.pause-after-failures=7",
            "--revtree.reconcilers.push.allow-mass-removal=true",
            "--revtree.reconcilers.push.collect-garbage=false",
            "--revtree.reconcilers.push.drift.interval=100ms",
            "--revtree.reconcilers.push.drift.repair=false",
            "--revtree.reconcilers.staged.instance=first",
            "--revtree.reconcilers.staged.waves=1,100%",
            "--revtree.reconcilers.staged.wave-by=id",
            "--revtree.reconcilers.staged.soak=0s",
            "--revtree.reconcilers.staged.check=healthy",
            "--revtree.reconcilers.staged.tolerate=1",
            "--revtree.reconcilers.staged.wave-timeout=1h",
            "--revtree.reconcilers.staged.window=08:00-20:00 UTC",
            "--revtree.reconcilers.staged.excuse-absent=true",
            "--revtree.reconcilers.staged.identity=vendor",
            "--revtree.reconcilers.idle.enabled=false",
            "--revtree.reconcilers.idle.sealed=true",
            "--revtree.client.url=<no server>",
            "--revtree.client.token-file=<folder>/token",
            "--revtree.client.ca-file=",
            "--revtree.client.cache=<folder>/cache",
            "--revtree.client.timeout=30");

    /** The requests to a new application: method, path, and JSON. A PUT sends the last ETag. */
    static final List<String> REQUESTS = List.of(
            "GET /settings",
            "POST /adapters {\"id\":\"olt\",\"config\":{\"log_level\":\"DEBUG\"}}",
            "POST /adapters {\"id\":\"olt\"}",
            "GET /waves/next-check",
            "GET /adapters/olt",
            "GET /adapters/none",
            "PUT /adapters/olt {\"id\":\"olt\",\"vendor\":\"Acme\"}",
            "PUT /adapters/olt {\"id\":\"olt\",\"vendor\":\"stale\"}",
            "GET /waves/next-check",
            "GET /adapters/olt/history",
            "GET /next-change",
            "GET /next-event",
            "GET /tags",
            "GET /actuator/metrics/revtree.conflicts",
            "GET /accounts/settings",
            "POST /accounts {\"name\":\"ann\",\"adapter\":\"olt\",\"password\":\"hunter2\",\"port\":22}",
            "GET /accounts/next-call",
            "GET /accounts/next-drift-check",
            "GET /accounts/ann",
            "GET /accounts/ann/revealed",
            "POST /accounts {\"name\":\"root\",\"adapter\":\"none\",\"port\":70000}",
            "POST /accounts/unexpected {\"name\":\"eve\"}",
            "DELETE /accounts/ann",
            "POST /trials {\"name\":\"bob\"}",
            "GET /accounts/next-call",
            "GET /trials",
            "POST /trials/main/rollback",
            "GET /accounts/next-call",
            "POST /trials/main~1/confirm",
            "POST /trials/main/confirm",
            "POST /trials {\"name\":\"cem\"}",
            "POST /trials/main/confirm",
            "GET /actuator/health/revtree",
            "GET /accounts/metrics",
            "GET /waves/options",
            "POST /migrations",
            "GET /client/watches",
            "GET /actuator/health/revtreeClient");

    /** Members whose values are not promised: sentences for people, random ids, and figures that depend on threads. */
    private static final Set<String> FREE =
            Set.of("detail", "title", "description", "transactionId", "commitsBehind", "reason", "left");

    private final HttpClient client = HttpClient.newHttpClient();

    /** The address of Boot's own clients for Cassandra and Redis, which must not reach a server at their default ports. */
    private final ServerSocket noServer = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    private final ApplicationJar classes;
    private final ConfigurableApplicationContext context;
    private String etag = "none";

    ApplicationRun(Path jar, List<String> arguments, Path temporary) throws IOException, ClassNotFoundException {
        classes = new ApplicationJar(jar);
        List<String> all = new ArrayList<>(arguments);
        Keyring keys = Keyring.generate(temporary.resolve("key"));
        all.replaceAll(each -> each.replace("<key file>", keys.file().toString())
                .replace("<public key>", keys.publicKey())
                .replace("<folder>", temporary.toString())
                .replace("<no server>", "http://127.0.0.1:" + noServer.getLocalPort()));
        all.addAll(List.of(
                "--spring.cassandra.contact-points=127.0.0.1:" + noServer.getLocalPort(),
                "--spring.data.redis.url=redis://127.0.0.1:" + noServer.getLocalPort(),
                "--server.port=0",
                "--server.address=127.0.0.1",
                "--management.endpoints.web.exposure.include=health,metrics",
                "--management.endpoint.health.show-details=always",
                "--management.health.cassandra.enabled=false",
                "--spring.main.banner-mode=off"));
        Class<?> application = classes.loadClass("io.revtree.spring.release.application.SampleApplication");
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(classes); // as for an application that is started by its jar
        try {
            context = new SpringApplication(new DefaultResourceLoader(classes), application)
                    .run(all.toArray(String[]::new));
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    /** Sends a request, and returns a line for the status and for each value in the answer. Members may be added. */
    List<String> send(String line) throws IOException, InterruptedException {
        String[] parts = line.split(" ", 3);
        String port = context.getEnvironment().getProperty("local.server.port");
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + parts[1]))
                .method(parts[0], HttpRequest.BodyPublishers.ofString(parts.length > 2 ? parts[2] : ""))
                .header("Content-Type", "application/json");
        if (parts[0].equals("PUT")) {
            request.header("If-Match", etag);
        }
        HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        etag = response.headers().firstValue("ETag").orElse(etag);
        List<String> lines = new ArrayList<>(List.of("status = " + response.statusCode()));
        String body =
                response.body().replaceAll("revtree:sealed:[^\"]+", "<sealed>").replaceAll("[0-9a-f]{64}", "<id>");
        flatten("$", JsonParser.parseString(body), lines);
        // Spring itself adds these members to a problem, and not in every version.
        lines.removeIf(value -> value.startsWith("$.type =") || value.startsWith("$.instance ="));
        return lines;
    }

    private static void flatten(String place, JsonElement json, List<String> lines) {
        if (FREE.contains(place.substring(place.lastIndexOf('.') + 1))
                || place.matches(".*violations\\[\\d+]\\.message")) {
            lines.add(place);
        } else if (json instanceof JsonObject object) {
            object.asMap().forEach((name, value) -> flatten(place + "." + name, value, lines));
        } else if (json instanceof JsonArray array) {
            lines.add(place + " has " + array.size());
            for (int i = 0; i < array.size(); i++) {
                flatten(place + "[" + i + "]", array.get(i), lines);
            }
        } else {
            lines.add(place + " = " + json);
        }
    }

    @Override
    public void close() throws IOException {
        context.close();
        classes.close();
        noServer.close();
    }
}

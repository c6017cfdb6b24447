package io.revtree.spring.release;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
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
            "--revtree.root-type=io.revtree.examples.access.Network",
            "--revtree.author=inventory",
            "--revtree.follow=false",
            "--revtree.retention.commits=100",
            "--revtree.retention.age=30d",
            "--revtree.retention.grace=2h",
            "--revtree.retention.interval=3h");

    /** The requests to a new application: method, path, and JSON. A PUT sends the last ETag. */
    static final List<String> REQUESTS = List.of(
            "GET /settings",
            "POST /adapters {\"id\":\"olt\",\"config\":{\"log_level\":\"DEBUG\"}}",
            "POST /adapters {\"id\":\"olt\"}",
            "GET /adapters/olt",
            "GET /adapters/none",
            "PUT /adapters/olt {\"id\":\"olt\",\"vendor\":\"Acme\"}",
            "PUT /adapters/olt {\"id\":\"olt\",\"vendor\":\"stale\"}",
            "GET /adapters/olt/history",
            "GET /next-change",
            "GET /next-event",
            "GET /tags",
            "GET /actuator/health/revtree",
            "GET /actuator/metrics/revtree.conflicts");

    /** Members whose values are not promised: sentences for people, random ids, and figures that depend on threads. */
    private static final Set<String> FREE = Set.of("detail", "title", "description", "transactionId", "commitsBehind");

    private final HttpClient client = HttpClient.newHttpClient();
    private final ApplicationJar classes;
    private final ConfigurableApplicationContext context;
    private String etag = "none";

    ApplicationRun(Path jar, List<String> arguments) throws IOException, ClassNotFoundException {
        classes = new ApplicationJar(jar);
        List<String> all = new ArrayList<>(arguments);
        all.addAll(List.of(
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
        flatten("$", JsonParser.parseString(response.body().replaceAll("[0-9a-f]{64}", "<id>")), lines);
        // Spring itself adds these members to a problem, and not in every version.
        lines.removeIf(value -> value.startsWith("$.type =") || value.startsWith("$.instance ="));
        return lines;
    }

    private static void flatten(String place, JsonElement json, List<String> lines) {
        if (FREE.contains(place.substring(place.lastIndexOf('.') + 1))) {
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
    }
}

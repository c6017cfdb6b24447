package io.revtree.benchmarks.comparison;

import com.google.gson.JsonArray;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A process of Central Dogma without replication, mirroring, login or access log. Each record is a JSON file. The files lie in 100 folders,
 * because Git rewrites a whole folder for each commit.
 */
final class ComparedDogma extends ComparedServer {

    private static final String REPOSITORY = "/api/v1/projects/benchmarks/repos/fleet";
    private static final int FILES_IN_FOLDER = 100;
    private static final int FILES_IN_IMPORT = 500;
    private static final Duration START_MAX = Duration.ofMinutes(2);

    private static final String SETTINGS = """
        {
          "dataDir": "data",
          "ports": [{"localAddress": {"host": "HOST", "port": PORT}, "protocols": ["http"]}],
          "replication": {"method": "NONE"},
          "mirroringEnabled": false,
          "webAppEnabled": false,
          "requestTimeoutMillis": 60000
        }
        """;

    private ComparedDogma(int port) {
        super(port, Map.of("Authorization", "Bearer anonymous"));
    }

    static ComparedDogma start(String classPath, Testbed testbed) throws IOException, InterruptedException {
        int port = freePort();
        Files.writeString(
                testbed.file("dogma.json"), SETTINGS.replace("HOST", HOST).replace("PORT", Integer.toString(port)));
        Files.writeString(testbed.file("hosts"), HOST + " localhost\n"); // so that it asks no name server
        Process process = testbed.start(
                List.of(
                        Testbed.JAVA,
                        HEAP,
                        "-XX:+UseG1GC",
                        "-Duser.home=" + testbed.file(""),
                        "-Djdk.net.hosts.file=hosts",
                        "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                        "-cp",
                        classPath,
                        "com.linecorp.centraldogma.server.Main",
                        "-config",
                        "dogma.json"),
                Map.of());
        long began = System.nanoTime();
        while (!Files.exists(testbed.file("dogma.pid"))) { // which it writes once it listens
            if (process.waitFor(100, TimeUnit.MILLISECONDS) || System.nanoTime() - began > START_MAX.toNanos()) {
                throw testbed.failure("the start of Central Dogma");
            }
        }
        ComparedDogma dogma = new ComparedDogma(port);
        dogma.fill();
        return dogma;
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            return socket.getLocalPort();
        }
    }

    private void fill() throws IOException, InterruptedException {
        call(new Request("POST", "/api/v1/projects", "{\"name\":\"benchmarks\"}"));
        call(new Request("POST", "/api/v1/projects/benchmarks/repos", "{\"name\":\"fleet\"}"));
        for (int first = 0; first < JsonUnits.COUNT; first += FILES_IN_IMPORT) {
            call(push(IntStream.range(first, first + FILES_IN_IMPORT), 0));
        }
    }

    @Override
    Request read(int unit) {
        return Request.get(REPOSITORY + "/contents" + file(unit));
    }

    @Override
    Request write(int unit, long version) {
        return push(IntStream.of(unit), version);
    }

    @Override
    long head() throws IOException, InterruptedException {
        return call(Request.get(REPOSITORY + "/revision/head"))
                .getAsJsonObject()
                .get("revision")
                .getAsLong();
    }

    @Override
    JsonArray history(int unit) throws IOException, InterruptedException {
        // The depth of its search grows with maxCommits, so this is the maximum.
        return call(Request.get(REPOSITORY + "/commits?maxCommits=1000&path=" + file(unit)))
                .getAsJsonArray();
    }

    private static Request push(IntStream units, long version) {
        String changes = units.mapToObj(unit -> "{\"type\":\"UPSERT_JSON\",\"path\":\"" + file(unit) + "\",\"content\":"
                        + JsonUnits.unit(unit, version) + "}")
                .collect(Collectors.joining(","));
        return new Request(
                "POST",
                REPOSITORY + "/contents",
                "{\"commitMessage\":{\"summary\":\"update\"},\"changes\":[" + changes + "]}");
    }

    private static String file(int unit) {
        return "/f" + unit / FILES_IN_FOLDER + "/" + JsonUnits.id(unit) + ".json";
    }
}

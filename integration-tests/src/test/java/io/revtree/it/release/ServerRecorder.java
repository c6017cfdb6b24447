package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.revtree.server.Role;
import io.revtree.server.TokenFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Writes the files of a release that hold its server. The tree of the release must be saved already. */
final class ServerRecorder {

    private static final Path SCRIPTS = Path.of(System.getProperty("basedir", "."), "src/test/resources/release");

    private ServerRecorder() {}

    static void record(Release release, Path folder) throws IOException, InterruptedException {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        release.writeLines(
                "callers.txt",
                List.of(
                        "ann " + tokens.add("ann", Role.WRITE),
                        "rob " + tokens.add("rob", Role.READ),
                        "ida " + tokens.add("Ida Müller", Role.ADMIN)));
        release.write("tokens", Files.readAllBytes(folder.resolve("tokens")));
        release.write("services.binpb", GrpcServices.ofThisBuild());

        for (String protocol : List.of("http", "grpc")) {
            List<String> script = Files.readAllLines(SCRIPTS.resolve(protocol + ".txt")).stream()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
            try (ServedRelease server = new ServedRelease(release, folder);
                    Client client = server.client(protocol)) {
                assertThat(protocol.equals("http") ? operations(server, client) : methods())
                        .as("what %s.txt must ask for", protocol)
                        .allMatch(pattern -> script.stream().anyMatch(line -> line.matches(pattern + "([/? ].*)?")));
                List<String> exchanges = new ArrayList<>();
                for (String line : script) {
                    exchanges.add(server.exchange(client, line).toString());
                }
                release.writeLines(protocol + ".txt", exchanges);
                release.writeLines(protocol + "-metrics.txt", List.copyOf(server.metrics()));
            }
        }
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

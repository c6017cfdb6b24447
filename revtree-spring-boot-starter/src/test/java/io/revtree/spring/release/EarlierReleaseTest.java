package io.revtree.spring.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.spring.RevtreeProperties;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that applications for earlier releases still work. */
class EarlierReleaseTest {

    static final Path RELEASES = Path.of("../integration-tests/releases");

    /** Release 0.1 has no starter. */
    static List<Path> releases() throws IOException {
        try (Stream<Path> folders = Files.list(RELEASES)) {
            return folders.filter(Files::isDirectory).sorted().skip(1).toList();
        }
    }

    /** Returns a line for each property of both starters of this build, with its type and its default. */
    static List<String> properties() throws IOException {
        List<String> lines = new ArrayList<>();
        for (URL file : Collections.list(
                RevtreeProperties.class.getClassLoader().getResources("META-INF/spring-configuration-metadata.json"))) {
            try (Reader metadata = new InputStreamReader(file.openStream(), StandardCharsets.UTF_8)) {
                JsonParser.parseReader(metadata).getAsJsonObject().getAsJsonArray("properties").asList().stream()
                        .map(JsonElement::getAsJsonObject)
                        .filter(property -> property.get("name").getAsString().startsWith("revtree."))
                        .forEach(property -> lines.add(property.get("name").getAsString() + ": "
                                + property.get("type").getAsString() + " = " + property.get("defaultValue")));
            }
        }
        return lines;
    }

    @ParameterizedTest
    @MethodSource("releases")
    void everyPropertyHasItsTypeAndDefault(Path release) throws IOException {
        assertThat(properties()).containsAll(Files.readAllLines(release.resolve("properties.txt")));
    }

    @ParameterizedTest
    @MethodSource("releases")
    @Tag("ci")
    void aCompiledApplicationGivesTheSameAnswers(Path release, @TempDir Path temporary) throws Exception {
        JsonObject recorded = JsonParser.parseString(Files.readString(release.resolve("application.json")))
                .getAsJsonObject();
        try (ApplicationRun run =
                new ApplicationRun(release.resolve("application.jar"), texts(recorded.get("arguments")), temporary)) {
            for (JsonElement exchange : recorded.getAsJsonArray("exchanges")) {
                String request = exchange.getAsJsonObject().get("request").getAsString();
                assertThat(run.send(request))
                        .as(request)
                        .containsAll(texts(exchange.getAsJsonObject().get("answer")));
            }
        }
    }

    private static List<String> texts(JsonElement array) {
        return array.getAsJsonArray().asList().stream()
                .map(JsonElement::getAsString)
                .toList();
    }
}

package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@code log} and {@code blame} print the JSON of the HTTP API, on a store and through a server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HistoryJsonTest {

    private ServedTree served;

    @BeforeAll
    void serve(@TempDir Path folder) throws IOException {
        served = new ServedTree(folder, "main");
        served.client()
                .run("set", "/devices/olt-1", "labels.rack=7", "-m", "a \"rack\"\n\nin 東京")
                .commit();
    }

    @AfterAll
    void stop() {
        served.close();
    }

    private JsonObject answer(String route) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(served.url() + route))
                .header("Authorization", "Bearer " + served.writer())
                .build();
        return JsonParser.parseString(HttpClient.newHttpClient()
                        .send(request, HttpResponse.BodyHandlers.ofString())
                        .body())
                .getAsJsonObject();
    }

    private void assertPrints(String command, List<JsonElement> expected) {
        for (CommandLineRun revtree :
                List.of(served.direct(), served.client(), served.client().onTerminal())) {
            assertThat(revtree.run((command + " --format json").split(" ")).lines())
                    .map(JsonParser::parseString)
                    .isNotEmpty()
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({"log, /v1/log", "log /devices/olt-1 --author tester, /v1/log?path=/devices/olt-1&author=tester"})
    void logPrintsALineForEachCommit(String command, String route) throws Exception {
        assertPrints(command, answer(route).getAsJsonArray("commits").asList());
    }

    @ParameterizedTest
    @CsvSource({
        "'', &leaves=true",
        "' --whole', ''",
        "' labels', &field=labels",
        "' --effective', &leaves=true&effective=true"
    })
    void blamePrintsOneObject(String arguments, String parameters) throws Exception {
        assertPrints("blame /devices/olt-1" + arguments, List.of(answer("/v1/blame?path=/devices/olt-1" + parameters)));
    }

    @Test
    void errorsAreThoseOfTheText() {
        served.direct()
                .run("blame", "/devices/olt-1", "vendor", "--format", "json")
                .fails(1, "vendor");
        served.direct().run("log", "/devices/absent", "--format", "json").fails(1, "/devices/absent");
        served.direct().run("log", "--format", "yaml").fails(2, "text, json");
    }

    @Test
    void prunedCommitsLeaveAMarkInsteadOfALine(@TempDir Path folder) {
        CommandLineRun revtree = new CommandLineRun(folder).initSmall();
        revtree.run("set", "/", "name=later").commit();
        revtree.run("prune", "--last", "1").succeeds();

        assertThat(revtree.run("log", "--format", "json").lines())
                .singleElement()
                .asString()
                .startsWith("{");
        assertThat(revtree.run("log", "/devices", "--format", "json").out()).contains("\"inexact\":true");
    }
}

package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.it.stand.Eventually;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays the clients of the latest release to the server of this build. */
@DisplayName("Clients of the latest release")
class ServerClientsIT {

    private final Release release = Release.latest();

    @ParameterizedTest(name = "{0}: the tokens are valid, and answers and metrics have lost nothing")
    @ValueSource(strings = {"http", "grpc", "http-access", "grpc-access", "store"})
    void aConversationHasItsRecordedAnswersAndMetrics(String name, @TempDir Path folder)
            throws IOException, InterruptedException {
        try (KvStore store = new RocksDbBackup().open(release);
                ServedRelease server = ServedRelease.of(release, name, store, folder);
                Client client = server.client(name)) {
            for (String line : release.readLines(name + ".txt")) {
                JsonObject recorded = JsonParser.parseString(line).getAsJsonObject();
                String request = recorded.get("request").getAsString();
                assertThat(JsonComparison.breaks(recorded, server.exchange(client, request)))
                        .as(request)
                        .isEmpty();
            }
            Eventually.holds("the last request is counted", () -> {
                assertThat(server.metrics()).containsAll(release.readLines(name + "-metrics.txt"));
                return true;
            });
        }
    }

    @Test
    void everyDeclarationOfTheServicesIsStillThere() {
        assertThat(GrpcServices.declarations(GrpcServices.ofThisBuild()))
                .containsAll(GrpcServices.declarations(release.read("services.binpb")));
    }
}

package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.it.stand.Eventually;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays the clients of each release that has a server to the server of this build. */
@DisplayName("Clients of release")
class ServerClientsIT {

    /** Release 0.1 has no server. */
    private static Stream<Release> releases() {
        return Release.since("0.2").stream();
    }

    static Stream<Release> releasesWithOwnDeclarations() {
        return releases()
                .filter(release ->
                        release.isLastWith(later -> declarations(later).containsAll(declarations(release))));
    }

    static Stream<Arguments> conversations() {
        return releases()
                .flatMap(release -> (release.isAtLeast("0.3")
                                ? Stream.of("http", "grpc", "http-access", "grpc-access", "store")
                                : Stream.of("http", "grpc"))
                        .filter(name -> release.isLastWith(later -> repeats(later, release, name)))
                        .map(name -> Arguments.of(release, name)));
    }

    private static boolean repeats(Release later, Release release, String conversation) {
        return later.readLines(conversation + ".txt").equals(release.readLines(conversation + ".txt"))
                && later.hasLinesOf(release, conversation + "-metrics.txt");
    }

    @ParameterizedTest(name = "{0}, {1}: the tokens are valid, and answers and metrics have lost nothing")
    @MethodSource("conversations")
    void aConversationHasItsRecordedAnswersAndMetrics(Release release, String name, @TempDir Path folder)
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

    @ParameterizedTest(name = "{0}: every method, message and field of gRPC is declared as it was")
    @MethodSource("releasesWithOwnDeclarations")
    void everyDeclarationOfTheServicesIsStillThere(Release release) {
        assertThat(GrpcServices.declarations(GrpcServices.ofThisBuild())).containsAll(declarations(release));
    }

    private static Collection<String> declarations(Release release) {
        return GrpcServices.declarations(release.read("services.binpb"));
    }
}

package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.ConfigRoot;
import io.revtree.server.RevtreeServer;
import io.revtree.server.TestServers;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreUrl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the receivers of an earlier release get the events that wait in its saved tree, with the same ids and members. */
class EarlierNotificationsTest {

    /** Before the deadlines of the saved tree. */
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-06-01T12:00:00Z"), ZoneOffset.UTC);

    @ParameterizedTest
    @MethodSource("io.revtree.cli.EarlierRelease#withAgents")
    void deliveryGoesOnWhereTheReleaseStopped(EarlierRelease release, @TempDir Path folder) throws IOException {
        List<String> recorded = Files.readAllLines(release.folder().resolve("notifications.txt"));

        assertThat(deliver(release, recorded.size(), folder))
                .zipSatisfy(
                        recorded,
                        (now, before) -> assertThat(EarlierRelease.isKept(JsonParser.parseString(before), now))
                                .as("%s%nis now%n%s", before, now)
                                .isTrue());
    }

    /** Serves the saved tree until so many events have arrived, and returns them sorted by receiver and id. */
    @SuppressWarnings("try") // the server only has to run
    static List<JsonObject> deliver(EarlierRelease release, int count, Path folder) throws IOException {
        CommandLineRun revtree = release.onItsTree(folder);
        Path receivers = Files.copy(release.folder().resolve("notify.yaml"), folder.resolve("notify.yaml"));
        String url = "rocksdb:" + revtree.store();
        try (WebhookInbox inbox = new WebhookInbox()) {
            List.of("program", "chat").forEach(name -> revtree.file(name + ".url", inbox.url("/" + name)));
            try (KvStore store = KvStores.open(url);
                    ConfigRoot root = ConfigRoot.builder(store).clock(CLOCK).load();
                    RevtreeServer server = TestServers.builder(root)
                            .port(0)
                            .treeName("lab")
                            .notifications(receivers, StoreUrl.parse(url))
                            .start()) {
                RunningCommand.await(() -> inbox.posts.size() >= count, inbox.posts::toString);
            }
            return inbox.posts.stream()
                    .map(EarlierNotificationsTest::promised)
                    .sorted(Comparator.comparing(JsonObject::toString))
                    .toList();
        }
    }

    /** Returns a request without its sentences for people, and without the names of this machine and its folders. */
    private static JsonObject promised(WebhookInbox.Post post) {
        JsonObject request = new JsonObject();
        request.addProperty("receiver", post.path());
        request.addProperty("id", String.join(",", post.headers().getOrDefault("webhook-id", List.of())));
        String prose = post.body().contains("\"reconciler\":") ? "title" : "text";
        request.add(
                "body",
                JsonParser.parseString(post.body()
                        .replaceAll("\"(" + prose + "|reason|store|server)\":\"[^\"]*\"", "\"$1\":\"<prose>\"")));
        return request;
    }
}

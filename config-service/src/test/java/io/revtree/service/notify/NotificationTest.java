package io.revtree.service.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.StoreUrl;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotificationTest {

    private static final URI PAGE = URI.create("https://page");

    private final Notification event = new Notification("commit", Instant.EPOCH, "Commit", "/log");

    private String chatText() {
        return event.toSlack(PAGE).get("text").getAsString();
    }

    @Test
    void aTitleCannotLeaveItsCodeSpanOrMentionAnybody() {
        event.with("title", "` @channel <!here> [docs](https://example.org)");
        assertThat(chatText())
                .isEqualTo("`Commit: ' @\u200bchannel &lt;!here&gt; [docs](https://example.org)` https://page/log");
    }

    @Test
    void noTextReordersTheLine() {
        event.with("title", "a\u202eb\u2067c").withPaths(List.of("/d\u200fe\u061cf"), 1);
        assertThat(chatText()).startsWith("`Commit: a b c (/d e f)`");
    }

    @Test
    void aLongLineKeepsItsLink() {
        event.with("title", "&".repeat(200)).with("reason", "&".repeat(200));
        assertThat(chatText()).hasSizeLessThan(2_000).endsWith("…` https://page/log");
    }

    @Test
    void aChatLearnsTheOrigin() {
        event.from(new EventOrigin("staging", "rocksdb:/srv/tree", "lab-1"));
        assertThat(chatText()).startsWith("`[staging] Commit · from rocksdb:/srv/tree via lab-1`");
    }

    @ParameterizedTest
    @CsvSource({
        "postgres://anna:hunter2@db:5433/copy?password=hunter2&tree=net&sslmode=require, postgres://db:5433/copy?tree=net",
        "redis://:hun/ter@2@cache/1, redis://cache/1",
        "https://config.example?token=hunter2, https://config.example",
        "rocksdb:/srv/tree?create=false, rocksdb:/srv/tree"
    })
    void aStoreIsNamedWithoutItsLogin(String url, String named) {
        event.from(EventOrigin.of("", StoreUrl.parse(url)));
        assertThat(event.toJson(PAGE).getAsJsonObject("data").get("store").getAsString())
                .isEqualTo(named);
    }
}

package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.tck.ForwardingStore;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A root that has not chosen whether to follow other processes says when its reads may be old. */
class StaleReadWarningTest {

    private static final String REMEDY = "follow(true)";

    private final KvStore memory = Sample.store();
    private final KvStore shared = new ForwardingStore(memory) {
        @Override
        public boolean isShared() {
            return true;
        }
    };
    private final CapturedLog log = new CapturedLog();
    private volatile Instant now = Instant.parse("2025-01-01T00:00:00Z");

    @AfterEach
    void close() {
        log.close();
        memory.close();
    }

    private ConfigRoot.Builder builder(KvStore store) {
        return ConfigRoot.builder(store).pollInterval(Duration.ofDays(1)).clock(new Clock() {
            @Override
            public Instant instant() {
                return now;
            }

            @Override
            public ZoneId getZone() {
                return ZoneOffset.UTC;
            }

            @Override
            public Clock withZone(ZoneId zone) {
                return this;
            }
        });
    }

    private void pass(int seconds) {
        now = now.plusSeconds(seconds);
    }

    static Stream<Consumer<ConfigRoot>> reads() {
        return Stream.of(
                root -> root.get("/adapters/1"),
                root -> root.keys("/adapters").close(),
                root -> root.head(),
                root -> root.history("/adapters/1").close(),
                root -> root.with(CommitOptions.standard()).count("/adapters"),
                root -> root.proxy("/health").get("/"));
    }

    @ParameterizedTest
    @MethodSource("reads")
    void aReadOfAHeadThatWasNotCheckedForAMinuteIsLoggedOnce(Consumer<ConfigRoot> read) {
        try (ConfigRoot root = builder(shared).create(Sample.base())) {
            pass(59);
            read.accept(root);
            assertThat(log.text()).isEmpty();

            pass(1);
            read.accept(root);
            assertThat(log.text()).contains("'main'", REMEDY);

            pass(600);
            read.accept(root);
            assertThat(log.text()).containsOnlyOnce(REMEDY);
        }
    }

    @Test
    void aRefreshATransactionAndAnEditEachCheckTheHead() {
        try (ConfigRoot root = builder(shared).create(Sample.base())) {
            Stream.<Runnable>of(
                            root::refresh,
                            () -> root.transactVoid(tx -> tx.get("/")),
                            () -> root.setField(NodePath.of("/", Voltha.class), "version", "a"),
                            () -> root.setField("/", "version", "a"))
                    .forEach(check -> {
                        pass(600);
                        check.run();
                        root.get("/");
                    });

            assertThat(log.text()).isEmpty();
        }
    }

    @Test
    void nothingIsLoggedAfterAChoiceWithAWatchOrWithoutOtherProcesses() {
        try (ConfigRoot alone = builder(memory).create(Sample.base());
                ConfigRoot steady = builder(shared).follow(false).load();
                ConfigRoot following = builder(shared).follow(true).load();
                ConfigRoot watching = builder(shared).load()) {
            Registration _ = watching.watch("/adapters/*", event -> {});
            pass(600);

            Stream.of(alone, steady, following, watching).forEach(root -> root.get("/"));

            assertThat(log.text()).isEmpty();
        }
    }
}

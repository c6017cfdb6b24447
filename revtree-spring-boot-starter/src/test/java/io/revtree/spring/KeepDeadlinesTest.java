package io.revtree.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Network;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** An application that starts while a commit of an earlier run is overdue. */
class KeepDeadlinesTest {

    private final String url = "memory:" + UUID.randomUUID();
    private final KvStore store = KvStores.open(url);
    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(RevtreeAutoConfiguration.class, RevtreeMetricsAutoConfiguration.class))
            .withBean(MeterRegistry.class, SimpleMeterRegistry::new)
            .withPropertyValues("revtree.url=" + url, "revtree.root-type=" + Network.class.getName());

    private String overdue = "";

    @BeforeEach
    void commitAnHourAgo() {
        try (ConfigRoot earlier = ConfigRoot.builder(store)
                .clock(Clock.offset(Clock.systemUTC(), Duration.ofHours(-1)))
                .open(Network.getDefaultInstance())) {
            earlier.with(CommitOptions.standard().confirmWithin(Duration.ofMinutes(10)))
                    .add("/adapters", Adapter.newBuilder().setId("a").build());
            overdue = earlier.head().commit().id().toString();
        }
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    @Tag("ci")
    void withoutKeepingTheCommitIsOnlyReported() {
        application.withPropertyValues("revtree.keep-deadlines=false").run(context -> {
            ConfigRoot root = context.getBean(ConfigRoot.class);

            assertThat(context.getBean(DeadlineLifecycle.class).isRunning()).isFalse();
            assertThat(HealthDetails.of(root, null)).containsEntry("overdueCommits", List.of(overdue));
            MeterRegistry metrics = context.getBean(MeterRegistry.class);
            await().atMost(Duration.ofMinutes(1))
                    .until(() ->
                            metrics.get("revtree.unconfirmed.overdue").gauge().value() == 1);
            assertThat(root.refresh().exists("/adapters/a")).isTrue();
        });
    }

    @Test
    void damagedRecordsAreADetailOfAHealthyApplication() {
        String ref = "heads/~deadlines";
        assertThat(store.compareAndSetRef(ref, store.readRef(ref), new byte[] {-1}))
                .isTrue();

        application.run(context -> assertThat(HealthDetails.of(context.getBean(ConfigRoot.class), null))
                .containsKey("deadlines"));
    }

    @Test
    void theCommitIsRolledBack() {
        application.run(context -> {
            ConfigRoot root = context.getBean(ConfigRoot.class);

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> root.confirmations().status(overdue).hasEnded());

            assertThat(root.refresh().exists("/adapters/a")).isFalse();
            assertThat(HealthDetails.of(root, null)).doesNotContainKey("overdueCommits");
        });
    }
}

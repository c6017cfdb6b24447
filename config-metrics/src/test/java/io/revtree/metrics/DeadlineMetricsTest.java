package io.revtree.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MockClock;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Network;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Scrapes of a process whose clock is an hour ahead of that of the writer. */
@Timeout(120)
class DeadlineMetricsTest {

    private final MockClock clock = new MockClock();
    private final PrometheusMeterRegistry registry =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, new PrometheusRegistry(), clock);
    private final KvStore store = KvStores.open("memory:");
    private final ConfigRoot writer = ConfigRoot.open(store, Network.getDefaultInstance());
    private final ConfigRoot watcher = ConfigRoot.builder(store)
            .clock(Clock.offset(Clock.systemUTC(), Duration.ofHours(1)))
            .observer(new RevtreeMetrics(registry))
            .load();
    private final DeadlineMetrics metrics = new DeadlineMetrics(watcher, registry);

    @AfterEach
    void close() {
        metrics.close();
        watcher.close();
        writer.close();
        store.close();
    }

    private String add(String id, Duration within) {
        writer.with(CommitOptions.standard().confirmWithin(within))
                .add("/adapters", Adapter.newBuilder().setId(id).build());
        return writer.head().commit().id().toString();
    }

    /** Returns a scrape whose read of the store came in time. */
    private String scrape() {
        while (true) {
            clock.add(StatusReader.LATE_MAX.multipliedBy(2));
            String scrape = registry.scrape();
            if (!scrape.contains("revtree_unconfirmed_waiting NaN")) {
                return scrape;
            }
        }
    }

    @Test
    void theGaugesCountTheCommitsOfOtherProcessesAndTakeNothingBack() {
        assertThat(scrape()).contains("revtree_unconfirmed_waiting 0.0", "revtree_unconfirmed_overdue 0.0");

        add("a", Duration.ofMinutes(10));
        add("b", Duration.ofHours(2));

        assertThat(scrape()).contains("revtree_unconfirmed_waiting 2.0", "revtree_unconfirmed_overdue 1.0");
        assertThat(watcher.refresh().count("/adapters")).isEqualTo(2);
    }

    @Test
    void eachOutcomeIsCountedOnceByTheProcessThatRecordsIt() {
        String kept = add("a", Duration.ofHours(2));
        String refused = add("b", Duration.ofHours(2));
        writer.confirmations().confirm(add("c", Duration.ofHours(2)));
        add("d", Duration.ofMinutes(10));
        writer.close(); // or its keeper could record an end first

        for (int i = 0; i < 2; i++) {
            watcher.confirmations().confirm(kept);
            watcher.confirmations().rollback(refused);
            watcher.confirmations().settle();
        }

        assertThat(scrape())
                .contains(
                        "revtree_deadlines_ended_total{outcome=\"confirmed\"} 1.0",
                        "revtree_deadlines_ended_total{outcome=\"taken_back\"} 2.0",
                        "revtree_unconfirmed_waiting 0.0");
    }

    @Test
    void closingRemovesTheGauges() {
        metrics.close();

        assertThat(registry.scrape()).doesNotContain("revtree_unconfirmed");
    }
}

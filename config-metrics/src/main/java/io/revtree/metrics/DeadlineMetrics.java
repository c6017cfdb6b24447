package io.revtree.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.revtree.ConfigRoot;
import io.revtree.status.DeadlineStatus;
import java.util.List;
import java.util.function.Predicate;

/**
 * Gauges of Micrometer for the commits of a tree that wait for a confirmation, whichever process made them. docs/operations/metrics.md lists them,
 * with alert rules. Thread-safe.
 *
 * <p>A scrape reads the commits from the store once, and waits at most two seconds for them. The values are NaN while the store does not
 * answer. The gauges roll nothing back.
 */
public final class DeadlineMetrics implements AutoCloseable {

    private final MeterRegistry registry;
    private final Tags tags;
    private final StatusReader<List<DeadlineStatus>> unconfirmed;
    private final List<Meter> gauges;

    /**
     * Registers the gauges without additional tags.
     *
     * @param root the tree
     * @param registry records the metrics
     */
    public DeadlineMetrics(ConfigRoot root, MeterRegistry registry) {
        this(root, registry, Tags.empty());
    }

    /**
     * Registers the gauges with additional tags.
     *
     * @param root the tree
     * @param registry records the metrics
     * @param tags the tags, such as the name of the tree
     */
    public DeadlineMetrics(ConfigRoot root, MeterRegistry registry, Iterable<Tag> tags) {
        this.registry = registry;
        this.tags = Tags.of(tags);
        this.unconfirmed = new StatusReader<>(
                "unconfirmed commits",
                () -> root.confirmations().unconfirmed(),
                registry.config().clock(),
                StatusReader.WAIT);
        this.gauges = List.of(
                gauge("waiting", "Commits that wait for a confirmation, including overdue ones", status -> true),
                gauge("overdue", "Unconfirmed commits that should have been rolled back", DeadlineStatus::isOverdue));
    }

    private Meter gauge(String figure, String description, Predicate<DeadlineStatus> counts) {
        return Gauge.builder("revtree.unconfirmed." + figure, () -> {
                    List<DeadlineStatus> all = unconfirmed.current();
                    return all == null
                            ? Double.NaN
                            : (double) all.stream().filter(counts).count();
                })
                .description(description)
                .tags(tags)
                .register(registry);
    }

    /** Removes the gauges from the registry. */
    @Override
    public void close() {
        gauges.forEach(registry::remove);
    }
}

package io.revtree.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.revtree.ConfigRoot;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Rollouts;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gauges of Micrometer for all reconcilers of a tree, in whichever process they run. docs/operations/metrics.md lists them, with alert rules.
 * Thread-safe.
 *
 * <pre>{@code
 * ReconcilerMetrics metrics = new ReconcilerMetrics(root, registry);
 * }</pre>
 *
 * <p>A scrape reads the status from the store once, and waits at most two seconds for it. All values are NaN while the store does not
 * answer. A new reconciler has its gauges from the second scrape at the latest.
 */
public final class ReconcilerMetrics implements AutoCloseable {

    private final MeterRegistry registry;
    private final Tags tags;
    private final StatusReader<Map<String, ReconcilerStatus>> statuses;
    private final Meter count;

    // Guarded by this.
    private final Map<String, List<Meter>> gauges = new HashMap<>();
    private boolean isClosed;

    /**
     * Registers the gauges without additional tags.
     *
     * @param root the tree
     * @param registry records the metrics
     */
    public ReconcilerMetrics(ConfigRoot root, MeterRegistry registry) {
        this(root, registry, Tags.empty());
    }

    /**
     * Registers the gauges with additional tags.
     *
     * @param root the tree
     * @param registry records the metrics
     * @param tags the tags, such as the name of the tree
     */
    public ReconcilerMetrics(ConfigRoot root, MeterRegistry registry, Iterable<Tag> tags) {
        this.registry = registry;
        this.tags = Tags.of(tags);
        this.statuses = new StatusReader<>(
                "reconcilers", () -> read(root), registry.config().clock(), StatusReader.WAIT);
        // This gauge always exists, so each scrape looks for new reconcilers.
        this.count = Gauge.builder("revtree.reconcilers", () -> {
                    Map<String, ReconcilerStatus> all = statuses.current();
                    return all == null ? Double.NaN : all.size();
                })
                .description("Reconcilers of the tree; NaN if their status cannot be read")
                .tags(this.tags)
                .register(registry);
        statuses.begin();
    }

    private Map<String, ReconcilerStatus> read(ConfigRoot root) {
        Map<String, ReconcilerStatus> all =
                root.reconcilers().list().stream().collect(Collectors.toMap(ReconcilerStatus::name, status -> status));
        keepGaugesOf(all.keySet());
        return all;
    }

    private synchronized void keepGaugesOf(Set<String> names) {
        if (isClosed) {
            return;
        }
        gauges.forEach((name, meters) -> {
            if (!names.contains(name)) {
                meters.forEach(registry::remove);
            }
        });
        gauges.keySet().retainAll(names);
        names.forEach(name -> gauges.computeIfAbsent(name, this::register));
    }

    private List<Meter> register(String name) {
        return List.of(
                gauge(name, "targets", null, "Targets of the reconciler", ReconcilerStatus::targets),
                gauge(name, "due", null, "Due targets, including running and failing ones", ReconcilerStatus::due),
                gauge(name, "failing", null, "Due targets whose last call failed", ReconcilerStatus::failing),
                gauge(name, "drifted", null, "Targets with reported drift", ReconcilerStatus::drifted),
                gauge(
                        name,
                        "absent",
                        null,
                        "Targets whose agents are silent, or whose devices were not reached",
                        ReconcilerStatus::absent),
                gauge(
                        name,
                        "oldest.due",
                        "seconds",
                        "How long the oldest due target has waited, or 0",
                        status -> age(status.oldestDue())),
                gauge(
                        name,
                        "rollouts",
                        null,
                        "Open roll-outs",
                        ofRollouts(all -> all.open().size())),
                gauge(name, "halted", null, "1 if a roll-out is halted", ofRollouts(all -> isSet(all.halted()))),
                gauge(
                        name,
                        "held",
                        null,
                        "Due targets that a roll-out or the window holds",
                        ofRollouts(Rollouts::held)),
                gauge(
                        name,
                        "oldest.held",
                        "seconds",
                        "How long the oldest held target has been due, or 0",
                        ofRollouts(all -> age(all.oldestHeld()))),
                gauge(
                        name,
                        "paused",
                        null,
                        "1 if an operator or a brake has paused it",
                        status -> isSet(status.paused())),
                gauge(name, "running", null, "1 if an instance is running", status -> isSet(status.instance())),
                gauge(
                        name,
                        "problem",
                        null,
                        "1 if the targets cannot be compared with the branch",
                        status -> isSet(status.problem())));
    }

    private Meter gauge(
            String name,
            String figure,
            @Nullable String unit,
            String description,
            ToDoubleFunction<ReconcilerStatus> value) {
        return Gauge.builder("revtree.reconciler." + figure, () -> {
                    Map<String, ReconcilerStatus> all = statuses.current();
                    ReconcilerStatus status = all == null ? null : all.get(name);
                    return status == null ? Double.NaN : value.applyAsDouble(status);
                })
                .baseUnit(unit)
                .description(description)
                .tags(tags)
                .tag("reconciler", name)
                .register(registry);
    }

    private static ToDoubleFunction<ReconcilerStatus> ofRollouts(ToDoubleFunction<Rollouts> value) {
        return status -> status.rollouts() == null ? 0 : value.applyAsDouble(status.rollouts());
    }

    private double age(@Nullable Instant since) {
        // The time may come from the clock of another machine, which can be ahead.
        return since == null ? 0 : Math.max(0, registry.config().clock().wallTime() - since.toEpochMilli()) / 1000.0;
    }

    private static double isSet(@Nullable String text) {
        return text == null ? 0 : 1;
    }

    /** Removes the gauges from the registry. */
    @Override
    public synchronized void close() {
        keepGaugesOf(Set.of());
        registry.remove(count);
        isClosed = true;
    }
}

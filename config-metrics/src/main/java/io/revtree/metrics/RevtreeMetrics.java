package io.revtree.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.revtree.ChangeKind;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigObserver;
import io.revtree.ConfigObserver.StoreOperation;
import io.revtree.FaultKind;
import io.revtree.Maintenance.Collected;
import io.revtree.MergeConflictException;
import io.revtree.Pruned;
import io.revtree.RootStatistics;
import io.revtree.RuleViolationException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Observer that records what happens in a root as metrics of Micrometer. docs/operations/metrics.md lists them. Thread-safe.
 *
 * <pre>{@code
 * ConfigRoot root = ConfigRoot.builder(store).observer(new RevtreeMetrics(registry)).open(initial);
 * }</pre>
 *
 * <p>Each root needs an observer of its own. If a program opens several, pass tags that tell them apart.
 */
public final class RevtreeMetrics implements ConfigObserver {

    private static final RootStatistics NONE = new RootStatistics(0, 0, 0, Duration.ZERO);

    private final MeterRegistry registry;
    private final Tags tags;
    private final DistributionSummary tries;
    private final Counter conflicts;
    private final Counter refusals;
    private final Counter confirmed;
    private final Counter rolledBack;
    private final Counter setbacks;
    private final Counter cleaningFailures;

    // The registry would build and sort the tags of a timer again for each call.
    private final Map<String, Timer> commits = new ConcurrentHashMap<>();
    private final Map<StoreCall, Timer> storeCalls = new ConcurrentHashMap<>();

    private record StoreCall(StoreOperation operation, String outcome) {}

    private volatile Supplier<RootStatistics> statistics = () -> NONE;
    private volatile double commitsKept = Double.NaN;
    private volatile double objectsKept = Double.NaN;

    /**
     * Creates an observer without additional tags.
     *
     * @param registry records the metrics
     */
    public RevtreeMetrics(MeterRegistry registry) {
        this(registry, Tags.empty());
    }

    /**
     * Creates an observer whose metrics have additional tags.
     *
     * @param registry records the metrics
     * @param tags the tags, such as the name of the tree
     */
    public RevtreeMetrics(MeterRegistry registry, Iterable<Tag> tags) {
        this.registry = registry;
        this.tags = Tags.of(tags);
        this.tries = DistributionSummary.builder("revtree.commit.tries")
                .description("How often a commit was sent to the store, more than once if other writers were faster")
                .tags(this.tags)
                .register(registry);
        this.conflicts = Counter.builder("revtree.conflicts")
                .description("Places that both sides of a merge changed differently")
                .tags(this.tags)
                .register(registry);
        this.refusals = Counter.builder("revtree.check.refusals")
                .description("Commits that rules or checks refused, not counting previews")
                .tags(this.tags)
                .register(registry);
        // These exist from the start, or an alert would miss the first increase.
        this.setbacks = Counter.builder("revtree.store.setbacks")
                .description("Signs that the store has lost acknowledged writes")
                .tags(this.tags)
                .register(registry);
        this.cleaningFailures = Counter.builder("revtree.cleaning.failures")
                .description("Scheduled prunes and garbage collections that failed")
                .tags(this.tags)
                .register(registry);
        this.confirmed = deadlineCounter("confirmed");
        this.rolledBack = deadlineCounter("taken_back");
        FunctionCounter.builder("revtree.cache.misses", this, metrics -> metrics.now(RootStatistics::cacheMisses))
                .description("Objects that had to be read from the store")
                .tags(this.tags)
                .register(registry);
        gauge(
                "revtree.cache.size",
                "bytes",
                "Heap that the object cache uses",
                metrics -> metrics.now(RootStatistics::cacheBytes));
        gauge(
                "revtree.listeners.behind",
                "commits",
                "Commits that the slowest listener has not received",
                metrics -> metrics.now(RootStatistics::commitsBehind));
        gauge(
                "revtree.head.age",
                "seconds",
                "Time since the store last confirmed the head that reads see",
                metrics -> metrics.now(figures -> figures.headAge().toMillis() / 1000.0));
        gauge(
                "revtree.commits.kept",
                null,
                "Commits that the last prune of this process kept",
                metrics -> metrics.commitsKept);
        gauge(
                "revtree.objects.kept",
                null,
                "Objects that the last garbage collection of this process kept",
                metrics -> metrics.objectsKept);
    }

    private Counter deadlineCounter(String outcome) {
        return Counter.builder("revtree.deadlines.ended")
                .description("Commits with a deadline that were confirmed or rolled back")
                .tags(tags)
                .tag("outcome", outcome)
                .register(registry);
    }

    private void gauge(String name, @Nullable String unit, String description, ToDoubleFunction<RevtreeMetrics> value) {
        Gauge.builder(name, this, value)
                .baseUnit(unit)
                .description(description)
                .tags(tags)
                .register(registry);
    }

    private double now(ToDoubleFunction<RootStatistics> figure) {
        return figure.applyAsDouble(statistics.get());
    }

    @Override
    public void opened(Supplier<RootStatistics> figures) {
        statistics = figures;
    }

    @Override
    public void committed(String branch, Commit commit, Duration time, int tried, boolean merged) {
        commits.computeIfAbsent(merged ? "merged" : "committed", this::commitTimer)
                .record(time);
        tries.record(tried);
    }

    @Override
    public void commitFailed(String branch, Throwable fault, Duration time, int tried) {
        commits.computeIfAbsent(kind(fault), this::commitTimer).record(time);
        tries.record(tried);
        if (fault instanceof MergeConflictException conflict) {
            conflicts.increment(conflict.conflicts().size());
        }
        if (fault instanceof RuleViolationException) {
            refusals.increment();
        }
    }

    private Timer commitTimer(String outcome) {
        return Timer.builder("revtree.commits")
                .description("Time that callers waited for a commit")
                .tags(tags)
                .tag("outcome", outcome)
                .register(registry);
    }

    @Override
    public void storeCalled(StoreOperation operation, Duration time, @Nullable Throwable fault) {
        StoreCall call = new StoreCall(operation, fault == null ? "success" : kind(fault));
        storeCalls.computeIfAbsent(call, this::storeTimer).record(time);
    }

    private Timer storeTimer(StoreCall call) {
        return Timer.builder("revtree.store.calls")
                .description("Duration of calls to the store")
                .tags(tags)
                .tag("operation", name(call.operation()))
                .tag("outcome", call.outcome())
                .register(registry);
    }

    private static String kind(Throwable fault) {
        return name(FaultKind.of(fault));
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public void deadlineEnded(String branch, CommitId commit, boolean isConfirmed) {
        (isConfirmed ? confirmed : rolledBack).increment();
    }

    @Override
    public void storeWentBack(String evidence) {
        setbacks.increment();
    }

    @Override
    public void pruned(Pruned result) {
        commitsKept = result.kept();
    }

    @Override
    public void collected(Collected result) {
        objectsKept = result.live();
    }

    @Override
    public void cleaningFailed(Throwable fault) {
        cleaningFailures.increment();
    }

    @Override
    public void hookFailed(String path, ChangeKind kind, Commit commit, Throwable fault) {
        failed("hook");
    }

    @Override
    public void hooksSkipped(Commit commit, Throwable fault) {
        failed("hook");
    }

    @Override
    public void listenerFailed(String pattern, Commit upTo, Throwable fault) {
        failed("listener");
    }

    @Override
    public void watchDelayed(String branch, Throwable fault) {
        failed("watch");
    }

    @Override
    public void changesUnreadable(String branch, Throwable fault) {
        failed("watch");
    }

    private void failed(String where) {
        Counter.builder("revtree.failures")
                .description("Background failures of a hook, a listener or a watch")
                .tags(tags)
                .tag("where", where)
                .register(registry)
                .increment();
    }
}

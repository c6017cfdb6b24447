package io.revtree.spring;

import io.revtree.ConfigRoot;
import io.revtree.Retention;
import io.revtree.ScheduledPruning;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** Prunes old commits while the application runs, as {@code revtree.retention.*} says. */
final class PruningLifecycle implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(PruningLifecycle.class);

    private final ConfigRoot root;
    private final RevtreeProperties.Retention rules;
    private @Nullable ScheduledPruning pruning;

    PruningLifecycle(ConfigRoot root, RevtreeProperties.Retention rules) {
        this.root = root;
        this.rules = rules;
    }

    @Override
    public synchronized void start() {
        if (rules.commits() != null || rules.age() != null) {
            try {
                Retention _ = retention(); // a wrong rule stops the start, instead of each prune in the background
                Duration age = rules.age();
                if (age != null && age.toMinutes() > 0 && age.toHours() == 0) {
                    LOG.warn("revtree.retention.age is {} minutes; for months, give days, as in 180d", age.toMinutes());
                }
                pruning = ScheduledPruning.start(root, this::retention, rules.interval());
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("revtree.retention: " + e.getMessage(), e);
            }
        }
    }

    private Retention retention() {
        Long commits = rules.commits();
        Duration age = rules.age();
        Retention retention = Retention.latestAndTagged();
        if (commits != null) {
            retention = retention.or(Retention.lastCommits(commits));
        }
        if (age != null) {
            if (age.toSeconds() == 0 && !age.isZero()) { // a number without a unit means milliseconds
                throw new IllegalArgumentException("the age is " + age.toMillis() + " ms; give it a unit, as in 30d");
            }
            retention = retention.or(Retention.newerThan(age));
        }
        return retention.grace(rules.grace());
    }

    @Override
    public synchronized void stop() {
        if (pruning != null) {
            pruning.close();
            pruning = null;
        }
    }

    @Override
    public synchronized boolean isRunning() {
        return pruning != null;
    }
}

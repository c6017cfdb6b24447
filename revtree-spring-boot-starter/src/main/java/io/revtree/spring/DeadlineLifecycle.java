package io.revtree.spring;

import io.revtree.ConfigRoot;
import io.revtree.Registration;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/**
 * Keeps the deadlines of all commits while the application runs, unless {@code revtree.keep-deadlines} is off. It starts after the beans, so
 * that their hooks and listeners see a commit that was overdue at the start being rolled back.
 */
final class DeadlineLifecycle implements SmartLifecycle {

    private final ConfigRoot root;
    private final boolean isOn;
    private @Nullable Registration keeping;

    DeadlineLifecycle(ConfigRoot root, boolean isOn) {
        this.root = root;
        this.isOn = isOn;
    }

    @Override
    public synchronized void start() {
        if (isOn) {
            keeping = root.keepDeadlines();
        }
    }

    @Override
    public synchronized void stop() {
        if (keeping != null) {
            keeping.close();
            keeping = null;
        }
    }

    @Override
    public synchronized boolean isRunning() {
        return keeping != null;
    }
}

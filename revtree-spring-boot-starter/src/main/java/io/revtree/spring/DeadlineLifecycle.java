package io.revtree.spring;

import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.Registration;
import io.revtree.status.DeadlineStatus;
import io.revtree.store.StoreException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Keeps the deadlines of all commits while the application runs, if {@code revtree.keep-deadlines} says so. It starts after the beans, so
 * that their hooks and listeners see a commit that was overdue at the start being rolled back.
 */
final class DeadlineLifecycle implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(DeadlineLifecycle.class);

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
        } else {
            warnOfWaitingCommits();
        }
    }

    /** It does not look for another keeper, which could hold up the start for as long as a lease lasts. */
    private void warnOfWaitingCommits() {
        try {
            for (DeadlineStatus waiting : root.confirmations().unconfirmed()) {
                LOG.warn(
                        "commit {} must be confirmed by {}, but a restarted application does not roll it back; set"
                                + " revtree.keep-deadlines=true, unless a server or a reconciler runs on this tree",
                        waiting.commit(),
                        waiting.deadline());
            }
        } catch (ConfigException | StoreException e) {
            LOG.warn("cannot tell whether commits wait for a confirmation: {}", e.getMessage());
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

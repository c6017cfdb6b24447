package io.revtree;

import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.history.watch.BranchWatchers;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs once that a root reads a head which other processes may have moved long ago. Following them cannot be the default, since
 * programs may rely on a view that changes only with their own calls. Thread-safe.
 */
final class StaleReadWarning {

    private static final Logger LOG = LoggerFactory.getLogger(StaleReadWarning.class);
    private static final long UNCHECKED_MILLIS_MAX = Duration.ofMinutes(1).toMillis();

    private final BranchWatchers watches;
    private final AtomicBoolean isLogged = new AtomicBoolean();

    StaleReadWarning(BranchWatchers watches) {
        this.watches = watches;
    }

    /** Notes a read of the known head. A before hook reads the state of its commit instead. */
    void reading(Branch branch) {
        if (!isLogged.get()
                && branch.uncheckedMillis() >= UNCHECKED_MILLIS_MAX
                && branch.hooks().currentWorktree() == null
                && !watches.isWatched(branch)
                && isLogged.compareAndSet(false, true)) {
            LOG.warn(
                    "a read of branch '{}' lacks what other processes have committed in the last {} s. Open the root with"
                            + " follow(true) to see their commits, or with follow(false) to keep this view until refresh()",
                    branch.name(),
                    branch.uncheckedMillis() / 1000);
        }
    }
}

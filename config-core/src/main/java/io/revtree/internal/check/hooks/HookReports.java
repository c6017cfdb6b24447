package io.revtree.internal.check.hooks;

import io.revtree.Commit;
import io.revtree.ConfigObserver;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports faults of after hooks, which have no caller that could catch them, to the log and to the
 * {@link ConfigObserver}. Thread-safe.
 */
final class HookReports {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.hooks.HookReports");

    private final ConfigObserver observer;
    private final Duration limit;

    HookReports(ConfigObserver observer, Duration limit) {
        this.observer = observer;
        this.limit = limit;
    }

    void failed(LazyChange change, Commit commit, Throwable fault) {
        LOG.warn(
                "the after hook on {} of {} failed; commit {} stands",
                change.kind(),
                change.path(),
                commit.id(),
                fault);
        observer.hookFailed(change.path(), change.kind(), commit, fault);
    }

    void slow(LazyChange change, Commit commit) {
        String problem = "the after hook on " + change.kind() + " of " + change.path() + " takes longer than " + limit
                + "; commits behind commit " + commit.id() + " do not wait for it";
        LOG.warn(problem);
        observer.hookFailed(change.path(), change.kind(), commit, new TimeoutException(problem));
    }

    void skipped(Commit commit, Throwable fault) {
        LOG.warn("after hooks of commit {} were not called, because its changes cannot be read", commit.id(), fault);
        observer.hooksSkipped(commit, fault);
    }
}

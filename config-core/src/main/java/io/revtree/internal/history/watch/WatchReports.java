package io.revtree.internal.history.watch;

import io.revtree.Commit;
import io.revtree.ConfigObserver;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.tree.pattern.PathPattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports faults of watching, which no caller could catch, to the log and to the {@link ConfigObserver}. Thread-safe.
 */
final class WatchReports {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.watch.WatchReports");

    private final ConfigObserver observer;

    WatchReports(ConfigObserver observer) {
        this.observer = observer;
    }

    void listenerFailed(PathPattern pattern, Commit upTo, Throwable fault) {
        LOG.warn("listener for {} failed at commit {}; it still gets later commits", pattern, upTo.id(), fault);
        observer.listenerFailed(pattern.toString(), upTo, fault);
    }

    void delayed(String branch, Throwable fault) {
        if (fault instanceof SchemaMismatchException) {
            LOG.error(
                    "this program cannot follow branch '{}', so its reads and writes fail and its listeners get no events;"
                            + " replace it by a release whose schema fits the tree: {}",
                    branch,
                    fault.getMessage());
        } else {
            LOG.warn("cannot read new commits of branch '{}'; will try again, no event is lost", branch, fault);
        }
        observer.watchDelayed(branch, fault);
    }

    void resumed(String branch) {
        LOG.info("new commits of branch '{}' can be read again", branch);
    }

    void unreadable(String branch, Throwable fault) {
        LOG.warn(
                "cannot read the changes of commits on branch '{}'; listeners get its newest state instead",
                branch,
                fault);
        observer.changesUnreadable(branch, fault);
    }

    void stillRunning(PathPattern pattern) {
        LOG.warn("listener for {} is still running; close() does not wait for it any longer", pattern);
    }
}

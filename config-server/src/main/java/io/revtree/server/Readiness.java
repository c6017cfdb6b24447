package io.revtree.server;

import io.revtree.service.TreeService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Readiness of the server: whether the store can be read. Load balancers ask without a login, so the store is asked
 * at most once a second, by one request at a time, and its faults are only in the log. Thread-safe.
 */
final class Readiness {

    private static final Logger LOG = LoggerFactory.getLogger(Readiness.class);

    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final TreeService tree;
    private final ReentrantLock check = new ReentrantLock();
    private volatile long checked = System.nanoTime() - FRESH_NANOS;
    private volatile boolean isReady = true;

    Readiness(TreeService tree) {
        this.tree = tree;
    }

    boolean isReady() {
        if (System.nanoTime() - checked >= FRESH_NANOS && check.tryLock()) {
            try {
                isReady = canBeRead();
                checked = System.nanoTime();
            } finally {
                check.unlock();
            }
        }
        return isReady;
    }

    private boolean canBeRead() {
        try {
            var _ = tree.head(null);
            return true;
        } catch (RuntimeException e) {
            LOG.warn("the store cannot be read: {}", e.getMessage());
            return false;
        }
    }
}

package io.revtree.store.postgres;

import io.revtree.store.RefHints;
import io.revtree.store.RefSubscription;
import io.revtree.store.StoreException;
import io.revtree.store.internal.WatchedFolders;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The source of a store's hints, which polls for the changes of other handles. {@code LISTEN} would be quicker, but PgBouncer drops
 * notifications silently, and all transactions of a server that notify share one lock. Thread-safe.
 */
final class PostgresRefWatch {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.store.postgres.RefWatch");

    private final RefHints hints = new RefHints();
    private final WatchedFolders folders = new WatchedFolders();
    private final AtomicBoolean started = new AtomicBoolean();
    private final Thread thread;
    private volatile boolean closed;

    /** Takes a query for a number that changes with any ref in some folders. */
    PostgresRefWatch(Duration interval, ToLongFunction<Set<String>> version) {
        thread = new Thread(() -> poll(interval, version), "revtree-postgres-watch");
        thread.setDaemon(true);
    }

    RefSubscription add(String prefix, Consumer<String> hint) {
        RefSubscription registration = folders.add(prefix, hints.add(prefix, hint));
        if (!started.getAndSet(true)) {
            thread.start();
        }
        return registration;
    }

    /** Reports a change by this handle. */
    void changed(String ref) {
        hints.changed(ref);
    }

    private void poll(Duration interval, ToLongFunction<Set<String>> version) {
        long seen = 0;
        Set<String> polled = Set.of(); // the first poll of a folder gives a hint, for changes since the registration
        boolean failing = false;
        while (!closed) {
            try {
                Set<String> watched = folders.all();
                long current = watched.isEmpty() ? 0 : version.applyAsLong(watched);
                if (current != seen || !watched.equals(polled)) {
                    hints.anyChanged();
                }
                seen = current;
                polled = watched;
                failing = false;
            } catch (StoreException e) {
                if (!failing && !closed) {
                    LOG.warn("Changes of refs cannot be noticed until this is resolved: {}", e.getMessage());
                }
                failing = true;
            }
            LockSupport.parkNanos(interval.toNanos());
        }
    }

    void close() {
        closed = true;
        hints.close();
        thread.interrupt();
    }
}

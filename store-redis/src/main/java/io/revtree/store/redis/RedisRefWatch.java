package io.revtree.store.redis;

import io.revtree.store.RefHints;
import io.revtree.store.StoreException;
import io.revtree.store.internal.WatchThread;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Thread that tells a store's listeners which refs have moved.
 *
 * <p>Each move is published in a channel of the server. A channel can lose messages without notice, so the thread also
 * polls the number of moves. It starts with the first listener. Thread-safe.
 */
final class RedisRefWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.store.redis.RefWatch");
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(5);

    private final MasterClient master;
    private final RedisKeys keys;
    private final RefHints hints;
    private final Duration pollInterval;
    private final WatchThread thread = new WatchThread();
    private NodeClient.@Nullable Subscription subscription; // used by the thread only
    private byte @Nullable [] moves; // used by the thread only
    private boolean warned; // used by the thread only
    private volatile boolean received; // whether a message came since the last poll

    RedisRefWatch(MasterClient master, RedisKeys keys, RefHints hints, Duration pollInterval) {
        this.master = master;
        this.keys = keys;
        this.hints = hints;
        this.pollInterval = pollInterval;
    }

    /** Starts the thread if it does not run yet. Moves after this method returned are reported. */
    void start() {
        thread.start("revtree-redis-watch", this::run);
    }

    private void run() {
        boolean mayHaveMissed = true;
        try {
            do {
                try {
                    poll(mayHaveMissed);
                    mayHaveMissed = false;
                    warned = false;
                } catch (StoreException e) {
                    mayHaveMissed = true;
                    if (!warned && !master.isClosed()) {
                        LOG.warn("Moved refs are noticed late until this is resolved: {}", e.getMessage());
                        warned = true;
                    }
                }
            } while (thread.pause(pollInterval) && !master.isClosed());
            if (!thread.isStopped() && !master.isClosed()) {
                LOG.warn("The thread that watches refs was interrupted and ends");
            }
        } finally {
            unsubscribe();
        }
    }

    private void poll(boolean mayHaveMissed) {
        boolean missed = mayHaveMissed;
        NodeClient.Subscription last = subscription;
        if (last == null || !last.isOpen()) {
            subscribe();
            missed = true;
        }
        byte[] count = (byte[]) master.read(Command.of("HGET", keys.meta(), Command.utf8("moves")));
        if (!Arrays.equals(count, moves)) {
            if (!missed && !received) {
                subscribe(); // a load balancer may have dropped the connection without telling either end
            }
            moves = count;
            missed = true;
        }
        received = false;
        if (missed) {
            hints.anyChanged();
        }
    }

    /** Subscribes anew. Messages between the end of the last subscription and the start of this one are lost. */
    private void subscribe() {
        unsubscribe();
        subscription = master.subscribe(keys.refs(), name -> {
            received = true;
            hints.changed(Command.text(name));
        });
    }

    private void unsubscribe() {
        if (subscription != null) {
            subscription.close();
            subscription = null;
        }
    }

    /** Ends the thread. No hint follows after this method returned, unless a listener itself called it. */
    @Override
    public void close() {
        thread.close(CLOSE_WAIT, () -> {});
    }
}

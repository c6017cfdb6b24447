package io.revtree.store.cassandra;

import io.revtree.store.RefHints;
import io.revtree.store.RefSubscription;
import io.revtree.store.StoreException;
import io.revtree.store.internal.WatchThread;
import io.revtree.store.internal.WatchedFolders;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Poller that reports which refs have changed.
 *
 * <p>It runs in a thread of its own, which starts with the first listener. A failed poll loses nothing, because the
 * next successful one is compared with the last successful one. Thread-safe.
 */
final class CassandraRefWatch {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.store.cassandra.RefWatch");
    private static final Duration STOP_WAIT = Duration.ofSeconds(2);

    private final Duration interval;
    private final RefHints hints;
    private final Function<String, Map<String, Long>> readVersions;
    private final String store;
    private final WatchThread thread = new WatchThread();
    private final WatchedFolders folders = new WatchedFolders();

    /** @param readVersions returns the refs with a prefix, each with a number that changes when the ref moves */
    CassandraRefWatch(
            String store, Duration interval, RefHints hints, Function<String, Map<String, Long>> readVersions) {
        this.interval = interval;
        this.hints = hints;
        this.readVersions = readVersions;
        this.store = store;
    }

    RefSubscription add(String prefix, Consumer<String> hint) {
        RefSubscription registration = folders.add(prefix, hints.add(prefix, hint));
        thread.start("revtree-watch " + store, this::run);
        return registration;
    }

    /** Prevents further polls; one that is running continues. */
    void stop() {
        thread.stop();
    }

    /** Waits for the thread to end, for {@link #STOP_WAIT} at most, because a running poll can delay it. */
    void awaitStop() {
        thread.close(STOP_WAIT, () -> {});
    }

    private void run() {
        Map<String, Map<String, Long>> last = new HashMap<>();
        String fault = "";
        do {
            try {
                Set<String> watched = folders.all();
                last.keySet().retainAll(watched);
                for (String folder : watched) {
                    Map<String, Long> now = readVersions.apply(folder);
                    compare(last.put(folder, now), now);
                }
                fault = "";
            } catch (StoreException e) {
                if (!fault.equals(String.valueOf(e.getMessage())) && !thread.isStopped()) {
                    fault = String.valueOf(e.getMessage());
                    LOG.warn("Changes of refs cannot be noticed until this is resolved: {}", fault);
                }
            }
        } while (thread.pause(interval));
    }

    private void compare(@Nullable Map<String, Long> last, Map<String, Long> now) {
        if (last == null) {
            // A listener may have registered before refs were written that this first poll already contains.
            hints.anyChanged();
            return;
        }
        now.forEach((name, moved) -> {
            if (!moved.equals(last.get(name))) {
                hints.changed(name);
            }
        });
        last.keySet().stream().filter(name -> !now.containsKey(name)).forEach(hints::changed);
    }
}

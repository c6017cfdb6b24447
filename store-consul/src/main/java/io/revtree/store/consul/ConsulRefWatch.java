package io.revtree.store.consul;

import io.revtree.store.RefHints;
import io.revtree.store.StoreException;
import io.revtree.store.internal.WatchThread;
import io.revtree.store.internal.WatchedFolders;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watch of refs, with a thread of blocking queries for each {@link WatchedFolders folder} that has had a listener. Each answer has
 * all refs of its folder, and gives a hint for each one that has changed. A thread remembers the
 * refs during a failure, so that it misses no change.
 *
 * <p>As Consul requires, it starts again from 0 if the index goes back, for instance after a snapshot was restored. It never waits
 * with index 0, since Consul then answers at once.
 */
final class ConsulRefWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.store.consul.RefWatch");

    /** The shortest time between two queries, since keys of other programs may end each query at once. */
    private static final Duration PACE = Duration.ofMillis(10);

    private static final Duration BACKOFF_MIN = Duration.ofMillis(100);
    private static final Duration BACKOFF_MAX = Duration.ofSeconds(10);
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(5);

    private final ConsulHttp http;
    private final KeyLayout layout;
    private final RefHints hints;
    private final Map<String, WatchThread> threads = new ConcurrentHashMap<>();
    private boolean isStopped; // guarded by this

    ConsulRefWatch(ConsulHttp http, KeyLayout layout, RefHints hints) {
        this.http = http;
        this.layout = layout;
        this.hints = hints;
    }

    /** Starts the thread for a prefix, unless it has one. It gives a first hint as soon as it knows the refs. */
    synchronized void start(String prefix) {
        String own = WatchedFolders.of(prefix);
        if (isStopped || threads.containsKey("") || threads.containsKey(own)) {
            return;
        }
        String folder = threads.size() < WatchedFolders.FOLDERS_MAX ? own : "";
        WatchThread thread = new WatchThread();
        threads.put(folder, thread);
        thread.start("revtree-consul-watch", () -> run(folder, thread));
    }

    private void run(String folder, WatchThread thread) {
        Map<String, Long> seen = null;
        ConsulKeys keys = null;
        long index = 0;
        int failures = 0;
        Duration pause = Duration.ZERO;
        while (thread.pause(pause)) {
            long begun = System.nanoTime();
            try {
                ConsulKeys now = layout.forReading();
                index = now == keys ? index : 0;
                keys = now;
                ConsulHttp.Reading reading = http.await(keys.ref(folder), index);
                index = reading.index() < index ? 0 : Math.max(1, reading.index());
                if (failures > 0) {
                    LOG.info("{} gives hints of refs again", http);
                }
                failures = 0;
                Map<String, Long> written = lastWrites(keys, reading.entries());
                giveHints(seen, written);
                seen = written;
                pause = PACE.minusNanos(System.nanoTime() - begun);
            } catch (StoreException e) {
                if (failures == 0 && !thread.isStopped()) {
                    LOG.warn("{} gives no hints of refs for now: {}", http, e.getMessage());
                }
                pause = Duration.ofNanos(backoff(failures));
                failures++;
            }
        }
    }

    /** Returns the index of the last write of each ref. */
    private static Map<String, Long> lastWrites(ConsulKeys keys, List<ConsulEntry> refs) {
        Map<String, Long> now = new HashMap<>();
        for (ConsulEntry ref : refs) {
            String name = keys.refName(ref.key());
            if (name != null) {
                now.put(name, ref.index());
            }
        }
        return now;
    }

    private void giveHints(@Nullable Map<String, Long> before, Map<String, Long> now) {
        if (before == null) {
            hints.anyChanged();
            return;
        }
        now.forEach((name, written) -> {
            if (!written.equals(before.get(name))) {
                hints.changed(name);
            }
        });
        before.keySet().stream().filter(name -> !now.containsKey(name)).forEach(hints::changed);
    }

    private static long backoff(int failures) {
        long most = Math.min(BACKOFF_MAX.toNanos(), BACKOFF_MIN.toNanos() << Math.min(failures, 10));
        return ThreadLocalRandom.current().nextLong(most / 2, most + 1);
    }

    /** Ends the threads after their current queries. */
    synchronized void stop() {
        isStopped = true;
        threads.values().forEach(WatchThread::stop);
    }

    /** Cancels the current queries, and waits for the end of all threads but the calling one. */
    @Override
    public void close() {
        stop();
        threads.values().forEach(thread -> thread.close(CLOSE_WAIT, http::abort));
    }
}

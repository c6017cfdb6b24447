package io.revtree.server.watch;

import io.revtree.Registration;
import io.revtree.server.login.Admission;
import io.revtree.server.transport.Refusal;
import io.revtree.service.live.LiveNodes;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open streams of live values. One thread brings them all to the newest state, after each commit and at each tick. A tick reads the
 * store before it sends heartbeats. A store retries a read for many seconds while its database is down, so a tick whose read is late tells
 * the clients that their values are stale, and then falls silent.
 *
 * <p>Every fault ends the streams that it concerns. Their clients connect again, and get it as the response. Thread-safe.
 */
public final class LiveStreams {
    private static final Logger LOG = LoggerFactory.getLogger(LiveStreams.class);

    /** The time after which the read of a tick is late. */
    private static final Duration READ_LATE = Duration.ofMillis(500);

    private final LiveNodes nodes;
    private final StateReader reader;
    private final SharedEvents memory;
    private final Set<LiveStream> streams = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isDue = new AtomicBoolean();
    private final ScheduledExecutorService thread = new ScheduledThreadPoolExecutor(
            1, work -> Watches.daemon(work, "revtree-live-values"), new ThreadPoolExecutor.DiscardPolicy());

    /** Null while there is no stream, so that commits cost nothing. Used by the thread alone. */
    private @Nullable Registration commits;

    /** The parameters of a request for a live value. */
    public record Wanted(LiveNodes.Query query, boolean reveals, int heartbeatSeconds) {}

    LiveStreams(LiveNodes nodes, SharedEvents memory) {
        this.nodes = nodes;
        this.reader = new StateReader(nodes);
        this.memory = memory;
    }

    void start(long tickMillis) {
        var _ = thread.scheduleWithFixedDelay(() -> update(true), tickMillis, tickMillis, TimeUnit.MILLISECONDS);
    }

    /** Sends the first value, or throws before the response begins. */
    Runnable open(Wanted wanted, Admission admission, EventSink sink) {
        LiveStream stream = new LiveStream(this, memory, wanted, admission, sink);
        // The client waits for three heartbeats, and would then blame the server.
        Duration patience = Duration.ofSeconds(2L * wanted.heartbeatSeconds());
        LiveNodes.State state = reader.read(patience, () -> {
            throw new Refusal(
                    Refusal.Reason.BUSY,
                    "the server's store has not answered for " + patience.toSeconds()
                            + " s; check that its database runs");
        });
        stream.sendValue(stream.read(state));
        streams.add(stream);
        wake();
        return stream::end;
    }

    void wake() {
        if (!isDue.getAndSet(true)) {
            thread.execute(() -> {
                isDue.set(false);
                update(false);
            });
        }
    }

    private void update(boolean isTick) {
        streams.removeIf(LiveStream::isEnded);
        // The list is taken before the state, or a new stream could get an older value than its first one.
        List<LiveStream> open = List.copyOf(streams);
        endOnFault(open, () -> {
            listen(!open.isEmpty());
            LiveNodes.State state =
                    isTick && !open.isEmpty() ? reader.read(READ_LATE, () -> sendStale(open)) : nodes.known();
            for (List<LiveStream> alike : open.stream()
                    .collect(Collectors.groupingBy(LiveStream::audience))
                    .values()) {
                LiveRead shared = alike.get(0).read(state);
                endOnFault(alike, () -> alike.forEach(stream -> stream.update(shared, isTick)));
            }
        });
    }

    private static void sendStale(List<LiveStream> open) {
        open.forEach(stream -> endOnFault(List.of(stream), stream::sendStale));
    }

    private void listen(boolean isNeeded) {
        if (isNeeded && commits == null) {
            commits = nodes.onCommit(this::wake);
        } else if (!isNeeded && commits != null) {
            commits.close();
            commits = null;
        }
    }

    private static void endOnFault(List<LiveStream> concerned, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error e) { // the ticks must go on
            LOG.debug("{} live values end", concerned.size(), e);
            concerned.forEach(LiveStream::end);
        }
    }

    int count() {
        return streams.size();
    }

    void close() {
        streams.forEach(LiveStream::end);
        thread.execute(() -> listen(false));
        thread.shutdown();
        reader.close();
    }
}

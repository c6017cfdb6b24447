package io.revtree.server.watch;

import io.revtree.CommitId;
import io.revtree.server.login.Admission;
import io.revtree.server.transport.Refusal;
import io.revtree.server.transport.Refusal.Reason;
import io.revtree.service.Feed;
import io.revtree.service.TreeService;
import io.revtree.service.live.LiveNodes;
import io.revtree.service.request.RefKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;

/** The open watches of a server. They get heart-beats, and end with their login, their rights, their branch or the server. Thread-safe. */
public final class Watches implements AutoCloseable {

    private static final int STREAMS_MAX = 10_000;

    /** The longest time between two looks at whether the watched branches exist and their callers may read on. */
    private static final long CHECK_MILLIS_MAX = 1_000;

    /** Number of watched branches from which one list of all branches is cheaper than a look at each. */
    private static final int MANY_BRANCHES = 32;

    private final Set<EventStream> streams = ConcurrentHashMap.newKeySet();
    private final SharedEvents events = new SharedEvents();
    private final LiveStreams live;

    /** A thread of its own, since a slow store must not hold up the server's timers. */
    private final ScheduledExecutorService checks =
            Executors.newSingleThreadScheduledExecutor(work -> daemon(work, "revtree-watched-branches"));

    private volatile boolean isClosed;

    /**
     * A watch that has been checked, and can be opened.
     *
     * @param start the commit after which it begins
     */
    public record Accepted(TreeService tree, Feed feed, String pattern, CommitId start) {}

    public Watches(LiveNodes nodes) {
        live = new LiveStreams(nodes, events);
    }

    static Thread daemon(Runnable work, String name) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    /** Sends heart-beats from now on, with this time between them. */
    public void start(Scheduler scheduler, long millis) {
        long pause = Math.max(1, Math.min(millis, CHECK_MILLIS_MAX));
        var _ = checks.scheduleWithFixedDelay(this::check, pause, pause, TimeUnit.MILLISECONDS);
        scheduleBeat(scheduler, millis);
        live.start(pause);
    }

    private void scheduleBeat(Scheduler scheduler, long millis) {
        scheduler.schedule(() -> beat(scheduler, millis), millis, TimeUnit.MILLISECONDS);
    }

    private void beat(Scheduler scheduler, long millis) {
        if (!isClosed) {
            streams.forEach(EventStream::beat);
            scheduleBeat(scheduler, millis);
        }
    }

    private void check() {
        streams.forEach(EventStream::closeIfForbidden);
        closeDeleted();
    }

    /** Ends the streams whose branch was deleted, of which a feed tells its listeners nothing. */
    private void closeDeleted() {
        Map<String, List<EventStream>> watched = List.copyOf(streams).stream()
                .collect(Collectors.groupingBy(stream -> stream.feed().branch()));
        if (watched.size() >= MANY_BRANCHES) {
            watched.keySet()
                    .removeAll(
                            branches(watched.values().iterator().next().get(0).tree()));
        }
        for (List<EventStream> ofBranch : watched.values()) {
            if (ofBranch.get(0).feed().isDeleted()) {
                ofBranch.forEach(EventStream::closeDeleted);
            }
        }
    }

    /** Returns the names of the branches; none if they cannot be listed now. */
    private static Set<String> branches(TreeService tree) {
        try {
            return tree.refs(RefKind.BRANCH).keySet();
        } catch (RuntimeException e) { // a watch outlasts faults, such as a store that is away
            return Set.of();
        }
    }

    /**
     * Checks a request for a watch.
     *
     * @param branch null for that of the service
     * @param from the revision after which the watch begins; null for the newest commit
     * @throws Refusal if there are too many watches
     */
    public Accepted accept(TreeService tree, @Nullable String branch, String pattern, @Nullable String from) {
        Feed feed = tree.feed(branch, pattern);
        CommitId start = feed.start(from);
        requireRoom();
        return new Accepted(tree, feed, pattern, start);
    }

    private void requireRoom() {
        if (isClosed || count() >= STREAMS_MAX) {
            throw new Refusal(Reason.BUSY, "the server has too many open watches; try again");
        }
    }

    /** Begins to send the values of a node, or throws before the response begins. */
    public void openLive(LiveStreams.Wanted wanted, Admission admission, EventSink sink) {
        requireRoom();
        Runnable end = live.open(wanted, admission, sink);
        if (isClosed) { // meanwhile, and perhaps without seeing this stream
            end.run();
        }
    }

    /** Begins to send the events of a watch. Returns an action that ends it, for a sink that sees its client leave. */
    public Runnable open(Accepted watch, Admission admission, EventFormat format, EventSink sink) {
        EventStream stream = new EventStream(watch, admission, format, events, sink, streams);
        stream.start();
        if (isClosed) { // meanwhile, and perhaps without seeing this stream
            stream.close();
        }
        return stream::close;
    }

    /** Returns how many streams are open. */
    public int count() {
        return streams.size() + live.count();
    }

    /** Ends all streams. Their clients connect again, to another server or later. */
    @Override
    public void close() {
        isClosed = true;
        checks.shutdown();
        live.close();
        List.copyOf(streams).forEach(EventStream::close);
    }
}

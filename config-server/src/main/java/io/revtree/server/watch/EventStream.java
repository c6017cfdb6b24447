package io.revtree.server.watch;

import io.revtree.CommitId;
import io.revtree.Registration;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.server.login.Admission;
import io.revtree.server.login.AuditLog;
import io.revtree.service.Feed;
import io.revtree.service.TreeService;
import io.revtree.service.WatchEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * One watch over HTTP or gRPC. Each event names its commit, so that a client resumes exactly where its connection
 * broke.
 *
 * <p>No thread waits for a slow client. If it is behind by more than {@value #PENDING_BYTES_MAX} bytes, the watch ends,
 * and begins again after the last event that was queued once the client has read all. Thread-safe.
 */
final class EventStream {

    private static final int PENDING_BYTES_MAX = 1 << 16;
    private static final int TOGETHER_BYTES_MAX = 1 << 14;
    private static final String LOGIN_ENDED = "the watch ends, since its login has ended";

    private final Admission admission;
    private final TreeService tree;
    private final Feed feed;
    private final String pattern;
    private final EventFormat format;
    private final SharedEvents events;
    private final EventSink sink;
    private final Set<EventStream> streams;
    private final AtomicBoolean isRefused = new AtomicBoolean();
    private volatile boolean isBranchDeleted;

    // Guarded by this.
    private final Queue<byte[]> pending = new ArrayDeque<>();
    private List<byte[]> sending = List.of();
    private int pendingBytes;
    private boolean isWriting;
    private boolean isClosing;
    private boolean isEnded;
    private Feed.@Nullable Watch watch;
    private CommitId last;

    /**
     * Creates a stream.
     *
     * @param admission its caller gets no event of a commit that follows the end of the login
     * @param streams the open streams, which contain this one from its start to its end
     */
    EventStream(
            Watches.Accepted accepted,
            Admission admission,
            EventFormat format,
            SharedEvents events,
            EventSink sink,
            Set<EventStream> streams) {
        this.admission = admission;
        this.tree = accepted.tree();
        this.feed = accepted.feed();
        this.pattern = accepted.pattern();
        this.last = accepted.start();
        this.format = format;
        this.events = events;
        this.sink = sink;
        this.streams = streams;
    }

    /** Sends the headers, and begins to watch. */
    synchronized void start() {
        watch = watchFromLast(); // its events wait until this returns
        streams.add(this); // no earlier, or a heart-beat would begin a second watch
        add(format.position(last));
    }

    private Feed.Watch watchFromLast() {
        return WorkMemory.call(SharedEvents.MEMORY, () -> feed.watch(last, this::changed));
    }

    /** Returns the bytes of an event, which must be released. Without memory for its changes, the client gets its state. */
    private byte[] hold(WatchEvent event) {
        Supplier<byte[]> state = () ->
                format.event(new WatchEvent.Replaced(tree.at(event.commit().id().toString())));
        byte[] text = events.get(format, pattern, event, state);
        return events.tryHold(text) ? text : state.get();
    }

    private void changed(WatchEvent event) {
        if (!admission.caller().isLoggedIn()) {
            refuse(401, LOGIN_ENDED);
            return;
        }
        byte[] text;
        try {
            text = hold(event);
        } catch (RuntimeException | OutOfMemoryError e) { // the client connects again, and misses nothing
            end(e);
            return;
        }
        Registration behind = null;
        synchronized (this) {
            if (isEnded) {
                events.release(text);
                return;
            }
            last = event.commit().id();
            add(text);
            if (pendingBytes > PENDING_BYTES_MAX) {
                behind = watch;
                watch = null;
            }
        }
        close(behind);
    }

    /**
     * Sends the position of the watch, without data: clients and proxies see that the connection lives, and a client
     * that reconnects does not begin at an event of long ago. Ends the stream instead if the login has ended.
     */
    void beat() {
        if (admission.caller().isLoggedIn()) {
            sendPosition();
        } else {
            refuse(401, LOGIN_ENDED);
        }
    }

    /** Ends the stream if its caller may no longer read its pattern. The feed has sent no event since then. */
    void closeIfForbidden() {
        try {
            if (admission.permit().isByRules() && !feed.isPermitted()) {
                refuse(403, "the watch ends, since its caller may no longer read " + pattern);
            }
        } catch (RuntimeException e) { // of the policy or the store; the client meets it when it connects again
            close();
        }
    }

    /** Ends the stream for its login or its rights. The client is told the reason when it connects again. */
    private void refuse(int status, String reason) {
        if (!isRefused.getAndSet(true)) {
            admission.permit().audit().record("refusal", AuditLog.refusal(status, reason));
        }
        close();
    }

    private synchronized void sendPosition() {
        if (isEnded || isWriting) {
            return;
        }
        CommitId passed = watch == null ? null : watch.position();
        add(format.position(passed == null ? last : passed));
    }

    /**
     * Ends the stream, without waiting. An event that is being sent gets as much time as idle connections of a stopping
     * server. The client connects again, and continues after the last event that it has received.
     */
    void close() {
        synchronized (this) {
            isClosing = true;
            if (isWriting
                    && !isEnded
                    && sink.request().getConnectionMetaData().getConnector() instanceof AbstractConnector port) {
                port.getScheduler().schedule(() -> end(null), port.getShutdownIdleTimeout(), TimeUnit.MILLISECONDS);
                return;
            }
        }
        end(null);
    }

    TreeService tree() {
        return tree;
    }

    Feed feed() {
        return feed;
    }

    /** Ends the stream after the event that is being sent, and tells the client that the branch was deleted. */
    void closeDeleted() {
        isBranchDeleted = true;
        synchronized (this) {
            isClosing = true;
            if (isWriting) {
                return;
            }
        }
        end(null);
    }

    /** Ends a watch. Not while this stream is locked, since that waits for a call of {@link #changed}. */
    private static void close(@Nullable Registration watch) {
        if (watch != null) {
            watch.close();
        }
    }

    private void add(byte[] text) {
        pending.add(text);
        pendingBytes += text.length;
        if (!isWriting && !isClosing) {
            write();
        }
    }

    private void write() {
        List<byte[]> next = next();
        if (!next.isEmpty()) {
            isWriting = true;
            sending = next;
            int bytes = next.stream().mapToInt(event -> event.length).sum();
            sink.send(next, Callback.from(() -> written(bytes), this::end));
        } else if (watch == null) {
            watch = watchFromLast();
        }
    }

    /** Takes the events that are sent next: one large event, or several small ones together. */
    private List<byte[]> next() {
        List<byte[]> next = new ArrayList<>();
        int bytes = 0;
        while (!pending.isEmpty() && (next.isEmpty() || bytes + pending.element().length <= TOGETHER_BYTES_MAX)) {
            bytes += pending.element().length;
            next.add(pending.remove());
        }
        return next;
    }

    private void releaseSending() {
        sending.forEach(events::release);
        sending = List.of();
    }

    private void written(int bytes) {
        synchronized (this) {
            releaseSending();
            pendingBytes -= bytes;
            isWriting = false;
            if (!isClosing && !isEnded) {
                write();
                return;
            }
        }
        end(null);
    }

    /** Ends the response, and the connection too if it is in the middle of an event. */
    private void end(@Nullable Throwable fault) {
        Registration open;
        Throwable broken;
        synchronized (this) {
            if (isEnded) {
                return;
            }
            isEnded = true;
            broken = fault == null && isWriting ? new EofException("the server ends its watches") : fault;
            releaseSending();
            pending.forEach(events::release);
            pending.clear();
            open = watch;
            watch = null;
        }
        streams.remove(this);
        if (broken != null) {
            sink.abort(broken);
        } else if (isBranchDeleted) {
            sink.endDeleted(feed.branch());
        } else {
            sink.end();
        }
        close(open);
    }
}

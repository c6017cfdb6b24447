package io.revtree.server;

import io.revtree.CommitId;
import io.revtree.ConfigBranch;
import io.revtree.ConfigEvent;
import io.revtree.ConfigListener;
import io.revtree.Registration;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * One watch over HTTP or gRPC. Each event names its commit, so that a client resumes exactly where its connection
 * broke.
 *
 * <p>No thread waits for a slow client. If it is behind by more than {@value #PENDING_BYTES_MAX} bytes, the watch ends,
 * and begins again after the last event that was queued once the client has read all. Thread-safe.
 */
final class EventStream implements ConfigListener {

    private static final int PENDING_BYTES_MAX = 1 << 16;
    private static final int TOGETHER_BYTES_MAX = 1 << 14;

    private final Caller caller;
    private final ConfigBranch branch;
    private final String pattern;
    private final EventFormat format;
    private final SharedEvents events;
    private final Response response;
    private final Callback callback;
    private final Set<EventStream> streams;
    private volatile boolean isBranchDeleted;

    // Guarded by this.
    private final Queue<byte[]> pending = new ArrayDeque<>();
    private int pendingBytes;
    private boolean isWriting;
    private boolean isClosing;
    private boolean isEnded;
    private @Nullable Registration watch;
    private CommitId last;

    /**
     * Creates a stream that begins after a commit.
     *
     * @param caller gets no event of a commit that follows the end of the login
     * @param streams the open streams, which contain this one from its start to its end
     */
    EventStream(
            Caller caller,
            ConfigBranch branch,
            String pattern,
            CommitId from,
            EventFormat format,
            SharedEvents events,
            Response response,
            Callback callback,
            Set<EventStream> streams) {
        this.caller = caller;
        this.branch = branch;
        this.pattern = pattern;
        this.last = from;
        this.format = format;
        this.events = events;
        this.response = response;
        this.callback = callback;
        this.streams = streams;
    }

    /** Sends the headers, and begins to watch. */
    synchronized void start() {
        watch = branch.watch(pattern, last, this); // its events wait until this returns
        streams.add(this); // no earlier, or a heart-beat would begin a second watch
        add(format.position(last));
    }

    @Override
    public void changed(ConfigEvent event) {
        if (!caller.isLoggedIn()) {
            close();
            return;
        }
        byte[] text;
        try {
            text = events.get(format, pattern, event);
        } catch (RuntimeException | OutOfMemoryError e) { // the client connects again, and misses nothing
            end(e);
            return;
        }
        Registration behind = null;
        synchronized (this) {
            if (isEnded) {
                return;
            }
            last = event.upTo();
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
        if (caller.isLoggedIn()) {
            sendPosition();
        } else {
            close();
        }
    }

    private synchronized void sendPosition() {
        if (isEnded || isWriting) {
            return;
        }
        CommitId passed = watch == null ? null : branch.position(watch);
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
                    && response.getRequest().getConnectionMetaData().getConnector() instanceof AbstractConnector port) {
                port.getScheduler().schedule(() -> end(null), port.getShutdownIdleTimeout(), TimeUnit.MILLISECONDS);
                return;
            }
        }
        end(null);
    }

    ConfigBranch branch() {
        return branch;
    }

    /** Ends the stream as {@link #close()} does, and tells the client that the branch was deleted. */
    void closeDeleted() {
        isBranchDeleted = true;
        close();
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
        byte[] next = next();
        if (next != null) {
            isWriting = true;
            SlicedWrite.start(response, next, Callback.from(() -> written(next.length), this::end));
        } else if (watch == null) {
            watch = branch.watch(pattern, last, this);
        }
    }

    /** Takes what is to be sent next: one large event, or several small ones together; null if there is none. */
    private byte @Nullable [] next() {
        byte[] first = pending.poll();
        if (first == null || first.length >= TOGETHER_BYTES_MAX) {
            return first; // not copied, as other streams may send the same bytes
        }
        ByteArrayOutputStream together = new ByteArrayOutputStream();
        together.writeBytes(first);
        while (!pending.isEmpty() && together.size() + pending.element().length <= TOGETHER_BYTES_MAX) {
            together.writeBytes(pending.remove());
        }
        return together.toByteArray();
    }

    private void written(int bytes) {
        synchronized (this) {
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
            pending.clear();
            open = watch;
            watch = null;
        }
        streams.remove(this);
        if (broken != null) {
            callback.failed(broken);
        } else if (isBranchDeleted) {
            format.endDeleted(branch.name(), response, callback);
        } else {
            callback.succeeded();
        }
        close(open);
    }
}

package io.revtree.client;

import com.google.protobuf.Message;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest known value of a node. No outage, refusal or removal empties it; each makes it {@linkplain #staleSince stale} until a server
 * delivers the node again. Thread-safe.
 *
 * @param <M> the generated class of the node
 */
public final class Live<M extends Message> implements AutoCloseable {
    static final Logger LOG = LoggerFactory.getLogger(Live.class);

    /** A listener has one task at a time, which bounds the threads. Idle ones end after a minute. */
    private static final Executor CALLS =
            Executors.newCachedThreadPool(work -> NodeFollower.daemon(work, "revtree-client-listener"));

    private final String path;
    private final Consumer<Live<M>> onClose;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    private final NodeFollower<M> follower;

    /** The registration of a listener. */
    public interface Subscription extends AutoCloseable {
        /** Ends the calls of the listener, without waiting for one that is under way. */
        @Override
        void close();
    }

    Live(ClientSettings settings, String path, Class<M> type, Consumer<Live<M>> onClose) {
        this.path = path;
        this.onClose = onClose;
        this.follower = new NodeFollower<>(settings, path, type, () -> listeners.forEach(Listener::wake));
        follower.start();
    }

    /**
     * Returns the value from memory, without waiting. All its fields are from one commit.
     *
     * @return the immutable message; never null
     */
    public M get() {
        return follower.value();
    }

    /**
     * Calls a listener with the present value, and then with each different one. No change is lost between {@link #get} and this call.
     *
     * <p>The calls run one at a time in a background thread. A slow listener delays nothing else, and skips to the newest value. An
     * exception is logged, and the listener stays registered.
     *
     * @param listener takes the values
     * @return the registration, which also ends with this watch
     */
    public Subscription onChange(Consumer<? super M> listener) {
        Listener added = new Listener(Objects.requireNonNull(listener));
        listeners.add(added);
        added.wake();
        return () -> listeners.remove(added);
    }

    /**
     * Returns the time since which the value may be outdated.
     *
     * @return the time at which a server last confirmed the value, or at which it was cached; empty while a server keeps it current
     */
    public Optional<Instant> staleSince() {
        return follower.staleness().map(NodeFollower.Staleness::since);
    }

    /**
     * Returns the reason for which the value may be outdated.
     *
     * @return a text for people, with the last fault of each server; empty while a server keeps the value current
     */
    public Optional<String> staleReason() {
        return follower.staleness().map(NodeFollower.Staleness::reason);
    }

    /**
     * Returns the path of the node.
     *
     * @return the path as it was given
     */
    public String path() {
        return path;
    }

    /** Ends the connection and the calls of listeners, without waiting for one that is under way. The value stays, and is stale. */
    @Override
    public void close() {
        listeners.clear();
        follower.stop();
        onClose.accept(this);
    }

    private final class Listener {
        private final Consumer<? super M> action;
        private final AtomicInteger wakes = new AtomicInteger();
        private @Nullable M delivered;

        Listener(Consumer<? super M> action) {
            this.action = action;
        }

        void wake() {
            if (wakes.getAndIncrement() == 0) {
                CALLS.execute(this::catchUp);
            }
        }

        private void catchUp() {
            for (int seen = wakes.get(); seen != 0 && listeners.contains(this); seen = wakes.addAndGet(-seen)) {
                M value = get();
                try {
                    if (!value.equals(delivered)) {
                        delivered = value;
                        action.accept(value);
                    }
                } catch (Throwable e) { // whatever it is, the listener gets the next value
                    LOG.warn("a listener of {} has failed", path, e);
                }
            }
        }
    }
}

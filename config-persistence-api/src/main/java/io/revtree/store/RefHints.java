package io.revtree.store;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches notifications of changed refs to the listeners of {@link KvStore#watchRefs}. The store reports which ref
 * has changed, and each listener for that ref gets a hint, in the reporting thread or in one that is calling the same
 * listener already. No lock is held during the call, so a listener cannot block another thread. The queue of a slow
 * listener is bounded: more than {@value #PENDING_MAX} names are replaced by one hint for the prefix. Thread-safe.
 */
public final class RefHints implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RefHints.class);
    private static final int PENDING_MAX = 64;

    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private volatile boolean closed;

    /** Creates the object without any listener. */
    public RefHints() {}

    /**
     * Registers a listener, as {@link KvStore#watchRefs} describes.
     *
     * @param prefix the beginning of the refs' names
     * @param hint called with the name of a changed ref, or with the prefix if any may have changed
     * @return ends the registration
     * @throws IllegalArgumentException if no name can begin with the prefix
     */
    public RefSubscription add(String prefix, Consumer<String> hint) {
        Listener listener = new Listener(Refs.checkPrefix(prefix), hint);
        listeners.add(listener);
        if (closed) {
            listener.close();
        }
        return listener;
    }

    /**
     * Reports that a ref has changed. Call it without holding locks of the store, after readers can see the change.
     *
     * @param name the name of the ref
     */
    public void changed(String name) {
        for (Listener listener : listeners) {
            if (name.startsWith(listener.prefix)) {
                listener.give(name);
            }
        }
    }

    /** Reports that any ref may have changed, for example after a connection was lost. */
    public void anyChanged() {
        for (Listener listener : listeners) {
            listener.give(listener.prefix);
        }
    }

    /** Ends all registrations, including those that are made later. */
    @Override
    public void close() {
        closed = true;
        listeners.forEach(Listener::close);
    }

    private final class Listener implements RefSubscription {

        private final String prefix;
        private final Consumer<String> hint;
        private final Set<String> pending = new LinkedHashSet<>(); // guarded by this
        private @Nullable Thread running; // guarded by this
        private boolean ended; // guarded by this

        Listener(String prefix, Consumer<String> hint) {
            this.prefix = prefix;
            this.hint = hint;
        }

        void give(String name) {
            synchronized (this) {
                if (ended) {
                    return;
                }
                if (pending.size() < PENDING_MAX) {
                    pending.add(name);
                } else {
                    pending.clear();
                    pending.add(prefix);
                }
                if (running != null) {
                    return;
                }
                running = Thread.currentThread();
            }
            for (String next = take(); next != null; next = take()) {
                try {
                    hint.accept(next);
                } catch (RuntimeException
                        | Error e) { // the write was successful, so its caller must not see the listener's exception
                    LOG.warn(
                            "A listener to refs below '{}' failed at the hint '{}'; it stays registered",
                            prefix,
                            next,
                            e);
                }
            }
        }

        private synchronized @Nullable String take() {
            if (ended || pending.isEmpty()) {
                running = null;
                notifyAll();
                return null;
            }
            String next = pending.iterator().next();
            pending.remove(next);
            return next;
        }

        @Override
        public void close() {
            listeners.remove(this);
            boolean interrupted = false;
            synchronized (this) {
                ended = true;
                pending.clear();
                while (running != null && running != Thread.currentThread()) {
                    try {
                        wait();
                    } catch (InterruptedException e) {
                        interrupted = true;
                    }
                }
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

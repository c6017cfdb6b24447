package io.revtree.store.internal;

import io.revtree.store.RefSubscription;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The top-level folders of refs that have listeners, such as {@code heads/}. A store polls only these, so that tags and the refs of
 * deleted branches cost an idle process nothing. Thread-safe.
 */
public final class WatchedFolders {

    /** The number of folders above which one query for all refs replaces theirs. */
    public static final int FOLDERS_MAX = 4;

    private final Map<String, Integer> listeners = new HashMap<>(); // guarded by this

    /** Returns the folder of all refs with a prefix; empty if they can be in several. */
    public static String of(String prefix) {
        return prefix.substring(0, prefix.indexOf('/') + 1);
    }

    /** Counts a listener until the result is closed, which closes the listener too. */
    public RefSubscription add(String prefix, RefSubscription listener) {
        count(prefix, 1);
        AtomicBoolean closed = new AtomicBoolean();
        return () -> {
            listener.close();
            if (!closed.getAndSet(true)) {
                count(prefix, -1);
            }
        };
    }

    private synchronized void count(String prefix, int change) {
        listeners.merge(of(prefix), change, Integer::sum);
        listeners.remove(of(prefix), 0);
    }

    /** Returns the prefixes to poll, which do not overlap. */
    public synchronized Set<String> all() {
        return listeners.containsKey("") || listeners.size() > FOLDERS_MAX
                ? Set.of("")
                : Set.copyOf(listeners.keySet());
    }
}

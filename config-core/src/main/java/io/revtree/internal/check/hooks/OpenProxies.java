package io.revtree.internal.check.hooks;

import io.revtree.ConfigPath;
import io.revtree.ExclusiveProxyException;
import io.revtree.Registration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** Open proxies of one branch by their paths, with the paths that one proxy holds exclusively. Thread-safe. */
public final class OpenProxies {

    /** Count for a path with an exclusive proxy. */
    private static final int EXCLUSIVE = -1;

    private final Map<ConfigPath, Integer> open = new HashMap<>();

    /**
     * Counts one more proxy at a path, until the registration is closed.
     *
     * @param place path in the tree's own spelling
     * @throws ExclusiveProxyException if there is an exclusive proxy at the path, or if this one is to be exclusive
     *     and there is any other
     */
    public Registration enter(ConfigPath place, boolean exclusive) {
        synchronized (open) {
            int count = open.getOrDefault(place, 0);
            if (count == EXCLUSIVE) {
                throw new ExclusiveProxyException(
                        place.toString(), "has an exclusive proxy of this root; close that proxy first");
            }
            if (exclusive && count > 0) {
                throw new ExclusiveProxyException(
                        place.toString(),
                        "cannot be held exclusively while " + count
                                + (count == 1 ? " other proxy is" : " other proxies are")
                                + " open there; close them first");
            }
            open.put(place, exclusive ? EXCLUSIVE : count + 1);
        }
        AtomicBoolean closed = new AtomicBoolean();
        return () -> {
            if (closed.compareAndSet(false, true)) {
                remove(place);
            }
        };
    }

    private void remove(ConfigPath place) {
        synchronized (open) {
            int remaining = open.getOrDefault(place, 0) - 1;
            if (remaining > 0) {
                open.put(place, remaining);
            } else {
                open.remove(place);
            }
        }
    }
}

package io.revtree.internal.check.gate;

import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The patterns that one check has asked for. A mistyped one matches nothing, and is logged once. Thread-safe. */
public final class CheckPatterns {
    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.gate.CheckPatterns");

    /** A check can build a pattern for each key. */
    private static final int EXAMINED_MAX = 100;

    private final Set<String> examined = ConcurrentHashMap.newKeySet();

    public void examine(String pattern, Tree tree) {
        if (examined.size() < EXAMINED_MAX && examined.add(pattern)) {
            try {
                tree.check(PathPattern.parse(pattern));
            } catch (NodeNotFoundException | InvalidPathException e) {
                LOG.warn(
                        "A check asks for {}, which can match no node, and so misses every change: {}",
                        pattern,
                        e.getMessage());
            }
        }
    }
}

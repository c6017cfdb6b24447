package io.revtree.internal.commit.write;

import io.revtree.ConfigPath;
import io.revtree.internal.tree.diff.ReadSet;
import io.revtree.internal.tree.path.Tree;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs once that a function commits although others have changed data that it has read. Serializable transactions cannot be the default,
 * since programs may rely on such merges. Thread-safe.
 */
public final class OutdatedReadWarning {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.ConfigTransaction");

    private final AtomicBoolean isDue;

    /** @param isDue false if the root has chosen whether its transactions are serializable */
    public OutdatedReadWarning(boolean isDue) {
        this.isDue = new AtomicBoolean(isDue);
    }

    /** Notes that a transaction is merged with the tree that others have made of its base. */
    void merging(ReadSet reads, Tree began, Tree others) {
        if (isDue.get() && !reads.isSerializable()) {
            for (ConfigPath place : reads.changed(began, others)) {
                if (isDue.getAndSet(false)) {
                    LOG.warn(
                            "a transaction has read {}, and is merged with a commit that has changed it since. Two transactions can thus"
                                    + " take the same free number. Open the root with serializable(true) to run the function again, or"
                                    + " with serializable(false) to keep merging",
                            place);
                }
            }
        }
    }
}

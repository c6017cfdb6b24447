package io.revtree.service;

import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.SchemaChange;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The differences between two states. They are computed while they are read, since they may not fit into memory.
 *
 * @param changes the changes, in the order of their paths
 * @param mergeBase the commit that counts as the old state; null if that is the revision that the caller named
 * @param schema the changes of the schema; none if only a part of the tree is compared
 */
public record Comparison(Changes changes, @Nullable Commit mergeBase, List<SchemaChange> schema) {

    /** Returns the same comparison, which ends after a number of changes. */
    public Comparison first(int max) {
        return new Comparison(
                action -> {
                    AtomicInteger passed = new AtomicInteger();
                    try {
                        changes.forEach(change -> {
                            action.accept(change);
                            if (passed.incrementAndGet() == max) {
                                throw new EnoughException();
                            }
                        });
                    } catch (EnoughException e) {
                        // the remaining changes are not wanted
                    }
                },
                mergeBase,
                schema);
    }

    private static final class EnoughException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        EnoughException() {
            super("", null, false, false);
        }
    }

    /** A source of changes. */
    @FunctionalInterface
    public interface Changes {

        /** Passes each change to an action. An exception of the action ends the comparison. */
        void forEach(Consumer<ConfigChange> action);
    }
}

package io.revtree.internal.check.hooks;

import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import java.util.function.Consumer;

/** Hook for changes of one kind. */
final class ChangeHook {

    private final ChangeKind kind;
    private final Consumer<ConfigChange> action;
    private volatile boolean closed;

    ChangeHook(ChangeKind kind, Consumer<ConfigChange> action) {
        this.kind = kind;
        this.action = action;
    }

    ChangeKind kind() {
        return kind;
    }

    void accept(ConfigChange change) {
        action.accept(change);
    }

    /** Returns whether the hook can be called. A closed hook is not called, even if a change reached it before. */
    boolean isOpen() {
        return !closed;
    }

    void close() {
        closed = true;
    }
}

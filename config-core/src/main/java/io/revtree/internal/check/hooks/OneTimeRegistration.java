package io.revtree.internal.check.hooks;

import io.revtree.Registration;
import java.util.concurrent.atomic.AtomicBoolean;

/** Registration that is undone only once, even if several threads close it. */
final class OneTimeRegistration implements Registration {

    private final Runnable undo;
    private final AtomicBoolean closed = new AtomicBoolean();

    OneTimeRegistration(Runnable undo) {
        this.undo = undo;
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            undo.run();
        }
    }
}

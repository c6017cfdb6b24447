package io.revtree.internal.util.thread;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The listener for long work on secrets in one thread. Any commit can bring such work, so no single operation has it as a parameter. */
public final class SecretProgress {

    private static final ThreadLocal<@Nullable Consumer<String>> CURRENT = new ThreadLocal<>();

    private SecretProgress() {}

    /** Runs work, during which a listener gets lines such as "512 secrets sealed" in this thread. */
    public static void run(Consumer<String> listener, Runnable work) {
        Consumer<String> outer = CURRENT.get();
        CURRENT.set(listener);
        try {
            work.run();
        } finally {
            CURRENT.set(outer);
        }
    }

    /** Tells the listener of this thread, if there is one, how many secrets are done. */
    public static void report(long count, String done) {
        Consumer<String> listener = CURRENT.get();
        if (listener != null) {
            listener.accept(count + " secrets " + done);
        }
    }
}

package io.revtree.cli.terminal;

import io.revtree.Registration;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/**
 * Handlers for the signals of this process. The JDK has only {@code sun.misc.Signal} for that, and javac warns where it is named. A
 * signal that the system does not have, or that this JVM lets no program handle, stays as it is.
 */
public final class Signals {

    private static final String SIGNAL = "sun.misc.Signal";
    private static final String HANDLER = "sun.misc.SignalHandler";

    private Signals() {}

    /**
     * Runs an action in a new thread for each such signal. Programs that are started meanwhile do not inherit that.
     *
     * @param name the signal, such as {@code INT}
     * @return the means to restore the earlier handler
     */
    public static Registration handle(String name, Runnable action) {
        try {
            return install(
                    name,
                    Proxy.newProxyInstance(
                            Signals.class.getClassLoader(),
                            new Class<?>[] {Class.forName(HANDLER)},
                            (proxy, method, arguments) -> {
                                action.run();
                                return null;
                            }));
        } catch (ReflectiveOperationException e) {
            return () -> {};
        }
    }

    /**
     * Lets the system discard a signal.
     *
     * @param name the signal, such as {@code HUP}
     * @return the means to restore the earlier handler
     */
    public static Registration ignore(String name) {
        try {
            return install(name, Class.forName(HANDLER).getField("SIG_IGN").get(null));
        } catch (ReflectiveOperationException e) {
            return () -> {};
        }
    }

    private static Registration install(String name, Object handler) {
        Object before = swap(name, handler);
        return () -> {
            if (before != null) {
                Object _ = swap(name, before);
            }
        };
    }

    /** Sets a handler, and returns the one before; null if it cannot be set. */
    private static @Nullable Object swap(String name, Object handler) {
        try {
            Class<?> signals = Class.forName(SIGNAL);
            Object signal = signals.getConstructor(String.class).newInstance(name);
            return signals.getMethod("handle", signals, Class.forName(HANDLER)).invoke(null, signal, handler);
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }
}

package io.revtree.cli.terminal;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Starter of programs that take over the terminal, such as an editor. They are commands of a POSIX shell, because users
 * give them with options. Ctrl-C also reaches this process, which belongs to the same job. While such a program runs,
 * Ctrl-C is left to it.
 */
public final class TerminalProgram {

    private TerminalProgram() {}

    /** Prepares a command, in which {@code "$@"} stands for the arguments. */
    public static ProcessBuilder command(String command, String... arguments) {
        // The shell goes on after Ctrl-C too, and returns the exit code of the command.
        List<String> line = new ArrayList<>(List.of("sh", "-c", "trap : INT\n" + command, "sh"));
        line.addAll(List.of(arguments));
        return new ProcessBuilder(line);
    }

    public static Process start(ProcessBuilder builder) throws IOException {
        // The program does not inherit this handler: a new program starts with the default one.
        Object before = handleInterrupt(null);
        try {
            Process process = builder.start();
            var unused = process.onExit().thenRun(() -> restore(before));
            return process;
        } catch (IOException e) {
            restore(before);
            throw e;
        }
    }

    private static void restore(@Nullable Object handler) {
        if (handler != null) {
            var unused = handleInterrupt(handler);
        }
    }

    /**
     * Sets the handler of SIGINT; null to ignore the signal. Returns the handler before, or null if this JVM lets
     * programs handle no signals. The JDK has only this class for signals, and javac warns where it is named.
     */
    private static @Nullable Object handleInterrupt(@Nullable Object handler) {
        try {
            Class<?> signals = Class.forName("sun.misc.Signal");
            Class<?> handlers = Class.forName("sun.misc.SignalHandler");
            Object next = handler != null
                    ? handler
                    : Proxy.newProxyInstance(
                            TerminalProgram.class.getClassLoader(),
                            new Class<?>[] {handlers},
                            (proxy, method, arguments) -> null);
            Object interrupt = signals.getConstructor(String.class).newInstance("INT");
            return signals.getMethod("handle", signals, handlers).invoke(null, interrupt, next);
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }
}

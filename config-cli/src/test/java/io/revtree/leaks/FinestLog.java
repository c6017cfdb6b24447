package io.revtree.leaks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.revtree.reconciler.Reconciler;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LocationAwareLogger;

/**
 * The log of this JVM, with Revtree's loggers at their finest level. A logger of slf4j-simple reads its level once, and other tests have
 * created most of them, so the levels are set by reflection.
 */
final class FinestLog implements AutoCloseable {

    private static final String OWN = "io.revtree";

    /** The level of a logger that is created meanwhile is the one that tests otherwise have. */
    private static final int USUAL = LocationAwareLogger.WARN_INT;

    private final PrintStream stderr = System.err;
    private final ByteArrayOutputStream lines = new ByteArrayOutputStream();
    private final Map<Logger, Integer> levels = new HashMap<>();
    private final Map<String, String> properties = new HashMap<>();

    FinestLog() throws ReflectiveOperationException {
        Logger _ = LoggerFactory.getLogger(Reconciler.class); // Other tests need its own level afterwards.
        for (Logger logger : ownLoggers()) {
            levels.put(logger, level(logger).getInt(logger));
            level(logger).setInt(logger, LocationAwareLogger.TRACE_INT);
        }
        for (String name : new String[] {OWN, OWN + ".server", OWN + ".watch"}) {
            String property = "org.slf4j.simpleLogger.log." + name;
            properties.put(property, System.getProperty(property, ""));
            System.setProperty(property, "trace");
        }
        System.setErr(new PrintStream(lines, true, UTF_8));
    }

    byte[] content() {
        return lines.toByteArray();
    }

    @Override
    public void close() throws ReflectiveOperationException {
        System.setErr(stderr);
        properties.forEach((property, value) -> {
            if (value.isEmpty()) {
                System.clearProperty(property);
            } else {
                System.setProperty(property, value);
            }
        });
        for (Logger logger : ownLoggers()) {
            level(logger).setInt(logger, levels.getOrDefault(logger, USUAL));
        }
    }

    private static Iterable<Logger> ownLoggers() throws ReflectiveOperationException {
        ILoggerFactory factory = LoggerFactory.getILoggerFactory();
        return ((Map<?, ?>) field(factory, "loggerMap").get(factory))
                .values().stream()
                        .map(Logger.class::cast)
                        .filter(logger -> logger.getName().startsWith(OWN))
                        .toList();
    }

    private static Field level(Logger logger) throws NoSuchFieldException {
        return field(logger, "currentLogLevel");
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}

package io.revtree.reconciler.differential;

import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Logger;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/** The logging backend of a history, which adds the warnings and errors of reconcilers to its transcript. */
public final class TranscriptLog implements SLF4JServiceProvider {

    static final ThreadLocal<@Nullable HistoryTranscript> TRANSCRIPT = new ThreadLocal<>();

    /** Creates the backend, for the service loader. */
    public TranscriptLog() {}

    @Override
    public ILoggerFactory getLoggerFactory() {
        return name -> (Logger) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Logger.class}, (proxy, method, arguments) -> {
                    HistoryTranscript transcript = TRANSCRIPT.get();
                    if (transcript != null
                            && (name.contains(".reconciler.") || name.contains(".ledger."))
                            && Set.of("warn", "error").contains(method.getName())) {
                        transcript.answer("log", name, formatted(arguments));
                    }
                    return method.getReturnType() == boolean.class ? false : null;
                });
    }

    private static String formatted(Object[] arguments) {
        Object[] values = arguments.length == 2 && arguments[1] instanceof Object[] many
                ? many
                : Arrays.copyOfRange(arguments, 1, arguments.length);
        return MessageFormatter.basicArrayFormat(String.valueOf(arguments[0]), values);
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return new BasicMarkerFactory();
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return new NOPMDCAdapter();
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0";
    }

    @Override
    public void initialize() {}
}

package io.revtree.cli.admin.reconcile;

import com.google.protobuf.Message;
import io.revtree.cli.terminal.UsageFault;
import io.revtree.reconciler.DriftCheck;
import io.revtree.reconciler.Reconciler;
import io.revtree.reconciler.internal.engine.ProgramExit;
import io.revtree.service.request.TimeText;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that stand for the settings of {@link Reconciler.Builder}, which has their defaults and limits. */
public final class ReconcilerOptions {

    @Option(names = "--concurrency", paramLabel = "N", description = "Run up to N commands at a time; by default 16.")
    private @Nullable Integer concurrency;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = Time.class,
            description = "Kill a command with its children after this time; by default 30s.")
    private Duration timeout = Duration.ofSeconds(30);

    @Option(
            names = "--backoff",
            paramLabel = "FIRST,MAX",
            converter = Backoff.Converter.class,
            description = "The pause after the first failure, which doubles, and the longest one; by default 1s,5m.")
    private @Nullable Backoff backoff;

    @Option(
            names = "--calls-per-second",
            paramLabel = "RATE",
            converter = Rate.class,
            description = "Start at most this many commands per second, such as 10 or 0.5; by default any number.")
    private @Nullable Double callsPerSecond;

    @Option(
            names = "--pause-after",
            paramLabel = "N",
            description = "Pause when N targets are failing; by default never.")
    private @Nullable Long pauseAfter;

    @Option(
            names = "--allow-mass-removal",
            description = "Do not pause when more than half of at least ten targets are removed at once.")
    private boolean allowsMassRemoval;

    @Option(
            names = "--identity",
            paramLabel = "FIELD",
            description =
                    "The field by which the command finds a device. Removing a target then counts as a move if another target"
                            + " has the same value. The option is stored; --identity none removes it.")
    private @Nullable String identity;

    @Option(
            names = "--ignoring",
            paramLabel = "FIELD",
            split = ",",
            description = "Changes of these fields make no target due, such as a status that the command stores."
                    + " The option is stored; --ignoring none removes it.")
    private String @Nullable [] ignored;

    @Option(
            names = "--native",
            description = "Give nodes to the command or the agents as get --native prints them."
                    + " The option is stored, and switching it calls all targets again.")
    private boolean isNative;

    @Option(names = "--no-native", description = "Remove a stored --native.")
    private boolean isNotNative;

    @Option(names = "--sealed", description = "Give secrets to the command as sealed texts, without a key.")
    private boolean isSealed;

    @Option(names = "--no-gc", description = "Do not collect garbage every hour, because another program does.")
    private boolean leavesGarbage;

    @Option(
            names = "--instance",
            paramLabel = "TEXT",
            description = "The name of this process in the status; by default its host name and process id.")
    private @Nullable String instance;

    @Option(
            names = "--observe",
            paramLabel = "PROGRAM",
            description = "Look for drift with this program, which gets the same stdin. Exit code 0 means no drift, and"
                    + " 1 means drift, which its output describes.")
    private @Nullable String observer;

    @Option(
            names = "--observe-every",
            paramLabel = "TIME",
            converter = Time.class,
            description = "The interval of --observe; by default 10m.")
    private @Nullable Duration interval;

    @Option(names = "--repair", description = "Run the command for a target that has drifted, instead of reporting it.")
    private boolean repairs;

    @Option(
            names = "--absent-exit",
            paramLabel = "CODE",
            description =
                    "The exit code by which the command says that it has not reached the device. No wave waits for such a target.")
    private @Nullable Integer absentExit;

    @Option(
            names = "--excuse-absent",
            description = "Ignore absent targets in confirmations, in status --wait and in the order of --wave-by.")
    private boolean excusesAbsent;

    @Nullable
    Integer absentExit() {
        if (absentExit != null
                && (absentExit < 1 || absentExit > 255 || new ProgramExit(absentExit, "").isPermanentFailure())) {
            throw new UsageFault("--absent-exit is a code from 1 to 255 other than 65, such as 69, not " + absentExit);
        }
        return absentExit;
    }

    /** Returns the given options that guard devices, and hold only for this process. */
    List<String> safeguards() {
        return Stream.of(
                        observer == null ? "" : "--observe PROGRAM",
                        repairs ? "--repair" : "",
                        absentExit == null ? "" : "--absent-exit " + absentExit,
                        pauseAfter == null ? "" : "--pause-after " + pauseAfter)
                .filter(option -> !option.isEmpty())
                .toList();
    }

    Duration timeout() {
        return timeout;
    }

    boolean isNative() {
        return isNative;
    }

    boolean isSealed() {
        return isSealed;
    }

    /**
     * Gives the settings to a builder.
     *
     * @throws UsageFault if a value is out of range
     */
    void applyTo(Reconciler.Builder<Message> builder) {
        builder.allowMassRemoval(allowsMassRemoval)
                .sealed(isSealed)
                .collectGarbage(!leavesGarbage)
                .excuseAbsent(excusesAbsent);
        set("--concurrency", concurrency, builder::concurrency);
        set("--timeout", timeout, builder::timeout);
        set("--backoff", backoff, pauses -> builder.backoff(pauses.first(), pauses.max()));
        set("--calls-per-second", callsPerSecond, builder::callsPerSecond);
        set("--pause-after", pauseAfter, builder::pauseAfterFailures);
        set("--identity", identity, builder::identity);
        set("--ignoring", ignored, builder::ignoring);
        set("--instance", instance, builder::instance);
        if (isNative && isNotNative) {
            throw new UsageFault("give either --native or --no-native");
        } else if (isNative || isNotNative) {
            builder.nativeForm(isNative);
        }
    }

    /** @param checks makes the check for drift from the name of a program */
    void observe(Reconciler.Builder<Message> builder, Function<String, DriftCheck<Message>> checks) {
        if (observer != null) {
            builder.observe(
                    interval == null ? Duration.ofMinutes(10) : interval,
                    repairs ? Reconciler.OnDrift.REPAIR : Reconciler.OnDrift.REPORT,
                    checks.apply(observer));
        } else if (interval != null || repairs) {
            throw new UsageFault((repairs ? "--repair" : "--observe-every") + " needs --observe PROGRAM");
        }
    }

    static <T> void set(String option, @Nullable T value, Consumer<T> setter) {
        try {
            if (value != null) {
                setter.accept(value);
            }
        } catch (IllegalArgumentException e) {
            throw new UsageFault(option + ": " + e.getMessage());
        }
    }

    /** Reads a time such as {@code 30s}. */
    public static final class Time implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            try {
                Duration time = TimeText.duration(text);
                if (time.toSeconds() >= 1 && time.compareTo(Duration.ofDays(365)) <= 0) {
                    return time;
                }
            } catch (NumberFormatException e) {
                // The message is the same as for a time out of range.
            }
            throw new TypeConversionException("'" + text + "' is not a time from 1s to 365d, such as 30s, 5m or 2h");
        }
    }

    /** Reads a number with decimals. */
    static final class Rate implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            if (!text.matches("\\d*\\.?\\d+")) {
                throw new TypeConversionException("'" + text + "' is not a number such as 10 or 0.5");
            }
            return Double.valueOf(text);
        }
    }

    /** The first and the longest pause after a failure. */
    record Backoff(Duration first, Duration max) {

        /** Reads two times with a comma between them. */
        static final class Converter implements ITypeConverter<Backoff> {
            @Override
            public Backoff convert(String text) {
                String[] times = text.split(",", -1);
                Backoff pauses = times.length == 2
                        ? new Backoff(new Time().convert(times[0]), new Time().convert(times[1]))
                        : null;
                if (pauses == null || pauses.first().compareTo(pauses.max()) > 0) {
                    throw new TypeConversionException(
                            "'" + text + "' does not have the form FIRST,LONGEST, such as 1s,5m");
                }
                return pauses;
            }
        }
    }
}

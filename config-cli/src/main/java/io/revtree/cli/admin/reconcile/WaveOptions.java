package io.revtree.cli.admin.reconcile;

import static io.revtree.cli.admin.reconcile.ReconcilerOptions.set;

import com.google.protobuf.Message;
import io.revtree.cli.terminal.UsageFault;
import io.revtree.reconciler.Reconciler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** The options for the roll-outs of a reconciler. */
final class WaveOptions {

    @Option(
            names = "--waves",
            paramLabel = "SIZES",
            description = "Roll each change out in waves of these cumulative sizes, such as 1,10%%,100%%."
                    + " The waves and their options are stored for all instances; --waves none removes them.")
    private @Nullable String sizes;

    @Option(
            names = "--wave-by",
            paramLabel = "FIELD",
            description =
                    "Order the targets by this field, with unset values last. Targets with different values never share a wave.")
    private @Nullable String field;

    @Option(
            names = "--canary-per",
            paramLabel = "FIELD",
            description =
                    "Try each change on one target with each value of this field, or each element of this list, before the others with that value get it.")
    private @Nullable String kindField;

    @Option(
            names = "--soak",
            paramLabel = "TIME",
            converter = Soak.class,
            description = "Wait this long after each wave is applied; by default 0s.")
    private @Nullable Duration soak;

    @Option(
            names = "--check",
            paramLabel = "PROGRAM",
            description =
                    "Run this program after each soak, and halt unless it exits with 0."
                            + " Its stdin has one path a line: the targets of the wave, and those that have already passed with the same changes.")
    private @Nullable String check;

    @Option(
            names = "--tolerate",
            paramLabel = "N",
            description = "Halt a roll-out when more than N of its targets have failed; by default 0.")
    private @Nullable Long tolerance;

    @Option(
            names = "--wave-timeout",
            paramLabel = "TIME",
            converter = ReconcilerOptions.Time.class,
            description = "The time for the calls of a wave, and again for its check; by default 10m.")
    private @Nullable Duration timeout;

    @Option(
            names = "--window",
            paramLabel = "HOURS",
            description =
                    "Begin calls only in these hours, such as 'Sat 02:00-04:00 Europe/Lisbon'. Rollbacks do not wait.")
    private @Nullable String window;

    /**
     * Gives the settings to a builder.
     *
     * @param environment the variables of the check
     * @throws UsageFault if a value is malformed
     */
    void applyTo(Reconciler.Builder<Message> builder, Map<String, String> environment) {
        if ((sizes == null || sizes.strip().equalsIgnoreCase("none"))
                && Stream.of(field, kindField, soak, check, tolerance, timeout, window)
                        .anyMatch(Objects::nonNull)) {
            throw new UsageFault(
                    "the options of a roll-out need --waves, such as --waves 1,10%,100%, or --waves 100% for a single wave");
        }
        set("--waves", sizes, builder::waves);
        set("--wave-by", field, builder::waveBy);
        set("--canary-per", kindField, builder::canaryPer);
        set("--soak", soak, builder::soak);
        set("--tolerate", tolerance, builder::tolerate);
        set("--wave-timeout", timeout, builder::waveTimeout);
        set("--window", window, builder::window);
        if (check != null) {
            Duration limit = Objects.requireNonNullElse(timeout, Duration.ofMinutes(10));
            builder.check(ProgramCalls.waveCheck(new UserProgram(List.of(check), environment, limit)));
        }
    }

    /** Reads a time that may be zero. */
    static final class Soak implements ITypeConverter<Duration> {

        @Override
        public Duration convert(String text) {
            return text.matches("0+[smhd]?") ? Duration.ZERO : new ReconcilerOptions.Time().convert(text);
        }
    }
}

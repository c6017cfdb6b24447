package io.revtree.cli.admin;

import io.revtree.Retention;
import io.revtree.cli.terminal.Terminal;
import io.revtree.cli.terminal.UsageFault;
import io.revtree.server.RevtreeServer;
import io.revtree.service.request.TimeText;
import io.revtree.service.text.Text;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code serve} for its hourly prune and garbage collection. */
final class CleaningOptions {

    private static final String VARIABLE = "REVTREE_RETENTION";

    @Option(
            names = "--retention",
            paramLabel = "AGE",
            description =
                    "Prune commits that are older than this, such as 365d (days), and collect garbage, every hour."
                            + " By default " + VARIABLE + "; without both, all history is kept.")
    private @Nullable String retention;

    @Option(
            names = "--gc",
            description = "Collect garbage every hour, also without a retention. This drops no history.")
    private boolean collects;

    /**
     * The hourly work of a server.
     *
     * @param age the retention; null keeps all history
     * @param warning why the retention may be a slip; null if it is clear
     */
    record Schedule(
            @Nullable Duration age,
            boolean collects,
            @Nullable String warning) {

        static final Schedule NONE = new Schedule(null, false, null);

        void addTo(RevtreeServer.Builder settings) {
            if (age != null) {
                settings.retention(age);
            } else if (collects) {
                settings.collectGarbage();
            }
        }

        String describe() {
            return "retention: "
                    + (age == null
                            ? "all history; " + (collects ? "" : "no ") + "hourly gc"
                            : inWords(age) + "; hourly prune and gc");
        }

        private static String inWords(Duration age) {
            ChronoUnit unit = Stream.of(ChronoUnit.DAYS, ChronoUnit.HOURS, ChronoUnit.MINUTES)
                    .filter(each -> age.truncatedTo(each).equals(age))
                    .findFirst()
                    .orElse(ChronoUnit.SECONDS);
            String plural = unit.name().toLowerCase(Locale.ROOT);
            return Text.count(age.dividedBy(unit.getDuration()), plural.substring(0, plural.length() - 1), plural);
        }
    }

    Schedule schedule(Terminal terminal) {
        String source = retention == null ? VARIABLE : "--retention";
        String text = retention == null ? terminal.variable(VARIABLE) : retention;
        if (text == null) {
            return new Schedule(null, collects, null);
        }
        try {
            return new Schedule(
                    Retention.checkAge(TimeText.duration(text)), true, PruneCommand.warningOfUnit(source, text));
        } catch (IllegalArgumentException e) {
            throw new UsageFault(source + " must be a number followed by d (days), h, m (minutes) or s, such as 30d, "
                    + PruneCommand.AGES + ", not " + text);
        }
    }
}

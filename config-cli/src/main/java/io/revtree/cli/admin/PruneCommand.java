package io.revtree.cli.admin;

import io.revtree.Commit;
import io.revtree.ConfigException;
import io.revtree.Maintenance;
import io.revtree.Maintenance.PruneProgress;
import io.revtree.Pruned;
import io.revtree.Retention;
import io.revtree.cli.command.OpenTree;
import io.revtree.cli.command.StoreCommand;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.format.DeadlineLines;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.service.request.TimeText;
import io.revtree.service.text.Text;
import io.revtree.status.DeadlineStatus;
import io.revtree.store.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code prune} command, which drops old commits from the history. */
@Command(
        name = "prune",
        description = {
            "Drop old commits from the history, and print their number.",
            "The newest commit of each branch, tagged and pinned commits, and the common ancestors that merges need are"
                    + " always kept. With several options, a commit is kept if any of them keeps it. Kept commits have"
                    + " their complete trees.",
            "By default, nothing else is kept: without --last or --since, each branch that has no --keep loses its history."
                    + " The command then asks on a terminal, and otherwise warns.",
            "Dropped commits can still be read by their ids until the grace period ends. After that, gc frees their"
                    + " space."
        },
        footer = {
            "",
            "Examples:",
            "  revtree prune --last 1000 --dry-run",
            "  revtree prune --since 30d",
            "  revtree prune --last 10 --keep archive:100000"
        })
public final class PruneCommand extends StoreCommand {

    /** The ages up to which commits can be kept. */
    static final String AGES = "from 0s to a thousand years";

    private static final int NAMES_MAX = 5;
    private static final String SINCE = "--since must be " + TimeText.FORMS;
    private static final String GRACE = "--grace must be a number followed by d, h, m or s, such as 12h";

    @Option(names = "--last", paramLabel = "N", description = "Keep the newest N commits of each branch.")
    private @Nullable Long last;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description =
                    "Keep the commits since a day such as 2026-01-31 (in UTC), a time such as 2026-01-31T12:00:00Z, or since 30d (days), 12h (hours) or 45m (minutes) ago.")
    private @Nullable String since;

    /** The moment that {@code --since} means. */
    private @Nullable Instant keptSince;

    @Option(
            names = "--keep",
            paramLabel = "BRANCH:N",
            description =
                    "Keep the newest N commits of this branch, instead of what the other options say. Can be repeated.")
    private List<String> branches = new ArrayList<>();

    @Option(
            names = "--grace",
            paramLabel = "TIME",
            description = "The time for which dropped commits can still be read, such as 12h; by default 1h.")
    private @Nullable String grace;

    @Option(names = "--dry-run", description = "Print what would be dropped, without dropping it.")
    private boolean dryRun;

    @Override
    protected void run(Output out) {
        Retention retention = retention();
        try (OpenTree tree = open(dryRun)) {
            Set<String> existing = tree.root().branches().keySet();
            checkKept(existing);
            ProgressPrinter<PruneProgress> progressPrinter = new ProgressPrinter<>(
                    terminal(),
                    progress -> (progress.kept() + progress.dropped()) + " commits checked, " + progress.dropped()
                            + " to be dropped");
            String warning = dryRun ? null : warningOfLoss(retention, existing);
            if (warning != null) {
                ask(Maintenance.previewPrune(tree.root(), retention, progressPrinter), warning);
            }
            Pruned pruned = dryRun
                    ? Maintenance.previewPrune(tree.root(), retention, progressPrinter)
                    : Maintenance.prune(tree.root(), retention, progressPrinter);
            if (!dryRun) {
                landed("the commits were dropped");
            }
            out.line((dryRun ? "would drop " : "dropped ") + Text.count(pruned.dropped(), "commit", "commits") + ", "
                    + (dryRun ? "and keep " : "kept ") + pruned.kept());
            if (keptSince != null) {
                out.line("all commits since " + keptSince.truncatedTo(ChronoUnit.SECONDS) + " are kept");
            }
            if (pruned.newest() != null && pruned.oldest() != null) {
                out.line("the newest of them is " + named(pruned.newest()) + ", the oldest " + named(pruned.oldest()));
            }
            if (!dryRun && pruned.dropped() > 0) {
                out.line("readable by their ids until " + pruned.until() + "; gc frees the space after that");
            }
            out.flush();
            noteWaiting(tree);
        }
    }

    /** Returns why the options may drop more than the user means; null if they are clear. */
    private @Nullable String warningOfLoss(Retention retention, Set<String> existing) {
        Set<String> unnamed = new TreeSet<>(existing);
        unnamed.removeAll(retention.branches().keySet());
        if (last == null && since == null && !unnamed.isEmpty()) {
            return "without --last or --since, the history of " + names(unnamed)
                    + " is not kept; give one of them, or --last 1 if that is meant";
        }
        unnamed.remove(branch());
        if (namedBranch() != null && !unnamed.isEmpty()) {
            return "despite --branch, the command also prunes " + names(unnamed)
                    + "; --keep BRANCH:N sets the retention of one branch";
        }
        return since == null ? null : warningOfUnit("--since", since);
    }

    /** Returns the warning for a valid age whose unit can be mistaken; null for any other. */
    static @Nullable String warningOfUnit(String option, String age) {
        if (!age.matches("\\d+m")) {
            return null;
        }
        Duration time = TimeText.duration(age);
        return option + " " + age + " means minutes, not months; write " + time.toMinutes() * 30 + "d for months, or "
                + time.toSeconds() + "s if minutes are meant";
    }

    private static String names(Set<String> names) {
        return names.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
                + (names.size() > NAMES_MAX ? " and " + (names.size() - NAMES_MAX) + " more" : "");
    }

    private void ask(Pruned preview, String warning) {
        if (preview.oldest() == null || preview.newest() == null) {
            return;
        }
        String loss = "this drops " + Text.count(preview.dropped(), "commit", "commits") + " for good ("
                + preview.oldest().time().truncatedTo(ChronoUnit.SECONDS) + " to "
                + preview.newest().time().truncatedTo(ChronoUnit.SECONDS) + "), and keeps " + preview.kept();
        if (!terminal().askOrWarn(loss + ": " + warning, "Prune?")) {
            throw new CommandFault("nothing was dropped");
        }
    }

    /** Tells which commits keep history, whatever the options say. */
    private void noteWaiting(OpenTree tree) {
        try {
            List<DeadlineStatus> waiting = tree.root().confirmations().unconfirmed();
            if (!waiting.isEmpty()) {
                note("the history since the unconfirmed " + DeadlineLines.ids(waiting) + " is kept; "
                        + nextCommand("unconfirmed") + " has the deadlines");
            }
        } catch (ConfigException | StoreException e) {
            // The prune is done, and must not appear to have failed.
        }
    }

    /** Refuses a rule for a branch that does not exist: the branch that was meant would lose its commits. */
    private void checkKept(Set<String> existing) {
        for (String each : branches) {
            String name = each.substring(0, each.lastIndexOf(':'));
            if (!existing.contains(name)) {
                throw new CommandFault("--keep " + each + ": there is no branch '" + name
                        + "'; revtree branch lists them, such as " + branch());
            }
        }
    }

    private static String named(Commit commit) {
        return CommitLines.shortId(commit) + " of " + commit.time();
    }

    private Retention retention() {
        Retention retention = Retention.latestAndTagged();
        if (last != null) {
            retention = retention.or(lastCommits("--last", last));
        }
        if (since != null) {
            Instant from = instant(since);
            retention = retention.or(Retention.since(from));
            keptSince = from;
        }
        for (String each : branches) {
            int colon = each.lastIndexOf(':');
            if (colon < 1) {
                throw usage("--keep must have the form BRANCH:N, such as --keep archive:1000, not " + each);
            }
            retention =
                    retention.on(each.substring(0, colon), lastCommits("--keep", number(each.substring(colon + 1))));
        }
        return grace == null
                ? retention
                : retention.grace(duration(GRACE, grace, Retention::checkGrace, "from 0s to ten years"));
    }

    private Retention lastCommits(String option, long count) {
        if (count < 1) {
            throw usage(option + " must keep at least 1 commit, not " + count);
        }
        return Retention.lastCommits(count);
    }

    private long number(String digits) {
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException e) {
            throw usage("--keep must have a number after the colon, not " + digits);
        }
    }

    private Instant instant(String text) {
        Instant moment;
        try {
            if (!TimeText.isDate(text)) {
                return Instant.now().minus(duration(SINCE, text, Retention::checkAge, AGES));
            }
            moment = TimeText.date(text, LocalTime.MIN);
        } catch (DateTimeParseException e) {
            throw usage(SINCE + ", not " + text);
        }
        if (moment.isAfter(Instant.now())) {
            throw usage(
                    "--since " + text + " is in the future; give a time in the past, or --last 1 to drop all history");
        }
        return moment;
    }

    private Duration duration(String expected, String text, UnaryOperator<Duration> check, String range) {
        try {
            return check.apply(TimeText.duration(text));
        } catch (NumberFormatException e) {
            throw usage(expected + ", not " + text);
        } catch (IllegalArgumentException e) {
            throw usage(expected + ", " + range + ", not " + text);
        }
    }
}

package io.revtree.cli.read;

import io.revtree.Commit;
import io.revtree.LogQuery;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.format.FormatOption;
import io.revtree.cli.format.JsonLine;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Table;
import io.revtree.service.TreeState;
import io.revtree.service.json.OriginJson;
import io.revtree.service.request.LogArguments;
import io.revtree.service.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code log} command, which prints the commits of the tree or of one subtree. */
@Command(
        name = "log",
        description = {
            "Print the commits, newest first.",
            "Each line has the first digits of the id, the time, the author and the first line of the message,"
                    + " separated by tabs. With a path, only commits that changed this node or the nodes below it are"
                    + " printed. Without a path, an author or a message, a line that begins with -- shows where commits were pruned.",
            "With --effective, the commits that changed the effective values are printed, also those of layers.",
            "With --format json, each commit is one line of JSON."
        },
        footer = {
            "",
            "Examples:",
            "  revtree log /devices/olt-01 -n 5",
            "  revtree log /hosts/h1 --effective",
            "  revtree log --author anna --since 7d",
            "  revtree log /devices --since 2026-01-01 --until 2026-01-31"
        })
public final class LogCommand extends ReadCommand {

    @Parameters(paramLabel = "PATH", arity = "0..1", description = "The node; by default the whole tree.")
    private @Nullable String path;

    @Option(names = "-n", paramLabel = "N", description = "Print at most N commits.")
    private @Nullable Long limit;

    @Option(names = "--long", description = "Print whole ids, each followed by the hash of the tree's content.")
    private boolean whole;

    @Option(
            names = "--author",
            paramLabel = "TEXT",
            description =
                    "Print only commits whose author contains this text, in upper or lower case; '^anna$' is the whole name. Can be repeated, for any of several authors.")
    private List<String> authors = new ArrayList<>();

    @Option(
            names = "--message",
            paramLabel = "TEXT",
            description = "Print only commits whose message contains this text, in upper or lower case.")
    private @Nullable String message;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description =
                    "Print only commits since a day such as 2026-01-31 (in UTC), a time such as 2026-01-31T12:00:00Z, or since 30d (days), 12h (hours) or 45m (minutes) ago.")
    private @Nullable String since;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Print only commits up to a time, in the forms of --since. A day counts to its end.")
    private @Nullable String until;

    @Mixin
    private EffectiveOption effective = new EffectiveOption();

    @Mixin
    private FormatOption format = new FormatOption();

    @Override
    void read(TreeConnection tree, TreeState state, Output out) {
        if (limit != null && limit < 0) {
            throw usage("-n must be 0 or more, not " + limit);
        }
        LogQuery query = new LogArguments(path, authors, since, until)
                .query(Instant.now())
                .withMessage(message);
        // A reader of a part of the tree also has gaps where commits are hidden.
        boolean showsGaps = !format.isJson()
                && !TreeState.isPartial(state.commit())
                && path == null
                && !effective.isGiven()
                && authors.isEmpty()
                && message == null;
        TreeState logged = effective.of(state);
        long most = limit == null ? Long.MAX_VALUE : limit;
        long printed = 0;
        List<String> inexact = new ArrayList<>();
        long next = -1; // expected sequence number if no commit was pruned; -1 if unknown
        try (Stream<Commit> commits = logged.log(query);
                Table table = whole
                        ? new Table(out, "COMMIT", "CONTENT", "TIME", "AUTHOR", "MESSAGE")
                        : new Table(out, "COMMIT", "TIME", "AUTHOR", "MESSAGE")) {
            for (Commit commit : (Iterable<Commit>) commits.limit(most)::iterator) {
                pruned(next - commit.sequence(), table::line);
                boolean isInexact = path != null && logged.isInexact(commit, true);
                if (format.isJson()) {
                    out.line(JsonLine.of(json -> OriginJson.commit(json, commit, isInexact)));
                } else {
                    table.line(
                            whole ? CommitLines.longLine(commit, out.style()) : CommitLines.line(commit, out.style()));
                }
                if (isInexact) {
                    inexact.add(CommitLines.shortId(commit));
                }
                next = showsGaps ? commit.sequence() - 1 : -1;
                printed++;
            }
        }
        if (!inexact.isEmpty()) {
            out.flush();
            note("the change of " + path + " in " + String.join(", ", inexact)
                    + " may be from a pruned commit, by another author");
        }
        if (path != null && printed == 0) {
            checkExists(state, path);
        }
        if (printed < most && next >= 0) {
            pruned(next - sequenceBefore(state, query.since()), out::line);
        }
    }

    /** Returns the sequence number of the newest kept commit before a period; -1 if there is none. */
    private static long sequenceBefore(TreeState state, @Nullable Instant start) {
        if (start == null) {
            return -1;
        }
        try (Stream<Commit> older = state.log(LogQuery.ALL.withUntil(start.minusNanos(1)))) {
            return older.findFirst().map(Commit::sequence).orElse(-1L);
        }
    }

    private static void pruned(long count, Consumer<String> lines) {
        if (count > 0) {
            lines.accept("-- " + Text.count(count, "commit was", "commits were") + " pruned here");
        }
    }
}

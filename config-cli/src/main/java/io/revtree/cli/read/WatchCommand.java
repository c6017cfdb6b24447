package io.revtree.cli.read;

import io.revtree.CommitId;
import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.EventLines;
import io.revtree.cli.terminal.CommandEnd;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.PipeMonitor;
import io.revtree.service.Feed;
import io.revtree.service.json.TreeJson;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code watch} command, which prints changes as they are committed. */
@Command(
        name = "watch",
        description = {
            "Print each new change as one line of JSON, whichever program commits it.",
            "Each line has the commit with its time, author and message; the path of the changed node; the kind of"
                    + " change (ADD, UPDATE, REMOVE or LIST); the node's own fields before and after; and the names of"
                    + " the changed fields.",
            "If the command is more than 1000 commits behind, it prints the difference as one step. The field"
                    + " skipped_from is then the last commit before the gap. A line of kind STATE is a node in its"
                    + " current state. A line of kind RESYNC ends the current state, which replaces everything that"
                    + " was printed before.",
            "The command ends with Ctrl-C, or when the reader of its output ends: at once on Linux with GNU tail,"
                    + " elsewhere at the next line. Commits of the process that writes to a RocksDB store appear within"
                    + " a second."
        },
        footer = {
            "",
            "PATTERN is a path in which * matches one segment and ** any number of them. /devices/* matches the",
            "children of a container, and /devices/** everything below them too. /devices alone matches nothing.",
            "",
            "Examples:",
            "  revtree watch '/devices/*'",
            "  revtree watch '/**' --from before-upgrade"
        })
public final class WatchCommand extends ServiceCommand {

    private static final int SECONDS_TO_CLOSE = 5;

    @Parameters(paramLabel = "PATTERN", description = "The nodes to watch; /** for all.")
    private String pattern = "";

    @Option(
            names = "--from",
            paramLabel = "REV",
            description =
                    "Start with the changes after this commit, such as the last one printed; by default with the next"
                            + " commit.")
    private @Nullable String from;

    @Option(names = "--state", description = "Print the current state of the matching nodes first, then the changes.")
    private boolean state;

    @Option(names = "-n", paramLabel = "N", description = "End after N lines.")
    private @Nullable Long limit;

    @Override
    protected void run(Output out) {
        if (from != null && state) {
            throw usage("--from starts with changes and --state with the current state; give only one of them");
        }
        if (limit != null && limit < 1) {
            throw usage("-n must be 1 or more, not " + limit);
        }
        try (CommandEnd end = new CommandEnd(SECONDS_TO_CLOSE);
                TreeConnection tree = openToRead()) {
            Feed feed = tree.service().feed(tree.branch(), pattern);
            EventLines lines =
                    new EventLines(pattern, new TreeJson(tree.service()), out, limit == null ? Long.MAX_VALUE : limit);
            try (PipeMonitor pipe = new PipeMonitor();
                    Feed.Watch watch = feed.watch(
                            start(feed, tree),
                            event -> end.unlessFails(() -> {
                                if (!lines.print(event)) {
                                    end.end();
                                }
                            }))) {
                watch.onRefusal(refusal -> end.unlessFails(() -> {
                    throw refusal;
                }));
                pipe.onReaderGone(end::end);
                end.await(watch);
            }
        }
    }

    /** Returns the commit after which the changes begin; null to begin with the state. */
    private @Nullable CommitId start(Feed feed, TreeConnection tree) {
        if (state) {
            return null;
        }
        return from == null ? feed.start(null) : tree.at(from).commit().id();
    }
}

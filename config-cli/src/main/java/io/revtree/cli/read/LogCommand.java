package io.revtree.cli.read;

import io.revtree.Commit;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Text;
import io.revtree.service.TreeState;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code log} command, which prints the commits of the tree or of one subtree. */
@Command(
        name = "log",
        description = {
            "Print the commits, newest first.",
            "Each line has the first digits of the id, the time, the author and the first line of the message,"
                    + " separated by tabs. With a path, only commits that changed this node or the nodes below it are"
                    + " printed. Without a path, a line that begins with -- shows where commits were pruned."
        },
        footer = {"", "Example: revtree log /devices/olt-01 -n 5"})
public final class LogCommand extends ReadCommand {

    @Parameters(paramLabel = "PATH", arity = "0..1", description = "The node; by default the whole tree.")
    private @Nullable String path;

    @Option(names = "-n", paramLabel = "N", description = "Print at most N commits.")
    private @Nullable Long limit;

    @Option(names = "--long", description = "Print whole ids, each followed by the hash of the tree's content.")
    private boolean whole;

    @Override
    void read(TreeConnection tree, TreeState state, Output out) {
        if (limit != null && limit < 0) {
            throw usage("-n must be 0 or more, not " + limit);
        }
        long most = limit == null ? Long.MAX_VALUE : limit;
        long printed = 0;
        long next = -1; // expected sequence number if no commit was pruned; unknown for a path
        try (Stream<Commit> commits = state.log(path)) {
            for (Commit commit : (Iterable<Commit>) commits.limit(most)::iterator) {
                pruned(next - commit.sequence(), out);
                out.line(whole ? CommitLines.longLine(commit, out.style()) : CommitLines.line(commit, out.style()));
                next = path == null ? commit.sequence() - 1 : -1;
                printed++;
            }
        }
        if (path != null && printed == 0) {
            checkExists(state, path);
        }
        if (printed < most) {
            pruned(next + 1, out);
        }
    }

    private static void pruned(long count, Output out) {
        if (count > 0) {
            out.line("-- " + Text.count(count, "commit was", "commits were") + " pruned here");
        }
    }
}

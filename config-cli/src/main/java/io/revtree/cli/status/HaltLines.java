package io.revtree.cli.status;

import io.revtree.cli.format.CommitLines;
import io.revtree.cli.terminal.Output;
import io.revtree.service.text.Text;
import io.revtree.status.RolloutHalt;
import io.revtree.status.RolloutHalt.CommitSummary;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Printer of one halt: the failure, the suspects, the changes that wait, and the commands. A command stands alone in its line, for pasting.
 *
 * @param nextCommand spells a command for the same tree
 */
record HaltLines(RolloutHalt halt, Output out, UnaryOperator<String> nextCommand) {

    private static final int ERROR_LINES_MAX = 4;
    private static final int SUSPECTS_MAX = 10;
    private static final int OTHER_COMMITS_MAX = 3;

    void print() {
        out.line("  " + out.style().conflict("HALT") + ": " + Text.plain(halt.title()));
        if (!halt.causes().isEmpty()) {
            long more = halt.failed() - halt.causes().size();
            line("failed", String.join(", ", halt.causes()) + (more > 0 ? " and " + more + " more" : ""));
        } else if (halt.failed() > 0) {
            line("failed", Text.count(halt.failed(), "hidden target", "hidden targets"));
        }
        List<String> error = StatusLines.linesOf(halt.error());
        error.stream().limit(ERROR_LINES_MAX).forEach(each -> out.line("      | " + each));
        if (error.size() > ERROR_LINES_MAX) {
            out.line("      and " + Text.count(error.size() - ERROR_LINES_MAX, "more line", "more lines")
                    + "; status --json shows all");
        }
        halt.suspects().stream().limit(SUSPECTS_MAX).forEach(each -> commit("suspect", each));
        if (halt.suspects().size() > SUSPECTS_MAX) {
            line("suspect", "older commits too");
        }
        halt.passedBefore().forEach(each -> commit("earlier suspect, which had passed its wave", each));
        if (halt.held() > 0 || !halt.heldPlaces().isEmpty()) {
            String later =
                    halt.heldPlaces().isEmpty() ? "" : "every later change of " + String.join(", ", halt.heldPlaces());
            String targets = halt.held() == 0 ? "" : Text.count(halt.held(), "further target", "further targets");
            line("held", targets + (targets.isEmpty() || later.isEmpty() ? "" : ", and ") + later);
        }
        halt.heldCommits().stream().limit(OTHER_COMMITS_MAX).forEach(each -> commit("held", each));
        if (halt.heldCommits().size() > OTHER_COMMITS_MAX) {
            line("held", "older commits too");
        }
        if (halt.note() != null) {
            line("note", halt.note());
        }
        for (RolloutHalt.Remedy remedy : halt.remedies()) {
            out.line("    " + Text.plain(remedy.purpose()) + ":");
            out.line("      " + Text.plain(nextCommand.apply(remedy.command())));
        }
    }

    private void commit(String label, CommitSummary commit) {
        String paths = String.join(", ", commit.paths()) + (commit.hasMorePaths() ? ", …" : "");
        out.line("    " + label + ": " + out.style().id(CommitLines.shortId(commit.commit()))
                + Text.plain((commit.author().isEmpty() ? "" : " by " + commit.author())
                        + (commit.subject().isEmpty() ? "" : ": " + commit.subject())
                        + (commit.subject().contains(paths) ? "" : " (" + paths + ")")));
    }

    private void line(String label, String text) {
        out.line("    " + label + ": " + Text.plain(text));
    }
}

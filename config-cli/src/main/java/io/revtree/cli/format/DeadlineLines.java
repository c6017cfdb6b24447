package io.revtree.cli.format;

import io.revtree.cli.terminal.Style;
import io.revtree.service.text.Text;
import io.revtree.status.Deadline;
import io.revtree.status.DeadlineStatus;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the state of commits that have a deadline. */
public final class DeadlineLines {

    private static final int IDS_MAX = 5;

    /** The start of the stored reason of a rollback that somebody has asked for. The name follows. */
    private static final String BY_A_PERSON = "rolled back by ";

    private DeadlineLines() {}

    /** Returns a line with the short id, state, branch, author and subject, separated by tabs. */
    public static String line(DeadlineStatus status, Style style) {
        String state = state(status);
        return String.join(
                "\t",
                style.id(CommitLines.shortId(status.commit())),
                status.isOverdue() ? style.conflict(state) : state,
                Text.plain(status.branch()),
                Text.plain(status.author()),
                Text.plain(status.subject()));
    }

    private static String state(DeadlineStatus status) {
        return switch (status.state()) {
            case WAITING -> status.isOverdue() ? "overdue" : left(status) + " left";
            case CONFIRMING -> "confirming";
            case TAKING_BACK -> "rolling back";
            case CONFIRMED -> "confirmed";
            case TAKEN_BACK -> "rolled back";
        };
    }

    /** Returns the time until the deadline, rounded up, so that only an overdue commit has 0s. */
    public static String left(DeadlineStatus status) {
        return Deadline.text(status.left().plusNanos(999_999_999).truncatedTo(ChronoUnit.SECONDS));
    }

    /** Returns a sentence about the present state of a commit, without a full stop. */
    public static String sentence(DeadlineStatus status) {
        String reason = Text.plain(String.valueOf(status.reason()));
        return "commit " + CommitLines.shortId(status.commit())
                + switch (status.state()) {
                    case WAITING ->
                        " will be rolled back in " + left(status) + " unless it is confirmed"
                                + (status.reconciler() == null
                                        ? ""
                                        : ", or applied by " + Text.plain(status.reconciler()));
                    case CONFIRMING -> " stays (" + reason + "), but its merge commit is not made yet";
                    case TAKING_BACK -> " is not rolled back yet (" + reason + ")";
                    case CONFIRMED -> " stays: " + reason;
                    case TAKEN_BACK -> {
                        String in = status.result() == null ? "" : " in commit " + CommitLines.shortId(status.result());
                        yield reason.startsWith(BY_A_PERSON)
                                ? " was " + reason + in
                                : " was rolled back" + in + ": " + reason;
                    }
                }
                + (status.problem() == null ? "" : "; the last attempt failed: " + Text.plain(status.problem()));
    }

    /** Returns "commit" or "commits" with the first short ids, as the subject of a sentence. */
    public static String ids(List<DeadlineStatus> commits) {
        return commits.stream()
                .limit(IDS_MAX)
                .map(status -> CommitLines.shortId(status.commit()))
                .collect(Collectors.joining(
                        ", ",
                        commits.size() == 1 ? "commit " : "commits ",
                        commits.size() > IDS_MAX ? " and " + (commits.size() - IDS_MAX) + " more" : ""));
    }
}

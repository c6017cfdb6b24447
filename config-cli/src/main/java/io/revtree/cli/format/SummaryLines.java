package io.revtree.cli.format;

import io.revtree.service.summary.ChangeGroup;
import io.revtree.service.summary.ChangeSummary;
import io.revtree.service.summary.TargetChanges;
import io.revtree.service.text.Text;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the overview of a change. */
public final class SummaryLines {

    private SummaryLines() {}

    /** Returns the numbers of nodes by kind, such as {@code 1 removed, 20 added}. */
    public static String counts(ChangeSummary summary) {
        return Stream.of(ChangeGroup.Kind.values())
                .filter(kind -> summary.count(kind) > 0)
                .map(kind -> summary.count(kind)
                        + switch (kind) {
                            case REMOVE -> " removed";
                            case MOVE -> " renamed";
                            case UPDATE -> " changed";
                            case ADD -> " added";
                        })
                .collect(Collectors.joining(", "));
    }

    /** Returns the line of a move. */
    public static String move(ChangeGroup move) {
        return Text.plain("> " + move.path() + " renamed to " + move.to()
                + (move.references() == 0
                        ? ""
                        : ", " + Text.count(move.references(), "reference follows", "references follow")));
    }

    /** Returns the sentence about the calls that a change causes. */
    public static String targets(TargetChanges targets) {
        return Text.plain("reconciler " + targets.reconciler() + " will remove "
                + Text.count(targets.removed() + targets.moved(), "target", "targets")
                + " and add " + (targets.added() + targets.moved())
                + (targets.moved() == 0
                        ? ""
                        : "; its driver is told of " + Text.count(targets.moved(), "move", "moves")
                                + " by moved_to and moved_from"));
    }
}

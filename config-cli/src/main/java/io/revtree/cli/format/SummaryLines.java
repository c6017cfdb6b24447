package io.revtree.cli.format;

import io.revtree.internal.bridge.Reach;
import io.revtree.service.summary.ChangeGroup;
import io.revtree.service.summary.ChangeSummary;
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

    /** Returns the targets that a change makes due, such as {@code push: 500 targets (2 added)}. */
    public static String reach(Reach reach) {
        if (reach.isUnknown()) {
            return Text.plain(reach.reconciler() + ": its targets cannot be counted");
        }
        String kinds = Stream.of(reach.removed() + " removed", reach.moved() + " renamed", reach.added() + " added")
                .filter(kind -> !kind.startsWith("0"))
                .collect(Collectors.joining(", "));
        return Text.plain(reach.reconciler() + ": " + Text.count(reach.targets(), "target", "targets")
                + (kinds.isEmpty() ? "" : " (" + kinds + ")")
                + (reach.isPartial() ? ", not counting any that you may not read" : "")
                + (reach.moved() == 0
                        ? ""
                        : "; its driver gets a rename as a removal with moved_to, and an addition with moved_from"));
    }
}

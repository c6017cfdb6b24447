package io.revtree.service.operation;

import static io.revtree.service.bind.Adapter.INLINE;

import io.revtree.folder.FolderReport;
import io.revtree.service.FolderOutcome;
import io.revtree.service.Outcome;
import io.revtree.service.Page;
import io.revtree.service.bind.Bind;

/**
 * The answer to the plan of a folder, or to its application. It has at most as many items in {@code drift} and in {@code removals} as the
 * parameter {@code changes} says.
 *
 * @param driftCount the number of all differences that stay
 * @param removalCount the number of all nodes that stay although their files are gone
 * @param report the findings, with the first of these differences and nodes
 */
public record FolderAnswer(
        @Bind(value = INLINE, field = "result") Outcome outcome,
        int driftCount,
        int removalCount,
        @Bind(INLINE) FolderReport report) {

    /** Returns the answer with at most so many differences and removals. It reads nothing from the store, which could fail. */
    public static FolderAnswer of(FolderOutcome applied, int max) {
        FolderReport all = applied.report();
        FolderReport first = new FolderReport(
                all.base(),
                all.baseCommit(),
                Page.first(all.drift(), max),
                Page.first(all.removals(), max),
                all.emptyPatterns(),
                all.alreadyApplied(),
                all.isEdited(),
                all.handedOver());
        return new FolderAnswer(
                applied.outcome(), all.drift().size(), all.removals().size(), first);
    }
}

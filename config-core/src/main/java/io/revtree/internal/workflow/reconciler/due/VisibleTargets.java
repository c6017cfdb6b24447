package io.revtree.internal.workflow.reconciler.due;

import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.internal.tree.node.SetState;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The targets of a reconciler that one caller may read. The others must seem not to exist. Thread-safe.
 *
 * @param root the matcher of the nodes that the caller may read, positioned at the root of the tree; null if the caller may read all
 */
public record VisibleTargets(@Nullable SetState root) {

    public static final VisibleTargets ALL = new VisibleTargets(null);

    private static final int PLACES_MAX = 10_000;
    private static final int PAGE = 1_000;

    public boolean isAll() {
        return root == null;
    }

    /** Returns whether the caller may read a node's own fields. */
    public boolean has(String path) {
        SetState state = at(path);
        return root == null || (state != null && state.has());
    }

    /** Returns whether the caller may read a node with all below it, any of which an error of its call can quote. */
    public boolean hasWhole(String path) {
        SetState state = at(path);
        return root == null || (state != null && state.isAll());
    }

    /** Returns whether the caller may read anything at or below a path. */
    public boolean hasPart(String path) {
        SetState state = at(path);
        return root == null || (state != null && !state.isNone());
    }

    /** Returns whether a target could be hidden. The answer must not tell whether such a target exists. */
    public boolean mayLackTargets(LedgerRecords records) {
        return !hasWhole(Read.find(records.settings().pattern()).path().toString());
    }

    /** Returns the matcher at a path; null if the caller may read all, or if the schema lacks the path. */
    private @Nullable SetState at(String path) {
        try {
            return root == null ? null : root.at(ConfigPath.parse(path));
        } catch (NodeNotFoundException | InvalidPathException e) { // a record from before a change of the schema
            return null;
        }
    }

    /** Returns the first visible targets as {@link TargetListing#page} does. It reads only the places that the caller may read a part of. */
    public List<String> targetsAt(
            LedgerRecords records, String place, String after, boolean isPendingOnly, long limit) {
        SetState state = at(place);
        if (root == null || (state != null && state.isAll())) {
            return TargetListing.page(records, place, after, isPendingOnly, limit);
        } else if (state == null) {
            return List.of();
        }
        return state.places(ConfigPath.parse(place), PLACES_MAX).stream()
                .flatMap(each -> firstAt(records, each.toString(), after, isPendingOnly, limit))
                .sorted(TargetKeys::compare)
                .limit(limit)
                .toList();
    }

    private Stream<String> firstAt(
            LedgerRecords records, String place, String after, boolean isPendingOnly, long limit) {
        return Stream.iterate(
                        TargetListing.page(records, place, after, isPendingOnly, PAGE),
                        page -> !page.isEmpty(),
                        page -> page.size() < PAGE
                                ? List.<String>of()
                                : TargetListing.page(records, place, page.get(PAGE - 1), isPendingOnly, PAGE))
                .flatMap(List::stream)
                .filter(this::has)
                .limit(limit);
    }
}

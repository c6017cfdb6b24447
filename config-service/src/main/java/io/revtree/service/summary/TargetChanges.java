package io.revtree.service.summary;

import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.service.FirstChanges;
import io.revtree.service.Proposal;
import io.revtree.service.Review;
import io.revtree.service.TreeService;
import io.revtree.service.bind.Bind;
import io.revtree.status.ReconcilerStatus;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The numbers of targets that a change takes from a reconciler and gives to it.
 *
 * @param moved the targets that are removed and then added under another path; the other two numbers lack them
 */
public record TargetChanges(@Bind(name = "name") String reconciler, int removed, int added, int moved) {

    /** Returns the numbers for the landing of a proposal; none if it has ended. */
    public static List<TargetChanges> of(TreeService tree, Review review) {
        Proposal proposal = review.proposal();
        return proposal.state() == Proposal.State.OPEN
                ? of(tree, proposal.into(), review.change().changes())
                : List.of();
    }

    /** Returns the numbers for each reconciler of a branch that loses or gains a target by the shown changes. */
    public static List<TargetChanges> of(TreeService tree, String branch, FirstChanges changes) {
        if (changes.shown().stream().allMatch(change -> change.kind() == ChangeKind.UPDATE)) {
            return List.of();
        }
        return tree.reconcilers().list().stream()
                .filter(each -> each.branch().equals(branch))
                .map(each -> of(each, changes))
                .filter(each -> each.removed + each.added + each.moved > 0)
                .toList();
    }

    private static TargetChanges of(ReconcilerStatus reconciler, FirstChanges changes) {
        MovedPaths moves = new MovedPaths(changes.moves());
        Predicate<String> isTarget = Pattern.compile(
                        Stream.of(reconciler.pattern().split("/", -1))
                                .map(segment -> segment.equals("*") ? "[^/]+" : Pattern.quote(segment))
                                .collect(Collectors.joining("/")))
                .asMatchPredicate();
        int removed = 0;
        int added = 0;
        int moved = 0;
        for (ConfigChange change : changes.shown()) {
            String path = change.path();
            if (change.kind() == ChangeKind.ADD && isTarget.test(path)) {
                added++;
            } else if (change.kind() == ChangeKind.REMOVE && isTarget.test(path)) {
                removed++;
                moved += moves.sourceOf(path) != null && isTarget.test(moves.follow(path)) ? 1 : 0;
            }
        }
        moved = Math.min(moved, added);
        return new TargetChanges(reconciler.name(), removed - moved, added - moved, moved);
    }
}

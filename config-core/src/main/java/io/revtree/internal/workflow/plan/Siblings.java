package io.revtree.internal.workflow.plan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The waiting changes that may be as bad as a withdrawn one: the same value, and the values for single targets that its author has committed
 * in its place since. Nothing else tells that the passwords of a script belong together. Immutable.
 */
final class Siblings {

    private final Map<Long, Long> carriers = new HashMap<>();

    /** The newest commit of a value for a single target, by {@link Change#origin}. */
    private final Map<Long, Long> newest = new HashMap<>();

    Siblings(Board board) {
        List<Carrier> sound = board.staged().stream()
                .filter(carrier -> carrier.failure() == null)
                .toList();
        LastResult.forEachRun(
                sound,
                Carrier::changes,
                (changes, count) -> changes.forEach(change -> carriers.merge(change.id(), count, Long::sum)));
        // The head is the commit that withdraws a value, so its changes are the remedy.
        LastResult.forEachRun(
                sound,
                Carrier::changes,
                (changes, count) -> Change.own(changes).stream()
                        .filter(change -> change.isInCommit()
                                && change.commit() < board.head
                                && carriers.getOrDefault(change.id(), 0L) == 1)
                        .forEach(change -> newest.merge(change.origin(), change.commit(), Math::max)));
    }

    boolean existFor(List<Change> withdrawn) {
        return withdrawn.stream()
                .anyMatch(change -> carriers.containsKey(change.id())
                        || newest.getOrDefault(change.origin(), -1L) >= change.commit());
    }
}

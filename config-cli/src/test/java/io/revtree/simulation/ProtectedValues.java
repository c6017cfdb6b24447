package io.revtree.simulation;

import io.revtree.service.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The effective values of the protected nodes, and the checks of {@link Promise#REVIEW_IS_NOT_PASSED}. */
final class ProtectedValues {
    private final boolean hasDevice;

    /** The commits that were waiting when an admin overrode a protection. The admin answers for what their rollbacks then do. */
    private final List<ServedHistory.Change> overridden = new ArrayList<>();

    ProtectedValues(boolean hasDevice) {
        this.hasDevice = hasDevice;
    }

    Values of(Values tree) {
        Map<Cell, String> cells = new TreeMap<>();
        List.of(User.PROTECTED, User.A.profile(), User.B.profile())
                .forEach(profile -> cells.putAll(tree.within(profile).cells()));
        if (hasDevice && tree.devices().contains(User.PROTECTED_DEVICE)) {
            cells.putAll(tree.effective(User.PROTECTED_DEVICE).cells());
        }
        return Values.NONE.with(cells);
    }

    /** Checks a user's commit. {@link ProposalCommands} checks that a landing has its approvals. */
    void checkWrite(ServedHistory.Change change, Outcome outcome, List<ServedHistory.Change> waiting) {
        boolean isOverride = Objects.requireNonNull(outcome.commit()).message().contains("(protection overridden)");
        if (isOverride) {
            overridden.addAll(waiting);
        }
        Map<Cell, String> changed = of(change.before).changesTo(of(change.after));
        Promise.REVIEW_IS_NOT_PASSED.check(
                changed.isEmpty() || isOverride || outcome.proposal() != null, change, "has changed", changed);
    }

    /**
     * Checks the changes that no user has written. Each must return a value that a commit has replaced which is rolled back by now.
     *
     * @param latest the commits whose rollbacks lie between the two states
     */
    void checkRollbacks(
            Values before, Values after, List<ServedHistory.Change> latest, List<ServedHistory.Change> all) {
        boolean isOverridden = latest.stream().anyMatch(overridden::contains);
        of(before)
                .changesTo(of(after))
                .forEach((cell, value) -> Promise.REVIEW_IS_NOT_PASSED.check(
                        all.stream().anyMatch(change -> change.isTakenBack && announces(change, cell, value))
                                || ProductExemption.OVERRIDDEN_PROTECTION.excuses(isOverridden),
                        "the rollback of",
                        latest,
                        "has changed",
                        cell,
                        "from '" + of(before).get(cell) + "' to '" + value + "'"));
    }

    /** Returns whether the review of a commit has shown that its rollback gives a cell a value, or removes the cell's node. */
    private boolean announces(ServedHistory.Change change, Cell cell, String value) {
        Values earlier = of(change.before);
        Values later = of(change.after);
        boolean hasAddedNode = earlier.within(cell.path()).cells().isEmpty()
                && !later.within(cell.path()).cells().isEmpty();
        return earlier.get(cell).equals(value)
                && (hasAddedNode || !later.get(cell).equals(value));
    }
}

package io.revtree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result that a commit would have now. With conflicts there is no state that could land, so such a preview has
 * neither violations nor a change id. Immutable.
 *
 * @param changes the changes against the newest state of the branch, in path order; without those that conflict
 * @param conflicts the conflicts that would prevent the commit
 * @param violations the violations that would prevent the commit, at most {@value Violations#LISTED_MAX}
 * @param violationCount the number of violations, with those that are not listed
 * @param changeId the id of the change, for {@link CommitOptions#expect}; null if there is no state that could land
 */
public record ConfigPreview(
        List<ConfigChange> changes,
        List<Conflict> conflicts,
        List<Violation> violations,
        long violationCount,
        @Nullable ChangeId changeId) {

    /** Copies the lists. */
    public ConfigPreview {
        changes = List.copyOf(changes);
        conflicts = List.copyOf(conflicts);
        violations = List.copyOf(violations);
    }

    /**
     * Creates a preview without violations and without a change id.
     *
     * @param changes the changes against the newest state of the branch
     * @param conflicts the conflicts that would prevent the commit
     */
    public ConfigPreview(List<ConfigChange> changes, List<Conflict> conflicts) {
        this(changes, conflicts, List.of(), 0, null);
    }
}

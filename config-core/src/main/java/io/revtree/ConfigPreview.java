package io.revtree;

import io.revtree.internal.util.memory.PagedList;
import java.util.List;
import java.util.Map;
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
 * @param schemaChanges the changes of the schema, as {@link ConfigDiff#schemaChanges} has them; the change id covers them
 * @param moves the nodes that get another key, as {@link ConfigDiff#moves} has them; none if there are conflicts
 */
public record ConfigPreview(
        List<ConfigChange> changes,
        List<Conflict> conflicts,
        List<Violation> violations,
        long violationCount,
        @Nullable ChangeId changeId,
        List<SchemaChange> schemaChanges,
        Map<String, String> moves) {

    /** Copies the lists. */
    public ConfigPreview {
        changes = PagedList.copyOf(changes);
        conflicts = List.copyOf(conflicts);
        violations = List.copyOf(violations);
        schemaChanges = List.copyOf(schemaChanges);
        moves = Map.copyOf(moves);
    }

    /**
     * Creates a preview without violations and without a change id.
     *
     * @param changes the changes against the newest state of the branch
     * @param conflicts the conflicts that would prevent the commit
     */
    public ConfigPreview(List<ConfigChange> changes, List<Conflict> conflicts) {
        this(changes, conflicts, List.of(), 0, null, List.of(), Map.of());
    }
}

package io.revtree.internal.check.gate;

import io.revtree.SchemaChange;
import io.revtree.internal.proto.evolution.SchemaChanges;
import io.revtree.internal.proto.extension.SchemaStep;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.Moves;
import io.revtree.store.BlobId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The schemas before and after a change, which tell a reviewer more than its nodes do.
 *
 * @param schemas reads a schema by its id
 */
public record SchemaPair(Function<BlobId, TreeSchema> schemas, BlobId before, BlobId after) {

    /** The greatest number of changes among which moves are searched, since the search holds them in memory. */
    private static final int SEARCHED_MAX = 50_000;

    /** Returns the changes of the schema, beginning with those that weaken a rule or a secret. */
    public List<SchemaChange> changes() {
        if (before.equals(after)) {
            return List.of();
        }
        List<SchemaChange> changes = SchemaChanges.between(schemas.apply(before), schemas.apply(after));
        return changes.isEmpty()
                ? List.of(new SchemaChange("~ schema: changed in declarations that no stored value depends on", false))
                : changes.stream()
                        .sorted(Comparator.comparing(change -> !change.weakens()))
                        .toList();
    }

    /** Returns the two schemas; null if they are the same. */
    public @Nullable SchemaStep step() {
        return before.equals(after) ? null : new SchemaStep(schemas.apply(before), schemas.apply(after));
    }

    public boolean inherits() {
        return schemas.apply(before).inherits() || schemas.apply(after).inherits();
    }

    /** Returns the schemas that fit two states after the one from before a rewrite was converted. */
    public SchemaPair converted() {
        int order = before.equals(after)
                ? 0
                : schemas.apply(after).migrations().era()
                        - schemas.apply(before).migrations().era();
        return new SchemaPair(schemas, order > 0 ? after : before, order < 0 ? before : after);
    }

    /** Returns the new path by the old path of each node that has another key, for trees that differ by a number of changes. */
    public Map<String, String> moves(Tree from, Tree to, int changeCount) {
        Map<String, String> moves = new HashMap<>();
        if (changeCount > 1 && changeCount <= SEARCHED_MAX) {
            Moves.between(schemas.apply(after), from.hash(), to.hash())
                    .forEach((old, now) -> moves.put(old.toString(), now.toString()));
        }
        return moves;
    }
}

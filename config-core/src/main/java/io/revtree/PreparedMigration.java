package io.revtree;

import io.revtree.internal.commit.write.MigrationCommit;
import java.util.List;
import java.util.SortedMap;

/**
 * A {@link Migration} that is ready for a preview or a commit. Its first call reads all nodes that can change; later calls
 * read only what was committed since. The preview lists no changes of nodes, and its change id covers both schemas, so other commits do not
 * change the id. Not thread-safe.
 */
public final class PreparedMigration implements PreparedCommit {

    private final MigrationCommit commit;

    PreparedMigration(MigrationCommit commit) {
        this.commit = commit;
    }

    /**
     * Counts the values that the newest state has in the removed fields, whether or not the migration {@linkplain Migration#drop drops}
     * them. A list or a map counts as one value, and a container by its children.
     *
     * @return the number for each removed field, by its full name in the stored schema
     * @throws SchemaMismatchException if the new schema does more than a migration can
     * @throws RuleViolationException if values do not fit their new types
     */
    public SortedMap<String, Long> lostValues() {
        return commit.lostValues();
    }

    /**
     * Counts the values of the newest state that get another type, place or spelling. A list counts as one value.
     *
     * @return the number for each such field, by its full name in the stored schema; for an Any whose type is renamed, by that type
     * @throws SchemaMismatchException if the new schema does more than a migration can
     * @throws RuleViolationException if values do not fit their new types
     */
    public SortedMap<String, Long> convertedValues() {
        return commit.convertedValues();
    }

    /**
     * Returns the schema that the branch would get. It reads nodes only if the migration repeats a mapping.
     *
     * @return the new schema, with the options that it keeps from the stored one
     * @throws SchemaMismatchException if the new schema does more than a migration can
     */
    public Schema schema() {
        return Schema.ofStored(commit.schema());
    }

    /**
     * Returns the facts that the author should know before the commit: skipped or repeated steps, and the loss of the way back.
     *
     * @return sentences for people
     * @throws SchemaMismatchException if the new schema does more than a migration can
     */
    public List<String> warnings() {
        return commit.warnings();
    }

    @Override
    public ConfigPreview preview() {
        return commit.preview();
    }

    @Override
    public CommitOutcome submit() {
        return commit.submit();
    }
}

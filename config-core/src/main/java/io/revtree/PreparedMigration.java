package io.revtree;

import java.util.SortedMap;

/**
 * A {@link Migration} that is ready for a preview or a commit. Its first call reads all nodes that can have a removed field; later calls
 * read only what was committed since. The preview lists no changes of nodes, and its change id covers both schemas, so other commits do not
 * change the id. Not thread-safe.
 */
public interface PreparedMigration extends PreparedCommit {

    /**
     * Counts the values that the newest state has in the removed fields, whether or not the migration {@linkplain Migration#drop drops}
     * them. A list or a map counts as one value, and a container by its children.
     *
     * @return the number for each removed field, by its full name in the stored schema
     * @throws SchemaMismatchException if the new schema does more than a migration can
     */
    SortedMap<String, Long> lostValues();
}

package io.revtree.service;

import static io.revtree.service.bind.Adapter.OMIT_EMPTY;
import static io.revtree.service.bind.Adapter.SORTED;

import io.revtree.ConfigChange;
import io.revtree.ConfigPreview;
import io.revtree.SchemaChange;
import io.revtree.service.bind.Bind;
import java.util.List;
import java.util.Map;

/**
 * The first changes between two states, as many as one answer shows, and the number of all.
 *
 * @param shown the first changes of nodes, in the order of their paths
 * @param count the number of all changes of nodes
 * @param schema all changes of the schema
 * @param moves the new path by the old path of each node that gets another key; only dry runs and reviews have them
 */
public record FirstChanges(
        @Bind(name = "changes", after = "change_count") List<ConfigChange> shown,
        @Bind(name = "change_count", after = "moves") int count,
        @Bind(value = OMIT_EMPTY, name = "schema_changes") List<SchemaChange> schema,
        @Bind({OMIT_EMPTY, SORTED}) Map<String, String> moves) {

    /** No changes. */
    public static final FirstChanges NONE = of(List.of(), 0);

    /** The number of changes that an answer shows unless the caller asks for another. */
    public static final int STANDARD_MAX = 1_000;

    /** Creates changes whose moves are not known. */
    public FirstChanges(List<ConfigChange> shown, int count, List<SchemaChange> schema) {
        this(shown, count, schema, Map.of());
    }

    /** Returns the first ones of a list. */
    public static FirstChanges of(List<ConfigChange> all, int max) {
        return new FirstChanges(all, all.size(), List.of()).page(0, max);
    }

    /** Returns the first changes of a preview. */
    public static FirstChanges of(ConfigPreview preview, int max) {
        return new FirstChanges(preview.changes(), preview.changes().size(), preview.schemaChanges(), preview.moves())
                .page(0, max);
    }

    /** Returns these changes with at most so many of the shown ones, from an offset on. */
    public FirstChanges page(int offset, int max) {
        int from = Math.min(offset, shown.size());
        return showing(shown.subList(from, from + Math.min(max, shown.size() - from)));
    }

    /** Returns these changes with only some of them shown. */
    public FirstChanges showing(List<ConfigChange> some) {
        return new FirstChanges(some, count, schema, moves);
    }

    /** Returns whether neither a node nor the schema changes. */
    public boolean isEmpty() {
        return count == 0 && schema.isEmpty();
    }
}

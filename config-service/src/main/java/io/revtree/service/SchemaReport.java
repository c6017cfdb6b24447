package io.revtree.service;

import static io.revtree.service.bind.Adapter.OMIT_EMPTY;
import static io.revtree.service.bind.Adapter.SORTED;

import io.revtree.service.bind.Bind;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The effects of a change of the schema. Fields have their full names in the older schema.
 *
 * @param converted the number of values that a migration converts, by field
 * @param dropped the number of values in each field that a migration removes
 * @param refusal the reason for which a migration would be refused, apart from violations; only for a dry run, which then has no change id
 * @param folders the folders that the tree remembers, whose files may be out of date; only after a commit to the branch
 * @param warnings sentences for people about skipped or repeated steps, and about programs that cannot return
 */
public record SchemaReport(
        @Bind(SORTED) Map<String, Long> converted,
        @Bind(SORTED) Map<String, Long> dropped,
        @Nullable String refusal,
        List<RememberedFolder> folders,
        @Bind(OMIT_EMPTY) List<String> warnings) {

    /** The report of a change that touches neither values nor folders. */
    public static final SchemaReport NONE = new SchemaReport(Map.of(), Map.of(), null, List.of(), List.of());

    /**
     * A folder that was exported or applied.
     *
     * @param patterns its patterns, as the new schema spells them
     */
    public record RememberedFolder(String name, List<String> patterns) {}
}

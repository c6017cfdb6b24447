package io.revtree.service.advice;

import io.revtree.CommitId;
import io.revtree.Schema;
import io.revtree.folder.Folder;
import io.revtree.folder.FolderReport;
import io.revtree.service.request.Edit;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The request behind a change. The same change deserves other advice if it was typed than if it came from a file.
 *
 * @param edits the edits; none for other writes
 * @param where the conditions if the path of the only edit is a pattern; otherwise null
 * @param mayBeOutdated whether the edits can be older than the tree without causing a conflict
 * @param folder the folder that is applied; null for other writes
 * @param merged the revision that is merged; null for other writes
 * @param isReview whether the merge is that of a proposal. Its author's request is unknown, so it gets all advice that the change shows
 * @param schema the schema that the request gives; null for other writes, even for a merge that brings one
 */
public record Intent(
        List<Edit> edits,
        @Nullable List<String> where,
        boolean mayBeOutdated,
        @Nullable AppliedFolder folder,
        @Nullable String merged,
        boolean isReview,
        @Nullable NewSchema schema) {

    /** A folder with the findings of its merge. */
    public record AppliedFolder(Folder files, FolderReport report) {}

    /**
     * An upgrade or a migration.
     *
     * @param result the schema that the branch gets
     * @param warnings the warnings of the migration
     */
    public record NewSchema(SchemaWrite write, Schema result, List<String> warnings) {}

    private static final Intent OTHER = new Intent(List.of(), null, false, null, null, false, null);

    public static Intent of(Write write, WriteOptions options) {
        if (write instanceof Write.Edits edits) {
            // A caller who names a base or a condition has read the tree.
            boolean isBlind = edits.base() == null && edits.conditions().isEmpty();
            boolean mayBeOutdated = options.input().isFromFiles()
                    || (isBlind && edits.edits().stream().anyMatch(edit -> replaces(edit, options)));
            return new Intent(edits.edits(), null, mayBeOutdated, null, null, false, null);
        } else if (write instanceof Write.Bulk bulk) {
            return new Intent(List.of(bulk.edit()), bulk.where(), false, null, null, false, null);
        }
        return write instanceof Write.Merge merge
                ? new Intent(List.of(), null, false, null, merge.revision(), false, null)
                : OTHER;
    }

    public static Intent of(NewSchema schema, WriteOptions options) {
        Write.Edits edits = schema.write().edits();
        Intent data = edits == null ? OTHER : of(edits, options);
        return new Intent(data.edits, null, data.mayBeOutdated, null, null, false, schema);
    }

    public static Intent of(Folder folder, FolderReport report) {
        return new Intent(List.of(), null, false, new AppliedFolder(folder, report), null, false, null);
    }

    public static Intent ofReview(CommitId proposed) {
        return new Intent(List.of(), null, false, null, proposed.toString(), true, null);
    }

    /**
     * Programs replace the own fields of nodes at high rates, so only one that wants to fail on advice pays for a look at the history. An
     * empty list of children is the explicit way to remove all of them.
     */
    private static boolean replaces(Edit edit, WriteOptions options) {
        return edit instanceof Edit.Put put
                ? put.isWhole() || !options.failOn().isEmpty()
                : edit instanceof Edit.PutChildren all && !all.children().isEmpty();
    }
}

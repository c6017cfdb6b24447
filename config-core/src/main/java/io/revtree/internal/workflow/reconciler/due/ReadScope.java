package io.revtree.internal.workflow.reconciler.due;

import io.revtree.ChangeKind;
import io.revtree.internal.tree.diff.DiffScope;
import io.revtree.internal.tree.diff.NodeChange;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The scope of a diff that finds the recorded reads whose results may differ between two trees.
 *
 * <p>Suppose calls have read {@code /profiles/lab} and {@code /profiles/office}, and a commit edits the first and a switch. The diff asks this
 * scope before it descends into each changed node. It enters {@code /profiles}, reports the read of {@code lab}, and skips {@code /switches}. So
 * the cost follows the change, and not the number of reads.
 */
final class ReadScope implements DiffScope {

    private final LedgerRecords records;
    private final Consumer<Read> reads;

    /** The path of this scope, with a slash at its end. */
    private final String prefix;

    private ReadScope(LedgerRecords records, Consumer<Read> reads, String prefix) {
        this.records = records;
        this.reads = reads;
        this.prefix = prefix;
    }

    /** Returns the scope of the root, after passing on the reads of the root. */
    static DiffScope ofRoot(LedgerRecords records, Consumer<Read> reads) {
        records.readers().reads("/" + Read.AFTER_PATH).forEach(reads);
        return new ReadScope(records, reads, "/");
    }

    @Override
    public @Nullable DiffScope below(String segment) {
        String path = prefix + segment;
        records.readers().reads(path + Read.AFTER_PATH).forEach(reads);
        return records.readers().reads(path + "/").findAny().isPresent()
                ? new ReadScope(records, reads, path + "/")
                : null;
    }

    /**
     * Reports all reads below a node that was added or removed. The diff does not descend into its empty containers, its unset children or
     * its lists without keys, although a read of them gives another result now.
     */
    @Override
    public void accept(NodeChange change) {
        if (change.kind() != ChangeKind.UPDATE) {
            records.readers().reads(prefix).forEach(reads);
        }
    }
}

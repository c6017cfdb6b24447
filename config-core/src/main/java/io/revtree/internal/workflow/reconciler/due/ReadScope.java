package io.revtree.internal.workflow.reconciler.due;

import io.revtree.ChangeKind;
import io.revtree.internal.tree.diff.DiffScope;
import io.revtree.internal.tree.diff.NodeChange;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Scope of a diff that finds the recorded reads whose results may differ. It enters only paths that lead to a read, so its cost
 * follows the change and not the number of reads.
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

    /** An empty container or an unset child comes and goes with its node, and a list without keys is compared as a whole. */
    @Override
    public void accept(NodeChange change) {
        if (change.kind() != ChangeKind.UPDATE) {
            records.readers().reads(prefix).forEach(reads);
        }
    }
}

package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Receipt;
import java.util.HexFormat;
import java.util.OptionalLong;

/**
 * For each commit that can still be rolled back, the targets that have passed it, and what they had passed before. A rollback needs no wave
 * where it restores those values. Only reads are thread-safe.
 */
public final class PassReceipts {

    private final SideTable<Receipt> rows;

    PassReceipts(Tree tree) {
        rows = new SideTable<>(tree, Header.RECEIPTS_FIELD_NUMBER, Receipt.class);
    }

    public boolean isEmpty() {
        return rows.size() == 0;
    }

    /** Notes the first pass of a target with a commit, given the first commit that it had not passed until then. */
    public void add(long commit, String path, long since) {
        String key = key(commit, path);
        if (rows.get(key) == null) {
            rows.putUnchecked(
                    key, Receipt.newBuilder().setKey(key).setSince(since).build());
        }
    }

    /** Returns the newest commit that a target had passed before it passed a given one; nothing if it has not passed that one. */
    public OptionalLong passedBefore(long commit, String path) {
        Receipt row = rows.get(key(commit, path));
        return row == null ? OptionalLong.empty() : OptionalLong.of(row.getSince() - 1);
    }

    public void dropBefore(long commit) {
        String oldest = key(commit, "");
        rows.all()
                .map(Receipt::getKey)
                .takeWhile(key -> key.compareTo(oldest) < 0)
                .forEach(key -> rows.putUnchecked(key, null));
    }

    private static String key(long commit, String path) {
        return HexFormat.of().toHexDigits(commit) + TargetKeys.key(path);
    }

    void clear() {
        rows.clear();
    }

    SideTable<?> table() {
        return rows;
    }
}

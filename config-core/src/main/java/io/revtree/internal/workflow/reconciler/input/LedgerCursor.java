package io.revtree.internal.workflow.reconciler.input;

import com.google.protobuf.ByteString;

/**
 * The commit with which all targets of a ledger were last compared. The ledger does not keep it from being pruned.
 *
 * @param birth the birth of the branch, which differs after the branch was reset or created again
 * @param era the number of migrations up to the commit that have rewritten values
 */
public record LedgerCursor(ByteString commit, long sequence, ByteString schema, long birth, int era) {

    /** Returns false before the first comparison. */
    public boolean exists() {
        return !commit.isEmpty();
    }
}

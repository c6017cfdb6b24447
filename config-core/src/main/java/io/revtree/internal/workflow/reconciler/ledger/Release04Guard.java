package io.revtree.internal.workflow.reconciler.ledger;

import io.revtree.FaultKind;
import io.revtree.ReconcilerException;
import io.revtree.internal.workflow.lease.LeaseRef;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;

/**
 * The protection of a running instance of release 0.4. A transaction of this release that compares a ledger with the head also takes over its
 * waves, after which release 0.4 can no longer work with the ledger. An operator's request must not cause that as a side effect.
 */
final class Release04Guard {

    private Release04Guard() {}

    /** Returns whether the waves of a reconciler are still stored as release 0.4 has them. */
    static boolean hasOldWaves(LedgerReader reader) {
        LedgerRecords stored = reader.side().read();
        return stored != null && stored.release04().exist();
    }

    /** Throws {@link ReconcilerException} if an instance of release 0.4 is running the waves of a reconciler. */
    static void refuseIfRunning(String name, LedgerReader reader) {
        LedgerRecords stored = reader.side().read();
        if (stored == null || !stored.release04().exist()) {
            return;
        }
        // An instance of this release records the number of its lease and takes the waves over in one transaction. So
        // if the records have the present lease and the old waves, its holder is of release 0.4.
        LeaseRef.Sighting lease = reader.lease().read();
        if (lease != null
                && lease.number() == stored.counter().lease()
                && reader.lease().livingHolder(lease) != null) {
            throw new ReconcilerException(
                    FaultKind.CONFLICT,
                    "release 0.4 still runs the waves of the reconciler " + name
                            + ", and this request would stop it; make the request with release 0.4, or upgrade the instances first");
        }
    }
}

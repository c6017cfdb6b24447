package io.revtree;

/** Access to the base of a transaction, for the models of tests in other packages. */
public final class TransactionBases {

    private TransactionBases() {}

    /** Returns the commit on which an open transaction began. */
    public static CommitId of(ConfigTransaction transaction) {
        return transaction.base().commit().commit().id();
    }
}

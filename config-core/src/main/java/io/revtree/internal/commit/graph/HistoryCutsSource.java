package io.revtree.internal.commit.graph;

/** Supplies the cuts of history to {@link Commits}: those in the store, which prunes change, or fixed ones. */
public interface HistoryCutsSource {

    /** Returns the cuts as they were last read. They may be outdated. */
    HistoryCuts cuts();

    /** Reads the cuts again. */
    HistoryCuts reload();

    /** Returns whether a commit is kept now. If not, its missing ancestors do not count as damage. */
    boolean isKept(Commits commits, CommitObject commit);

    /** Returns cuts that never change, for a history in which every commit is kept. */
    static HistoryCutsSource fixed(HistoryCuts cuts) {
        return new HistoryCutsSource() {
            @Override
            public HistoryCuts cuts() {
                return cuts;
            }

            @Override
            public HistoryCuts reload() {
                return cuts;
            }

            @Override
            public boolean isKept(Commits commits, CommitObject commit) {
                return true;
            }
        };
    }
}

package io.revtree.internal.upkeep.gc;

import io.revtree.Maintenance.CollectOptions;
import io.revtree.Maintenance.Collected;
import io.revtree.Maintenance.PruneProgress;
import io.revtree.Pruned;
import io.revtree.Retention;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.HistoryIndex;
import java.util.function.Consumer;

/** Entry to this package: runs prunes and garbage collections of a tree, and tells its observer the results. Thread-safe. */
public final class Housekeeping {

    private final Repository repository;
    private final HistoryIndex index;

    public Housekeeping(Repository repository, HistoryIndex index) {
        this.repository = repository;
        this.index = index;
    }

    /** Drops the commits that a retention does not keep. */
    public Pruned prune(Retention retention, Consumer<PruneProgress> progress) {
        Pruned result = new Pruner(repository, retention, progress).run();
        repository.settings().observer().pruned(result);
        return result;
    }

    /** Returns what {@link #prune} would do now. */
    public Pruned previewPrune(Retention retention, Consumer<PruneProgress> progress) {
        return new Pruner(repository, retention, progress).preview();
    }

    /** Deletes unreachable objects, and then brings the index of history up to date. */
    public Collected collectGarbage(CollectOptions options) {
        Collected result = new GarbageCollector(repository, options).run();
        repository.settings().observer().collected(result);
        if (!options.dryRun()) {
            index.complete();
        }
        return result;
    }
}

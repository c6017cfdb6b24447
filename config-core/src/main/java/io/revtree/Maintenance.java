package io.revtree;

import io.revtree.internal.commit.repository.MetaRef;
import io.revtree.internal.commit.repository.TreeCopier;
import io.revtree.internal.upkeep.gc.Housekeeping;
import io.revtree.internal.upkeep.verify.Verifier;
import io.revtree.internal.workflow.records.Workflow;
import io.revtree.store.KvStore;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/**
 * The upkeep of a tree for tools: copies, and the long-running jobs with their progress and their speed. The command line is built on it.
 * A program that only prunes, collects or verifies needs just the methods of {@link ConfigRoot}. Thread-safe.
 */
public final class Maintenance {

    private Maintenance() {}

    /**
     * Copies a tree with all its history, branches and tags to an empty store. All ids and the format version stay the same, and each object
     * is read back from the target. The source may be in use; the copy has its state at the beginning. Nobody else may
     * write to the target meanwhile. If the copy is interrupted, the next one between the same stores continues it;
     * until it is complete, the target holds no tree. Deadlines are not copied, so a commit that waits for its confirmation stays in the copy,
     * where it gets a tag {@code unconfirmed/ID}.
     *
     * @param from the store to read
     * @param to the store to write, which must be empty
     * @param progress called in this thread after each batch that was written; must be quick and not throw
     * @return the totals
     * @throws NoTreeException if the source holds no tree
     * @throws ConfigException if the target is not empty, or an object of the source is missing or damaged; if only Revtree's own records
     *     are, the copy is complete without them
     */
    public static CopyProgress copy(KvStore from, KvStore to, Consumer<CopyProgress> progress) {
        return new TreeCopier(from, to, progress).run();
    }

    /**
     * Switches zstd compression of new objects on or off for a whole tree, whatever was chosen when it was created. It
     * applies to roots that are opened from now on. Stored objects and all ids stay as they are.
     *
     * @param store the store of the tree
     * @param compress whether to compress new objects
     * @throws NoTreeException if the store holds no tree
     */
    public static void compress(KvStore store, boolean compress) {
        new MetaRef(store).compress(compress);
    }

    /**
     * Verifies the store of an open root, as {@link ConfigRoot#verify} does.
     *
     * @param root the open tree
     * @return the totals and the faults
     */
    public static Verification verify(ConfigRoot root) {
        return ConfigRoot.verify(root.repository().store());
    }

    /**
     * Verifies a store as {@link ConfigRoot#verify} does, and reports the progress.
     *
     * @param store the store to check
     * @param progress called in this thread after every thousand objects or so; must be quick and not throw
     * @return the totals and the faults
     */
    public static Verification verify(KvStore store, Consumer<VerifyProgress> progress) {
        return Verifier.verify(store, progress);
    }

    /**
     * Repairs a store as {@link ConfigRoot#repair} does, and reports the progress.
     *
     * @param damaged the store to repair
     * @param good another store with the same tree, which may be damaged itself
     * @param progress called in this thread after every thousand objects or so; must be quick and not throw
     * @return the faults that remain, and how much was repaired
     */
    public static Verification repair(KvStore damaged, KvStore good, Consumer<VerifyProgress> progress) {
        return Verifier.repair(damaged, good, progress);
    }

    /**
     * Makes the dry run of {@link ConfigRoot#previewRepair}, and reports the progress.
     *
     * @param damaged the store that would be repaired
     * @param good another store with the same tree
     * @param progress called in this thread after every thousand objects or so; must be quick and not throw
     * @return the faults that would remain, and how much would be repaired
     */
    public static Verification previewRepair(KvStore damaged, KvStore good, Consumer<VerifyProgress> progress) {
        return Verifier.rehearse(damaged, good, progress);
    }

    /**
     * Drops old commits as {@link ConfigRoot#prune} does, and reports the progress.
     *
     * @param root the open tree
     * @param retention the commits to keep
     * @param progress called in this thread each time some commits were examined, and at the end; must be quick and not throw
     * @return how many commits were kept and dropped
     */
    public static Pruned prune(ConfigRoot root, Retention retention, Consumer<PruneProgress> progress) {
        Housekeeping housekeeping = housekeeping(root);
        root.parts().workflows().forEach(Workflow::beforePrune);
        return housekeeping.prune(retention, progress);
    }

    /**
     * Makes the dry run of {@link ConfigRoot#previewPrune}, and reports the progress.
     *
     * @param root the open tree
     * @param retention the commits to keep
     * @param progress called in this thread each time some commits were examined, and at the end; must be quick and not throw
     * @return how many commits would be kept and dropped
     */
    public static Pruned previewPrune(ConfigRoot root, Retention retention, Consumer<PruneProgress> progress) {
        return housekeeping(root).previewPrune(retention, progress);
    }

    /**
     * Deletes unreachable objects as {@link ConfigRoot#collectGarbage} does, or only counts them.
     *
     * @param root the open tree
     * @param options the speed, and whether to count only
     * @return how many objects were kept and deleted
     */
    public static Collected collectGarbage(ConfigRoot root, CollectOptions options) {
        return housekeeping(root).collectGarbage(options);
    }

    /**
     * Returns the deleted branches that can still be brought back, the one that is kept longest first.
     *
     * <p>{@code root.branch(deleted.name(), deleted.commit().id())} brings one back. That is certain until its grace period ends, and
     * possible until the next garbage collection after that. Branches that were deleted with a grace of zero, or by a program of release
     * 0.1, are not returned.
     *
     * @param root the open tree
     * @return the deleted branches
     */
    public static List<DeletedBranch> deletedBranches(ConfigRoot root) {
        return root.repository().deletedBranches();
    }

    /**
     * Returns the id that a tree was given when it was created. Its copies and backups have the same one.
     *
     * @param root the open tree
     * @return 32 hex digits
     */
    public static String storeId(ConfigRoot root) {
        return root.repository().storeId();
    }

    private static Housekeeping housekeeping(ConfigRoot root) {
        return new Housekeeping(root.repository(), root.parts().index());
    }

    /**
     * Speed and progress of a garbage collection, and whether it only counts.
     *
     * @param dryRun whether to count only, without changing the store
     * @param objectsPerSecondMax limit for objects read, examined or deleted per second; 0 for no limit
     * @param progress called in the collecting thread after each batch; must be quick and not throw
     */
    public record CollectOptions(boolean dryRun, long objectsPerSecondMax, Consumer<CollectProgress> progress) {

        public CollectOptions {
            if (objectsPerSecondMax < 0) {
                throw new IllegalArgumentException(
                        "the limit of objects per second cannot be negative: " + objectsPerSecondMax);
            }
        }

        /**
         * Returns the defaults: delete, at full speed, without reporting the progress.
         *
         * @return the options
         */
        public static CollectOptions standard() {
            return new CollectOptions(false, 0, progress -> {});
        }

        /**
         * Returns these options with another choice between deleting and counting only.
         *
         * @param dry whether to count only
         * @return the changed options
         */
        public CollectOptions withDryRun(boolean dry) {
            return new CollectOptions(dry, objectsPerSecondMax, progress);
        }

        /**
         * Returns these options with another speed limit.
         *
         * @param max limit for objects read, examined or deleted per second; 0 for no limit
         * @return the changed options
         */
        public CollectOptions withObjectsPerSecondMax(long max) {
            return new CollectOptions(dryRun, max, progress);
        }

        /**
         * Returns these options with another consumer of the progress.
         *
         * @param consumer called in the collecting thread after each batch; must be quick and not throw
         * @return the changed options
         */
        public CollectOptions withProgress(Consumer<CollectProgress> consumer) {
            return new CollectOptions(dryRun, objectsPerSecondMax, consumer);
        }
    }

    /**
     * Progress of a garbage collection.
     *
     * @param marked live objects found so far
     * @param scanned objects of the store examined so far; 0 until all live objects are marked
     * @param dead unreachable ones among them
     */
    public record CollectProgress(long marked, long scanned, long dead) {}

    /**
     * Progress of a copy between stores. The last one has the totals, which are not known earlier.
     *
     * @param written objects that were written to the target, and read back from it
     * @param found objects that the target had already from an interrupted copy, each with everything that it refers to
     * @param bytes stored size of the written objects
     */
    public record CopyProgress(long written, long found, long bytes) {}

    /**
     * Progress of a prune, which examines commits from the newest to the oldest. The numbers start again at 0 if other
     * writers force it to start again.
     *
     * @param kept examined commits that are kept
     * @param dropped examined commits that will be dropped
     */
    public record PruneProgress(long kept, long dropped) {}

    /**
     * Progress of a verification. The totals are known only at the end.
     *
     * @param objects different objects that were read
     * @param bytes their size, uncompressed
     * @param commits commits that were checked, each with its whole tree
     * @param faults faults that were found
     */
    public record VerifyProgress(long objects, long bytes, long commits, long faults) {}

    /**
     * A deleted branch whose newest commit is still kept. Immutable.
     *
     * @param name the name of the branch
     * @param commit its newest commit
     * @param until the end of its grace period; the next garbage collection after that can delete the commit
     */
    public record DeletedBranch(String name, Commit commit, Instant until) {}

    /**
     * Result of a garbage collection, or of its dry run.
     *
     * @param dryRun whether nothing was deleted
     * @param live objects reachable from branches, tags, pins and commits within their grace
     * @param dead unreachable objects. They were deleted, except for those that were written since the collection began
     * @param deadBytes stored size of the dead objects; only a dry run measures it, otherwise 0
     */
    public record Collected(boolean dryRun, long live, long dead, long deadBytes) {}
}

package io.revtree.internal.upkeep.gc;

import io.revtree.Commit;
import io.revtree.ContentionException;
import io.revtree.Maintenance.PruneProgress;
import io.revtree.Pruned;
import io.revtree.Retention;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.ExpiringRef;
import io.revtree.internal.commit.refs.HistoryCutsRef;
import io.revtree.internal.commit.refs.RefSnapshot;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.util.thread.Retries;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Pruner: drops old commits according to a retention policy. For one use by one thread.
 *
 * <ol>
 *   <li>The ref of the cuts announces that a prune reads refs.
 *   <li>The pruner reads the refs, and {@link RetentionWalk} selects the commits to keep.
 *   <li>The dropped commits right below a kept one are named by refs that expire at the end of the grace.
 *   <li>The new cuts replace the old ones, if their ref still holds the value of step 1. If not, the pruner starts
 *       again.
 * </ol>
 *
 * A process that dies before step 4 has pruned nothing. A process that points a ref at a commit meanwhile also moves
 * the ref of the cuts. Then the pruner starts again and finds the new ref.
 */
final class Pruner {

    private static final int TRIES_MAX = 20;

    private final Repository repository;
    private final KvStore store;
    private final Retention retention;
    private final Consumer<PruneProgress> progress;
    private boolean unreadable;

    /**
     * Creates a pruner for one tree.
     *
     * @param progress is called in the thread that prunes
     */
    Pruner(Repository repository, Retention retention, Consumer<PruneProgress> progress) {
        this.repository = repository;
        this.store = repository.store();
        this.retention = retention;
        this.progress = progress;
    }

    /**
     * Returns what {@link #run} would do now, and writes nothing.
     *
     * @throws ContentionException if others keep pruning, or keep naming old commits by refs
     */
    Pruned preview() {
        Retries tries = new Retries(TRIES_MAX);
        while (tries.next()) {
            RetentionWalk walk = select(repository.cutsRef().value());
            if (walk != null) {
                return report(walk, until());
            }
        }
        throw contention();
    }

    /**
     * Prunes history.
     *
     * @throws ContentionException if others keep pruning, or keep naming old commits by refs
     */
    Pruned run() {
        HistoryCutsRef shallow = repository.cutsRef();
        Retries tries = new Retries(TRIES_MAX);
        while (tries.next()) {
            byte[] announced = shallow.announce();
            if (announced == null) {
                continue;
            }
            RetentionWalk walk = select(announced);
            if (walk == null) {
                continue;
            }
            long until = until();
            if (walk.cuts().equals(shallow.of(announced))) {
                boolean _ = shallow.interrupt(announced);
                return report(walk, until);
            }
            List<String> expiring = retention.grace().isZero() ? List.of() : expire(walk.droppedParents(), until);
            switch (shallow.replace(announced, walk.cuts())) {
                case REPLACED -> {
                    return report(walk, until);
                }
                case LOST -> expiring.forEach(repository::release);
                case UNKNOWN -> {
                    // The cuts may have been replaced, and then the grace depends on these refs, so they stay.
                }
            }
        }
        throw contention();
    }

    private static ContentionException contention() {
        return new ContentionException("others pruned history, or set refs on old commits, " + TRIES_MAX
                + " times in a row during this prune; try again at a quieter time");
    }

    /**
     * Selects the commits to keep by the refs as they are now.
     *
     * @param shallow value of the ref of the cuts, read before the other refs
     * @return null if something cannot be read, possibly because others pruned or deleted it and a collection
     *     followed at once
     */
    private @Nullable RetentionWalk select(byte @Nullable [] shallow) {
        RefSnapshot roots = RefSnapshot.read(store);
        try {
            return new RetentionWalk(repository.commits(), repository.cutsRef().of(shallow), retention)
                    .of(roots, progress);
        } catch (CorruptObjectException e) {
            boolean isUnchanged = Arrays.equals(shallow, repository.cutsRef().value())
                    && RefSnapshot.read(store).equals(roots);
            if (isUnchanged && (roots.pending().isEmpty() || unreadable)) {
                throw e;
            }
            unreadable = isUnchanged; // possibly something that is only pending; try once more
            return null;
        }
    }

    private long until() {
        return repository.now()
                + TimeUnit.NANOSECONDS.toMicros(retention.grace().toNanos());
    }

    private List<String> expire(List<BlobId> droppedParents, long until) {
        List<String> refs = new ArrayList<>();
        for (int from = 0; from < droppedParents.size(); from += ExpiringRef.COMMITS_MAX) {
            refs.add(repository.drop(
                    droppedParents.subList(from, Math.min(droppedParents.size(), from + ExpiringRef.COMMITS_MAX)),
                    until));
        }
        return refs;
    }

    private static Pruned report(RetentionWalk walk, long until) {
        return new Pruned(
                walk.kept(),
                walk.dropped(),
                commit(walk.newestDropped()),
                commit(walk.oldestDropped()),
                walk.cuts().all().size(),
                Instant.EPOCH.plus(until, ChronoUnit.MICROS));
    }

    private static @Nullable Commit commit(@Nullable CommitObject object) {
        return object == null ? null : object.commit();
    }
}

package io.revtree.internal.upkeep.gc;

import io.revtree.ConfigException;
import io.revtree.ContentionException;
import io.revtree.Maintenance.CollectOptions;
import io.revtree.Maintenance.CollectProgress;
import io.revtree.Maintenance.Collected;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.refs.CollectionEpochs;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.HistoryCutsRef;
import io.revtree.internal.commit.refs.RefSnapshot;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.StoreMoment;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Garbage collector: deletes the objects that no ref leads to. Any number of writers and of other collections may run
 * meanwhile, in any process. For one use by one thread.
 *
 * <ol>
 *   <li>The collector takes a moment of the store, and after it the next epoch, from the ref {@code gc}.
 *   <li>It deletes refs that have expired, before it touches any head: a merge that still relies on one loses its
 *       publish by step 3.
 *   <li>It rewrites every head, and {@code shallow}, with the epoch. Every publish that was prepared before the
 *       moment now loses its compare-and-set. A publish that is prepared later writes all objects that the head does
 *       not lead to, and it writes them after the moment.
 *   <li>It lists the refs until two listings agree. The ref {@code gc} announces this, so that nobody can remove a
 *       ref unnoticed. These refs, with {@code shallow} as it was in the same listing, determine what is kept.
 *   <li>It marks all objects that these refs lead to. A derived side branch that is damaged is deleted instead.
 *   <li>It deletes the objects that are not marked and were last written before the moment.
 * </ol>
 *
 * The page docs/design/collecting.md explains why this is safe. A run keeps nothing for the next one: an
 * interrupted run has deleted some of the garbage, and the next run finds the rest.
 */
final class GarbageCollector {

    private static final int DELETE_AT_ONCE = 1_000;
    private static final int DRY_TRIES_MAX = 5;

    private final Repository repository;
    private final KvStore store;
    private final CollectOptions options;
    private final Throttle throttle;
    private final DerivedBranches derived;
    private long marked;
    private long scanned;
    private long garbage;
    private long garbageBytes;

    /** Creates a collector for one tree. */
    GarbageCollector(Repository repository, CollectOptions options) {
        this.repository = repository;
        this.store = repository.store();
        this.options = options;
        this.throttle = new Throttle(options.objectsPerSecondMax());
        this.derived = new DerivedBranches(store, options.dryRun());
    }

    /**
     * Runs the collection.
     *
     * @throws CorruptObjectException if an object that is needed is missing or damaged, so that the objects that it
     *     leads to are not known; nothing was deleted
     * @throws ContentionException if others kept moving refs, or if another collection overtook this one; nothing was
     *     deleted
     * @throws ConfigException if the thread was interrupted; this is checked before each batch
     */
    Collected run() {
        if (options.dryRun()) {
            sweep(markForDryRun(), null);
        } else {
            derived.deleteUndecodable();
            CollectionEpochs epochs = new CollectionEpochs(store);
            StoreMoment moment = store.moment();
            long epoch = epochs.next();
            int _ = repository.expire();
            epochs.raise(epoch);
            MarkSet marks;
            try {
                marks = markAll(RefSnapshot.undisturbed(store));
            } catch (CorruptObjectException e) {
                throw new CorruptObjectException(
                        "nothing was collected, because an object that is needed cannot be read: " + e.getMessage(),
                        (Throwable) e);
            }
            sweep(marks, moment);
        }
        return new Collected(options.dryRun(), marked, garbage, garbageBytes);
    }

    /** Marks for a dry run, which can start again when refs move. */
    private MarkSet markForDryRun() {
        for (int tries = 1; ; tries++) {
            try {
                return markAll(RefSnapshot.settled(store));
            } catch (ContentionException e) {
                if (tries == DRY_TRIES_MAX) {
                    throw e;
                }
            }
        }
    }

    /**
     * Marks what refs lead to. A missing object is not damage if refs have moved meanwhile, because another
     * collection may have deleted it.
     */
    private MarkSet markAll(RefSnapshot roots) {
        try {
            return mark(roots);
        } catch (CorruptObjectException e) {
            if (roots.mayBeCollected(store)) {
                throw new ContentionException(
                        "refs were moved, and another collection deleted objects that this one still counted as"
                                + " needed; this one deleted nothing");
            }
            throw e;
        }
    }

    private MarkSet mark(RefSnapshot roots) {
        byte[] shallow = roots.value(HistoryCutsRef.REF);
        Commits history = repository.commits().by(repository.cutsRef().of(shallow));
        Marker marker = derived.mark(roots, history, this::newMarker);
        BlobId cuts = HistoryCutsRef.object(shallow);
        if (cuts != null) {
            marker.object(cuts);
        }
        Set<BlobId> pending = roots.pending();
        roots.sideHeads().forEach((ref, value) -> {
            if (!SideRefs.isDerived(ref)) {
                markRecords(ref, HeadRef.parse(ref, value), marker, history, pending);
            }
        });
        marker.commits(history, roots.all());
        MarkSet marks = marker.commitsIfReadable(history, pending);
        marked = marks.size();
        return marks;
    }

    private static void markRecords(String ref, HeadRef head, Marker marker, Commits history, Set<BlobId> pending) {
        if (head.isPending()) {
            pending.add(head.commit());
            return;
        }
        try {
            marker.commits(history, List.of(head.commit()));
        } catch (CorruptObjectException e) {
            throw SideRefs.explained(ref, e);
        }
    }

    private Marker newMarker() {
        return new Marker(store, throttle, count -> {
            marked = count;
            reportProgress();
        });
    }

    /** Scans all objects and deletes those without a mark. If {@code moment} is null, it only counts them. */
    private void sweep(MarkSet marks, @Nullable StoreMoment moment) {
        List<BlobId> batch = new ArrayList<>(DELETE_AT_ONCE);
        try (Stream<BlobId> ids = store.scanBlobs()) {
            for (BlobId id : (Iterable<BlobId>) ids::iterator) {
                scanned++;
                if (!marks.contains(id)) {
                    batch.add(id);
                    if (batch.size() == DELETE_AT_ONCE) {
                        delete(batch, moment);
                    }
                }
                if (scanned % DELETE_AT_ONCE == 0) {
                    throttle.take(DELETE_AT_ONCE);
                    reportProgress();
                }
            }
        }
        delete(batch, moment);
        reportProgress();
    }

    private void delete(List<BlobId> batch, @Nullable StoreMoment moment) {
        throttle.take(batch.size());
        if (moment == null) {
            for (byte[] stored : store.readBlobs(batch).values()) {
                garbageBytes += stored.length;
            }
        } else {
            store.deleteBlobs(batch, moment);
        }
        garbage += batch.size();
        batch.clear();
    }

    private void reportProgress() {
        options.progress().accept(new CollectProgress(marked, scanned, garbage));
    }
}

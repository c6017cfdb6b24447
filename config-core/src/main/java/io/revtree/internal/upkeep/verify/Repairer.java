package io.revtree.internal.upkeep.verify;

import io.revtree.Verification;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.refs.ExpiringRef;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.HistoryCutsRef;
import io.revtree.internal.commit.refs.RefWriter;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.refs.TagRef;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.StoreMoment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Repairer: copies missing and damaged objects and refs from another store of the same tree. It checks each object
 * against its id before it writes it, and reads it back afterwards. Objects that are whole are never written again.
 * For one thread.
 */
final class Repairer {

    private final KvStore damaged;
    private final KvStore good;
    private final List<String> takenRefs = new ArrayList<>();
    private long repaired;

    Repairer(KvStore damaged, KvStore good) {
        this.damaged = damaged;
        this.good = good;
    }

    /** Returns how many objects and refs were written. */
    long repaired() {
        return repaired;
    }

    /** Returns the names of the refs that were written, up to a limit. */
    List<String> takenRefs() {
        return List.copyOf(takenRefs);
    }

    /**
     * Repairs one object and its parts.
     *
     * @return the object as it is stored now; null if nothing was wrong, or if the other store cannot help
     */
    byte @Nullable [] repair(BlobId id) {
        long before = repaired;
        byte[] stored = readOrRepair(id);
        if (stored == null) {
            return null;
        }
        List<BlobId> parts = ObjectReader.parts(id, stored);
        boolean isWhole = true;
        for (BlobId part : parts) {
            isWhole &= readOrRepair(part) != null;
        }
        return isWhole && repaired > before ? stored : null;
    }

    /**
     * Returns the object from the damaged store, after a repair if that is needed; null if neither store has it
     * whole.
     */
    private byte @Nullable [] readOrRepair(BlobId id) {
        byte[] own = readWhole(damaged, id);
        if (own != null) {
            return own;
        }
        byte[] other = readWhole(good, id);
        if (other == null) {
            return null;
        }
        damaged.writeBlobs(Map.of(id, other));
        byte[] back = readWhole(damaged, id);
        if (back == null) {
            // Some engines skip the write of a blob that exists, so delete the damaged one first.
            StoreMoment now = damaged.moment();
            damaged.deleteBlobs(List.of(id), now);
            damaged.writeBlobs(Map.of(id, other));
            back = readWhole(damaged, id);
        }
        if (back == null) {
            throw new CorruptObjectException(
                    "object " + id + " was written again and is still damaged; check the disk of the store");
        }
        repaired++;
        return back;
    }

    private static byte @Nullable [] readWhole(KvStore store, BlobId id) {
        byte[] stored = store.readBlobs(List.of(id)).get(id);
        if (stored == null) {
            return null;
        }
        try {
            var _ = ObjectReader.pointsAt(id, stored);
            return stored;
        } catch (CorruptObjectException e) {
            return null;
        }
    }

    /**
     * Returns whether history can only be whole with the cuts of the other store: a commit with a cut there is also
     * here, and one of its parents is in neither store.
     */
    boolean needsCuts() {
        try {
            ObjectReader reader = new ObjectReader(good, 0);
            BlobId object = HistoryCutsRef.object(good.readRef(HistoryCutsRef.REF));
            if (object == null) {
                return false;
            }
            for (HistoryCuts.Cut cut :
                    reader.load(object, HistoryCuts.DECODER).value().all()) {
                byte[] stored = readWhole(damaged, cut.commit());
                if (stored != null && isAnyMissing(parents(cut.commit(), stored))) {
                    return true;
                }
            }
        } catch (CorruptObjectException e) {
            // The other store cannot help.
        }
        return false;
    }

    private static List<BlobId> parents(BlobId commit, byte[] stored) {
        List<BlobId> links = ObjectReader.pointsAt(commit, stored);
        return links.subList(CommitObject.LINKS_BEFORE_PARENTS, links.size());
    }

    private boolean isAnyMissing(List<BlobId> ids) {
        Set<BlobId> there = new HashSet<>(damaged.readBlobs(ids).keySet());
        there.addAll(good.readBlobs(ids).keySet());
        return !there.containsAll(ids);
    }

    /**
     * Repairs a ref that cannot be read, with the value that the other store has. Collection epochs and pending refs
     * are not copied: the epochs of the other store mean nothing here, and pending refs are not decided yet.
     *
     * @return the new value; null if the other store has nothing better
     */
    byte @Nullable [] repairRef(String name, byte @Nullable [] own) {
        byte[] other = good.readRef(name);
        byte[] next = other == null ? null : valueHere(name, other);
        if (next == null || Arrays.equals(next, own)) {
            return null;
        }
        setRef(name, next);
        return next;
    }

    /** Returns the value that a ref of the other store has to have here; null if it is pending or cannot be read. */
    private byte @Nullable [] valueHere(String name, byte[] value) {
        try {
            if (name.startsWith(HeadRef.PREFIX)) {
                HeadRef head = HeadRef.parse(name, value);
                return head.isPending() ? null : head.takenOver().value();
            }
            if (name.startsWith(TagRef.PREFIX)) {
                BlobId named = TagRef.parse(name, value).commit();
                return named == null ? null : TagRef.valid(named).value();
            }
            if (name.startsWith(ExpiringRef.PREFIX)) {
                return ExpiringRef.parse(name, value).pending() ? null : value;
            }
            if (name.equals(StoreMeta.REF) && !damaged.listRefs(SideRefs.HEADS).isEmpty()) {
                return StoreMeta.withFormatVersion(value, StoreMeta.VERSION_NEWEST); // the other may predate an upgrade
            }
            return name.equals(HistoryCutsRef.REF) ? HistoryCutsRef.takenOver(value) : value;
        } catch (CorruptObjectException e) {
            return null;
        }
    }

    /**
     * Deletes a ref of deadlines that cannot be read, and with their branch also their tags. The other store cannot help: its deadlines
     * would roll back commits that were confirmed since.
     */
    void dropDeadlines(String name) {
        RefWriter refs = new RefWriter(damaged);
        if (SideRefs.isSideHead(name)) {
            damaged.listRefs(TagRef.PREFIX + SideRefs.DEADLINE_TAGS).keySet().forEach(refs::delete);
        }
        refs.delete(name);
        count(name);
    }

    void setRef(String name, byte[] value) {
        new RefWriter(damaged).set(name, value);
        count(name);
    }

    private void count(String name) {
        repaired++;
        if (takenRefs.size() < Verification.FAULTS_MAX) {
            takenRefs.add(name);
        }
    }
}

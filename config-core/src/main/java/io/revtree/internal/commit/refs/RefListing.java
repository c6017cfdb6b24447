package io.revtree.internal.commit.refs;

import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.store.KvStore;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Refs of a store as one listing returned them, damaged or not. It is for readers that run beside collections and do
 * not protect what they read: an object that they miss is only damage if these refs still exist. Immutable.
 */
public final class RefListing {

    private final Map<String, byte[]> refs;

    private RefListing(Map<String, byte[]> refs) {
        this.refs = refs;
    }

    /** Lists the refs as they are now. */
    public static RefListing read(KvStore store) {
        byte[] shallow = store.readRef(HistoryCutsRef.REF); // before the others, so that no later prune is seen in part
        Map<String, byte[]> refs = new TreeMap<>(store.listRefs(""));
        if (shallow == null) {
            refs.remove(HistoryCutsRef.REF);
        } else {
            refs.put(HistoryCutsRef.REF, shallow);
        }
        return new RefListing(refs);
    }

    /** Returns this listing without one ref. */
    RefListing without(String ref) {
        Map<String, byte[]> others = new TreeMap<>(refs);
        others.remove(ref);
        return new RefListing(others);
    }

    /** Returns the value of each ref, by name. */
    public Map<String, byte[]> values() {
        return refs;
    }

    /**
     * Returns whether collections may have deleted objects that these refs lead to. They cannot have if each ref still
     * exists with its identity and history is cut where it was, because everything was then kept all the time. A branch
     * that moved on does not count as a difference, since its head descends from the older one.
     */
    public boolean mayBeCollected(KvStore store) {
        Map<String, byte[]> now = store.listRefs("");
        if (!now.containsKey(CollectionEpochs.REF)) {
            return false; // there has never been a collection
        }
        return !Objects.equals(cuts(refs.get(HistoryCutsRef.REF)), cuts(now.get(HistoryCutsRef.REF)))
                || !keeping(new RefListing(now))
                        .entrySet()
                        .containsAll(keeping(this).entrySet())
                || refs.keySet().stream().anyMatch(ref -> isCollectedSideBranch(store, ref, now));
    }

    /**
     * A busy side branch begins again all the time, which must not excuse every damage. So that only counts if its listed commit is
     * gone, or a collection has raised its epoch since. The readers of a derived one cope with changes themselves.
     */
    private boolean isCollectedSideBranch(KvStore store, String ref, Map<String, byte[]> now) {
        if (!SideRefs.isSideHead(ref) || SideRefs.isDerived(ref)) {
            return false;
        }
        byte[] listed = Objects.requireNonNull(refs.get(ref));
        byte[] present = now.get(ref);
        try {
            HeadRef old = HeadRef.parse(ref, listed);
            HeadRef head = present == null ? null : HeadRef.parse(ref, present);
            return head == null
                    || (head.birth() != old.birth()
                            && (head.epoch() != old.epoch()
                                    || store.readBlobs(List.of(old.commit())).isEmpty()));
        } catch (CorruptObjectException e) {
            return !Arrays.equals(listed, present);
        }
    }

    /** Returns the identities of the refs that keep commits. */
    private static Map<String, Object> keeping(RefListing listing) {
        Map<String, Object> identities = listing.identities();
        identities.remove(CollectionEpochs.REF);
        identities.remove(HistoryCutsRef.REF);
        return identities;
    }

    /**
     * Returns the identity of each ref, whatever commit a branch is at. Side branches, leases and queues of writers are left out: they
     * change all the time, and no other ref depends on them.
     */
    Map<String, Object> identities() {
        Map<String, Object> identities = new HashMap<>();
        refs.forEach((ref, value) -> {
            if (!SideRefs.isSideHead(ref) && !ref.startsWith(SideRefs.LEASES) && !WriterQueueRef.isQueue(ref, value)) {
                identities.put(ref, identity(ref, value));
            }
        });
        return identities;
    }

    private static Object identity(String ref, byte[] value) {
        if (ref.startsWith(HeadRef.PREFIX)) {
            try {
                HeadRef head = HeadRef.parse(ref, value);
                return head.birth() + ":" + head.pendingUntil();
            } catch (CorruptObjectException e) {
                // a damaged head is identified by its bytes
            }
        }
        return ByteBuffer.wrap(value);
    }

    private static @Nullable Object cuts(byte @Nullable [] value) {
        try {
            return HistoryCutsRef.object(value);
        } catch (CorruptObjectException e) {
            return value == null ? null : ByteBuffer.wrap(value);
        }
    }
}

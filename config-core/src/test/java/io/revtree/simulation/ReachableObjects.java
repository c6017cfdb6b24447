package io.revtree.simulation;

import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.refs.ExpiringRef;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.HistoryCutsRef;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.refs.TagRef;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.store.BlobId;
import io.revtree.store.KvStores;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Objects that refs reach, found by an independent walk. The links of an object are cached, because they never change;
 * its existence is checked each time.
 */
final class ReachableObjects {

    /** Links of an object. The first two of a commit are its tree and its schema. */
    private record Points(boolean commit, List<BlobId> ids) {}

    /** Returns whether an object exists. */
    interface Blobs {
        byte @Nullable [] at(BlobId id);
    }

    private static final int BEFORE_PARENTS = 2;

    private final Map<BlobId, Points> known = new HashMap<>();

    /**
     * Returns the ids of all objects that refs reach. Throws an AssertionError if one is missing.
     *
     * @param pending whether pending refs count
     * @param blobs returns the blob of an id, or null
     */
    Set<BlobId> of(SortedMap<String, byte[]> refs, boolean pending, Blobs blobs) {
        byte[] shallow = refs.get(HistoryCutsRef.REF);
        BlobId cutsId = HistoryCutsRef.object(shallow);
        Set<BlobId> met = new HashSet<>();
        HistoryCuts cuts = HistoryCuts.NONE;
        if (cutsId != null) {
            met.add(cutsId);
            cuts = HistoryCuts.DECODER.decode(read(cutsId, blobs.at(cutsId), HistoryCutsRef.REF));
        }
        for (Map.Entry<String, byte[]> ref : refs.entrySet()) {
            for (BlobId root : roots(ref.getKey(), ref.getValue(), pending)) {
                walk(ref.getKey(), root, cuts, met, blobs);
            }
        }
        boolean noBranch = refs.keySet().stream().noneMatch(ref -> ref.startsWith(HeadRef.PREFIX));
        byte[] meta = refs.get(StoreMeta.REF);
        if (noBranch && meta != null) {
            walk(StoreMeta.REF, StoreMeta.parse(meta).firstCommit(), cuts, met, blobs);
        }
        return met;
    }

    private static List<BlobId> roots(String ref, byte[] value, boolean pending) {
        if (ref.startsWith(HeadRef.PREFIX)) {
            HeadRef head = HeadRef.parse(ref, value);
            return head.isPending() && !pending ? List.of() : List.of(head.commit());
        }
        if (ref.startsWith(TagRef.PREFIX)) {
            TagRef tag = TagRef.parse(ref, value);
            List<BlobId> ids = new ArrayList<>();
            if (tag.commit() != null) {
                ids.add(tag.commit());
            }
            if (pending && tag.pending() != null) {
                ids.add(tag.pending());
            }
            return List.copyOf(ids);
        }
        if (ref.startsWith(ExpiringRef.PREFIX)) {
            ExpiringRef expiring = ExpiringRef.parse(ref, value);
            return expiring.pending() && !pending ? List.of() : expiring.commits();
        }
        return List.of();
    }

    private void walk(String ref, BlobId root, HistoryCuts cuts, Set<BlobId> met, Blobs blobs) {
        Deque<BlobId> left = new ArrayDeque<>(List.of(root));
        while (!left.isEmpty()) {
            BlobId id = left.pop();
            if (met.add(id)) {
                byte[] stored = blobs.at(id);
                if (stored == null) {
                    throw new AssertionError("object " + id + " is missing, to which " + ref + " leads");
                }
                Points points = known.computeIfAbsent(id, key -> points(key, stored, ref));
                HistoryCuts.Cut cut = points.commit ? cuts.at(id) : null;
                left.addAll(cut == null ? points.ids : points.ids.subList(0, BEFORE_PARENTS));
                if (cut != null) {
                    left.addAll(cut.parents());
                }
            }
        }
    }

    private static Points points(BlobId id, byte[] stored, String ref) {
        return new Points(
                read(id, stored, ref).kind() == ObjectKind.COMMIT, List.copyOf(ObjectReader.pointsAt(id, stored)));
    }

    private static StoredObject read(BlobId id, byte @Nullable [] stored, String ref) {
        if (stored == null) {
            throw new AssertionError("object " + id + " is missing, to which " + ref + " leads");
        }
        return READER.check(id, null, stored);
    }

    /** These small trees have no objects in several parts. */
    private static final ObjectReader READER = new ObjectReader(KvStores.open("memory:"), 0);
}

package io.revtree.internal.upkeep.gc;

import io.revtree.PrunedRevisionException;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.RefSnapshot;
import io.revtree.internal.commit.refs.SideHeadRef;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.store.KvStore;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The derived side branches in a garbage collection. Their damage must not stop the collection, so a damaged one is
 * deleted, and its objects are garbage.
 */
final class DerivedBranches {

    private final KvStore store;
    private final boolean dryRun;

    DerivedBranches(KvStore store, boolean dryRun) {
        this.store = store;
        this.dryRun = dryRun;
    }

    /** Deletes the refs whose values cannot be decoded, and so cannot take an epoch. */
    void deleteUndecodable() {
        for (String ref : SideRefs.DERIVED) {
            byte[] value = store.readRef(ref);
            try {
                var _ = value == null ? null : HeadRef.parse(ref, value);
            } catch (CorruptObjectException e) {
                delete(ref);
            }
        }
    }

    /**
     * Returns a marker that has marked the sound branches, and nothing else. A branch that cannot be read gets a second
     * try at its present head, because another collection may have deleted the listed one.
     *
     * @param newMarker supplies a marker for each try, since one that has failed has incomplete marks
     */
    Marker mark(RefSnapshot roots, Commits history, Supplier<Marker> newMarker) {
        Map<String, byte @Nullable []> values = new HashMap<>();
        SideRefs.DERIVED.forEach(ref -> values.put(ref, roots.value(ref)));
        Set<String> failed = new HashSet<>();
        while (true) {
            Marker marker = newMarker.get();
            String damaged = markUntilDamage(marker, history, values);
            if (damaged == null) {
                return marker;
            }
            if (failed.add(damaged)) {
                values.put(damaged, store.readRef(damaged));
            } else {
                values.remove(damaged);
                delete(damaged);
            }
        }
    }

    /** Marks what the values of refs lead to; returns the first ref that cannot be followed, or null. */
    private static @Nullable String markUntilDamage(
            Marker marker, Commits history, Map<String, byte @Nullable []> values) {
        for (String ref : values.keySet()) {
            byte[] value = values.get(ref);
            try {
                if (value != null) {
                    marker.commits(history, List.of(HeadRef.parse(ref, value).commit()));
                }
            } catch (CorruptObjectException | PrunedRevisionException e) {
                return ref;
            }
        }
        return null;
    }

    private void delete(String ref) {
        if (!dryRun) {
            boolean _ = new SideHeadRef(store, ref).delete();
        }
    }
}

package io.revtree.internal.upkeep.verify;

import io.revtree.Maintenance.VerifyProgress;
import io.revtree.Verification;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.SideHeadRef;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.prolly.ChunkRules;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@code verify} that checks derived side branches. Each has a walk of its own, because its faults are
 * harmless, also those of objects that it shares with other branches. For one use by one thread.
 */
final class DerivedCheck {

    private final KvStore store;
    private final HistoryCuts cuts;
    private final ChunkRules rules;
    private final List<Verification.Fault> harmless = new ArrayList<>();
    private long objects;
    private long bytes;

    DerivedCheck(KvStore store, HistoryCuts cuts, ChunkRules rules) {
        this.store = store;
        this.cuts = cuts;
        this.rules = rules;
    }

    /**
     * Checks the branches, and adds the findings to those for the rest of the store.
     *
     * @param deletes whether to delete a damaged branch
     */
    Verification addTo(Verification rest, boolean deletes) {
        for (String ref : SideRefs.DERIVED) {
            SideHeadRef side = new SideHeadRef(store, ref);
            Verification.Fault fault = firstFault(ref, side);
            if (fault != null) {
                String problem = "the index " + ref + " is damaged: " + fault.problem();
                harmless.add(new Verification.Fault(null, fault.object(), problem, 0, null, null, List.of()));
                boolean _ = deletes && side.delete();
            }
        }
        VerifyProgress total = rest.whole();
        return new Verification(
                new VerifyProgress(total.objects() + objects, total.bytes() + bytes, total.commits(), total.faults()),
                rest.faults(),
                rest.repaired(),
                rest.takenRefs(),
                rest.harmComplete(),
                List.copyOf(harmless),
                List.of());
    }

    private Verification.@Nullable Fault firstFault(String ref, SideHeadRef side) {
        byte[] value = side.read();
        Verification found = walk(ref, value);
        byte[] now = found.isSound() ? value : side.read();
        if (!Arrays.equals(value, now)) {
            found = walk(ref, now); // a collection may have taken the older state
        }
        objects += found.whole().objects();
        bytes += found.whole().bytes();
        return found.isSound() ? null : found.faults().get(0);
    }

    private Verification walk(String ref, byte @Nullable [] value) {
        CheckedObjects checked = new CheckedObjects();
        FaultList faults = new FaultList(checked, progress -> {});
        try {
            HeadRef head = value == null ? null : HeadRef.parse(ref, value);
            if (head != null && !head.isPending()) {
                CommitWalk commits = new CommitWalk(new CheckingReader(store, null), checked, faults, cuts, rules);
                commits.add(ref, head.commit(), head.sequence());
                commits.run();
            }
        } catch (CorruptObjectException e) {
            var _ = faults.add(null, null, String.valueOf(e.getMessage()));
        }
        return faults.result(0, List.of());
    }
}

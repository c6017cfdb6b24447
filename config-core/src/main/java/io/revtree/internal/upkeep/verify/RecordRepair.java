package io.revtree.internal.upkeep.verify;

import io.revtree.Verification;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.graph.HistoryCutsSource;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.SideHeadRef;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.refs.TagRef;
import io.revtree.internal.commit.refs.UnconfirmedTags;
import io.revtree.internal.commit.refs.WriteTries;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.prolly.ChunkRules;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.StoreMoment;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Repair of Revtree's own records without another store. A side branch whose newest state is sound begins again with that state. Any
 * other damaged one is deleted: an older state would roll back confirmed commits, and reopen rejected proposals.
 *
 * <p>Others may use the store meanwhile. A ref is only changed from the value that was checked, whose objects no collection can have
 * deleted. For one thread.
 */
final class RecordRepair {

    private static final int TRIES_MAX = 5;

    /**
     * The damage of a side branch.
     *
     * @param soundHead the newest commit if its state is sound; otherwise null
     */
    private record Damage(
            List<Verification.Fault> faults, @Nullable CommitObject soundHead) {}

    private final KvStore store;
    private final HistoryCuts cuts;
    private final ChunkRules rules;
    private final boolean writes;
    private final List<String> report = new ArrayList<>();

    /** @param writes false to only describe the repair */
    RecordRepair(KvStore store, HistoryCuts cuts, ChunkRules rules, boolean writes) {
        this.store = store;
        this.cuts = cuts;
        this.rules = rules;
        this.writes = writes;
    }

    /** Returns a sentence for each damaged side ref, with the effect of its repair. */
    List<String> run() {
        // Tags come first, because an undecodable one hides the commits that are waiting.
        store.listRefs(TagRef.PREFIX).forEach((ref, value) -> {
            if (SideRefs.isSide(ref)) {
                repairTag(ref, value);
            }
        });
        store.listRefs(SideRefs.HEADS).keySet().stream()
                .filter(ref -> !SideRefs.isDerived(ref))
                .sorted()
                .forEach(this::repairBranch);
        return List.copyOf(report);
    }

    private void repairTag(String ref, byte[] value) {
        try {
            TagRef _ = TagRef.parse(ref, value);
        } catch (CorruptObjectException e) {
            if (writes) {
                SideHeadRef.deleteTag(store, ref);
            }
            report.add(ref + ": the tag is deleted, so a prune can drop the commits that its record needs");
        }
    }

    private void repairBranch(String ref) {
        WriteTries tries = new WriteTries(ref, TRIES_MAX);
        while (tries.next()) {
            byte[] value = store.readRef(ref);
            Damage damage = value == null ? null : damage(ref, value);
            if (value == null || damage == null) {
                return;
            }
            if (!writes || repair(ref, value, damage)) {
                report.add(ref
                        + (damage.soundHead == null
                                ? ": the records are deleted, so "
                                        + RecordKind.of(ref).loss()
                                : ": the damaged older states are dropped, and no record is lost"));
                return;
            }
        }
        throw tries.exhausted();
    }

    private @Nullable Damage damage(String ref, byte[] value) {
        CheckedObjects checked = new CheckedObjects();
        FaultList faults = new FaultList(checked, progress -> {});
        CommitWalk walk = new CommitWalk(new CheckingReader(store, null), checked, faults, cuts, rules);
        try {
            HeadRef head = HeadRef.parse(ref, value);
            if (head.isPending()) {
                return null;
            }
            CommitObject newest = walk.checkState(head.commit());
            boolean isStateSound = faults.result(0, List.of()).isSound();
            walk.add(ref, head.commit(), head.sequence());
            walk.run();
            Verification found = faults.result(0, List.of());
            return found.isSound() ? null : new Damage(found.faults(), isStateSound ? newest : null);
        } catch (CorruptObjectException e) {
            return new Damage(List.of(), null);
        }
    }

    /** Returns false if the ref has another value by now. */
    private boolean repair(String ref, byte[] value, Damage damage) {
        deleteGarbled(damage.faults);
        return damage.soundHead == null ? delete(ref, value) : restart(ref, value, damage.soundHead);
    }

    /** Deletes objects that do not hash to their ids. New records may have the same ids, and some engines never write a blob twice. */
    private void deleteGarbled(List<Verification.Fault> faults) {
        StoreMoment moment = store.moment();
        List<BlobId> ids = faults.stream()
                .map(Verification.Fault::object)
                .filter(Objects::nonNull)
                .map(BlobId::parse)
                .toList();
        store.readBlobs(ids).forEach((id, stored) -> {
            try {
                var _ = ObjectReader.pointsAt(id, stored);
            } catch (CorruptObjectException e) {
                store.deleteBlobs(List.of(id), moment);
            }
        });
    }

    private boolean restart(String ref, byte[] value, CommitObject head) {
        ObjectBatch batch = new ObjectBatch();
        CommitInfo info = new CommitInfo(CommitObject.sideTransaction(), head.author(), "");
        CommitObject first =
                CommitObject.write(head.root(), head.schema(), List.of(), 0, head.time(), info, null, batch);
        return store.publish(
                batch.blobs(),
                ref,
                value,
                HeadRef.parse(ref, value).rebornAt(first).value());
    }

    private boolean delete(String ref, byte[] value) {
        // Listed first, because later tags may be those of new records.
        Set<String> tags = store.listRefs(RecordKind.of(ref).tags()).keySet();
        if (SideRefs.isOfDeadlines(ref)) {
            Commits history = new Commits(store, new ObjectReader(store, 0), HistoryCutsSource.fixed(cuts));
            UnconfirmedTags.create(store, history);
        }
        if (!new SideHeadRef(store, ref).delete(value)) {
            return false;
        }
        tags.forEach(tag -> SideHeadRef.deleteTag(store, tag));
        return true;
    }
}

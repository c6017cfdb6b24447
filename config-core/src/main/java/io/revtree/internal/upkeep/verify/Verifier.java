package io.revtree.internal.upkeep.verify;

import io.revtree.ContentionException;
import io.revtree.Maintenance.VerifyProgress;
import io.revtree.NoTreeException;
import io.revtree.Verification;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.refs.CollectionEpochs;
import io.revtree.internal.commit.refs.ExpiringRef;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.HistoryCutsRef;
import io.revtree.internal.commit.refs.RefListing;
import io.revtree.internal.commit.refs.RefName;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.refs.TagRef;
import io.revtree.internal.commit.repository.MetaRef;
import io.revtree.internal.commit.repository.TreeCopier;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.prolly.ChunkRules;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Verifier: reads and checks everything that the refs of a store lead to, as they are when it starts. It also works
 * if the tree cannot be opened. With another store of the same tree, it repairs missing and damaged objects on the
 * way, so that everything below them is checked too. For one use by one thread. Others may commit, prune and collect
 * meanwhile, unless it repairs.
 */
public final class Verifier {

    /** Refs that do not name commits. */
    private static final Set<String> OTHER_REFS =
            Set.of(StoreMeta.REF, CollectionEpochs.REF, HistoryCutsRef.REF, TreeCopier.REF);

    private static final int TRIES_MAX = 5;

    private final KvStore store;
    private final @Nullable Repairer repairer;
    private final CheckedObjects checked = new CheckedObjects();
    private final FaultList faults;
    private final CheckingReader objects;
    private long epochMax;
    private String epochMaxOf = "";

    private Verifier(KvStore store, @Nullable Repairer repairer, Consumer<VerifyProgress> progress) {
        this.store = store;
        this.repairer = repairer;
        this.faults = new FaultList(checked, progress);
        this.objects = new CheckingReader(store, repairer);
    }

    /**
     * Verifies a store. Faults can come from refs that others move meanwhile; then the verification starts again.
     *
     * @param progress is called in this thread, about every thousand objects; after a new start it counts from the
     *     beginning
     * @throws ContentionException if refs keep moving
     * @throws NoTreeException if the store holds no tree
     */
    public static Verification verify(KvStore store, Consumer<VerifyProgress> progress) {
        return verify(store, false, progress);
    }

    /** Verifies a store, and deletes the derived side branches that are damaged. Others may use the store meanwhile. */
    public static Verification repairDerived(KvStore store, Consumer<VerifyProgress> progress) {
        return verify(store, true, progress);
    }

    /** Repairs or deletes all damaged side branches, and verifies the store. Others may use the store meanwhile. */
    public static Verification repairRecords(KvStore store, Consumer<VerifyProgress> progress) {
        List<String> repairs = recordRepairs(store, true);
        return with(repairDerived(store, progress), repairs);
    }

    /** Without a readable meta and cuts, the damage of records cannot be judged, and they are left alone. */
    private static List<String> recordRepairs(KvStore store, boolean writes) {
        byte[] value = store.readRef(StoreMeta.REF);
        StoreMeta meta = value == null ? null : readable(value);
        HistoryCuts cuts;
        try {
            cuts = new HistoryCutsRef(store, new ObjectReader(store, 0)).of(store.readRef(HistoryCutsRef.REF));
        } catch (CorruptObjectException e) {
            return List.of();
        }
        return meta == null ? List.of() : new RecordRepair(store, cuts, meta.rules(), writes).run();
    }

    private static Verification with(Verification found, List<String> recordRepairs) {
        return new Verification(
                found.whole(),
                found.faults(),
                found.repaired(),
                found.takenRefs(),
                found.harmComplete(),
                found.harmless(),
                recordRepairs);
    }

    private static Verification verify(KvStore store, boolean deletesDerived, Consumer<VerifyProgress> progress) {
        Set<List<@Nullable String>> before = Set.of();
        for (int i = 0; i < TRIES_MAX; i++) {
            RefListing refs = RefListing.read(store);
            Verification found = new Verifier(store, null, progress).run(refs, deletesDerived);
            if (found.isSound() || !refs.mayBeCollected(store)) {
                return found;
            }
            Set<List<@Nullable String>> faults = new HashSet<>();
            found.faults().forEach(fault -> faults.add(Arrays.asList(fault.object(), fault.problem())));
            if (faults.equals(before)) {
                return found; // still there after the refs were read again, so not caused by a collection
            }
            before = faults;
        }
        throw new ContentionException("refs moved and objects were collected " + TRIES_MAX
                + " times in a row during the verification, so damage cannot be told from garbage;"
                + " try again at a quieter time");
    }

    /**
     * Verifies a store and repairs it from another store of the same tree.
     *
     * @throws NoTreeException if the other store holds no tree
     * @throws UnreadableTreeException if the other store holds another tree, or this one a tree of a newer format
     */
    public static Verification repair(KvStore store, KvStore good, Consumer<VerifyProgress> progress) {
        byte[] own = store.readRef(StoreMeta.REF);
        byte[] other = good.readRef(StoreMeta.REF);
        if (other == null) {
            throw MetaRef.lostIn(good, "the store to repair from");
        }
        String otherId = StoreMeta.parse(other).storeId();
        if (own != null) {
            StoreMeta.checkNotNewer(own); // taking the other value would set the format version back
        }
        StoreMeta meta = own == null ? null : readable(own);
        if (meta != null && !meta.storeId().equals(otherId)) {
            throw new UnreadableTreeException("the store to repair from holds another tree: its store id is " + otherId
                    + ", not " + meta.storeId() + "; name a copy of this tree");
        }
        return new Verifier(store, new Repairer(store, good), progress).run(RefListing.read(store), true);
    }

    /** Returns what {@link #repair} would find and repair, and writes nothing. */
    public static Verification rehearse(KvStore store, KvStore good, Consumer<VerifyProgress> progress) {
        return repair(new RepairPreviewStore(store, good), good, progress);
    }

    private static @Nullable StoreMeta readable(byte[] value) {
        try {
            return StoreMeta.parse(value);
        } catch (CorruptObjectException | UnreadableTreeException e) {
            return null;
        }
    }

    private Verification run(RefListing listing, boolean deletesDerived) {
        Map<String, byte[]> refs = listing.values();
        // Read after the others, because a collection moves this ref before it rewrites any other.
        byte[] epoch = store.readRef(CollectionEpochs.REF);
        StoreMeta meta = meta(refs);
        ChunkRules rules = meta == null ? null : meta.rules();
        HistoryCuts cuts = cuts(cutsValue(refs.get(HistoryCutsRef.REF)));
        CommitWalk commits = new CommitWalk(objects, checked, faults, cuts, rules);
        boolean hasHead = false;
        for (Map.Entry<String, byte[]> ref : refs.entrySet()) {
            hasHead |= SideRefs.isUsersHead(ref.getKey());
            if (!SideRefs.isDerived(ref.getKey())) {
                ref(ref.getKey(), ref.getValue(), commits);
            }
        }
        checkEpoch(epoch);
        if (meta != null && cuts.isEmpty()) {
            commits.addFirst(meta.firstCommit(), !hasHead);
        }
        commits.run();
        if (meta != null && commits.hasRequiredFeatures()) {
            checkVersion(MetaRef::checkForRequiredFeatures);
        }
        Verification found = repairer == null
                ? faults.result(0, List.of())
                : faults.result(repairer.repaired(), repairer.takenRefs());
        // Without meta, the tree may be of a format in which these branches mean something else.
        found = rules == null ? found : new DerivedCheck(store, cuts, rules).addTo(found, deletesDerived);
        return found.isSound() ? found : with(found, recordRepairs(store, false));
    }

    /**
     * Returns the value of the ref meta; null if it is damaged.
     *
     * @throws NoTreeException if there is neither this ref nor a branch
     */
    private @Nullable StoreMeta meta(Map<String, byte[]> refs) {
        byte[] value = refs.get(StoreMeta.REF);
        if (value == null && refs.keySet().stream().noneMatch(name -> name.startsWith(HeadRef.PREFIX))) {
            byte[] repaired = repairer == null ? null : repairRef(StoreMeta.REF, null);
            if (repaired == null) {
                throw MetaRef.lostIn(store, "the store");
            }
            value = repaired;
        }
        try {
            if (value == null) {
                throw new CorruptObjectException("the ref meta is missing");
            }
            StoreMeta meta = StoreMeta.parse(value);
            byte[] known = value;
            checkVersion(ref -> ref.checked(known));
            return meta;
        } catch (CorruptObjectException | UnreadableTreeException e) {
            byte[] repaired = repairRef(StoreMeta.REF, value);
            if (repaired != null) {
                return StoreMeta.parse(repaired);
            }
            var _ = faults.add(
                    null,
                    null,
                    e.getMessage()
                            + "; without it only hashes and links can be checked, not the schema and the boundaries of"
                            + " chunks");
            return null;
        }
    }

    private void checkVersion(Consumer<MetaRef> check) {
        try {
            check.accept(new MetaRef(store));
        } catch (UnreadableTreeException e) {
            var _ = faults.add(null, null, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the value of the ref of the cuts. If the ref is lost and history is not whole without cuts, it is
     * repaired.
     */
    private byte @Nullable [] cutsValue(byte @Nullable [] value) {
        return value == null && repairer != null && repairer.needsCuts() ? repairRef(HistoryCutsRef.REF, null) : value;
    }

    /**
     * Returns the cuts, by the value of their ref. If they cannot be read, there are none, so that everything that
     * they hide is reported too.
     */
    private HistoryCuts cuts(byte @Nullable [] value) {
        try {
            noteEpoch(HistoryCutsRef.REF, HistoryCutsRef.epoch(value));
            BlobId object = HistoryCutsRef.object(value);
            return object == null
                    ? HistoryCuts.NONE
                    : HistoryCuts.DECODER.decode(objects.load(object, ObjectKind.CUTS));
        } catch (CorruptObjectException e) {
            byte[] repaired = value == null ? null : repairRef(HistoryCutsRef.REF, value);
            if (repaired != null) {
                return cuts(repaired);
            }
            var _ = faults.add(null, null, e.getMessage() + "; so pruned commits cannot be told from missing ones");
            return HistoryCuts.NONE;
        }
    }

    private byte @Nullable [] repairRef(String ref, byte @Nullable [] own) {
        return repairer == null ? null : repairer.repairRef(ref, own);
    }

    /**
     * Adds the commits that a ref names. A pending ref is skipped: the commits that it names may be deleted, in part
     * or completely, and if not, a valid ref leads to them.
     */
    private void ref(String name, byte[] value, CommitWalk commits) {
        if (name.startsWith(HeadRef.PREFIX)) {
            checkName(name, HeadRef.PREFIX);
            HeadRef head = parsed(name, value, HeadRef::parse);
            if (head != null) {
                noteEpoch(name, head.epoch());
            }
            if (head != null && !head.isPending()) {
                commits.add(name, head.commit(), head.sequence());
            }
        } else if (name.startsWith(TagRef.PREFIX)) {
            checkName(name, TagRef.PREFIX);
            TagRef tag = parsed(name, value, TagRef::parse);
            BlobId named = tag == null ? null : tag.commit();
            if (named != null) {
                commits.add(name, named, -1);
            }
        } else if (name.startsWith(ExpiringRef.PREFIX)) {
            ExpiringRef expiring = parsed(name, value, ExpiringRef::parse);
            if (expiring != null && !expiring.pending()) {
                expiring.commits().forEach(id -> commits.add(name, id, -1));
            }
        } else if (!OTHER_REFS.contains(name) && !name.startsWith(SideRefs.LEASES)) {
            var _ = faults.add(null, null, "the ref " + name + " is of an unknown kind");
        }
    }

    private void noteEpoch(String ref, long epoch) {
        if (epoch > epochMax) {
            epochMax = epoch;
            epochMaxOf = ref;
        }
    }

    /**
     * Checks that the epoch of collections is at least the highest one that a collection gave to a ref. Nothing more
     * has to be known of a lost epoch.
     */
    private void checkEpoch(byte @Nullable [] value) {
        String problem;
        try {
            long epoch = CollectionEpochs.epoch(value);
            problem = epoch >= epochMax
                    ? null
                    : "the ref " + CollectionEpochs.REF + (value == null ? " is missing" : " holds epoch " + epoch)
                            + ", but the ref " + epochMaxOf + " has epoch " + epochMax;
        } catch (CorruptObjectException e) {
            problem = e.getMessage();
        }
        if (problem != null && repairer != null) {
            repairer.setRef(CollectionEpochs.REF, CollectionEpochs.value(epochMax));
        } else if (problem != null) {
            var _ = faults.add(null, null, problem);
        }
    }

    private void checkName(String ref, String prefix) {
        if (!SideRefs.isSide(ref) && !RefName.allowed(ref.substring(prefix.length()))) {
            var _ = faults.add(null, null, "the ref " + ref + " has a name that is not allowed for branches and tags");
        }
    }

    private interface Parser<T> {
        T parse(String ref, byte[] value);
    }

    private <T> @Nullable T parsed(String ref, byte[] value, Parser<T> parser) {
        try {
            return parser.parse(ref, value);
        } catch (CorruptObjectException e) {
            if (repairer != null && SideRefs.isOfDeadlines(ref)) {
                repairer.dropDeadlines(ref);
                return null;
            }
            byte[] repaired = repairRef(ref, value);
            if (repaired != null) {
                return parsed(ref, repaired, parser);
            }
            var _ = faults.add(null, null, String.valueOf(e.getMessage()));
            return null;
        }
    }
}

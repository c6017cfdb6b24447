package io.revtree.internal.upkeep.verify;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.CommitReadAhead;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.internal.tree.prolly.ChunkRules;
import io.revtree.store.BlobId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Walk over all commits that refs lead to, newest first, that checks each commit once, with its tree. For one thread.
 *
 * <p>If a commit cannot be read, the walk continues with the older commits that the skip pointers of newer ones lead
 * to. Nobody can reach the commits in between. Memory holds one commit for each line that runs in parallel, and a
 * limited number of recent ones.
 */
final class CommitWalk {

    private static final int AT_ONCE = 64;
    private static final int RECENT_MAX = 1024;
    private static final int SKIP_POINTERS_MAX = 1024;
    private static final CheckedObjects.Role COMMIT = due -> due.u8(5);

    private final CheckingReader objects;
    private final CheckedObjects checked;
    private final FaultList faults;
    private final HistoryCuts cuts;
    private final SchemaCheck schemas;
    private final TreeWalk trees;
    private final CommitReadAhead readAhead;
    private final PriorityQueue<CommitObject> next = new PriorityQueue<>(Commits.NEWEST_FIRST);

    /** Targets of the skip pointers of visited commits, by sequence; without those that were visited themselves. */
    private final NavigableMap<Long, BlobId> skipPointers = new TreeMap<>();

    /** Commits that were read recently. */
    private final Map<BlobId, CommitObject> recent = new LinkedHashMap<>(64, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<BlobId, CommitObject> eldest) {
            return size() > RECENT_MAX;
        }
    };

    /**
     * Creates a walk.
     *
     * @param rules null if they are not known; then only hashes and links are checked below the commits
     */
    CommitWalk(
            CheckingReader objects,
            CheckedObjects checked,
            FaultList faults,
            HistoryCuts cuts,
            @Nullable ChunkRules rules) {
        this.objects = objects;
        this.checked = checked;
        this.faults = faults;
        this.cuts = cuts;
        this.schemas = new SchemaCheck(objects, checked, faults, rules);
        this.trees = new TreeWalk(objects, checked, faults);
        this.readAhead = new CommitReadAhead(cuts, this::readSound);
    }

    /** Returns whether any commit of the walk has a schema that needs format version 2. */
    boolean hasRequiredFeatures() {
        return schemas.hasRequiredFeatures();
    }

    /**
     * Adds the commit that a ref names.
     *
     * @param sequence the sequence that the ref gives for the commit; -1 for none
     */
    void add(String ref, BlobId id, long sequence) {
        CommitObject commit = add(id, "the ref " + ref + " leads to it");
        if (commit != null && sequence >= 0 && commit.sequence() != sequence) {
            faults.sets()
                    .addCommit(
                            faults.of(faults.add(
                                    null,
                                    null,
                                    "the ref " + ref + " gives commit " + id + " the sequence " + sequence
                                            + ", but it has " + commit.sequence())),
                            commit);
        }
    }

    /**
     * Adds the commit that created the tree.
     *
     * @param isOnly whether there is no branch, so that this commit is the only way into history
     */
    void addFirst(BlobId id, boolean isOnly) {
        CommitObject first = add(id, "it is the commit that created the tree");
        if (first != null && !first.parents().isEmpty()) {
            var _ = faults.add(
                    null,
                    id,
                    "the ref meta names commit " + id + " as the one that created the tree, but it has parents");
        }
        if (isOnly) {
            var _ = faults.add(null, null, "there is no branch; opening the tree creates its first branch again");
        }
    }

    /** Checks all commits that were added, and everything that these lead to. */
    void run() {
        List<CommitObject> batch = new ArrayList<>(AT_ONCE);
        while (!next.isEmpty()) {
            batch.clear();
            int[] ownFaults = new int[AT_ONCE];
            while (batch.size() < AT_ONCE && !next.isEmpty()) {
                CommitObject commit = next.remove();
                ownFaults[batch.size()] = checkCommit(commit);
                batch.add(commit);
            }
            List<ExpectedObject> roots = new ArrayList<>(batch.size());
            for (CommitObject commit : batch) {
                roots.add(schemas.root(commit));
            }
            int[] treeFaults = trees.check(roots);
            for (int i = 0; i < batch.size(); i++) {
                CommitObject commit = batch.get(i);
                int faultSet = faults.sets()
                        .union(ownFaults[i], faults.sets().union(treeFaults[i], schemas.faultSet(commit.schema())));
                faults.sets().addCommit(faultSet, commit);
                if (!commit.isSide()) {
                    faults.countCommit();
                }
            }
        }
    }

    /**
     * Checks the tree of one commit, and not its ancestors.
     *
     * @throws CorruptObjectException if the commit cannot be read
     */
    CommitObject checkState(BlobId id) {
        CommitObject commit = read(id);
        int[] _ = trees.check(List.of(schemas.root(commit)));
        return commit;
    }

    /** Reads a commit and queues it to be checked. Returns null if it cannot be read. */
    private @Nullable CommitObject add(BlobId id, String why) {
        CheckedObjects.Fingerprint fingerprint = checked.of(id, COMMIT);
        boolean known = checked.contains(fingerprint);
        try {
            CommitObject commit = read(id);
            if (!known) {
                next.add(commit);
                readAhead.expect(commit);
            }
            return commit;
        } catch (CorruptObjectException e) {
            if (!known) {
                int fault = faults.add(null, id, e.getMessage() + "; " + why);
                faults.sets().addUnreadable(faults.of(fault), id);
            }
            return null;
        } finally {
            if (!known) {
                checked.add(fingerprint, FaultSets.NONE);
            }
        }
    }

    private CommitObject read(BlobId id) {
        CommitObject known = recent.get(id);
        if (known == null) {
            CommitObject early = readAhead.get(id);
            known = early != null ? early : decode(objects.load(id, ObjectKind.COMMIT));
            recent.put(id, known);
        }
        return known;
    }

    /** Reads commits ahead of the walk. The others are reported or repaired when the walk reaches them. */
    private List<CommitObject> readSound(List<BlobId> ids) {
        Map<BlobId, byte[]> blobs =
                objects.read(ids.stream().filter(id -> !recent.containsKey(id)).toList());
        List<CommitObject> sound = new ArrayList<>();
        for (BlobId id : ids) {
            try {
                CommitObject known = recent.get(id);
                sound.add(known != null ? known : decode(objects.reader().check(id, ObjectKind.COMMIT, blobs.get(id))));
            } catch (CorruptObjectException e) {
                // left to read
            }
        }
        return sound;
    }

    private CommitObject decode(StoredObject object) {
        CommitObject commit = CommitObject.DECODER.decode(object);
        if (!checked.contains(checked.of(commit.id(), COMMIT))) {
            faults.read(object.stored().length);
        }
        return commit;
    }

    /** Checks a commit against its skip pointer and its parents, which are added. Returns the set of its faults. */
    private int checkCommit(CommitObject commit) {
        List<BlobId> parents = readAhead.visit(commit);
        Problems problems = new Problems(commit);
        if (commit.author().getBytes(StandardCharsets.UTF_8).length > CommitObject.AUTHOR_BYTES_MAX
                || commit.message().getBytes(StandardCharsets.UTF_8).length > CommitObject.MESSAGE_BYTES_MAX) {
            problems.add("its author or message is too long");
        }
        skipPointers.remove(commit.sequence(), commit.id());
        CommitObject.SkipPointer skipPointer = commit.skipPointer();
        if (skipPointer != null) {
            skipPointers.put(skipPointer.sequence(), skipPointer.id());
            if (skipPointers.size() > SKIP_POINTERS_MAX) {
                skipPointers.pollFirstEntry();
            }
        }
        if (cuts.at(commit.id()) != null) {
            for (BlobId parent : parents) {
                if (add(parent, "it takes the place of a pruned parent of commit " + commit.id()) == null) {
                    continueBelow(commit.sequence() - 1);
                }
            }
            return problems.faultSet;
        }
        for (int i = 0; i < commit.parents().size(); i++) {
            CommitObject parent = add(commit.parents().get(i), "it is a parent of commit " + commit.id());
            if (parent == null) {
                continueBelow(commit.sequence() - 1);
                continue;
            }
            if (i == 0) {
                checkFirstParent(commit, parent, problems);
            } else if (commit.time() <= parent.time()) {
                problems.add("its time is not later than that of its second parent");
            }
            schemas.checkSuccession(commit, parent, i == 0, problems::add);
        }
        return problems.faultSet;
    }

    /** Collects the faults of one commit. */
    private final class Problems {

        private final CommitObject commit;
        private int faultSet = FaultSets.NONE;

        Problems(CommitObject commit) {
            this.commit = commit;
        }

        void add(String problem) {
            int fault = faults.add(null, commit.id(), "commit " + commit.id() + " is wrong: " + problem);
            faultSet = faults.sets().union(faultSet, faults.of(fault));
        }
    }

    private void checkFirstParent(CommitObject commit, CommitObject parent, Problems problems) {
        if (commit.sequence() != parent.sequence() + 1) {
            problems.add(
                    "its sequence is " + commit.sequence() + ", but that of its first parent is " + parent.sequence());
        }
        if (commit.time() < parent.time()) {
            problems.add("its time is earlier than that of its first parent");
        }
        CommitObject.SkipPointer skipPointer = commit.skipPointer();
        CommitObject.SkipPointer due = skipPointerDue(parent);
        if (due != null && !due.equals(skipPointer)) {
            problems.add("its skip pointer leads to "
                    + (skipPointer == null
                            ? "nothing"
                            : "commit " + skipPointer.id() + " of sequence " + skipPointer.sequence())
                    + ", but should lead to " + due.id() + " of sequence " + due.sequence());
        }
    }

    /**
     * Returns where the skip pointer of a child of this commit must lead; null if that is unknown because history
     * is cut or damaged.
     */
    private CommitObject.@Nullable SkipPointer skipPointerDue(CommitObject parent) {
        CommitObject.SkipPointer own = new CommitObject.SkipPointer(parent.id(), parent.sequence());
        CommitObject.SkipPointer first = parent.skipPointer();
        if (first == null) {
            return own;
        }
        if (!cuts.isEmpty()) {
            return null;
        }
        CommitObject far;
        try {
            far = read(first.id());
        } catch (CorruptObjectException e) {
            return null;
        }
        CommitObject.SkipPointer second = far.skipPointer() == null ? first : far.skipPointer();
        return parent.sequence() - first.sequence() == first.sequence() - second.sequence() ? second : own;
    }

    /** Adds the nearest older commit that is known from skip pointers and can be read. */
    private void continueBelow(long sequence) {
        for (BlobId id : List.copyOf(
                skipPointers.headMap(sequence, false).descendingMap().values())) {
            if (objects.read(id) != null && add(id, "a skip pointer leads to it") != null) {
                return;
            }
        }
    }
}

package io.revtree.internal.commit.repository;

import io.revtree.ConfigException;
import io.revtree.ContentionException;
import io.revtree.FaultKind;
import io.revtree.Maintenance.CopyProgress;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.graph.HistoryCutsSource;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.HistoryCutsRef;
import io.revtree.internal.commit.refs.RefSnapshot;
import io.revtree.internal.commit.refs.RefWriter;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.refs.TagRef;
import io.revtree.internal.commit.refs.UnconfirmedTags;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.util.thread.Retries;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreMoment;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies a tree with its whole history from one store to another. Ids stay the same. Each object is checked against its
 * id before it is written, and read back afterwards. An object that the target already has is checked there. Below the
 * commits, the copier follows links and does not need to know kinds of objects.
 *
 * <p>An object is written after everything that it links to. So an object that is found in the target is complete there
 * and is skipped. This also lets a second copy continue where a first one died. The exception is the batch that was
 * being written at that time, of which any part may be missing. Its ids are in the target's ref {@code copying}, which
 * is set before each batch is written, and the second copy begins by writing that batch again. The refs follow after
 * the last object, with {@code meta} at the very end: until then, the target counts as holding no tree.
 *
 * <p>Side branches are copied too, unless they are damaged. Deadlines are left out, because a restored copy would roll back commits
 * that were confirmed long ago; the waiting commits get {@link UnconfirmedTags} instead.
 *
 * <p>Commits are copied oldest first, so the walk is only as deep as a tree, and the new objects of many commits are read
 * together. Memory holds the ids of all commits, and is otherwise bounded.
 */
public final class TreeCopier {

    /** Name of the ref with the ids of the batch that is being written. */
    public static final String REF = "copying";

    /** Most ids that any store takes as the value of a ref. */
    private static final int BATCH_BLOBS_MAX = 1_900;

    private static final long BATCH_BYTES_MAX = 16 << 20;
    private static final long AHEAD_BYTES_MAX = 16 << 20;
    private static final int COMMITS_AT_ONCE = 512;
    private static final int COPIED_MAX = 200_000;
    private static final int READ_AT_ONCE = 64;
    private static final int TRIES_MAX = 10;

    private final KvStore from;
    private final KvStore to;
    private final int batchBlobsMax;
    private final long batchBytesMax;
    private final RefWriter names;
    private final Consumer<CopyProgress> progress;
    private final List<CorruptObjectException> leftOut = new ArrayList<>();
    private long written;
    private long found;
    private long bytes;
    private final Map<BlobId, byte[]> batch = new LinkedHashMap<>();
    private long batchBytes;

    private HistoryCuts cuts = HistoryCuts.NONE;
    private final Deque<Frame> stack = new ArrayDeque<>();

    /** Objects that the target lacks, and that the walk is about to enter. */
    private final Map<BlobId, byte[]> ahead = new HashMap<>();

    /** Ids that are in the target or in the batch. The least recently used ones are forgotten and looked up again. */
    private final Map<BlobId, Boolean> copied = new LinkedHashMap<>(1024, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<BlobId, Boolean> eldest) {
            return size() > COPIED_MAX;
        }
    };

    /**
     * Prepares a copy between two stores.
     *
     * @param from the store with the tree
     * @param to an empty store, or one with an unfinished copy
     * @param progress called in the copying thread after each batch; it must be quick and throw nothing
     */
    public TreeCopier(KvStore from, KvStore to, Consumer<CopyProgress> progress) {
        StoreLimits limits = to.limits();
        Repository.checkLimits(limits);
        this.from = from;
        this.to = to;
        this.batchBlobsMax = Math.min(BATCH_BLOBS_MAX, limits.blobsPerBatchMax());
        this.batchBytesMax = Math.min(BATCH_BYTES_MAX, limits.batchBytesMax());
        this.names = new RefWriter(to);
        this.progress = progress;
    }

    /**
     * Copies everything that the current refs of the source lead to.
     *
     * @return how much was copied
     * @throws CorruptObjectException if an object is damaged; if only side branches are, the copy was finished without them
     */
    public CopyProgress run() {
        byte[] meta = from.readRef(StoreMeta.REF);
        if (meta == null) {
            throw MetaRef.lostIn(from, "the store to copy from");
        }
        StoreMeta source = StoreMeta.parse(new MetaRef(from).checked(meta));
        checkNoTree();
        byte[] unfinished = to.readRef(REF);
        if (unfinished == null) {
            checkEmpty();
        } else {
            repeat(unfinished);
        }
        boolean needsVersionTwo = copyAll(source);
        // A tree that is upgraded during its copy may have side branches or schemas of version 2 in it.
        place(StoreMeta.REF, needsVersionTwo ? StoreMeta.withFormatVersion(meta, StoreMeta.VERSION_NEWEST) : meta);
        names.delete(REF);
        if (!leftOut.isEmpty()) {
            throw new CorruptObjectException(
                    "the copy has all commits, branches and tags, and can be used, but lacks records. A reconciler without records is not paused there. "
                            + leftOut.stream().map(Throwable::getMessage).collect(Collectors.joining(". ")));
        }
        return new CopyProgress(written, found, bytes);
    }

    /** Copies all objects, and all refs but {@code meta}; returns whether any of them needs format version 2. */
    private boolean copyAll(StoreMeta source) {
        RefSnapshot refs = RefSnapshot.settled(from);
        byte[] shallow = refs.value(HistoryCutsRef.REF);
        Map<String, HeadRef> heads = refs.heads();
        Map<String, BlobId> tags = refs.tags();
        tags.keySet().removeIf(SideRefs::isOfDeadlines);
        boolean hasNewerSchema;
        try {
            BlobId object = HistoryCutsRef.object(shallow);
            cuts = new HistoryCutsRef(from, new ObjectReader(from, 0)).of(shallow);
            // These come first, because their states soon become garbage in the source.
            heads.putAll(copySideBranches(refs));
            Set<BlobId> roots = new LinkedHashSet<>(tags.values());
            refs.heads().values().forEach(head -> roots.add(head.commit()));
            if (refs.heads().isEmpty()) {
                roots.add(source.firstCommit());
            }
            Commits history = new Commits(from, new ObjectReader(from, 0), HistoryCutsSource.fixed(cuts));
            Set<BlobId> schemas = copyHistory(history, roots);
            UnconfirmedTags.of(refs, history).forEach(tags::putIfAbsent);
            hasNewerSchema = source.formatVersion() == StoreMeta.VERSION_FIRST && anyNeedsVersionTwo(schemas);
            if (object != null) {
                copy(object);
            }
        } catch (CorruptObjectException e) {
            if (refs.mayBeCollected(from)) {
                throw new ContentionException(
                        "the store to copy from was collected meanwhile, and pruned objects are gone; copy again: "
                                + e.getMessage());
            }
            throw e;
        }
        write();
        if (hasNewerSchema) {
            new MetaRef(from).checkForRequiredFeatures();
        }
        removeSideRefs();
        // There has been no collection in the target yet, so its epochs start from 0.
        heads.forEach((ref, head) -> place(ref, head.inEpoch(0).value()));
        tags.forEach((ref, commit) -> place(ref, TagRef.valid(commit).value()));
        if (HistoryCutsRef.object(shallow) != null) {
            place(HistoryCutsRef.REF, HistoryCutsRef.inEpoch(shallow, 0));
        }
        return hasNewerSchema || heads.keySet().stream().anyMatch(SideRefs::isSideHead);
    }

    private boolean anyNeedsVersionTwo(Set<BlobId> schemas) {
        ObjectReader reader = new ObjectReader(from, 0);
        return schemas.stream().anyMatch(id -> Schemas.needsVersionTwo(reader.read(id, ObjectKind.SCHEMA)));
    }

    /** Copies the objects of the side branches, and returns the heads of those that could be read. */
    private Map<String, HeadRef> copySideBranches(RefSnapshot refs) {
        Map<String, HeadRef> heads = new TreeMap<>();
        refs.sideHeads().forEach((ref, value) -> {
            try {
                HeadRef head = SideRefs.isOfDeadlines(ref) ? null : HeadRef.parse(ref, value);
                if (head != null && !head.isPending()) {
                    copy(head.commit());
                    heads.put(ref, head);
                }
            } catch (CorruptObjectException e) {
                stack.clear(); // the objects that were copied are complete
                if (!SideRefs.isDerived(ref)) {
                    if (refs.mayBeCollected(from)) {
                        throw e;
                    }
                    leftOut.add(SideRefs.explained(ref, e));
                }
            }
        });
        return heads;
    }

    /** Deletes the side refs of an unfinished copy, whose source may have had other ones, or another format version. */
    private void removeSideRefs() {
        to.listRefs("").forEach((ref, value) -> {
            if (SideRefs.isSide(ref)) {
                checkNoTree();
                boolean _ = names.move(ref, value, null);
            }
        });
    }

    /**
     * Sets a ref of the target. It may hold a value of an unfinished copy, which is replaced. If another program has
     * created a tree there meanwhile, nothing is overwritten.
     */
    private void place(String ref, byte[] value) {
        byte[] held = to.readRef(ref);
        checkNoTree(); // after the read, because a tree has its meta before any other ref
        if (!Arrays.equals(held, value) && !(held == null ? names.create(ref, value) : names.move(ref, held, value))) {
            throw new ConfigException(
                    FaultKind.EXISTS, null, "another program writes to the store to copy to; copy to an empty one");
        }
    }

    private void checkNoTree() {
        if (to.readRef(StoreMeta.REF) != null) {
            throw new ConfigException(
                    FaultKind.EXISTS, null, "the store to copy to holds a tree already; copy to an empty one");
        }
    }

    /**
     * Returns the objects that have to be copied before this one: all that it links to, except for pruned ancestors.
     */
    private List<BlobId> links(BlobId id, byte[] stored) {
        List<BlobId> links = ObjectReader.pointsAt(id, stored);
        HistoryCuts.Cut cut = cuts.at(id);
        if (cut == null) {
            return links;
        }
        List<BlobId> kept = new ArrayList<>(links.subList(0, CommitObject.LINKS_BEFORE_PARENTS));
        kept.addAll(cut.parents());
        return kept;
    }

    /**
     * Checks that the target is empty. A few objects without any ref do not count: a commit that met an emptied store leaves them.
     * They may lack what they link to, so those that the source has too are deleted, and copied anew.
     */
    private void checkEmpty() {
        List<BlobId> strays;
        try (Stream<BlobId> ids = to.scanBlobs()) {
            strays = ids.limit(BATCH_BLOBS_MAX + 1).toList();
        }
        if (!strays.isEmpty() && !deleteShared(strays)) {
            throw new ConfigException(
                    FaultKind.EXISTS,
                    null,
                    "the store to copy to is not empty, and does not hold an unfinished copy; use an empty one");
        }
    }

    private boolean deleteShared(List<BlobId> strays) {
        StoreMoment moment = to.moment();
        if (strays.size() > BATCH_BLOBS_MAX || !to.listRefs("").isEmpty()) {
            return false;
        }
        try {
            to.readBlobs(strays).forEach(TreeCopier::checkInTarget);
        } catch (CorruptObjectException e) {
            return false; // no commit has written that
        }
        Set<BlobId> shared = from.readBlobs(strays).keySet();
        to.deleteBlobs(shared, moment);
        return to.readBlobs(shared).isEmpty();
    }

    /**
     * Writes the unfinished batch of another copy again. Objects that the source does not have any more are not needed.
     */
    private void repeat(byte[] unfinished) {
        List<BlobId> ids = new ArrayList<>();
        for (int at = 0; at + BlobId.BYTES <= unfinished.length; at += BlobId.BYTES) {
            ids.add(BlobId.of(unfinished, at));
        }
        from.readBlobs(ids).forEach((id, stored) -> {
            ObjectReader.pointsAt(id, stored);
            emit(id, stored);
        });
        write();
    }

    /** Copies commits with all their kept ancestors; returns the schemas that they link. */
    private Set<BlobId> copyHistory(Commits history, Set<BlobId> roots) {
        List<BlobId> commits = new ArrayList<>();
        Set<BlobId> schemas = new HashSet<>();
        history.all(history.readAll(roots)).forEachOrdered(commit -> {
            commits.add(commit.id());
            schemas.add(commit.schema());
        });
        Collections.reverse(commits);
        for (int at = 0; at < commits.size(); at += COMMITS_AT_ONCE) {
            List<BlobId> some = commits.subList(at, Math.min(commits.size(), at + COMMITS_AT_ONCE));
            readAhead(some);
            some.forEach(this::copy);
            ahead.clear();
        }
        return schemas;
    }

    /** Reads what the target lacks of these objects and of those below them, breadth first, as far as memory allows. */
    private void readAhead(List<BlobId> ids) {
        Set<BlobId> seen = new HashSet<>(ids);
        List<BlobId> queue = new ArrayList<>(ids);
        long aheadBytes = 0;
        for (int at = 0; at < queue.size() && aheadBytes < AHEAD_BYTES_MAX; ) {
            List<BlobId> next = List.copyOf(queue.subList(at, Math.min(queue.size(), at + READ_AT_ONCE)));
            at += next.size();
            for (Map.Entry<BlobId, byte[]> object : read(next).entrySet()) {
                ahead.put(object.getKey(), object.getValue());
                aheadBytes += object.getValue().length;
                links(object.getKey(), object.getValue()).stream()
                        .filter(link -> copied.get(link) == null && seen.add(link))
                        .forEach(queue::add);
            }
        }
    }

    private void copy(BlobId root) {
        read(List.of(root)).forEach(this::enter);
        while (!stack.isEmpty()) {
            advance(stack.peek());
        }
    }

    /** Object on the path of the walk whose links are not all copied yet. */
    private static final class Frame {

        private final BlobId id;
        private final byte[] stored;
        private final List<BlobId> links;
        private Map<BlobId, byte[]> read = Map.of();
        private int next;

        Frame(BlobId id, byte[] stored, List<BlobId> links) {
            this.id = id;
            this.stored = stored;
            this.links = links;
        }
    }

    private void enter(BlobId id, byte[] stored) {
        List<BlobId> links = links(id, stored);
        if (links.isEmpty()) {
            emit(id, stored);
            return;
        }
        stack.push(new Frame(id, stored, links));
    }

    private void advance(Frame frame) {
        if (frame.next == frame.links.size()) {
            stack.pop();
            emit(frame.id, frame.stored);
            return;
        }
        if (frame.next % READ_AT_ONCE == 0) {
            int end = Math.min(frame.next + READ_AT_ONCE, frame.links.size());
            frame.read = read(frame.links.subList(frame.next, end));
        }
        BlobId link = frame.links.get(frame.next++);
        byte[] stored = frame.read.get(link);
        if (stored != null && !copied.containsKey(link)) {
            enter(link, stored);
        }
    }

    /** Reads those of the objects that the target does not have. */
    private Map<BlobId, byte[]> read(List<BlobId> ids) {
        Map<BlobId, byte[]> read = new HashMap<>();
        List<BlobId> unknown = new ArrayList<>();
        for (BlobId id : ids) {
            if (copied.get(id) == null) {
                byte[] early = ahead.get(id);
                if (early == null) {
                    unknown.add(id);
                } else {
                    read.put(id, early);
                }
            }
        }
        if (unknown.isEmpty()) {
            return read;
        }
        to.readBlobs(unknown).forEach((id, stored) -> {
            checkInTarget(id, stored);
            copied.put(id, true);
            found++;
        });
        unknown.removeIf(copied::containsKey);
        read.putAll(from.readBlobs(unknown));
        for (BlobId id : unknown) {
            if (!read.containsKey(id)) {
                throw new CorruptObjectException("object " + id + " is missing from the store to copy from");
            }
        }
        return read;
    }

    private void emit(BlobId id, byte[] stored) {
        if (batch.size() == batchBlobsMax || batchBytes + stored.length > batchBytesMax) {
            write();
        }
        if (batch.put(id, stored) == null) {
            batchBytes += stored.length;
        }
        copied.put(id, true);
    }

    private void write() {
        if (batch.isEmpty()) {
            return;
        }
        ByteBuffer ids = ByteBuffer.allocate(batch.size() * BlobId.BYTES);
        batch.keySet().forEach(id -> ids.put(id.toBytes()));
        names.set(REF, ids.array());
        writeBlobs();
        readBack();
        written += batch.size();
        bytes += batchBytes;
        batch.clear();
        batchBytes = 0;
        progress.accept(new CopyProgress(written, found, bytes));
    }

    private void readBack() {
        Map<BlobId, byte[]> read = new HashMap<>();
        List<BlobId> ids = List.copyOf(batch.keySet());
        for (int at = 0; at < ids.size(); at += READ_AT_ONCE) {
            read.putAll(to.readBlobs(ids.subList(at, Math.min(ids.size(), at + READ_AT_ONCE))));
        }
        batch.forEach((id, stored) -> {
            if (!Arrays.equals(stored, read.get(id))) {
                throw new CorruptObjectException("object " + id + " was written to the store to copy to, but is "
                        + (read.containsKey(id) ? "damaged" : "missing") + " there");
            }
        });
    }

    private static void checkInTarget(BlobId id, byte[] stored) {
        try {
            ObjectReader.pointsAt(id, stored);
        } catch (CorruptObjectException e) {
            throw new CorruptObjectException(
                    "an object in the store to copy to is damaged; copy to an empty one: " + e.getMessage(),
                    (Throwable) e);
        }
    }

    private void writeBlobs() {
        Retries tries = new Retries(TRIES_MAX);
        RuntimeException last = null;
        while (tries.next()) {
            try {
                to.writeBlobs(batch);
                return;
            } catch (UnknownOutcomeException | StoreUnavailableException e) {
                last = e;
            }
        }
        throw last == null ? new IllegalStateException("no try was made") : last;
    }
}

package io.revtree.internal.commit.repository;

import io.revtree.ConfigChange;
import io.revtree.Maintenance.DeletedBranch;
import io.revtree.PrunedRevisionException;
import io.revtree.Registration;
import io.revtree.RevisionNotFoundException;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.check.gate.Checks;
import io.revtree.internal.check.gate.Gate;
import io.revtree.internal.check.gate.RulesBySchema;
import io.revtree.internal.check.hooks.TimeLimit;
import io.revtree.internal.check.rules.TreeRules;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.check.secrets.EditSealer;
import io.revtree.internal.check.secrets.InheritedSecrets;
import io.revtree.internal.check.secrets.Sealing;
import io.revtree.internal.check.secrets.SecretMerge;
import io.revtree.internal.check.secrets.SecretsBySchema;
import io.revtree.internal.check.secrets.TreeSecrets;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.refs.ExpiringRef;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.HistoryCutsRef;
import io.revtree.internal.commit.refs.NamedCommits;
import io.revtree.internal.commit.refs.RefLifecycle;
import io.revtree.internal.commit.refs.RevisionParser;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.refs.TagRef;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.inherit.EffectiveTree;
import io.revtree.internal.tree.merge.MergeSettings;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.object.Envelope;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.StoreLimits;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One open tree: its schema, cache, commits and refs, as this process uses them. {@link TreeOpener} creates it.
 * Thread-safe.
 */
public final class Repository {

    /** Size of a part of a large object, with some room for its envelope. */
    private static final long BLOB_BYTES_NEEDED = Envelope.PART_BYTES + 16 * 1024;

    private final TreeStore store;
    private final TreeSettings settings;
    private final TreeContext context;
    private final TreeContexts contexts;
    private final HistoryCutsRef cutsRef;
    private final Commits commits;
    private final Schemas schemas;
    private final ProgramSchema programSchema;
    private final SchemaMerge schemaMerge;
    private final Conversions conversions;
    private final RefLifecycle refs;
    private final Checks checks;
    private final SecretsBySchema secrets;
    private final StoreMeta meta;
    private final byte @Nullable [] openedHead;
    private volatile @Nullable TreeRules programRules;
    private volatile int formatVersion;
    private volatile boolean closed;
    private final List<Runnable> closing = new CopyOnWriteArrayList<>();

    /** The repository whose end is that of this one: itself, or that of the users for a side branch. */
    private Repository owner = this;

    /**
     * Creates an open tree.
     *
     * @param isOwnSchema whether the program has brought the schema, which otherwise is a stored one
     * @param openedHead see {@link #openedHead}
     */
    Repository(
            TreeStore store,
            TreeSettings settings,
            StoreMeta meta,
            ObjectReader reader,
            TreeSchema schema,
            StoredObject schemaObject,
            boolean isOwnSchema,
            byte @Nullable [] openedHead) {
        this.store = store;
        this.settings = settings;
        this.schemas = new Schemas(reader, schema, schemaObject, isOwnSchema);
        this.programSchema = new ProgramSchema(schemas);
        this.schemaMerge = new SchemaMerge(schemas, programSchema);
        this.context = new TreeContext(
                        schema.root(),
                        reader,
                        meta.rules(),
                        settings.indexBytesMax(),
                        isOwnSchema ? programSchema::beyondProgram : null)
                .inEra(programSchema::era)
                .knowing(schemas::knownTypes);
        this.contexts = new TreeContexts(schemas, context);
        this.cutsRef = new HistoryCutsRef(store, reader);
        this.commits = new Commits(store, reader, cutsRef);
        this.conversions = new Conversions(schemas, commits);
        this.refs = new RefLifecycle(store, commits, cutsRef, settings.branch(), this::now);
        this.checks = settings.allChecks(new RulesBySchema(schemas::read, contexts::forRules, this::rulesOfProgram));
        this.secrets = new SecretsBySchema(schemas::read, contexts::forRules, checks.rules());
        this.meta = meta;
        this.formatVersion = meta.formatVersion();
        this.openedHead = openedHead;
    }

    /**
     * Checks that a store takes blobs as large as the format needs.
     *
     * @throws IllegalArgumentException if it does not
     */
    static void checkLimits(StoreLimits limits) {
        if (limits.blobBytesMax() < BLOB_BYTES_NEEDED) {
            throw new IllegalArgumentException("the store takes blobs of at most " + limits.blobBytesMax()
                    + " bytes, a tree needs " + BLOB_BYTES_NEEDED + "; raise the limit of the server");
        }
    }

    /**
     * Returns the value that the ref of the branch in the settings had when the tree was opened; null if there was none.
     */
    public byte @Nullable [] openedHead() {
        return openedHead;
    }

    /** Returns the format version of the tree as this process last read it. */
    public int formatVersion() {
        return formatVersion;
    }

    /**
     * Returns the format version of the tree, which another process may have upgraded. The store is asked only while
     * the known version is not the newest.
     */
    public int reloadFormatVersion() {
        byte[] value = formatVersion == StoreMeta.VERSION_NEWEST ? null : store.readRef(StoreMeta.REF);
        if (value != null && StoreMeta.parse(value).formatVersion() == StoreMeta.VERSION_NEWEST) {
            formatVersion = StoreMeta.VERSION_NEWEST;
        }
        return formatVersion;
    }

    /**
     * Checks that a commit may link a schema that its parent does not link.
     *
     * @throws SchemaMismatchException if the schema needs format version 2, and the tree has version 1
     */
    public void checkFormatForNew(BlobId schema) {
        if (needsUpgrade(schema)) {
            throw new SchemaMismatchException(
                    "a schema with " + String.join(", ", schemas.read(schema).required())
                            + " needs format version 2, and the tree has version 1; run revtree upgrade first");
        }
    }

    /**
     * Checks that the format version allows a schema that a head links.
     *
     * @throws io.revtree.internal.fault.UnreadableTreeException if the version was set back
     */
    public void checkFormatForStored(BlobId schema) {
        if (needsUpgrade(schema)) {
            new MetaRef(store).checkForRequiredFeatures();
        }
    }

    private boolean needsUpgrade(BlobId schema) {
        return formatVersion == StoreMeta.VERSION_FIRST
                && !schemas.read(schema).required().isEmpty()
                && reloadFormatVersion() == StoreMeta.VERSION_FIRST;
    }

    /**
     * Returns the repository of a side branch. It shares the store and the cache of objects with this one, but has its
     * own schema, and none of the program's checks and observers.
     */
    public Repository ofSideBranch(TreeSchema schema) {
        Repository side = new Repository(
                store, settings.ofSideBranch(), meta, context.reader(), schema, Schemas.encode(schema), true, null);
        side.owner = this;
        return side;
    }

    /** Returns the newest commit of each branch, by name. */
    public SortedMap<String, CommitObject> branches() {
        return branchNames().list("", Integer.MAX_VALUE);
    }

    /** Returns the reader of the branches' newest commits. */
    public NamedCommits branchNames() {
        return new NamedCommits(store, commits, refs, HeadRef.PREFIX);
    }

    /** Returns the reader of the tagged commits. */
    public NamedCommits tagNames() {
        return new NamedCommits(store, commits, refs, TagRef.PREFIX);
    }

    /**
     * Returns the deleted branches whose heads are still kept, the one that is kept longest first. A branch that was
     * created again and has its old commits is not among them.
     */
    public List<DeletedBranch> deletedBranches() {
        SortedMap<String, CommitObject> heads = branches();
        Map<String, DeletedBranch> deleted = new LinkedHashMap<>();
        SortedMap<String, ExpiringRef> graces = new TreeMap<>(Comparator.reverseOrder());
        store.listRefs(ExpiringRef.PREFIX).forEach((ref, value) -> graces.put(ref, ExpiringRef.parse(ref, value)));
        graces.values().removeIf(grace -> grace.branch().isEmpty());
        Map<BlobId, CommitObject> known = commits.findById(
                graces.values().stream().map(grace -> grace.commits().get(0)).toList());
        graces.forEach((ref, grace) -> {
            String name = grace.branch();
            BlobId id = grace.commits().get(0);
            CommitObject old = known.containsKey(id) ? known.get(id) : commits.find(id);
            CommitObject now = heads.get(name);
            if (old != null && (now == null || !commits.descendsFrom(now, old))) {
                deleted.putIfAbsent(
                        name + " " + old.id(),
                        new DeletedBranch(name, old.commit(), CommitObject.instant(ExpiringRef.until(ref))));
            }
        });
        return List.copyOf(deleted.values());
    }

    /**
     * Keeps a commit for a limited time, or until the registration is closed.
     *
     * @throws PrunedRevisionException if the commit was pruned
     */
    public Registration pin(CommitObject commit, Duration time) {
        return refs.pin(commit, time)::release;
    }

    /**
     * Keeps a commit as {@link #pin} does, but refuses one that only the grace of a prune still keeps.
     *
     * @throws PrunedRevisionException if the commit was pruned
     */
    public RefLifecycle.Pin pinKept(CommitObject commit, Duration time) {
        return refs.pinKept(commit, time);
    }

    /**
     * Keeps commits that a prune drops readable until a moment.
     *
     * @param until in microseconds since 1970
     * @return the name of the ref that keeps them
     */
    public String drop(List<BlobId> commits, long until) {
        return refs.drop(commits, until);
    }

    /** Deletes a ref that {@link #drop} created. Otherwise it expires. */
    public void release(String ref) {
        refs.release(ref);
    }

    /** Deletes expired refs; returns how many there were. */
    public int expire() {
        return refs.expireNow();
    }

    /**
     * Runs a read of a commit's tree.
     *
     * @throws PrunedRevisionException if an object is missing because the commit was pruned meanwhile
     */
    public <R extends @Nullable Object> R reading(CommitObject commit, Supplier<R> reading) {
        try {
            return reading.get();
        } catch (CorruptObjectException e) {
            throw explained(commit, e);
        }
    }

    /**
     * Returns the exception for a missing object of a commit: PrunedRevisionException if the commit was pruned
     * meanwhile, otherwise the damage itself.
     */
    public RuntimeException explained(CommitObject commit, CorruptObjectException damage) {
        return commits.isKept(commit)
                ? damage
                : new PrunedRevisionException(
                        "commit " + commit.id() + " was pruned meanwhile, and some of its objects are gone", damage);
    }

    /**
     * Returns the tree of a commit. Its nodes are read when they are needed.
     *
     * @throws PrunedRevisionException if the commit was pruned and its tree is gone
     */
    public Tree tree(CommitObject commit) {
        return reading(commit, () -> load(commit));
    }

    /**
     * Returns the tree of a commit as {@link #tree} does.
     *
     * @throws CorruptObjectException if its root is missing
     */
    public Tree load(CommitObject commit) {
        return Tree.load(context(commit.schema()), commit.root(), commit.schema());
    }

    /**
     * Returns the tree of a commit with the types of a descendant's tree, without reading the commit's own schema. The
     * schema of a descendant has all that those before it have, except for removed fields, whose values count as unknown ones.
     * The own fields of an earlier era can only be compared as bytes, or {@linkplain Conversions converted}.
     *
     * @throws PrunedRevisionException if the commit was pruned and its tree is gone
     */
    public Tree ancestor(CommitObject commit, Tree descendant) {
        return reading(commit, () -> Tree.load(descendant.context(), commit.root(), commit.schema()));
    }

    /** Returns a stored tree with types that have all of its commit's schema, under the names that all processes see. */
    public Tree withStoredNames(CommitObject commit, Tree tree) {
        return tree.in(storedContext(commit.schema()));
    }

    /** Returns types that have all of a stored schema, under the names that all processes see. */
    public TreeContext storedContext(BlobId schema) {
        return contexts.forRules(schema);
    }

    /** Returns the context for the trees of commits that link a schema. */
    public TreeContext context(BlobId schema) {
        return contexts.of(schema);
    }

    /**
     * Returns the commit that a revision stands for: a branch, a tag, an id or its first digits.
     *
     * @throws RevisionNotFoundException if there is none
     */
    public CommitObject find(CharSequence revision) {
        String name = revision.toString();
        CommitObject commit = new RevisionParser(store, commits).find(name);
        refs.noteOrigin(commit, name);
        return commit;
    }

    /** Returns whether a revision stands for a commit. */
    public boolean isRevision(String revision) {
        return new RevisionParser(store, commits).names(revision);
    }

    /** Closes this repository; closing it again has no effect. */
    public void close() {
        closed = true;
        closing.forEach(Runnable::run);
    }

    /** Returns whether this repository was closed. */
    public boolean isClosed() {
        return owner.closed;
    }

    /** Registers an action that {@link #close} runs, while the store is still open. */
    public Registration onClose(Runnable action) {
        owner.closing.add(action);
        return () -> owner.closing.remove(action);
    }

    /**
     * Checks that this repository is open.
     *
     * @throws IllegalStateException if it was closed
     */
    public void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the root is closed; open another one");
        }
    }

    /** Returns the reader of objects, with its cache. */
    public ObjectReader reader() {
        return context.reader();
    }

    /** Returns the checks of all branches. */
    public Checks checks() {
        return checks;
    }

    /** Returns the program's rules if a schema lacks some of them; otherwise null. Of two threads that compile them, one wins. */
    private @Nullable TreeRules rulesOfProgram(BlobId linked) {
        if (!programSchema.fitTo(linked).hasFurtherRules()) {
            return null;
        }
        TreeRules known = programRules;
        if (known == null) {
            known = new TreeRules(schemas.program(), context);
            programRules = known;
        }
        return known;
    }

    /**
     * Creates the gate of a branch.
     *
     * @param timeLimit runs checks within a commit
     * @param stored returns the newest tree of the branch that is in the store
     */
    public Gate newGate(TimeLimit timeLimit, Supplier<Tree> stored) {
        return new Gate(checks, secrets, timeLimit, meta.storeId(), contexts::linked, stored);
    }

    public Commits commits() {
        return commits;
    }

    public TreeSettings settings() {
        return settings;
    }

    /**
     * Returns the way in which a commit merges trees.
     *
     * @param schema the schema that its parent links
     * @param keys the keys that may compare secrets
     * @param heads stored commits whose history tells which secrets were only sealed anew
     */
    public SecretMerge merger(BlobId schema, CommitKeys keys, CommitObject... heads) {
        MergeSettings ways = new MergeSettings(settings.mergePolicy(), programSchema.effective(schema));
        TreeSecrets found = secrets.of(programSchema.next(schema));
        return new SecretMerge(ways, found, keys, found == null ? List::of : new ResealingSearch(this, List.of(heads)));
    }

    /**
     * Returns a tree with inherited values whose secrets can be revealed; null without inheritance.
     *
     * @param layered the schema that names the layers
     * @param sealed the schema that marks the secrets
     * @param stored a similar tree that is in the store
     */
    public @Nullable EffectiveTree effective(BlobId layered, BlobId sealed, Tree tree, Tree stored) {
        return schemas.read(layered).inherits()
                ? checks.rules().effective(layered, tree, stored, InheritedSecrets.of(secrets.of(sealed)))
                : null;
    }

    /** Returns the secrets of the schemas that commits link. */
    public SecretsBySchema secrets() {
        return secrets;
    }

    /** Returns the filter that seals the edits of a commit whose parent links a schema; null if there are no secrets. */
    public @Nullable EditSealer sealer(BlobId schema, Sealing sealing) {
        TreeSecrets found = secrets.of(programSchema.next(schema));
        return found == null ? null : new EditSealer(found, sealing);
    }

    /** Tells the sealing of a commit that it takes values from a stored one. */
    public void noteSource(Sealing sealing, CommitObject source) {
        sealing.noteOrigin(source.id());
        sealing.noteSource(secrets.of(source.schema()), withStoredNames(source, tree(source)));
    }

    /** Returns the changes that a preview shows for a commit whose parent links a schema. */
    public List<ConfigChange> previewed(BlobId schema, Tree before, Tree after) {
        return secrets.changesWithoutPlain(programSchema.next(schema), before, after);
    }

    /** Returns the context for the schema with which the tree was opened. */
    public TreeContext context() {
        return context;
    }

    /** Returns roughly how many bytes of heap the cache of objects and the index of paths hold. */
    public long cacheBytes() {
        return context.reader().cachedBytes() + context.pathIndex().bytes();
    }

    /** Returns the store that holds the tree. */
    public KvStore store() {
        return store;
    }

    /** Reports a sign that the store has lost acknowledged writes. */
    public void wentBack(String evidence) {
        owner.settings.observer().storeWentBack(evidence);
    }

    /** Returns why this process's last write of a ref failed; null if it did not. */
    public @Nullable String writeProblem() {
        return store.writeProblem();
    }

    /** Checks that the store still holds this tree, and throws StoreUnavailableException if not. */
    public void checkTree() {
        store.checkTree();
    }

    /** Returns the time of {@link SystemCalls#nanoTime} by which a commit that begins now is to end. */
    public long commitDeadline() {
        return SystemCalls.nanoTime() + settings.commitTimeout().toNanos();
    }

    /** Runs a part of a commit, whose calls of the store are {@linkplain BoundedCalls bounded} by a deadline. */
    public <R extends @Nullable Object> R until(long deadlineNanos, Supplier<R> work) {
        return store.calls().<R>until(deadlineNanos, work);
    }

    /** Returns the ref with the cuts of history. */
    public HistoryCutsRef cutsRef() {
        return cutsRef;
    }

    /** Returns the writer of refs that protects what they name from prunes and collections. */
    public RefLifecycle refs() {
        return refs;
    }

    public Schemas schemas() {
        return schemas;
    }

    public ProgramSchema programSchema() {
        return programSchema;
    }

    public SchemaMerge schemaMerge() {
        return schemaMerge;
    }

    public Conversions conversions() {
        return conversions;
    }

    /** Creates a batch for the objects of a commit. */
    public ObjectBatch newBatch() {
        return new ObjectBatch(meta.compress());
    }

    /** Returns the id in the ref {@code meta}. */
    public String storeId() {
        return meta.storeId();
    }

    /** Returns the time in microseconds since 1970. */
    public long now() {
        return CommitObject.micros(settings.clock().instant());
    }
}

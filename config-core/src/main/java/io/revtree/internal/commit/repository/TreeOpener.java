package io.revtree.internal.commit.repository;

import com.google.protobuf.Message;
import io.revtree.ConfigException;
import io.revtree.ContentionException;
import io.revtree.FaultKind;
import io.revtree.NoTreeException;
import io.revtree.TransactionId;
import io.revtree.internal.check.gate.Candidate;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.check.gate.RulesBySchema;
import io.revtree.internal.check.gate.SecretCheck;
import io.revtree.internal.check.hooks.TimeLimit;
import io.revtree.internal.check.secrets.SecretsBySchema;
import io.revtree.internal.check.secrets.TreeSecrets;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.PruneRetry;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.RefName;
import io.revtree.internal.commit.refs.RefWriter;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.refs.WriterQueueRef;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.prolly.ChunkRules;
import io.revtree.internal.util.thread.Retries;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.StoreException;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnacknowledgedWriteException;
import io.revtree.store.UnknownOutcomeException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Opens the tree of a store, or creates it. A store holds a tree from the moment its ref {@code meta} exists.
 *
 * <p>Creating a tree takes two steps, since a publish moves one ref:
 *
 * <ol>
 *   <li>One publish writes the objects of the first commit and creates {@code meta}. Its value holds everything that
 *       the creator decides: the constants of the format, the first commit and the name of the first branch. Of several
 *       creators one wins. The others find a tree, and the objects that they wrote are garbage. After a crash before
 *       this step the store is empty.
 *   <li>The first branch is created at the first commit. After a crash before this step there is a tree without a
 *       branch, and the next process that opens it does this step. Two processes may do so at once, since both write
 *       the same. They check that there is no other branch, so that a first branch that was deleted is not created
 *       again.
 * </ol>
 *
 * If the answer to step 1 is lost, {@code meta} is read: it holds the random store id of this creator, or that of
 * another one.
 */
public final class TreeOpener {

    private static final int TRIES_MAX = 10;

    private final KvStore store;
    private final StoreLimits limits;
    private final TreeSettings settings;
    private final ObjectReader reader;

    /** Prepares to open or create the tree of a store. */
    public TreeOpener(KvStore store, TreeSettings settings) {
        this.store = settings.observer().isEmpty() ? store : new ObservedStore(store, settings.observer());
        this.limits = store.limits();
        this.settings = settings;
        this.reader = new ObjectReader(this.store, settings.objectBytesMax());
        Repository.checkLimits(limits);
    }

    /**
     * Creates a tree.
     *
     * @throws ConfigException if the store holds a tree already
     */
    public Repository create(TreeSchema schema, Message initial) {
        StoreMeta meta = store.readRef(StoreMeta.REF) == null ? tryCreate(schema, initial) : null;
        if (meta == null) {
            throw new ConfigException(
                    FaultKind.EXISTS,
                    null,
                    "the store holds a tree already; use that tree, or create the new one in another store or"
                            + " under another prefix");
        }
        return repository(meta, schema);
    }

    /**
     * Opens the existing tree.
     *
     * @param schema the schema of the program; null to use the stored one
     * @throws NoTreeException if the store holds no tree
     */
    public Repository load(@Nullable TreeSchema schema) {
        byte[] value = store.readRef(StoreMeta.REF);
        if (value == null) {
            throw MetaRef.missingIn(store);
        }
        return repository(existing(value), schema);
    }

    /** Opens the existing tree, or creates one. */
    public Repository open(TreeSchema schema, Message initial) {
        byte[] value = store.readRef(StoreMeta.REF);
        StoreMeta meta = value == null ? tryCreate(schema, initial) : existing(value);
        if (value == null && meta != null) {
            LoggerFactory.getLogger("io.revtree.repository.TreeOpener")
                    .info("Created a new tree, since the store held none");
        }
        return meta == null ? load(schema) : repository(meta, schema);
    }

    private StoreMeta existing(byte[] value) {
        return StoreMeta.parse(new MetaRef(store).checked(value));
    }

    private Repository repository(StoreMeta meta, @Nullable TreeSchema schema) {
        byte[] head = head();
        if (head == null) {
            if (someHead() == null) {
                createFirstBranch(meta);
            }
            head = head(); // another process may have created the branch meanwhile
        }
        TreeStore guarded = new TreeStore(store, meta.storeId(), settings);
        if (schema == null) {
            StoredObject object = storedSchema(meta, head);
            return new Repository(guarded, settings, meta, reader, Schemas.decode(object), object, false, head);
        }
        return new Repository(guarded, settings, meta, reader, schema, Schemas.encode(schema), true, head);
    }

    private void createFirstBranch(StoreMeta meta) {
        CommitObject first =
                reader.load(meta.firstCommit(), CommitObject.DECODER).value();
        new RefWriter(store)
                .create(HeadRef.PREFIX + meta.firstBranch(), HeadRef.born(first).value());
    }

    /** Returns the value of the ref of the branch to open; null if there is none. */
    private byte @Nullable [] head() {
        return RefName.allowed(settings.branch()) ? store.readRef(HeadRef.PREFIX + settings.branch()) : null;
    }

    private StoredObject storedSchema(StoreMeta meta, byte @Nullable [] head) {
        return PruneRetry.read("the newest commit", someCommit(meta, head), () -> someCommit(meta, head()), id -> {
            CommitObject commit = reader.load(id, CommitObject.DECODER).value();
            reader.readAhead(List.of(commit.schema(), commit.root()));
            return reader.read(commit.schema(), ObjectKind.SCHEMA);
        });
    }

    /** Returns the newest commit of the branch to open, or of another one if that branch does not exist. */
    private BlobId someCommit(StoreMeta meta, byte @Nullable [] own) {
        HeadRef head = own == null ? someHead() : HeadRef.parse(HeadRef.PREFIX + settings.branch(), own);
        return head == null ? meta.firstCommit() : head.commit();
    }

    /** Returns the head of any users' branch, a pending one only if there is no other; null if there is none. */
    private @Nullable HeadRef someHead() {
        HeadRef found = null;
        for (Map.Entry<String, byte[]> ref : store.listRefs(HeadRef.PREFIX).entrySet()) {
            if (SideRefs.isUsersHead(ref.getKey())
                    && !WriterQueueRef.isQueue(ref.getKey(), ref.getValue())
                    && (found == null || found.isPending())) {
                found = HeadRef.parse(ref.getKey(), ref.getValue());
            }
        }
        return found;
    }

    /** Performs step 1 of creating a tree; returns null if another process was first. */
    private @Nullable StoreMeta tryCreate(TreeSchema schema, Message initial) {
        if (store.readRef(TreeCopier.REF) != null) {
            throw new ConfigException(
                    FaultKind.EXISTS, null, "the store holds part of a tree, from an unfinished copy; copy again");
        }
        ObjectBatch batch = new ObjectBatch(settings.compress());
        StoredObject schemaObject = Schemas.encode(schema);
        schemaObject.addTo(batch);
        TransactionId transaction = TransactionId.random();
        StoreMeta meta = firstCommit(schema, schemaObject.id(), initial, transaction, batch);
        byte[] value = meta.value();
        Retries tries = new Retries(TRIES_MAX);
        StoreException last = null;
        while (tries.next()) {
            try {
                Map<BlobId, byte[]> rest = ObjectBatch.writeAhead(store, limits, batch.blobs());
                if (store.publish(rest, StoreMeta.REF, null, value)) {
                    return landed(meta, batch);
                }
            } catch (UnacknowledgedWriteException e) {
                throw e;
            } catch (UnknownOutcomeException | StoreUnavailableException e) {
                last = last instanceof UnknownOutcomeException ? last : e;
            }
            byte[] current = store.readRef(StoreMeta.REF);
            if (current != null) {
                boolean own = StoreMeta.parse(current).storeId().equals(meta.storeId());
                return own ? landed(meta, batch) : null;
            }
        }
        throw last != null
                ? last
                : new ContentionException("another process keeps creating and deleting this tree; nothing was created");
    }

    private StoreMeta firstCommit(
            TreeSchema schema, BlobId schemaId, Message initial, TransactionId transaction, ObjectBatch batch) {
        ChunkRules rules = settings.rules();
        TreeContext context = new TreeContext(schema.root(), reader, rules);
        RulesBySchema treeRules = new RulesBySchema(id -> schema, id -> context, id -> null);
        CommitInfo info = new CommitInfo(transaction, settings.author(), settings.message());
        Tree given = Tree.of(context, initial).hash();
        Tree empty = given.emptied();
        TreeSecrets secrets = new SecretsBySchema(id -> schema, id -> context, treeRules).of(schemaId);
        SecretCheck.Result sealed = secrets == null
                ? new SecretCheck.Result(given, List.of())
                : new SecretCheck(secrets, info.sealing(), info.leniency()).of(schemaId, schema, empty, given, empty);
        Tree tree = sealed.tree();
        settings.allChecks(treeRules)
                .of(
                        new Candidate(
                                settings.branch(),
                                info,
                                empty,
                                () -> empty,
                                null,
                                tree,
                                null,
                                schemaId,
                                true,
                                sealed.violations()),
                        () -> empty,
                        TimeLimit::alone)
                .refuseAny();
        tree.collectNew(null, batch);
        long now = CommitObject.micros(settings.clock().instant());
        CommitObject commit = CommitObject.write(tree.id(), schemaId, List.of(), 0, now, info, null, batch);
        return new StoreMeta(
                StoreMeta.VERSION_NEWEST,
                TransactionId.random().toString(),
                rules,
                commit.id(),
                settings.branch(),
                settings.compress());
    }

    private static StoreMeta landed(StoreMeta meta, ObjectBatch batch) {
        batch.stored();
        return meta;
    }
}

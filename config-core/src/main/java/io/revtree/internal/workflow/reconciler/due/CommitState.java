package io.revtree.internal.workflow.reconciler.due;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.Reference;
import io.revtree.internal.check.rules.RuledState;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.proto.evolution.LackedFields;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.inherit.EffectiveNode;
import io.revtree.internal.tree.inherit.EffectiveTree;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.PathTranslation;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.ForwardConversion;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodeWalk;
import io.revtree.internal.workflow.reconciler.input.LedgerCursor;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.ReadResult;
import io.revtree.internal.workflow.reconciler.input.TargetInput;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tree of one commit as drivers get it, with inherited values, and the digests of targets and reads in it. It has the names of the stored
 * schema, so that programs of all versions record the same. Many targets share a read, so its digest is cached. Thread-safe.
 */
public final class CommitState {

    private static final int READS_KEPT_MAX = 10_000;
    private static final int READ_AT_ONCE = 256;

    private final Repository repository;
    private final CommitObject commit;
    private final Tree own;
    private final @Nullable EffectiveTree effective;
    private final Tree tree;
    private final long birth;
    private final IgnoredFields ignored;

    /** The tree from which digests are taken. */
    private final Tree compared;

    private final Map<Read, ByteString> reads = new ConcurrentHashMap<>();

    /**
     * @param own the tree without inherited values: one in the store, or one with the stored types of the commit's schema
     * @param birth the birth of the branch. Commits of one birth descend from each other along first parents
     */
    public CommitState(Repository repository, CommitObject commit, Tree own, long birth) {
        this(repository, commit, own, birth, repository.effective(commit.schema(), commit.schema(), own, own));
    }

    /** Creates a state that inherits by other rules than those of its commit's schema; for null, it inherits nothing. */
    public CommitState(
            Repository repository, CommitObject commit, Tree own, long birth, @Nullable EffectiveTree effective) {
        this(repository, commit, own, birth, effective, IgnoredFields.NONE);
    }

    private CommitState(
            Repository repository,
            CommitObject commit,
            Tree own,
            long birth,
            @Nullable EffectiveTree effective,
            IgnoredFields ignored) {
        this.repository = repository;
        this.birth = birth;
        this.commit = commit;
        this.own = own;
        this.effective = effective;
        this.tree = effective == null ? own : effective.view(own);
        this.ignored = ignored;
        this.compared = ignored.removedFrom(tree);
    }

    /** Returns this state with digests that leave some fields out. The states that are derived from it do so too. */
    public CommitState ignoring(IgnoredFields fields) {
        return fields.equals(ignored) ? this : new CommitState(repository, commit, own, birth, effective, fields);
    }

    public IgnoredFields ignored() {
        return ignored;
    }

    /** Returns this state without inherited values. Its tree is hashed. */
    public CommitState own() {
        return effective == null ? this : new CommitState(repository, commit, own, birth, null, ignored);
    }

    /** Returns this state, inheriting by the schema of an earlier one. After an upgrade of the schema, the two then differ only in their sealing. */
    public CommitState layeredAs(CommitState earlier) {
        return new CommitState(
                repository,
                commit,
                own,
                birth,
                repository.effective(earlier.commit.schema(), commit.schema(), own, own),
                ignored);
    }

    /** Returns the node at a path with its layers; null if it does not exist, or its type has none. */
    public @Nullable EffectiveNode heir(ConfigPath path) {
        return effective == null
                ? null
                : effective.heir(LazyPath.of(own.context().rootType(), path));
    }

    /** Returns the nodes at a path and below it that inherit values. */
    public Stream<EffectiveNode> heirsWithin(ConfigPath path) {
        return effective == null || !own.exists(path) ? Stream.empty() : effective.heirsWithin(own, path);
    }

    /** Returns the effective tree with the types of a program. */
    public Tree treeIn(TreeContext types) {
        return types == own.context() ? tree : effective == null ? own.in(types) : effective.view(own.in(types));
    }

    public CommitObject commit() {
        return commit;
    }

    public long birth() {
        return birth;
    }

    /** Returns the commits up to this one. */
    public Timeline timeline() {
        return new Timeline(repository, this);
    }

    /** Returns the state of an ancestor, with the types of this one. */
    public CommitState ancestor(CommitObject older) {
        return new CommitState(repository, older, repository.ancestor(older, tree), birth).ignoring(ignored);
    }

    /** Returns whether this is the commit of a cursor or descends from it, so that their sequences can be compared. */
    public boolean continues(LedgerCursor cursor) {
        return cursor.exists() && cursor.birth() == birth && cursor.sequence() <= commit.sequence();
    }

    public Tree tree() {
        return tree;
    }

    /** Brings the nodes and the results of some targets into the cache, in a few calls of the store. */
    public void readAhead(List<String> paths, LedgerRecords records) {
        var unusedNodes = repository.reader().together(paths, this::digest);
        var unusedRecords = repository.reader().together(paths, path -> records.result(path) != null);
    }

    /** Returns targets as a stream that reads ahead in batches, since the cache need not hold a whole fleet. */
    public Stream<String> readingAhead(List<String> paths, LedgerRecords records) {
        return IntStream.iterate(0, from -> from < paths.size(), from -> from + READ_AT_ONCE)
                .boxed()
                .flatMap(from -> {
                    List<String> batch = paths.subList(from, Math.min(paths.size(), from + READ_AT_ONCE));
                    readAhead(batch, records);
                    return batch.stream();
                });
    }

    /** Returns whether a node exists. A damaged one does, so that damage never leads to a removal. */
    public boolean has(String target) {
        return unlessDamaged(() -> own.find(ConfigPath.parse(target)) != null, true);
    }

    /** Returns the digest of a target, which is the id of its node. */
    public ByteString digest(String target) {
        return unlessDamaged(
                () -> {
                    Node node = compared.find(ConfigPath.parse(target));
                    return node == null
                            ? Read.ABSENT
                            : ByteString.copyFrom(node.hash().id().toBytes());
                },
                Read.DAMAGED);
    }

    public ByteString digest(Read read) {
        return unlessDamaged(() -> intactDigest(read), Read.DAMAGED);
    }

    /** Returns the result of a read, or a substitute if it meets damage, which must stop only the targets that need the damaged object. */
    public <T> T unlessDamaged(Supplier<T> reading, T otherwise) {
        try {
            return reading.get();
        } catch (CorruptObjectException e) {
            if (repository.explained(commit, e) instanceof CorruptObjectException) {
                return otherwise;
            }
            throw e;
        }
    }

    /** Does the same for the content of a target, which may also be too large. Its call reports either fault. */
    public <T> T unlessUnreadable(Supplier<T> reading, T otherwise) {
        try {
            return unlessDamaged(reading, otherwise);
        } catch (LimitExceededException e) {
            return otherwise;
        }
    }

    /** Returns the digest of a read, or throws if it meets damage. */
    public ByteString intactDigest(Read read) {
        if (read.isOfReferences()) {
            return Read.hash(referredBy(read.path()).stream());
        }
        ByteString digest = reads.get(read);
        if (digest == null) {
            digest = read.digest(compared);
            if (reads.size() >= READS_KEPT_MAX) {
                reads.clear();
            }
            reads.put(read, digest);
        }
        return digest;
    }

    /** Returns the paths of the nodes that a target or a node below it refers to, by the schema of this commit. */
    public List<String> referredBy(ConfigPath target) {
        Tree stored = own.across(repository.storedContext(commit.schema()));
        RuledState ruled = repository
                .checks()
                .rules()
                .state(commit.schema(), stored, stored, "")
                .inheriting();
        Tree typed = ruled.state().tree();
        NodeType types = typed.context().rootType();
        ConfigPath path = PathTranslation.translate(target, tree.context().rootType(), types);
        Node node = path == null ? null : typed.find(path);
        if (path == null || node == null) {
            return List.of();
        }
        return new NodeWalk(types, type -> true)
                .from(LazyPath.of(types, path), node)
                .flatMap(place -> ruled.referencesFrom(ConfigPath.parse(place.toString())).stream())
                .map(Reference::target)
                .distinct()
                .toList();
    }

    /** Returns a target with everything below it as one message, with sealed secrets. */
    public ByteString content(String target) {
        return tree.read(ConfigPath.parse(target), -1).toByteString();
    }

    public NodeType typeAt(String target) {
        return ResolvedPath.of(tree.context().rootType(), ConfigPath.parse(target))
                .type();
    }

    /** Returns whether the schema has a container at a path. */
    public boolean isContainer(ConfigPath path) {
        try {
            return ResolvedPath.of(tree.context().rootType(), path).container() != null;
        } catch (NodeNotFoundException | InvalidPathException e) {
            return false;
        }
    }

    public TreeSchema schema() {
        return repository.schemas().read(commit.schema());
    }

    /** Returns the schema of this program's next commit. The types of an older program still have the fields that it lacks. */
    public TreeSchema nextSchema() {
        return repository.programSchema().effective(commit.schema());
    }

    /** Returns the fields of this commit's schema that a driver in this program cannot read. */
    public LackedFields unknownToProgram() {
        return repository.programSchema().fitTo(commit.schema()).unknown();
    }

    /** Returns the number of migrations up to this commit that have rewritten values. */
    public int era() {
        return repository.schemas().eraOf(commit.schema());
    }

    /**
     * Converts a recorded {@link #content} of a target from an earlier era to the types of this commit. Unlike the migrations themselves, this
     * keeps the values that they have removed or replaced, since the device still has those. A copy from a later era, as after a reset of the
     * branch, cannot be converted, and gives an empty result.
     */
    public ByteString rewritten(String target, ByteString copy, int era) {
        if (era >= era() || copy.isEmpty()) {
            return era == era() ? copy : ByteString.EMPTY;
        }
        ForwardConversion conversion = ForwardConversion.ofDevices(schema(), era);
        return ByteString.copyFrom(conversion.message(
                tree.context().rootType(), ConfigPath.parse(target), copy.toByteArray(), effect -> {}));
    }

    /** Returns whether the bytes at a path may mean something else here than in an era. */
    boolean isRewritten(ConfigPath path, int era) {
        try {
            return era > era() || (era < era() && new ForwardConversion(schema(), era).rewritesAt(tree, path));
        } catch (NodeNotFoundException | InvalidPathException e) {
            return false; // a read of a path that the schema lacks
        }
    }

    /** Returns the state of an {@link #ancestor} at a path and below it, converted as in {@link #rewritten}. */
    public CommitState rewritten(CommitState older, ConfigPath path) {
        return older.era() >= era()
                ? older
                : convertedBy(ForwardConversion.ofDevices(schema(), older.era()), older, path);
    }

    /** Converts the whole state of an earlier era in the same way. The result is good only for its digests. */
    CommitState rewrittenForDigests(CommitState older) {
        return convertedBy(ForwardConversion.ofDevices(schema(), older.era()).forComparison(), older, ConfigPath.ROOT);
    }

    private CommitState convertedBy(ForwardConversion conversion, CommitState older, ConfigPath path) {
        Tree like = own.across(repository.storedContext(commit.schema()));
        Tree earlier = older.own.across(like.context());
        // A device has its inherited values like any others, so they are converted as those of the heir.
        Tree given = older.effective == null
                ? earlier
                : older.effective.view(earlier).hash();
        return new CommitState(
                repository, commit, conversion.at(given, path, like, effect -> {}), birth, null, ignored);
    }

    /** Returns a recorded {@link #content} of a target as a driver may get it: without the values that migrations have dropped since. */
    public ByteString converted(String target, ByteString copy) {
        TreeSchema schema = schema();
        return schema.migrations().isEmpty()
                ? copy
                : ByteString.copyFrom(new ForwardConversion(schema, era())
                        .message(
                                tree.context().rootType(), ConfigPath.parse(target), copy.toByteArray(), effect -> {}));
    }

    /** Returns whether a call for a target would get and read the same here as an earlier one. */
    public boolean isSameFor(String target, TargetInput earlier) {
        return isSameFor(digest(target), earlier);
    }

    /** Returns the same for a target whose digest is known. */
    public boolean isSameFor(ByteString digest, TargetInput earlier) {
        return digest.equals(earlier.digest()) && earlier.reads().stream().allMatch(this::isSame);
    }

    public boolean isSame(ReadResult recorded) {
        return recorded.digest().equals(digest(recorded.read()));
    }
}

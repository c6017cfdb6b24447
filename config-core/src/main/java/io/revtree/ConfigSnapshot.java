package io.revtree;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.check.rules.RuledView;
import io.revtree.internal.check.rules.UniqueValue;
import io.revtree.internal.check.secrets.InheritedSecrets;
import io.revtree.internal.check.secrets.Revealer;
import io.revtree.internal.check.secrets.SingleSecret;
import io.revtree.internal.check.secrets.TreeSecrets;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.repository.PatternBinding;
import io.revtree.internal.commit.repository.ProgramClasses;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.history.log.Blame;
import io.revtree.internal.history.log.EffectiveBlame;
import io.revtree.internal.history.log.LogSearch;
import io.revtree.internal.history.log.PathLog;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.inherit.EffectiveNode;
import io.revtree.internal.tree.inherit.EffectiveTree;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.path.LimitedReadHooks;
import io.revtree.internal.tree.path.Projection;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The whole tree at one commit. It never changes, and can be read as long as its commit is kept and the store is open.
 * Objects that are not in memory are loaded from the store when they are needed. Thread-safe.
 */
public final class ConfigSnapshot extends AbstractConfigView {

    private final Repository repository;
    private final HistoryIndex index;
    private final CommitObject commit;
    private final Tree tree;
    private final Region visible;

    /** Null unless reads reveal secrets. */
    private final @Nullable Revealing revealing;

    /** Null unless reads have inherited values. */
    private final @Nullable EffectiveReads inherited;

    /** Null until a read needs it. */
    private volatile @Nullable ProgramClasses classes;

    /** The hooks that reveal the secrets of some nodes. */
    private record Revealing(ReadHooks hooks, @Nullable TreeSecrets secrets, NodeSet plain) {}

    ConfigSnapshot(Repository repository, HistoryIndex index, CommitObject commit, Tree tree) {
        this(repository, index, commit, tree, null);
    }

    ConfigSnapshot(
            Repository repository, HistoryIndex index, CommitObject commit, Tree tree, @Nullable ReadHooks revealing) {
        this.repository = repository;
        this.index = index;
        this.commit = commit;
        this.tree = tree;
        this.visible = Region.ALL;
        this.revealing = revealing == null ? null : new Revealing(revealing, null, NodeSet.ALL);
        this.inherited = null;
    }

    /** @param refusal null for own values; see {@link EffectiveReads#refusal} */
    private ConfigSnapshot(
            ConfigSnapshot state,
            Region visible,
            @Nullable Revealing revealing,
            @Nullable Function<String, RuntimeException> refusal) {
        this.repository = state.repository;
        this.index = state.index;
        this.commit = state.commit;
        this.tree = state.tree;
        this.visible = visible;
        this.revealing = revealing;
        EffectiveTree effective = refusal == null
                ? null
                : repository
                        .checks()
                        .rules()
                        .effective(
                                commit.schema(),
                                tree,
                                tree,
                                InheritedSecrets.of(revealing == null ? null : revealing.secrets));
        this.inherited = refusal == null || effective == null
                ? null
                : new EffectiveReads(effective, tree, visible.set(), refusal);
    }

    private ConfigSnapshot with(Region region, @Nullable Revealing secrets) {
        return new ConfigSnapshot(this, region, secrets, inherited == null ? null : inherited.refusal());
    }

    /**
     * Returns this state with the values that nodes {@linkplain Schema.Builder#inherits inherit}. Reads, searches, blame and
     * hashes have them; logs and references stay those of own values. {@linkplain #within Within} a region, the
     * read of a node with a hidden layer throws {@link IllegalArgumentException}.
     *
     * @return the effective state, which has the same content as this one if the schema has no inheritance
     */
    public ConfigSnapshot effective() {
        return effective(EffectiveReads.OUTSIDE_OF_REGION);
    }

    ConfigSnapshot effective(Function<String, RuntimeException> refusal) {
        return reading(() -> new ConfigSnapshot(this, visible, revealing, refusal));
    }

    /** Answers a question on the inheritance of a node; returns null if this snapshot has no inherited values. */
    <R> @Nullable R ofInheritance(String path, BiFunction<EffectiveReads, ConfigPath, @Nullable R> question) {
        EffectiveReads reads = inherited;
        return reads == null ? null : this.<@Nullable R>reading(() -> question.apply(reads, absolute(path)));
    }

    /**
     * Returns the commit of this snapshot.
     *
     * @return the commit
     */
    public Commit commit() {
        return shown(commit);
    }

    private Commit shown(CommitObject any) {
        return visible.commits().of(repository, any);
    }

    private Commit shown(Commit any) {
        return visible == Region.ALL
                ? any
                : shown(repository.commits().read(any.id().blob()));
    }

    /**
     * Returns the nodes that patterns match. The names are those of this state's schema, or else of the newest schema in its log
     * that has them.
     *
     * @param patterns patterns as for {@link #find(String)}
     * @return the region
     * @throws ConfigException if a pattern is malformed, or can match no node
     */
    public Region region(Collection<String> patterns) {
        return patterns.isEmpty() ? Region.NONE : new Region(PatternBinding.of(repository, commit, tree, patterns));
    }

    /**
     * Returns this state for a reader who sees only a region. Other nodes do not exist for its reads, hashes, logs and references, but
     * for the keys of those above a visible one. A commit has its message only if its whole change is visible, and its author and time
     * only if some of it is. {@link #checkRules} still judges the whole state.
     *
     * @param region the visible nodes, in place of those of this snapshot
     * @return the limited state
     */
    public ConfigSnapshot within(Region region) {
        Region simplest = region.simplified(this);
        return simplest == visible ? this : with(simplest, revealing);
    }

    /** See {@link io.revtree.internal.bridge.Bridge#firstHidden}. */
    @Nullable
    String firstHidden(String path, Message message) {
        ConfigPath found =
                visible == Region.ALL ? null : Projection.firstHidden(tree, visible.set(), absolute(path), message);
        return found == null ? null : found.toString();
    }

    /** Returns whether the own fields of a node are hidden; throws if the node is. */
    private boolean isOnlyKey(String path) {
        if (visible == Region.ALL) {
            return false;
        }
        Message _ = get(path, 0);
        return !isVisible(path);
    }

    private boolean isVisible(String path) {
        return visible.extent(this, path).hasPlace();
    }

    /**
     * Returns the hash of the tree's content. Snapshots with equal content have equal hashes.
     *
     * @return the hash
     */
    public RevisionId revision() {
        return visible == Region.ALL && inherited == null ? new RevisionId(commit.root()) : revision("/", -1);
    }

    /**
     * Returns a path in the tree's own spelling, which changes and conflicts have too. Paths can be spelled in several
     * ways: a key may have more percent-encoded characters than necessary, or another name of an enum value.
     *
     * @param path the path of a node or a container, whether it exists or not
     * @return the path
     * @throws NodeNotFoundException if the schema does not know the path
     * @throws InvalidPathException if the path is malformed, or no child can have the key
     */
    public ConfigPath canonicalPath(String path) {
        return reading(() -> tree().spelled(absolute(path)));
    }

    /**
     * Checks that a path or a pattern can match a node by the schema of this state.
     *
     * @param pattern a path with wildcards, as for {@link #find(String)}
     * @throws NodeNotFoundException if the schema has nothing that matches; the message says what is near
     * @throws InvalidPathException if the pattern is malformed
     */
    public void checkPattern(String pattern) {
        tree.check(PathPattern.parse(fromRoot(pattern)));
    }

    /**
     * Returns the types of the nodes that a pattern can match by the schema of this state.
     *
     * @param pattern a path with wildcards, as for {@link #find(String)}
     * @return the types, those nearest to the root first
     * @throws NodeNotFoundException if the schema has nothing that matches; the message says what is near
     * @throws InvalidPathException if the pattern is malformed
     */
    public List<Descriptor> typesOf(String pattern) {
        return tree.types(PathPattern.parse(fromRoot(pattern)));
    }

    /** See {@link io.revtree.internal.bridge.Bridge#findAfter}. */
    Stream<FoundNode> findAfter(String pattern, String after) {
        return steps(() -> tree().findAfter(examined(pattern), absolute(after), readHooks()));
    }

    /**
     * Returns the schema that is stored with the commit.
     *
     * @return the schema, with declarations made in code as annotations
     */
    public Schema schema() {
        return Schema.ofStored(reading(() -> repository.schemas().read(commit.schema())));
    }

    /**
     * Returns the hash of what {@link #get(String, int)} returns for a node, as it is stored; for a container, that of
     * all its children. Equal content has an equal hash, at any path.
     *
     * @param path the path of a node or a container
     * @param depth how many levels of children count, for a container below each child; 0 for own fields alone, -1 for
     *     all
     * @return the hash
     * @throws NodeNotFoundException if there is no such node
     */
    public RevisionId revision(String path, int depth) {
        ConfigPath at = absolute(path);
        return reading(() -> {
            if (inherited != null && depth == 0 && !tree.isContainer(at)) {
                EffectiveNode _ = inherited.heir(at);
            } else if (inherited != null) {
                inherited.requireWithin(at);
            }
            return new RevisionId(tree().contentId(at, depth));
        });
    }

    /**
     * Does what {@link #revision(String, int)} does, for a typed path.
     *
     * @param node the path of the node
     * @param depth how many levels of children count; -1 for all
     * @return the hash
     */
    public RevisionId revision(NodePath<?> node, int depth) {
        return revision(CheckedPath.text(this, node.segments), depth);
    }

    /**
     * Does what {@link #revision(String, int)} does, for a typed path.
     *
     * @param container the path of the container
     * @param depth how many levels of children count; -1 for all
     * @return the hash
     */
    public RevisionId revision(ContainerPath<?> container, int depth) {
        return revision(CheckedPath.text(this, container.segments), depth);
    }

    /**
     * Returns this commit and those before it, newest first, along first parents, back to the one that created the
     * tree. The stream is lazy.
     *
     * @return the commits; close the stream if it is not read to the end
     */
    public Stream<Commit> log() {
        return visible == Region.ALL
                ? upToDate().commits().firstParents(commit).map(CommitObject::commit)
                : log(LogQuery.ALL);
    }

    /**
     * Returns the commits of {@link #log()} that changed a node, anything below it, or a container, as
     * {@link ConfigBranch#log(String)} does.
     *
     * @param path the path of a node or a container
     * @return the commits; close the stream if it is not read to the end
     * @throws NodeNotFoundException if the schema does not know the path
     */
    public Stream<Commit> log(String path) {
        return log(LogQuery.ALL.withPath(Objects.requireNonNull(path, "path")));
    }

    /** See {@link Bridge#isPrunedSince}. */
    boolean isPrunedSince(Commit earlier) {
        return upToDate().commits().isPrunedSince(commit, earlier.sequence());
    }

    /** See {@link Bridge#isSchemaUpgrade}. */
    boolean isSchemaUpgrade() {
        return commit.isSchemaUpgrade();
    }

    /**
     * Returns the commits of {@link #log()} that created or removed a node, or changed its own fields. Unlike {@link #log(String)}, it
     * leaves out those that only changed its children.
     *
     * @param path the path of a node; a container has no such commits
     * @return the commits; close the stream if it is not read to the end
     * @throws NodeNotFoundException if the schema does not know the path
     */
    public Stream<Commit> logOfOwnFields(String path) {
        return !isVisible(path)
                ? Stream.empty()
                : new PathLog(upToDate(), index, absolute(path))
                        .ofOwnFields(commit, tree)
                        .map(this::shown);
    }

    /**
     * Returns the commits of {@link #log()} that a query selects. The stream is lazy, and skips pruned commits.
     *
     * @param query the path, authors and period
     * @return the commits; close the stream if it is not read to the end
     * @throws NodeNotFoundException if the schema does not know the path
     */
    public Stream<Commit> log(LogQuery query) {
        return past().log(query).all();
    }

    /**
     * Returns the first commits of {@link #log(LogQuery)}. A search by author or time does a limited amount of work for one
     * page, which suits a server.
     *
     * @param query the path, authors and period
     * @param limit greatest number of commits on the page, at least 1
     * @return the page
     * @throws NodeNotFoundException if the schema does not know the path
     * @throws IllegalArgumentException if the limit is less than 1
     */
    public LogPage log(LogQuery query, int limit) {
        return past().log(query).page(limit);
    }

    /** See {@link Bridge#effectiveLog(ConfigSnapshot, LogQuery, Function)}. */
    LogSearch effectiveSearch(LogQuery query, Function<String, RuntimeException> refusal) {
        return past().logOfPath(query).ofEffectiveValues(heir -> EffectiveReads.require(heir, visible.set(), refusal));
    }

    /** Returns the logs and histories of this state. */
    SnapshotHistory past() {
        return new SnapshotHistory(this, upToDate(), index, commit, tree, visible.commits());
    }

    /**
     * Returns the commits of {@link #log()} that changed typed nodes, as {@link ConfigBranch#log(NodePattern)} does.
     *
     * @param nodes the nodes, whose descendants count only after {@link NodePattern#deep deep()}
     * @return the commits; close the stream if it is not read to the end
     */
    public Stream<Commit> log(NodePattern<?> nodes) {
        return log(LogQuery.ALL.withPath(nodes));
    }

    /**
     * Returns the typed changes of some nodes up to this commit, as {@link ConfigBranch#history(NodePattern)} does.
     *
     * @param <M> the type of the nodes
     * @param nodes the nodes
     * @return an event for each commit; close the stream if it is not read to the end
     */
    public <M extends Message> Stream<TypedEvent<M>> history(NodePattern<M> nodes) {
        return history(nodes, LogQuery.ALL);
    }

    /**
     * Returns the typed changes that the commits of a query made to some nodes, as {@link ConfigBranch#history(NodePattern, LogQuery)} does.
     *
     * @param <M> the type of the nodes
     * @param nodes the nodes
     * @param query the authors, period and message
     * @return an event for each commit; close the stream if it is not read to the end
     */
    public <M extends Message> Stream<TypedEvent<M>> history(NodePattern<M> nodes, LogQuery query) {
        return past().of(nodes, query).all();
    }

    /**
     * Returns the first events of {@link #history(NodePattern, LogQuery)}, with the bounded work of {@link #log(LogQuery, int)}.
     *
     * @param <M> the type of the nodes
     * @param nodes the nodes
     * @param query the authors, period and message
     * @param limit greatest number of commits on the page, at least 1
     * @return the page
     */
    public <M extends Message> TypedEvent.Page<M> history(NodePattern<M> nodes, LogQuery query, int limit) {
        return past().of(nodes, query).page(limit);
    }

    /**
     * Returns the commits of {@link #log(LogQuery)} with the changes of single nodes of any type, as {@link ConfigBranch#history(LogQuery)} does.
     *
     * @param query the path, authors, period and message
     * @return an event for each commit; close the stream if it is not read to the end
     */
    public Stream<TypedEvent<Message>> history(LogQuery query) {
        return past().of(query).all();
    }

    /**
     * Returns the first events of {@link #history(LogQuery)}, with the bounded work of {@link #log(LogQuery, int)}.
     *
     * @param query the path, authors, period and message
     * @param limit greatest number of commits on the page, at least 1
     * @return the page
     */
    public TypedEvent.Page<Message> history(LogQuery query, int limit) {
        return past().of(query).page(limit);
    }

    /**
     * Returns which commit set each field of a node to the value that it has here, as {@link ConfigBranch#blame(String)} does.
     * After a prune, a commit can be {@link #isInexact inexact}.
     *
     * @param path the path of the node
     * @return the commits of the node's own set fields, by proto name with dots for plain sub-messages
     *     ({@code config.log_level})
     */
    public SortedMap<String, Commit> blame(String path) {
        return fieldBlame(path, false);
    }

    /**
     * Does what {@link #blame(String)} does, for a typed path.
     *
     * @param node the path of the node
     * @return the commits by the names of the fields
     */
    public SortedMap<String, Commit> blame(NodePath<?> node) {
        return blame(CheckedPath.ofOwnFields(this, node));
    }

    /**
     * Returns which commit of {@link #log()} gave each field of a node the value that it has here. Unlike
     * {@link #blame(String)}, it names the merge for a value from another branch, so the first parent of each commit has the
     * value that this branch had before.
     *
     * @param path the path of the node
     * @return the commits of the node's own set fields, by the names that {@link #blame(String)} uses
     */
    public SortedMap<String, Commit> firstParentBlame(String path) {
        return fieldBlame(path, true);
    }

    /**
     * Does what {@link #firstParentBlame(String)} does, for a typed path.
     *
     * @param node the path of the node
     * @return the commits by the names of the fields
     */
    public SortedMap<String, Commit> firstParentBlame(NodePath<?> node) {
        return firstParentBlame(CheckedPath.ofOwnFields(this, node));
    }

    /**
     * Returns whether a commit from a blame or a path's log of this state is inexact: it follows pruned commits, and stands for their
     * changes too. The change was made at or before it, possibly by another author. This reads nothing from the store.
     *
     * @param origin a commit that the blame or the log has returned
     * @param isFirstParent true for {@link #firstParentBlame(String)} and logs, where a merge is exact even if the commits that it
     *     brought are pruned
     * @return whether the commit is only the latest possible origin
     */
    public boolean isInexact(Commit origin, boolean isFirstParent) {
        return repository.commits().cuts().hasLostParent(origin, isFirstParent);
    }

    private SortedMap<String, Commit> fieldBlame(String path, boolean isFirstParent) {
        EffectiveBlame ofHeir = effectiveBlame(path, isFirstParent);
        SortedMap<String, Commit> blame = isOnlyKey(path)
                ? new TreeMap<>()
                : ofHeir != null
                        ? ofHeir.ofFields()
                        : new Blame(upToDate(), index, absolute(path), isFirstParent).of(commit, tree);
        blame.replaceAll((field, setter) -> shown(setter));
        return blame;
    }

    /**
     * Returns which commit set each leaf of a node, also inside lists, maps, a Struct and an Any. An element keeps its commits when it
     * moves, or others are inserted before it. For a value from another branch, it is the commit on that branch.
     *
     * @param path the path of the node
     * @param field the value whose leaves are wanted; {@link FieldPath#NODE} for all
     * @return the leaves that are set, in the order of the node's JSON
     * @throws InvalidPathException if the node has no such place
     */
    public List<LeafOrigin> blame(String path, FieldPath field) {
        return leafBlame(path, field, false);
    }

    /**
     * Does what {@link #blame(String, FieldPath)} does, for a typed path.
     *
     * @param node the path of the node
     * @param field the value whose leaves are wanted
     * @return the leaves that are set
     */
    public List<LeafOrigin> blame(NodePath<?> node, FieldPath field) {
        return blame(CheckedPath.ofOwnFields(this, node), field);
    }

    /**
     * Returns the same as {@link #blame(String, FieldPath)}, but names the merge for a value from another branch.
     *
     * @param path the path of the node
     * @param field the value whose leaves are wanted; {@link FieldPath#NODE} for all
     * @return the leaves that are set, in the order of the node's JSON
     * @throws InvalidPathException if the node has no such place
     */
    public List<LeafOrigin> firstParentBlame(String path, FieldPath field) {
        return leafBlame(path, field, true);
    }

    /**
     * Does what {@link #firstParentBlame(String, FieldPath)} does, for a typed path.
     *
     * @param node the path of the node
     * @param field the value whose leaves are wanted
     * @return the leaves that are set
     */
    public List<LeafOrigin> firstParentBlame(NodePath<?> node, FieldPath field) {
        return firstParentBlame(CheckedPath.ofOwnFields(this, node), field);
    }

    private List<LeafOrigin> leafBlame(String path, FieldPath field, boolean isFirstParent) {
        if (isOnlyKey(path)) {
            return List.of();
        }
        ValueTypes types =
                new ValueTypes(tree.context().rootType(), schema().tree()::mergeKey, schema().secretFields());
        EffectiveBlame ofHeir = effectiveBlame(path, isFirstParent);
        List<LeafOrigin> leaves = ofHeir != null
                ? ofHeir.ofLeaves(field)
                : new Blame(upToDate(), index, absolute(path), isFirstParent).ofLeaves(commit, tree, types, field);
        return leaves.stream()
                .map(leaf -> new LeafOrigin(
                        leaf.field(), leaf.pointer(), shown(leaf.commit()), leaf.isInexact(), leaf.layer()))
                .toList();
    }

    private @Nullable EffectiveBlame effectiveBlame(String path, boolean isFirstParent) {
        EffectiveNode heir = ofInheritance(path, EffectiveReads::heir);
        return heir == null ? null : new EffectiveBlame(upToDate(), index, commit, heir, isFirstParent);
    }

    /**
     * Checks the whole state by the rules of its schema. This finds old violations, which stop no commit. The checks of
     * a program are not called.
     *
     * @param out gets all violations in this thread, in path order; none if the schema has no rules
     * @throws SchemaMismatchException if the schema has rules, and the program lacks {@code config-rules}
     */
    public void checkRules(Violations out) {
        Violations _ = reading(() -> {
            ruled().check(out);
            return out;
        });
    }

    /**
     * Returns the references to a node and to all nodes below it. The first call of a process reads all nodes that can
     * have references.
     *
     * @param path the path of a node, whether it exists or not, or of a container
     * @return the references, ordered by target and then by referring node; the stream is lazy
     * @throws NodeNotFoundException if the schema does not know the path
     */
    public Stream<Reference> referencesTo(String path) {
        return steps(() -> ruled().referencesTo(absolute(path)))
                .filter(reference -> isVisible(reference.path()) && isVisible(reference.target()));
    }

    /**
     * Does what {@link #referencesTo(String)} does, for a typed path.
     *
     * @param node the path of the node
     * @return the references
     */
    public Stream<Reference> referencesTo(NodePath<?> node) {
        return referencesTo(CheckedPath.text(this, node.segments));
    }

    /**
     * Does what {@link #referencesTo(String)} does, for a typed path.
     *
     * @param container the path of the container
     * @return the references
     */
    public Stream<Reference> referencesTo(ContainerPath<?> container) {
        return referencesTo(CheckedPath.text(this, container.segments));
    }

    /**
     * Returns the references in the own fields of a node.
     *
     * @param path the path of the node
     * @return the references; none if the node does not exist
     * @throws NodeNotFoundException if the schema does not know the path
     * @throws TypeMismatchException if the path names a container
     */
    public List<Reference> referencesFrom(String path) {
        return isOnlyKey(path) ? List.of() : reading(() -> ruled().referencesFrom(absolute(path)));
    }

    /**
     * Does what {@link #referencesFrom(String)} does, for a typed path.
     *
     * @param node the path of the node
     * @return the references
     */
    public List<Reference> referencesFrom(NodePath<?> node) {
        return referencesFrom(CheckedPath.ofOwnFields(this, node));
    }

    /**
     * Returns the containers whose keys the references of a node can name, as an editor offers them.
     *
     * @param path the path of the node, whether it exists or not
     * @return the absolute paths of the containers, by the full names of the fields with {@code refers_to}
     * @throws NodeNotFoundException if the schema does not know the path
     * @throws TypeMismatchException if the path names a container
     */
    public Map<String, String> referredContainers(String path) {
        return reading(() -> ruled().referredContainers(absolute(path)));
    }

    /**
     * Returns the own fields of a node with plain secrets.
     *
     * @param <M> the type of the message
     * @param path the path of a node
     * @param type the generated class of the node, or {@code Message}
     * @return the node
     * @throws SecretException if the root lacks the key, or a secret is spoiled
     */
    public <M extends Message> M reveal(String path, Class<M> type) {
        return revealed().get(path, type);
    }

    /**
     * Returns a node with plain secrets; after {@link NodePath#deep deep()}, with its descendants.
     *
     * @param <M> the type of the node
     * @param node the path of the node
     * @return the node
     * @throws SecretException if the root lacks the key, or a secret is spoiled
     */
    public <M extends Message> M reveal(NodePath<M> node) {
        return revealed().get(node);
    }

    /**
     * Returns this state for reading plain secrets, with {@code get}, {@code list}, {@code stream} and {@code find}. A
     * read that meets a spoiled secret throws {@link SecretException}, so that no device gets a sealed text as a password.
     *
     * @return the revealing snapshot
     * @throws SecretException if the root lacks the key
     */
    public ConfigSnapshot revealed() {
        return revealed(Revealer.REFUSAL);
    }

    /**
     * Returns this state as {@link #revealed()} does, but a secret that cannot be revealed stays sealed.
     *
     * @param spoiled is told of each such secret that a read meets, in the thread of the read
     * @return the revealing snapshot
     * @throws SecretException if the root lacks the key
     */
    public ConfigSnapshot revealed(Consumer<Violation> spoiled) {
        return revealed(Region.ALL, spoiled);
    }

    /**
     * Returns this state as {@link #revealed(Consumer)} does, but secrets outside of a region stay sealed.
     *
     * @param plain the nodes whose secrets are revealed
     * @param spoiled takes each secret in them that cannot be revealed
     * @return the state for reading
     */
    public ConfigSnapshot revealed(Region plain, Consumer<Violation> spoiled) {
        TreeSecrets secrets = reading(() -> repository.secrets().of(commit.schema()));
        if (secrets == null) {
            return this;
        }
        ReadHooks all = Revealer.withKey(
                secrets, tree.context().rootType(), repository.settings().keyring(), spoiled);
        ReadHooks hooks = plain == Region.ALL ? all : new LimitedReadHooks(all, tree.rootIn(plain.set()));
        return with(visible, new Revealing(hooks, secrets, plain.set()));
    }

    /**
     * Seals a value for a file, without committing it. It needs no private key.
     *
     * @param path the path of a node, which need not exist unless the field is in an Any
     * @param field the {@link FieldPath} of a secret; positions in lists do not matter
     * @param plain the value; UTF-8 for a string
     * @return the text, which only fits that place; empty for an empty value
     * @throws SecretException if the field is not a secret
     * @throws RuleViolationException if the value breaks a rule of the field
     */
    public String seal(String path, String field, ByteString plain) {
        ConfigPath at = absolute(path);
        FieldPath place = FieldPath.parse(field);
        return reading(() -> SingleSecret.seal(repository.secrets().of(commit.schema()), tree, at, place, plain));
    }

    /**
     * Does what {@link #seal(String, String, ByteString)} does, for a typed path.
     *
     * @param node the path of the node
     * @param field the {@link FieldPath} of a secret
     * @param plain the value
     * @return the sealed text
     */
    public String seal(NodePath<?> node, String field, ByteString plain) {
        return seal(CheckedPath.text(this, node.segments), field, plain);
    }

    @Override
    @Nullable
    ReadHooks readHooks() {
        if (revealing == null) {
            return inherited == null ? null : inherited.checking(null, null, NodeSet.NONE);
        }
        return inherited == null
                ? revealing.hooks
                : inherited.checking(revealing.hooks, revealing.secrets, revealing.plain);
    }

    private RuledView ruled() {
        return new RuledView(
                repository.checks().rules().state(commit.schema(), tree, tree, ""),
                tree.context().rootType());
    }

    /** Returns the repository after reading which commits other processes pruned. */
    private Repository upToDate() {
        HistoryCuts _ = repository.commits().reloadCuts();
        return repository;
    }

    @Override
    <R extends @Nullable Object> R reading(Supplier<R> reading) {
        return repository.reading(commit, reading);
    }

    @Override
    Function<CorruptObjectException, RuntimeException> explaining() {
        return damage -> repository.explained(commit, damage);
    }

    @Override
    Tree tree() {
        return Projection.of(inherited == null ? tree : inherited.effective().view(tree), visible.set());
    }

    @Override
    NodeType programTypes(NodeType stored) {
        return classes().types(stored);
    }

    private ProgramClasses classes() {
        ProgramClasses known = classes;
        if (known == null) {
            known = reading(() -> ProgramClasses.of(
                    repository, commit.schema(), tree.context().rootType()));
            classes = known;
        }
        return known;
    }

    @Override
    Message inProgramClasses(String path, Message message) {
        return classes().convert(ConfigPath.parse(path), message, unfit -> {
            throw new TypeMismatchException(
                    path,
                    "this commit is from before a migration, and its " + unfit.path()
                            + " does not fit the new type; read it without a class, as a DynamicMessage, or with getField");
        });
    }

    @Override
    @Nullable
    ConfigPath lookUp(Tree shown, UniqueValue wanted) {
        ConfigPath found = repository.checks().rules().lookUp(wanted, commit.schema(), tree, tree);
        return found != null && isVisible(found.toString()) ? found : null;
    }

    /** Returns the tree with its hidden nodes. */
    Tree whole() {
        return tree;
    }

    /** Returns the id of the commit. */
    @Override
    public String toString() {
        return commit.id().toString();
    }

    /**
     * The commit that set one leaf of a node, as {@link ConfigSnapshot#blame(String, FieldPath)} finds it.
     *
     * @param field the place of the leaf
     * @param pointer the same place in the JSON of the node (RFC 6901)
     * @param commit the commit that gave the leaf its present value
     * @param isInexact whether the commit follows pruned ones, so that the leaf was set at or before it, possibly by another author
     * @param layer the path of the node in which that commit set an {@linkplain ConfigSnapshot#effective inherited} leaf; null for an own one
     */
    public record LeafOrigin(
            FieldPath field,
            String pointer,
            Commit commit,
            boolean isInexact,
            @Nullable String layer) {}
}

package io.revtree;

import com.google.protobuf.Message;
import io.revtree.internal.check.gate.RulesBySchema;
import io.revtree.internal.check.gate.SchemaPair;
import io.revtree.internal.check.hooks.Guard;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.ComparedTrees;
import io.revtree.internal.commit.repository.ProgramClasses;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.watch.WatchedPatterns;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.value.ChangeLines;
import io.revtree.internal.proto.value.LeafDiff;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.diff.ChangeSearch;
import io.revtree.internal.tree.diff.DiffScope;
import io.revtree.internal.tree.diff.NodeChange;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.inherit.EffectiveChange;
import io.revtree.internal.tree.inherit.EffectiveTree;
import io.revtree.internal.tree.path.PathMistakes;
import io.revtree.internal.tree.path.Projection;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.store.BlobId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The differences between two states of a tree. They are computed when a method is called, at a cost that follows the
 * differences and not the size of the tree. A state from before a {@link Migration} is converted first, so the migration itself changes no
 * node; a conversion of values reads all nodes that can have them. Thread-safe.
 */
public final class ConfigDiff {

    private static final int CHANGES_SHOWN_MAX = 100;

    /**
     * The compared states with their own values.
     *
     * @param trees returns them valid at a path and below it. A state from before a migration is converted only there
     * @param stored returns them as they are stored
     * @param types a tree with the types of the changes
     * @param similar returns a similar tree that is in the store
     * @param classes converts the changes if both states are from before a migration of the program
     */
    private record States(
            Function<ConfigPath, ComparedTrees> trees,
            Supplier<ComparedTrees> stored,
            Tree types,
            SchemaPair schemas,
            RulesBySchema rules,
            Supplier<Tree> similar,
            ProgramClasses classes) {

        EffectiveChange effective(ComparedTrees both) {
            return rules.effective(schemas.converted(), both.from(), both.to(), similar.get());
        }
    }

    private final States states;

    /** The reader sees only the nodes that are in all of these. */
    private final List<Region> limits;

    /** Null for the differences of own values; see {@link EffectiveReads#refusal}. */
    private final @Nullable Function<String, RuntimeException> refusal;

    /** Two trees that may be compared later, with their schemas. */
    record Sides(Tree from, BlobId fromSchema, Tree to, BlobId toSchema) {}

    private ConfigDiff(States states, List<Region> limits, @Nullable Function<String, RuntimeException> refusal) {
        this.states = states;
        this.limits = limits;
        this.refusal = refusal;
    }

    /** Compares two states as they are. */
    static ConfigDiff of(Tree from, Tree to, SchemaPair schemas, RulesBySchema rules, Supplier<Tree> similar) {
        ComparedTrees both = ComparedTrees.of(from, to);
        return new ConfigDiff(
                new States(path -> both, () -> both, both.to(), schemas, rules, similar, ProgramClasses.SAME),
                List.of(),
                null);
    }

    /** Compares two commits. One from before a migration is converted. */
    static ConfigDiff of(Repository repository, CommitObject from, CommitObject to) {
        Tree before = repository.tree(from);
        Tree after = repository.tree(to);
        SchemaPair schemas = repository.schemas().pair(from.schema(), to.schema());
        RulesBySchema rules = repository.checks().rules();
        Function<ConfigPath, ComparedTrees> converted = ComparedTrees.acrossMigrations(repository, from, to);
        Supplier<ComparedTrees> stored = () -> ComparedTrees.of(before, after);
        ComparedTrees both = converted == null ? stored.get() : null;
        boolean isBackwards = both == null && ComparedTrees.isBackwards(repository, from, to);
        Tree newer = isBackwards ? before : after;
        Tree types = both == null ? newer : both.to();
        return new ConfigDiff(
                new States(
                        converted == null ? path -> Objects.requireNonNull(both) : converted,
                        both == null ? stored : () -> both,
                        types,
                        schemas,
                        rules,
                        () -> newer,
                        ProgramClasses.of(
                                repository,
                                (isBackwards ? from : to).schema(),
                                types.context().rootType())),
                List.of(),
                null);
    }

    /** Returns the differences between the states as they are stored, or throws if a migration has converted values between them. */
    ConfigDiff unconverted() {
        ComparedTrees both = states.stored.get();
        return new ConfigDiff(
                of(both.from(), both.to(), states.schemas, states.rules, states.similar).states, limits, refusal);
    }

    private ComparedTrees whole() {
        return at(ConfigPath.ROOT);
    }

    /** Returns the two states as the reader sees them at a path and below it. Layers can be anywhere. */
    private ComparedTrees at(ConfigPath path) {
        return shown(states.trees.apply(refusal == null ? path : ConfigPath.ROOT), path);
    }

    private ComparedTrees shown(ComparedTrees own, ConfigPath path) {
        ComparedTrees both = own;
        if (refusal != null) {
            EffectiveChange change = states.effective(own);
            requireLayers(change.layersBefore(), own.from(), path, refusal);
            requireLayers(change.layersAfter(), own.to(), path, refusal);
            both = new ComparedTrees(change.effectiveBefore(), change.effectiveAfter());
        }
        for (Region visible : limits) {
            both = both.each(tree -> Projection.of(tree, visible.set()));
        }
        return both;
    }

    private void requireLayers(
            @Nullable EffectiveTree state, Tree own, ConfigPath path, Function<String, RuntimeException> otherwise) {
        if (state != null) {
            limits.forEach(visible -> new EffectiveReads(state, own, visible.set(), otherwise).requireWithin(path));
        }
    }

    /**
     * Returns the differences between the two {@linkplain ConfigSnapshot#effective effective} states. The change of a layer shows at each
     * heir that gets other values by it.
     *
     * @return the differences with inherited values
     */
    public ConfigDiff effective() {
        return effective(EffectiveReads.OUTSIDE_OF_REGION);
    }

    ConfigDiff effective(Function<String, RuntimeException> refused) {
        return new ConfigDiff(states, limits, refused);
    }

    boolean inherits() {
        return states.schemas.inherits();
    }

    GuardedChange asChange() {
        return new GuardedChange(
                states.effective(whole()), null, states.schemas.step(), path -> false, Guard.Rollbacks.NONE);
    }

    /** See {@link io.revtree.internal.bridge.Bridge#mayHideHeirs}. */
    boolean mayHideHeirs(Region readable) {
        return inherits()
                && (!schemaChanges().isEmpty()
                        || states.effective(states.trees.apply(ConfigPath.ROOT)).mayChangeHeirsOutside(readable.set()));
    }

    /** See {@link io.revtree.internal.bridge.Bridge#forEachHeir}. */
    void forEachHeir(Region readable, Consumer<ConfigChange> action) {
        if (!states.schemas.inherits()) {
            return;
        }
        EffectiveChange change = states.effective(states.trees.apply(ConfigPath.ROOT));
        change.forEachHeir(pair -> {
            NodePair shown = pair.before() == null
                    ? new NodePair(pair.place(), pair.place().in(change.after()), pair.after())
                    : pair;
            if (!shown.keepsOwn() && change.isReadableIn(pair.place(), readable.set())) {
                ChangeKind kind = shown.after() == null ? ChangeKind.REMOVE : ChangeKind.UPDATE;
                action.accept(new NodeChange(
                                ConfigPath.parse(pair.place().toString()), kind, shown.before(), shown.after(), null)
                        .toConfigChange());
            }
        });
    }

    /**
     * Returns the differences for a reader who sees only a region: those between the two states {@linkplain ConfigSnapshot#within
     * within} it.
     *
     * @param visible the visible nodes
     * @return the limited differences
     */
    public ConfigDiff within(Region visible) {
        return new ConfigDiff(
                states, Stream.concat(limits.stream(), Stream.of(visible)).toList(), refusal);
    }

    /**
     * Returns the differences between the schemas of the two states. The other methods are about nodes alone.
     *
     * @return the changes, beginning with those that weaken a rule or a secret; empty if both states have the same schema
     */
    public List<SchemaChange> schemaChanges() {
        return states.schemas.changes();
    }

    /**
     * Returns the nodes that have another key. They are recognised by their content, as reconcilers do it, and stand among the
     * {@link #changes()} as removals and additions.
     *
     * @return the new path by the old path, without the nodes below them; empty if there are more than 50,000 changes
     */
    public Map<String, String> moves() {
        ConfigDiff own = new ConfigDiff(states, limits, null);
        ComparedTrees both = own.whole();
        return states.schemas.moves(both.from(), both.to(), own.count());
    }

    /** See {@link io.revtree.internal.bridge.Bridge#firstChange}. */
    @Nullable
    String firstChange(Region in, Region notIn) {
        ComparedTrees both = whole();
        ConfigPath found = ChangeSearch.first(both.from(), both.to(), in.set(), notIn.set(), Set.of());
        return found == null ? null : found.toString();
    }

    /**
     * Returns a path in the spelling that the changes have. If the two states have different schemas, it is that of the
     * schema with more fields.
     *
     * @param path the path of a node or a container, whether it exists or not
     * @return the path
     * @throws NodeNotFoundException if the schema does not know the path
     * @throws InvalidPathException if the path is malformed, or no child can have the key
     */
    public ConfigPath canonicalPath(String path) {
        return states.types.spelled(ConfigPath.parse(path));
    }

    /**
     * Returns whether both states are equal.
     *
     * @return whether nothing differs
     */
    public boolean isEmpty() {
        ComparedTrees both = whole();
        Tree from = both.from();
        return (from.root().isHashed() && both.to().root().isHashed())
                ? from.id().equals(both.to().id())
                : !ChangeSearch.differs(from, both.to(), ConfigPath.ROOT);
    }

    /**
     * Returns every node that differs, including all nodes of an added or removed subtree. They come in path order: a
     * node before those below it, fields by name, children by key.
     *
     * @return the changes, each with the node's own fields before and after
     */
    public List<ConfigChange> changes() {
        ComparedTrees both = whole();
        return states.classes.convert(TreeDiff.changes(both.from(), both.to()));
    }

    /**
     * Passes every change to an action, in the order of {@link #changes()}. However many there are, only one at a time is
     * in memory.
     *
     * @param action called for each change; its exceptions are passed on
     */
    public void forEach(Consumer<ConfigChange> action) {
        ComparedTrees both = whole();
        TreeDiff.between(
                both.from(), both.to(), change -> action.accept(states.classes.convert(change.toConfigChange())));
    }

    /** See {@link io.revtree.internal.bridge.Bridge#forEachRemoval}. */
    void forEachRemoval(Consumer<String> action) {
        ComparedTrees both = whole();
        TreeDiff.between(both.from(), both.to(), change -> {
            if (change.kind() == ChangeKind.REMOVE) {
                action.accept(change.path().toString());
            }
        });
    }

    /**
     * Returns how many changes there are, without reading the nodes into messages.
     *
     * @return the size of {@link #changes()}
     */
    public int count() {
        AtomicInteger count = new AtomicInteger();
        ComparedTrees both = whole();
        TreeDiff.between(both.from(), both.to(), change -> count.incrementAndGet());
        return count.get();
    }

    /**
     * Returns the first changes, as a summary of many. The cost follows what is returned.
     *
     * @param max the greatest number of changes to return
     * @return the first ones of {@link #changes()}
     */
    public List<ConfigChange> changes(int max) {
        return changesWithin("/", max);
    }

    /**
     * Returns the first changes of a place and everything below it. The rest of the tree is not compared.
     *
     * @param path the path of a node or a container
     * @param max the most changes to return
     * @return the changes, in the order of {@link #changes()}
     * @throws NodeNotFoundException if the schema has no such place
     */
    public List<ConfigChange> changesWithin(String path, int max) {
        ConfigPath place = canonicalPath(path);
        ComparedTrees both = at(place);
        return states.classes.convert(TreeDiff.changesWithin(both.from(), both.to(), place, max));
    }

    /**
     * Does what {@link #changesWithin(String, int)} does, for a typed path.
     *
     * @param container the path of the container
     * @param max the most changes to return
     * @return the changes
     */
    public List<ConfigChange> changesWithin(ContainerPath<?> container, int max) {
        return changesWithin(CheckedPath.text(typesView(), container.segments), max);
    }

    /**
     * Does what {@link #changesWithin(String, int)} does, for a typed path.
     *
     * @param node the path of the node
     * @param max the most changes to return
     * @return the changes
     */
    public List<ConfigChange> changesWithin(NodePath<?> node, int max) {
        return changesWithin(CheckedPath.text(typesView(), node.segments), max);
    }

    /**
     * Passes the changes of a place and everything below it to an action. The rest of the tree is not compared.
     *
     * @param path the path of a node or a container
     * @param action gets the changes, in the order of {@link #changes()}
     * @throws NodeNotFoundException if the schema has no such place
     */
    public void forEachWithin(String path, Consumer<ConfigChange> action) {
        ConfigPath place = canonicalPath(path);
        ComparedTrees both = at(place);
        TreeDiff.between(
                both.from(),
                both.to(),
                DiffScope.within(
                        place.segments(), change -> action.accept(states.classes.convert(change.toConfigChange()))));
    }

    /**
     * Does what {@link #forEachWithin(String, Consumer)} does, for a typed path.
     *
     * @param node the path of the node
     * @param action gets the changes
     */
    public void forEachWithin(NodePath<?> node, Consumer<ConfigChange> action) {
        forEachWithin(CheckedPath.text(typesView(), node.segments), action);
    }

    /**
     * Does what {@link #forEachWithin(String, Consumer)} does, for a typed path.
     *
     * @param container the path of the container
     * @param action gets the changes
     */
    public void forEachWithin(ContainerPath<?> container, Consumer<ConfigChange> action) {
        forEachWithin(CheckedPath.text(typesView(), container.segments), action);
    }

    /** Passes the first changes to an action. Returns whether there are more. */
    private boolean passFirst(ConfigPath place, int max, Consumer<ConfigChange> action) {
        int[] passed = {0};
        ComparedTrees both = at(place);
        try {
            TreeDiff.between(both.from(), both.to(), DiffScope.within(place.segments(), change -> {
                if (passed[0]++ == max) {
                    throw new EnoughException();
                }
                action.accept(change.toConfigChange());
            }));
            return false;
        } catch (EnoughException e) {
            return true;
        }
    }

    /**
     * Returns the changes of nodes that match a pattern. The cost follows what can match. A container without keys
     * changes as a whole, so its change is included if the pattern matches nodes in it.
     *
     * @param pattern a path with wildcards, as for {@link ConfigView#find(String)}
     * @return the matching changes, in the order of {@link #changes()}
     * @throws InvalidPathException if the pattern is malformed
     * @throws NodeNotFoundException if the schema has nothing that matches
     */
    public List<ConfigChange> changes(String pattern) {
        ComparedTrees both = whole();
        PathPattern wanted = PathMistakes.checked(states.types, PathPattern.parse(pattern));
        return states.classes.convert(WatchedPatterns.changes(wanted, both.from(), both.to()));
    }

    /**
     * Returns the typed changes of some nodes. The cost follows what can match.
     *
     * @param <M> the type of the nodes
     * @param nodes the nodes, whose descendants count only after {@link NodePattern#deep deep()}
     * @return the changes, in the order of {@link #changes()}
     */
    public <M extends Message> List<TypedChange<M>> changes(NodePattern<M> nodes) {
        TypedChanges<M> typed = new TypedChanges<>(typesView(), nodes);
        return typed.of(changes(typed.changing().toString()), this::whole, states.classes);
    }

    /** Returns a view against which typed paths are checked. */
    private AbstractConfigView typesView() {
        return new TreeView(states.types, states.schemas.after(), states.rules, states.similar, states.classes);
    }

    /**
     * Returns the differences as a JSON Patch (RFC 6902). It applies to protobuf's JSON of the whole tree with proto
     * field names, where containers are arrays in key order and empty ones are left out. A value that protobuf's JSON
     * cannot express stands in the patch by its type and bytes, as in the output of {@code revtree export}.
     *
     * @return the patch that turns the JSON of the old state into that of the new one
     * @throws SchemaMismatchException if a migration has converted values between the two
     */
    public String toJsonPatch() {
        ComparedTrees both = shown(states.stored.get(), ConfigPath.ROOT);
        return new JsonPatch(both.from().hash(), both.to().hash()).toString();
    }

    /**
     * Returns the differences as {@code revtree diff} prints them, for logs and debuggers: a line for each added or
     * removed node, and one for each changed leaf. At most 100 changes are shown. It never throws; if the changes
     * cannot be read, the last line says why.
     */
    @Override
    public String toString() {
        StringJoiner lines = new StringJoiner("\n");
        try {
            NodeType root = states.types.context().rootType();
            Set<String> secrets =
                    states.schemas.schemas().apply(states.schemas.after()).secretFields();
            ValueTypes values = new ValueTypes(root, list -> null, secrets);
            ChangeLines printer = new ChangeLines(
                    root.codec().withSecrets(type -> secrets),
                    change -> LeafDiff.of(values, change),
                    ChangeLines.Highlighter.NONE,
                    lines::add);
            if (passFirst(ConfigPath.ROOT, CHANGES_SHOWN_MAX, printer::print)) {
                lines.add("and more; changes() returns all");
            }
        } catch (RuntimeException e) {
            lines.add("the changes cannot be read: " + e);
        }
        return lines.toString();
    }

    /** Ends a comparison that has found enough. */
    private static final class EnoughException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        EnoughException() {
            super("", null, false, false);
        }
    }
}

package io.revtree;

import io.revtree.internal.check.gate.SchemaPair;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.ComparedTrees;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.Schemas;
import io.revtree.internal.history.watch.WatchedPatterns;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.value.ChangeLines;
import io.revtree.internal.proto.value.LeafDiff;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.diff.ChangeSearch;
import io.revtree.internal.tree.diff.DiffScope;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.path.Projection;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.store.BlobId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The differences between two states of a tree. They are computed when a method is called, at a cost that follows the
 * differences and not the size of the tree. A state from before a {@link Migration} is converted first, so the migration itself changes no
 * node; a conversion of values reads all nodes that can have them. Thread-safe.
 */
public final class ConfigDiff {

    private static final int CHANGES_SHOWN_MAX = 100;

    /** Returns the two states, which are valid at a path and below it. A state from before a migration is converted only there. */
    private final Function<ConfigPath, ComparedTrees> trees;

    /** Returns the two states as they are stored. */
    private final Supplier<ComparedTrees> stored;

    /** A tree with the types of the changes. */
    private final Tree types;

    /** The full names of the secret fields in the newer state. Only {@link #toString} asks. */
    private final Supplier<Set<String>> secretFields;

    private final Supplier<SchemaPair> schemas;

    /** Two trees that may be compared later, with their schemas. */
    record Sides(Tree from, BlobId fromSchema, Tree to, BlobId toSchema) {}

    private ConfigDiff(
            Function<ConfigPath, ComparedTrees> trees,
            Supplier<ComparedTrees> stored,
            Tree types,
            Supplier<Set<String>> secretFields,
            Supplier<SchemaPair> schemas) {
        this.trees = trees;
        this.stored = stored;
        this.types = types;
        this.secretFields = secretFields;
        this.schemas = schemas;
    }

    /** Compares two states as they are. */
    static ConfigDiff of(Tree from, Tree to, Supplier<Set<String>> secretFields, Supplier<SchemaPair> schemas) {
        ComparedTrees both = ComparedTrees.of(from, to);
        return new ConfigDiff(path -> both, () -> both, both.to(), secretFields, schemas);
    }

    /** Compares two commits. One from before a migration is converted. */
    static ConfigDiff of(Repository repository, CommitObject from, CommitObject to) {
        Tree before = repository.tree(from);
        Tree after = repository.tree(to);
        Schemas all = repository.schemas();
        Supplier<Set<String>> secretFields = () -> all.read(to.schema()).secretFields();
        Supplier<SchemaPair> schemas = () -> all.pair(from.schema(), to.schema());
        Function<ConfigPath, ComparedTrees> converted = ComparedTrees.acrossMigrations(repository, from, to);
        if (converted == null) {
            return of(before, after, secretFields, schemas);
        }
        Tree newer = ComparedTrees.isBackwards(repository, from, to) ? before : after;
        return new ConfigDiff(converted, () -> ComparedTrees.of(before, after), newer, secretFields, schemas);
    }

    /** Returns the differences between the states as they are stored, or throws if a migration has converted values between them. */
    ConfigDiff unconverted() {
        ComparedTrees both = stored.get();
        return of(both.from(), both.to(), secretFields, schemas);
    }

    private ComparedTrees whole() {
        return trees.apply(ConfigPath.ROOT);
    }

    /**
     * Returns the differences for a reader who sees only a region: those between the two states {@linkplain ConfigSnapshot#within
     * within} it.
     *
     * @param visible the visible nodes
     * @return the limited differences
     */
    public ConfigDiff within(Region visible) {
        UnaryOperator<Tree> limited = tree -> Projection.of(tree, visible.set());
        return new ConfigDiff(
                path -> trees.apply(path).each(limited),
                () -> stored.get().each(limited),
                types,
                secretFields,
                schemas);
    }

    /**
     * Returns the differences between the schemas of the two states. The other methods are about nodes alone.
     *
     * @return the changes, beginning with those that weaken a rule or a secret; empty if both states have the same schema
     */
    public List<SchemaChange> schemaChanges() {
        return schemas.get().changes();
    }

    /**
     * Returns the nodes that have another key. They are recognised by their content, as reconcilers do it, and stand among the
     * {@link #changes()} as removals and additions.
     *
     * @return the new path by the old path, without the nodes below them; empty if there are more than 50,000 changes
     */
    public Map<String, String> moves() {
        ComparedTrees both = whole();
        return schemas.get().moves(both.from(), both.to(), count());
    }

    /**
     * Returns the first changed place in one region and outside of another. Other places are not compared.
     *
     * @param in the region that is searched
     * @param notIn the region that is left out
     * @return the path of a node, or of a container without keys; null if there is none
     */
    public @Nullable String firstChange(Region in, Region notIn) {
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
        return types.spelled(ConfigPath.parse(path));
    }

    /**
     * Returns whether both states are equal.
     *
     * @return whether nothing differs
     */
    public boolean isEmpty() {
        ComparedTrees both = whole();
        Tree from = both.from();
        return from.root().isHashed()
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
        return TreeDiff.changes(both.from(), both.to());
    }

    /**
     * Passes every change to an action, in the order of {@link #changes()}. However many there are, only one at a time is
     * in memory.
     *
     * @param action called for each change; its exceptions are passed on
     */
    public void forEach(Consumer<ConfigChange> action) {
        ComparedTrees both = whole();
        TreeDiff.between(both.from(), both.to(), change -> action.accept(change.toConfigChange()));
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
        ComparedTrees both = trees.apply(place);
        return TreeDiff.changesWithin(both.from(), both.to(), place, max);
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
        ComparedTrees both = trees.apply(place);
        TreeDiff.between(
                both.from(),
                both.to(),
                DiffScope.within(place.segments(), change -> action.accept(change.toConfigChange())));
    }

    /** Passes the first changes to an action. Returns whether there are more. */
    private boolean passFirst(ConfigPath place, int max, Consumer<ConfigChange> action) {
        int[] passed = {0};
        ComparedTrees both = trees.apply(place);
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
     * @param pattern a path with wildcards, as for {@link ConfigView#find}
     * @return the matching changes, in the order of {@link #changes()}
     * @throws InvalidPathException if the pattern is malformed
     */
    public List<ConfigChange> changes(String pattern) {
        ComparedTrees both = whole();
        return WatchedPatterns.changes(PathPattern.parse(pattern), both.from(), both.to());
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
        ComparedTrees both = stored.get();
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
            NodeType root = types.context().rootType();
            Set<String> secrets = secretFields.get();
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

package io.revtree;

import io.revtree.internal.check.gate.SchemaPair;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.watch.WatchedPatterns;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.value.ChangeLines;
import io.revtree.internal.proto.value.LeafDiff;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.diff.ChangeSearch;
import io.revtree.internal.tree.diff.DiffScope;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.node.TreeContext;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The differences between two states of a tree. They are computed when a method is called, at a cost that follows the
 * differences and not the size of the tree. Thread-safe.
 */
public final class ConfigDiff {

    private static final int CHANGES_SHOWN_MAX = 100;

    private final Tree from;
    private final Tree to;

    /** The full names of the secret fields in the newer state. Only {@link #toString} asks. */
    private final Supplier<Set<String>> secretFields;

    private final Supplier<SchemaPair> schemas;

    /** Two trees that may be compared later, and the schema of the second. */
    record Sides(Tree from, Tree to, BlobId schema) {

        /** Returns the schemas of both trees, given the commit of the first. */
        SchemaPair schemas(Repository repository, CommitId first) {
            return repository
                    .schemas()
                    .pair(repository.commits().read(first.blob()).schema(), schema);
        }
    }

    ConfigDiff(Tree from, Tree to, Supplier<Set<String>> secretFields, Supplier<SchemaPair> schemas) {
        this.schemas = schemas;
        this.secretFields = secretFields;
        TreeContext common = TreeDiff.commonContext(from, to);
        this.from = from.in(common);
        this.to = to.in(common);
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
                Projection.of(from, visible.set()), Projection.of(to, visible.set()), secretFields, schemas);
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
        return schemas.get().moves(from, to, count());
    }

    /**
     * Returns the first changed place in one region and outside of another. Other places are not compared.
     *
     * @param in the region that is searched
     * @param notIn the region that is left out
     * @return the path of a node, or of a container without keys; null if there is none
     */
    public @Nullable String firstChange(Region in, Region notIn) {
        ConfigPath found = ChangeSearch.first(from, to, in.set(), notIn.set(), Set.of());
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
        return to.spelled(ConfigPath.parse(path));
    }

    /**
     * Returns whether both states are equal.
     *
     * @return whether nothing differs
     */
    public boolean isEmpty() {
        return from.root().isHashed() ? from.id().equals(to.id()) : !ChangeSearch.differs(from, to, ConfigPath.ROOT);
    }

    /**
     * Returns every node that differs, including all nodes of an added or removed subtree. They come in path order: a
     * node before those below it, fields by name, children by key.
     *
     * @return the changes, each with the node's own fields before and after
     */
    public List<ConfigChange> changes() {
        return TreeDiff.changes(from, to);
    }

    /**
     * Passes every change to an action, in the order of {@link #changes()}. However many there are, only one at a time is
     * in memory.
     *
     * @param action called for each change; its exceptions are passed on
     */
    public void forEach(Consumer<ConfigChange> action) {
        TreeDiff.between(from, to, change -> action.accept(change.toConfigChange()));
    }

    /**
     * Returns how many changes there are, without reading the nodes into messages.
     *
     * @return the size of {@link #changes()}
     */
    public int count() {
        AtomicInteger count = new AtomicInteger();
        TreeDiff.between(from, to, change -> count.incrementAndGet());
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
        return TreeDiff.changesWithin(from, to, canonicalPath(path), max);
    }

    /**
     * Passes the changes of a place and everything below it to an action. The rest of the tree is not compared.
     *
     * @param path the path of a node or a container
     * @param action gets the changes, in the order of {@link #changes()}
     * @throws NodeNotFoundException if the schema has no such place
     */
    public void forEachWithin(String path, Consumer<ConfigChange> action) {
        TreeDiff.between(
                from,
                to,
                DiffScope.within(canonicalPath(path).segments(), change -> action.accept(change.toConfigChange())));
    }

    /** Passes the first changes to an action. Returns whether there are more. */
    private boolean passFirst(ConfigPath place, int max, Consumer<ConfigChange> action) {
        int[] passed = {0};
        try {
            TreeDiff.between(from, to, DiffScope.within(place.segments(), change -> {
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
        return WatchedPatterns.changes(PathPattern.parse(pattern), from, to);
    }

    /**
     * Returns the differences as a JSON Patch (RFC 6902). It applies to protobuf's JSON of the whole tree with proto
     * field names, where containers are arrays in key order and empty ones are left out. A value that protobuf's JSON
     * cannot express stands in the patch by its type and bytes, as in the output of {@code revtree export}.
     *
     * @return the patch that turns the JSON of the old state into that of the new one
     */
    public String toJsonPatch() {
        return new JsonPatch(from.hash(), to.hash()).toString();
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
            NodeType root = to.context().rootType();
            Set<String> secrets = secretFields.get();
            ValueTypes types = new ValueTypes(root, list -> null, secrets);
            ChangeLines printer = new ChangeLines(
                    root.codec().withSecrets(type -> secrets),
                    change -> LeafDiff.of(types, change),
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

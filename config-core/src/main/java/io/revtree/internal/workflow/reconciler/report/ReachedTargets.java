package io.revtree.internal.workflow.reconciler.report;

import io.revtree.ConfigPath;
import io.revtree.internal.bridge.Reach;
import io.revtree.internal.check.gate.Candidate;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.inherit.EffectiveTree;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.path.PathTranslation;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.ForwardConversion;
import io.revtree.internal.tree.walk.Moves;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.ReaderIndex;
import io.revtree.store.BlobId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The search for the targets that one commit makes due, before or after it has landed. It reads the change and the {@link ReaderIndex}, and
 * neither results nor pending targets. Thread-safe.
 */
public final class ReachedTargets {

    private static final int HEAP_PER_TARGET_BYTES = 200;

    /** The birth for states whose sequences are never compared. */
    private static final long NO_BRANCH = 0;

    /** The change, without the bytes that only a resealing or a conversion has replaced. */
    private final CommitStep step;

    private final NodeType typesBefore;

    /** One side of a change. */
    private record Version(Tree tree, BlobId schema) {}

    /**
     * @param commit a stored commit near both versions, which only serves to tell pruned objects from damaged ones
     * @param before a version that is in the store
     */
    private ReachedTargets(
            Repository repository, CommitObject commit, Version before, Version after, boolean isUpgrade) {
        // Two trees can be compared only with the same types, so both get those of the newer schema.
        Tree newTree = after.tree.in(repository.storedContext(after.schema), /* stored= */ before.tree);
        EffectiveTree inheritance = repository.effective(after.schema, after.schema, newTree, newTree);
        this.step = new CommitStep(
                comparableState(repository, commit, before, new Version(newTree, after.schema), isUpgrade),
                new CommitState(repository, commit, newTree, NO_BRANCH, inheritance));
        this.typesBefore = repository.storedContext(before.schema).rootType();
    }

    /** Returns the old version in such a form that it differs from the new one only where a driver would get other values. */
    private static CommitState comparableState(
            Repository repository, CommitObject commit, Version before, Version after, boolean isUpgrade) {
        // An upgrade of the schema may reseal secrets, but edits no value. So the new tree stands in for the old one,
        // and only inherits by the old rules.
        Tree tree = isUpgrade ? after.tree : before.tree.across(after.tree.context());
        BlobId sealedBy = isUpgrade ? after.schema : before.schema;
        EffectiveTree inheritance = repository.effective(before.schema, sealedBy, tree, /* stored= */ before.tree);
        int era = repository.schemas().eraOf(before.schema);
        if (era >= repository.schemas().eraOf(after.schema)) {
            return new CommitState(repository, commit, tree, NO_BRANCH, inheritance);
        }
        // A migration rewrites values, as from an int32 to a string. The old values, with the inherited ones, are
        // rewritten in the same way.
        Tree withInherited = inheritance == null ? tree : inheritance.view(tree).hash();
        Tree rewritten = ForwardConversion.ofDevices(repository.schemas().read(after.schema), era)
                .forComparison()
                .at(withInherited, ConfigPath.ROOT, after.tree, effect -> {});
        return new CommitState(repository, commit, rewritten, NO_BRANCH, /* effective= */ null);
    }

    /** Returns the search for a landed commit. Throws if its parent was pruned. */
    public static ReachedTargets of(Repository repository, CommitObject commit) {
        Version after = stored(repository, commit);
        Version before = commit.sequence() == 0
                ? new Version(after.tree.emptied(), after.schema)
                : stored(repository, repository.commits().ancestor(commit, commit.sequence() - 1));
        return new ReachedTargets(repository, commit, before, after, commit.isSchemaUpgrade());
    }

    /** Returns the search for a previewed commit. */
    public static ReachedTargets of(Repository repository, CommitObject head, Candidate commit) {
        return new ReachedTargets(
                repository,
                head,
                new Version(
                        Objects.requireNonNullElse(commit.unconverted(), commit.before()),
                        Objects.requireNonNull(commit.schemaBefore())),
                new Version(commit.after(), commit.schemaAfter()),
                CommitObject.isSchemaUpgrade(commit.info().transaction()));
    }

    private static Version stored(Repository repository, CommitObject commit) {
        return new Version(
                Tree.load(repository.storedContext(commit.schema()), commit.root(), commit.schema()), commit.schema());
    }

    /** Returns the targets. Each is counted against the memory limit of the request. */
    Set<String> find(LedgerRecords records, ReaderIndex.Filter filter) {
        WorkMemory.Tally memory = new WorkMemory.Tally();
        // The limit must refuse a huge change before its targets are collected.
        differing(records, path -> memory.add(HEAP_PER_TARGET_BYTES));
        ReaderIndex.Filter metered = (from, until) -> {
            memory.add(HEAP_PER_TARGET_BYTES);
            return filter.accepts(from, until);
        };
        Set<String> targets = step.madeDue(records, metered);
        NodeType types = step.after().tree().context().rootType();
        if (types != typesBefore) { // a renamed or removed field changes a read without any difference of nodes
            records.readers()
                    .reads("/")
                    .filter(read -> hasPath(typesBefore, read.path()) != hasPath(types, read.path()))
                    .forEach(read -> records.readers().of(read, metered).forEach(targets::add));
        }
        return targets;
    }

    /** Returns whether a schema has a path under just these names. */
    private static boolean hasPath(NodeType root, ConfigPath path) {
        return path.equals(PathTranslation.translate(path, root, root));
    }

    private void differing(LedgerRecords records, Consumer<String> targets) {
        TargetPattern.parse(records.settings().pattern())
                .differing(step.before().tree(), step.after().tree(), targets);
    }

    /**
     * Counts the targets among some nodes.
     *
     * @param moves the new path by the old path of each node that gets another key
     */
    public Reach count(String reconciler, LedgerRecords records, NodeSet nodes, Map<String, String> moves) {
        VisibleTargets visible = nodes == NodeSet.ALL
                ? VisibleTargets.ALL
                : new VisibleTargets(step.after().tree().rootIn(nodes));
        Set<String> targets = find(records, ReaderIndex.Filter.CURRENT);
        targets.removeIf(path -> !visible.has(path));
        Set<String> added = new HashSet<>();
        Set<String> removed = new HashSet<>();
        differing(records, path -> {
            if (targets.contains(path)
                    && step.before().has(path) != step.after().has(path)) {
                (step.after().has(path) ? added : removed).add(path);
            }
        });
        Map<ConfigPath, ConfigPath> newPaths = new HashMap<>();
        moves.forEach((from, to) -> newPaths.put(ConfigPath.parse(from), ConfigPath.parse(to)));
        int moved = (int) removed.stream()
                .filter(path -> added.contains(
                        Moves.follow(newPaths, ConfigPath.parse(path)).toString()))
                .count();
        return new Reach(
                reconciler,
                targets.size() - moved,
                added.size() - moved,
                removed.size() - moved,
                moved,
                visible.mayLackTargets(records),
                /* isUnknown= */ false);
    }
}

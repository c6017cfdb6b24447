package io.revtree.internal.workflow.reconciler.report;

import io.revtree.ConfigPath;
import io.revtree.internal.bridge.Reach;
import io.revtree.internal.check.gate.Candidate;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.inherit.EffectiveTree;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.ForwardConversion;
import io.revtree.internal.tree.walk.Moves;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.input.PathTranslation;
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
 * The search for the targets that one commit makes due, before or after it has landed. It reads the change and the index of readers, and
 * neither results nor pending targets. Thread-safe.
 */
public final class ReachedTargets {

    private static final int HEAP_PER_TARGET_BYTES = 200;

    /** The change, without the bytes that only a resealing or a conversion has replaced. */
    private final CommitStep step;

    private final NodeType typesBefore;

    /** One side of a change. */
    private record Version(Tree tree, BlobId schema) {}

    /**
     * @param commit a stored commit that has most objects of both trees
     * @param before a stored version
     */
    private ReachedTargets(
            Repository repository, CommitObject commit, Version before, Version after, boolean isUpgrade) {
        // An upgrade of the schema only reseals, so both sides get the new bytes, and differ only in what they inherit.
        Tree to = after.tree.in(repository.storedContext(after.schema), before.tree);
        Tree from = isUpgrade ? to : before.tree.across(to.context());
        EffectiveTree earlier =
                repository.effective(before.schema, isUpgrade ? after.schema : before.schema, from, before.tree);
        // After a migration, the old side is converted, so that only values with another meaning differ.
        int era = repository.schemas().eraOf(before.schema);
        if (era < repository.schemas().eraOf(after.schema)) {
            from = ForwardConversion.ofDevices(repository.schemas().read(after.schema), era)
                    .forComparison()
                    .at(earlier == null ? from : earlier.view(from).hash(), ConfigPath.ROOT, to, effect -> {});
            earlier = null;
        }
        this.step = new CommitStep(
                new CommitState(repository, commit, from, 0, earlier),
                new CommitState(repository, commit, to, 0, repository.effective(after.schema, after.schema, to, to)));
        this.typesBefore = repository.storedContext(before.schema).rootType();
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
    Set<String> find(LedgerRecords records, ReaderIndex.Filter counts) {
        WorkMemory.Tally memory = new WorkMemory.Tally();
        differing(records, path -> memory.add(HEAP_PER_TARGET_BYTES));
        ReaderIndex.Filter announced = (from, until) -> {
            memory.add(HEAP_PER_TARGET_BYTES);
            return counts.accepts(from, until);
        };
        Set<String> targets = step.madeDue(records, announced);
        NodeType types = step.after().tree().context().rootType();
        if (types != typesBefore) { // a renamed or removed field changes a read without any difference of nodes
            records.readers()
                    .reads("/")
                    .filter(read -> spells(typesBefore, read.path()) != spells(types, read.path()))
                    .forEach(read -> records.readers().of(read, announced).forEach(targets::add));
        }
        return targets;
    }

    private static boolean spells(NodeType root, ConfigPath path) {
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
        Map<ConfigPath, ConfigPath> places = new HashMap<>();
        moves.forEach((from, to) -> places.put(ConfigPath.parse(from), ConfigPath.parse(to)));
        int moved = (int) removed.stream()
                .filter(path -> added.contains(
                        Moves.follow(places, ConfigPath.parse(path)).toString()))
                .count();
        return new Reach(
                reconciler,
                targets.size() - moved,
                added.size() - moved,
                removed.size() - moved,
                moved,
                visible.mayLackTargets(records),
                false);
    }
}

package io.revtree.internal.workflow.reconciler.report;

import io.revtree.ConfigPath;
import io.revtree.FaultKind;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.Schemas;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.proto.evolution.SchemaChanges;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.inherit.EffectiveTree;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.ForwardConversion;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.input.ReadResult;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.PauseState;
import io.revtree.store.BlobId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The conditions of one reconciler for a commit that brings a migration. A driver that was written for the older schema must not get the
 * new states unattended, and no device must be wiped because the schema lost its node.
 *
 * @param before the head, with the names of its schema
 * @param after the state of the commit, with the names of the new schema
 * @param start the head with the types of the new schema, so that it can be compared with {@code after}
 * @param renames tells whether the JSON of a type has other names after the commit
 */
public record MigrationCheck(
        CommitState before,
        CommitState after,
        Tree start,
        ForwardConversion conversion,
        BiPredicate<NodeType, NodeType> renames) {

    /** Prepares the check of a commit with a tree and a schema on a head. */
    public static MigrationCheck of(Repository repository, Branch branch, BranchHead head, Tree tree, BlobId schema) {
        CommitObject parent = head.commit();
        TreeContext types = repository.storedContext(schema);
        Tree before = branch.treeOf(head, repository.storedContext(parent.schema()));
        Schemas schemas = repository.schemas();
        Map<List<NodeType>, Boolean> renamed = new HashMap<>();
        Tree after = tree.in(types, branch.head().tree());
        Tree start = repository
                .conversions()
                .typed(
                        head.tree(),
                        parent.schema(),
                        types,
                        schema,
                        branch.head().tree());
        EffectiveTree earlier = repository.effective(parent.schema(), parent.schema(), before, before);
        return new MigrationCheck(
                new CommitState(repository, parent, before, head.birth(), earlier),
                new CommitState(
                        repository, parent, after, head.birth(), repository.effective(schema, schema, after, after)),
                earlier == null ? start : earlier.view(start),
                Objects.requireNonNull(repository.conversions().between(parent.schema(), schema)),
                (was, now) -> renamed.computeIfAbsent(
                        List.of(was, now),
                        absent -> SchemaChanges.renames(
                                schemas.read(parent.schema()),
                                was.descriptor(),
                                schemas.read(schema),
                                now.descriptor())));
    }

    /** Throws {@link ReconcilerException} unless the reconciler with some records allows the commit. */
    public void admit(String name, LedgerRecords records) {
        TargetPattern pattern = TargetPattern.parse(records.settings().pattern());
        if (losesTargets(pattern, records)) {
            throw new ReconcilerException(
                    FaultKind.CONFLICT,
                    "the migration takes away the targets of the reconciler " + name + ", " + pattern
                            + "; stop it, and delete its records with revtree reconcile --forget " + name
                            + inJava("forget(\"" + name + "\")"));
        }
        if (records.release04().hasOpen()
                || (records.hasWaves()
                        && !records.release04().exist()
                        && new RolloutReport(name, records, records.clock(0)).isUnderWay())) {
            throw new ReconcilerException(
                    FaultKind.CONFLICT,
                    "the reconciler " + name
                            + " has an open roll-out, whose later waves would get other states than it has tried; wait for its end, which revtree rollout "
                            + name + " shows" + inJava("status(\"" + name + "\")"));
        }
        if (records.pause().reason() == PauseState.Reason.NONE && changesInput(pattern, records)) {
            throw new ReconcilerException(
                    FaultKind.CONFLICT,
                    "the migration changes the input of the reconciler " + name + "; run revtree pause " + name
                            + " first" + inJava("pause(\"" + name + "\", author)")
                            + ", and resume it when its driver fits the new schema");
        }
    }

    private static String inJava(String call) {
        return " (in Java: reconcilers()." + call + ")";
    }

    /** Returns whether the new schema lacks the pattern or the path of a target, which would look like the removal of its node. */
    private boolean losesTargets(TargetPattern pattern, LedgerRecords records) {
        Stream<String> targets = Stream.concat(
                records.results().all().map(CallResult::path),
                records.targets().all().map(TargetState::path));
        return (fits(pattern, before.tree()) && !fits(pattern, after.tree()))
                || targets.anyMatch(path -> isPlace(path, before.tree()) && !isPlace(path, after.tree()));
    }

    private static boolean fits(TargetPattern pattern, Tree tree) {
        try {
            pattern.check(tree);
            return true;
        } catch (NodeNotFoundException | InvalidPathException e) {
            return false;
        }
    }

    private static boolean isPlace(String target, Tree tree) {
        try {
            tree.check(ConfigPath.parse(target));
            return true;
        } catch (NodeNotFoundException | InvalidPathException e) {
            return false;
        }
    }

    /** Returns whether any call would get other values, types or names, in its target or in a read. */
    private boolean changesInput(TargetPattern pattern, LedgerRecords records) {
        AtomicBoolean changes = new AtomicBoolean();
        CommitStep step = new CommitStep(before, after);
        pattern.differing(start, after.tree(), path -> {
            if (!changes.get() && (!isPlace(path, before.tree()) || step.changesNode(path))) {
                changes.set(true);
            }
        });
        // The references of a target change only with the target.
        return changes.get()
                || records.results().all().map(CallResult::path).anyMatch(this::isRewritten)
                || records.results()
                        .all()
                        .flatMap(result -> result.input().reads().stream())
                        .map(ReadResult::read)
                        .anyMatch(read -> !read.isOfReferences()
                                && (step.changes(read)
                                        || isRewritten(read.path().toString())));
    }

    /** Returns whether a driver gets other types or names at a path. An int32 has the bytes of an int64, but not its JSON. */
    private boolean isRewritten(String path) {
        ConfigPath place = ConfigPath.parse(path);
        return isPlace(path, before.tree())
                && isPlace(path, after.tree())
                && (conversion.rewritesAt(after.tree(), place)
                        || renames.test(typeAt(place, before), typeAt(place, after)));
    }

    private static NodeType typeAt(ConfigPath path, CommitState state) {
        return ResolvedPath.of(state.tree().context().rootType(), path).contentType();
    }
}

package io.revtree.internal.workflow.reconciler.remedy;

import io.revtree.ChangeKind;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.MergeChoice;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.CommitReversal;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tests that a command passes before it is recommended: it removes no target of any reconciler, and it has an effect. Not thread-safe. */
final class RevertCheck {

    /** The result of a revert that keeps later edits. */
    enum Outcome {
        CLEAN,
        /** The revert needs {@code --take ours}. */
        KEEPS_LATER_EDITS,
        /** The revert changes nothing, or is refused, as for a migration or a pruned commit. */
        USELESS
    }

    private final Repository repository;
    private final Timeline timeline;
    private final CommitState head;
    private final List<TargetPattern> patterns;
    private final Map<Long, Optional<String>> added = new HashMap<>();

    RevertCheck(Repository repository, Timeline timeline, List<String> patterns) {
        this.repository = repository;
        this.timeline = timeline;
        this.head = timeline.head();
        this.patterns = patterns.stream().map(TargetPattern::parse).toList();
    }

    /** Returns a target that the revert or the rollback of a commit would remove; null for none. The new path of a move counts. */
    @Nullable
    String removedBy(long sequence) {
        return added.computeIfAbsent(
                        sequence,
                        first -> Optional.ofNullable(timeline.stepTo(sequence))
                                .flatMap(step -> addedTarget(step, ConfigPath.ROOT)))
                .orElse(null);
    }

    private Optional<String> addedTarget(CommitStep step, ConfigPath below) {
        List<String> found = new ArrayList<>(1);
        for (TargetPattern pattern : patterns) {
            pattern.differing(step.before().own().tree(), step.after().own().tree(), path -> {
                if (found.isEmpty()
                        && ConfigPath.parse(path).startsWith(below)
                        && !step.before().has(path)
                        && head.has(path)) {
                    found.add(path);
                }
            });
        }
        return found.stream().findFirst();
    }

    /** Computes the revert of some commits on the head, given their sequences with the newest first. */
    Outcome revert(Collection<Long> sequences) {
        List<CommitObject> commits = sequences.stream()
                .flatMap(sequence -> Stream.ofNullable(timeline.at(sequence)))
                .map(CommitState::commit)
                .toList();
        if (commits.size() < sequences.size()) {
            return Outcome.USELESS;
        }
        AtomicBoolean hasConflict = new AtomicBoolean();
        try {
            Tree before = repository.tree(head.commit());
            Tree after = CommitReversal.of(repository, commits)
                    .applyTo(before, head.commit().schema(), head.commit(), CommitKeys.NONE, conflict -> {
                        hasConflict.set(true);
                        return MergeChoice.OURS;
                    })
                    .hash();
            if (after.isSameAt(ConfigPath.ROOT, before)) {
                return Outcome.USELESS;
            }
            return hasConflict.get() ? Outcome.KEEPS_LATER_EDITS : Outcome.CLEAN;
        } catch (ConfigException e) {
            return Outcome.USELESS;
        }
    }

    /**
     * Returns the nodes among some sources that a commit has edited, and that can be restored to their state before it.
     *
     * @param sources the paths at and below which a failed target gets its input
     */
    List<ConfigPath> restorable(long sequence, List<ConfigPath> sources) {
        CommitStep step = timeline.stepTo(sequence);
        if (step == null) {
            return List.of();
        }
        CommitStep untilHead = new CommitStep(step.before().own(), head.own());
        List<ConfigPath> edited = new ArrayList<>();
        TreeDiff.between(step.before().own().tree(), step.after().own().tree(), change -> {
            if (change.kind() == ChangeKind.UPDATE && sources.stream().anyMatch(change.path()::startsWith)) {
                edited.add(change.path());
            }
        });
        return edited.stream()
                .filter(node -> untilHead.changesNode(node.toString())
                        && head.has(node.toString())
                        && addedTarget(untilHead, node).isEmpty())
                .toList();
    }
}

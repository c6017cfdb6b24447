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
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tests that a command passes before it is recommended. Above all, it removes no target of any reconciler. Not thread-safe. */
final class RevertCheck {

    /** The beginnings of the messages that the shell, the library and the page give to reverts. A commit has no other sign of being one. */
    private static final Pattern REVERT = Pattern.compile("[Rr]evert ");

    private static final Pattern REVERT_OF_SEVERAL = Pattern.compile("[Rr]evert [0-9a-f]{7,} [0-9a-f]{7}");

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
    private final Set<Long> unconfirmed;

    RevertCheck(Repository repository, Timeline timeline, BranchFacts facts) {
        this.repository = repository;
        this.timeline = timeline;
        this.head = timeline.head();
        this.patterns = facts.patterns().stream().map(TargetPattern::parse).toList();
        this.unconfirmed = facts.unconfirmed();
    }

    boolean isUnconfirmed(long sequence) {
        return unconfirmed.contains(sequence);
    }

    /** Returns whether a commit is a revert or a rollback. */
    boolean isUndoing(long sequence) {
        CommitState state = timeline.at(sequence);
        return state != null
                && (state.commit().rollsBack() > 0
                        || REVERT.matcher(state.commit().message()).lookingAt());
    }

    /**
     * Returns the harm that the revert or the rollback of a commit would do, such as {@code remove /hosts/h1}; null for none. The new path of a
     * move counts as a target that is removed. The revert of a revert of several commits brings back the bad one among them, whose halt would
     * then recommend the opposite revert, without end.
     */
    @Nullable
    String objection(long sequence) {
        CommitStep step = timeline.stepTo(sequence);
        if (step == null) {
            return null;
        } else if (REVERT_OF_SEVERAL.matcher(step.after().commit().message()).lookingAt()) {
            return "bring back all the commits that it has reverted";
        }
        return addedTarget(step, ConfigPath.ROOT).map(path -> "remove " + path).orElse(null);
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
     * Returns the nodes that some commits have edited, and that can get an earlier state without the removal of a target. Each has its commits.
     *
     * @param sources the paths at and below which nodes count
     * @param earlier the sequence of that state
     */
    Map<ConfigPath, List<Long>> restorable(Collection<Long> sequences, List<ConfigPath> sources, long earlier) {
        CommitState state = earlier < 0 ? null : timeline.at(earlier);
        if (state == null || state.era() != head.era()) {
            return Map.of();
        }
        Map<ConfigPath, List<Long>> edited = new LinkedHashMap<>();
        for (CommitStep step : sequences.stream()
                .flatMap(each -> Stream.ofNullable(timeline.stepTo(each)))
                .toList()) {
            TreeDiff.between(step.before().own().tree(), step.after().own().tree(), change -> {
                if (change.kind() == ChangeKind.UPDATE && sources.stream().anyMatch(change.path()::startsWith)) {
                    edited.computeIfAbsent(change.path(), first -> new ArrayList<>())
                            .add(step.sequence());
                }
            });
        }
        CommitStep untilHead = new CommitStep(state.own(), head.own());
        edited.keySet()
                .removeIf(node -> !state.has(node.toString())
                        || !head.has(node.toString())
                        || !untilHead.changesNode(node.toString())
                        || addedTarget(untilHead, node).isPresent());
        return Collections.unmodifiableMap(edited);
    }
}

package io.revtree.internal.workflow.reconciler.remedy;

import io.revtree.CommitId;
import io.revtree.ConfigChange;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.HaltText;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.report.HaltedTargets;
import io.revtree.internal.workflow.reconciler.report.LedgerReport;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.status.RolloutHalt;
import io.revtree.status.RolloutHalt.CommitSummary;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The explanations of a reconciler's halts, for a caller who reads the whole tree. Pruned commits are left out. For one use by one thread. */
public final class HaltReport {

    private static final int CAUSES_MAX = 5;
    private static final int HELD_COMMITS_MAX = 5;
    private static final int PATHS_MAX = 3;
    private static final int SUBJECT_CHARS_MAX = 200;

    private final LedgerRecords records;
    private final Timeline timeline;
    private final SuspectSearch search;
    private final RevertCheck check;
    private final RemedyCommands commands;

    public HaltReport(Repository repository, String name, LedgerReport report, BranchFacts facts) {
        this.records = report.records();
        this.timeline = new Timeline(repository, report.head());
        String branch = records.settings().branch();
        boolean isDefault = branch.equals(TreeSettings.BRANCH)
                && branch.equals(repository.settings().branch());
        this.search = new SuspectSearch(records, timeline);
        this.check = new RevertCheck(repository, timeline, facts);
        this.commands =
                new RemedyCommands(name, isDefault ? List.of() : List.of("--branch", branch), records, timeline);
    }

    /** Explains a halt. A damaged history costs it its commits and its remedies, but must not hide the halt. */
    public RolloutHalt explain(HaltedTargets targets) {
        try {
            return withCommits(targets);
        } catch (ConfigException e) {
            var none = new RemedyChoice.Chosen(List.of(), "its commits cannot be read: " + e.getMessage());
            return explanation(targets, List.of(), List.of(), List.of(), none);
        }
    }

    private RolloutHalt withCommits(HaltedTargets targets) {
        Halt halt = targets.halt();
        NavigableSet<Long> held =
                SuspectSearch.commitsOf(targets.carriers().stream().flatMap(target -> target.changes().stream()));
        NavigableSet<Long> suspects =
                search.behind(targets.failed(), RolloutTarget::failedWith).sequences();
        if (targets.failed().isEmpty() && !halt.isStop()) {
            // The failed targets have been mended. A commit is still suspect unless it is reverted, or one of them has
            // not recovered from it.
            suspects.addAll(SuspectSearch.commitsOf(halt.changes().values().stream()));
            suspects.removeIf(commit -> halt.cause() != Halt.Cause.UNRECOVERED && !held.contains(commit));
        }
        NavigableSet<Long> passedBefore =
                search.passedBefore(halt.cause() == Halt.Cause.CHECK_FAILED ? targets.failed() : List.of());
        passedBefore.removeAll(suspects);
        held.removeAll(suspects);
        return explanation(
                targets,
                summaries(suspects, RemedyChoice.REVERTED_MAX),
                summaries(passedBefore, passedBefore.size()),
                summaries(held, HELD_COMMITS_MAX),
                new RemedyChoice(search, check, commands, targets).choose(passedBefore));
    }

    private RolloutHalt explanation(
            HaltedTargets targets,
            List<CommitSummary> suspects,
            List<CommitSummary> passedBefore,
            List<CommitSummary> held,
            RemedyChoice.Chosen chosen) {
        Halt halt = targets.halt();
        Set<String> causes = halt.isStop() ? Set.of() : halt.targets();
        return new RolloutHalt(
                halt.number(),
                halt.rollouts(),
                HaltText.title(halt),
                halt.error().isEmpty() ? firstError(causes) : halt.error(),
                causes.size(),
                causes.stream().limit(CAUSES_MAX).toList(),
                suspects,
                passedBefore,
                targets.held().size(),
                HaltText.abbreviated(halt.places().stream()),
                held,
                chosen.note(),
                chosen.remedies());
    }

    private @Nullable String firstError(Set<String> causes) {
        return causes.stream()
                .map(records::state)
                .filter(TargetState::hasError)
                .findFirst()
                .map(row -> row.trouble().error())
                .orElse(null);
    }

    private List<CommitSummary> summaries(Collection<Long> sequences, int max) {
        return sequences.stream()
                .limit(max)
                .flatMap(sequence -> Stream.ofNullable(timeline.at(sequence)))
                .map(this::summary)
                .toList();
    }

    private CommitSummary summary(CommitState state) {
        CommitStep step = timeline.stepTo(state.commit().sequence());
        List<ConfigChange> changes = step == null
                ? List.of()
                : TreeDiff.changesWithin(
                        step.before().own().tree(), state.own().tree(), ConfigPath.ROOT, PATHS_MAX + 1);
        return new CommitSummary(
                new CommitId(state.commit().id()),
                state.commit().author(),
                HaltText.shortened(state.commit().message().lines().findFirst().orElse(""), SUBJECT_CHARS_MAX),
                changes.stream().limit(PATHS_MAX).map(ConfigChange::path).toList(),
                changes.size() > PATHS_MAX);
    }

    /** Returns an explanation whose remedies have {@code --propose} if they revert a commit that has changed protected nodes. */
    public static RolloutHalt proposed(RolloutHalt halt, Predicate<CommitId> isProtected) {
        return new RolloutHalt(
                halt.number(),
                halt.rollouts(),
                halt.title(),
                halt.error(),
                halt.failed(),
                halt.causes(),
                halt.suspects(),
                halt.passedBefore(),
                halt.held(),
                halt.heldPlaces(),
                halt.heldCommits(),
                halt.note(),
                halt.remedies().stream()
                        .map(remedy -> RemedyCommands.proposed(remedy, isProtected))
                        .toList());
    }
}

package io.revtree.internal.workflow.reconciler.report;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.internal.workflow.reconciler.due.HaltText;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.status.Rollout;
import io.revtree.status.RolloutHalt;
import io.revtree.status.RolloutHalt.CommitSummary;
import io.revtree.status.RolloutHalt.Remedy;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The waves and halts for a caller who steers a reconciler, but reads only a part of the tree. The numbers count all targets. A path, a
 * field, a commit or an error appears only if the caller could read it anyway. Thread-safe.
 */
public final class SteeringReport {

    private static final int CAUSES_MAX = 5;

    private final LedgerView view;
    private final VisibleTargets visible;

    /** One readable change for each name in a roll-out. */
    private final Collection<Change> changes;

    SteeringReport(LedgerView view) {
        this.view = view;
        this.visible = view.visible();
        Map<List<Object>, Change> byName = new HashMap<>();
        for (RolloutTarget target : view.records().rollouts().needingWave()) {
            if (visible.hasWhole(target.path())) {
                for (Change change : Change.primary(RolloutSummary.changesOf(target))) {
                    String source = change.kind() == Change.Kind.READ ? change.subject() : target.path();
                    byName.computeIfAbsent(
                            List.of(change.rollout(), change.subject()),
                            name -> view.redaction().showsWhole(target.path(), source) ? change : null);
                }
            }
        }
        this.changes = byName.values();
    }

    /** Returns the open roll-outs. Their waves lack the values of {@code --wave-by}, which can be those of hidden targets or layers. */
    List<Rollout> open() {
        return view.rollouts().open().stream().map(this::shown).toList();
    }

    private Rollout shown(Rollout whole) {
        return new Rollout(
                whole.number(),
                whole.commit(),
                whole.began(),
                whole.wave(),
                whole.phase(),
                whole.until(),
                whole.reason(),
                null,
                whole.causes().stream().filter(visible::has).toList(),
                whole.waves().stream()
                        .map(wave -> new Rollout.Wave(wave.targets(), wave.applied(), wave.failed(), null))
                        .toList(),
                whole.last(),
                subjects(List.of(whole.number())),
                places(whole.heldPlaces()),
                whole.held(),
                whole.steps().stream()
                        .map(step -> new Rollout.Step(
                                step.wave(), step.targets(), step.applied(), step.failed(), null, step.isPresent()))
                        .toList());
    }

    /**
     * Returns the readable part of a halt's explanation.
     *
     * @param commits returns a commit as the caller sees it: with its message only if all of its change is readable
     */
    public RolloutHalt shown(Halt halt, RolloutHalt whole, Function<CommitId, Commit> commits) {
        List<String> failed = halt.isStop()
                ? List.of()
                : halt.targets().stream().filter(visible::has).toList();
        boolean seesAllFailed = failed.size() == whole.failed();
        List<Remedy> remedies = whole.remedies().stream()
                .filter(remedy -> remedy.commits().isEmpty()
                        ? seesAllFailed || remedy.action().equals("rollout")
                        : remedy.commits().stream().map(commits).allMatch(SteeringReport::isWhole))
                .toList();
        return new RolloutHalt(
                whole.number(),
                whole.rollouts(),
                HaltText.rollouts(whole.rollouts(), subjects(whole.rollouts())) + ": " + halt.reason(),
                error(halt, failed),
                whole.failed(),
                failed.stream().limit(CAUSES_MAX).toList(),
                shown(whole.suspects(), commits),
                shown(whole.passedBefore(), commits),
                whole.held(),
                places(whole.heldPlaces()),
                shown(whole.heldCommits(), commits),
                seesAllFailed && remedies.equals(whole.remedies())
                        ? null
                        : failed.isEmpty()
                                ? "the failed targets are hidden from you; ask their owners for a correction, or send one of your targets its state"
                                        + " without a wave or a check: revtree rollout " + view.name() + " now PATH"
                                : "parts of this halt are hidden from you; commit or propose correct values for your failed targets,"
                                        + " or ask the author of the suspect commit to revert it",
                remedies);
    }

    /** The output of a check can quote anything, since the ledger does not record its reads. */
    private @Nullable String error(Halt halt, List<String> failed) {
        return halt.error().isEmpty()
                ? failed.stream()
                        .map(view.records()::state)
                        .filter(TargetState::hasError)
                        .findFirst()
                        .map(view.redaction()::error)
                        .orElse(null)
                : "the error is hidden, because you may not read the whole tree";
    }

    private List<CommitSummary> shown(List<CommitSummary> all, Function<CommitId, Commit> commits) {
        return all.stream()
                .flatMap(each -> Stream.ofNullable(shown(each, commits.apply(each.commit()))))
                .toList();
    }

    private @Nullable CommitSummary shown(CommitSummary whole, Commit seen) {
        if (isWhole(seen)) {
            return whole;
        }
        List<String> paths = whole.paths().stream().filter(visible::has).toList();
        return seen.equals(seen.withPlaceOnly())
                ? null
                : new CommitSummary(whole.commit(), seen.author(), "", paths, false);
    }

    private static boolean isWhole(Commit seen) {
        return !seen.message().isEmpty();
    }

    private List<String> subjects(List<Long> rollouts) {
        return HaltText.abbreviated(changes.stream()
                .filter(change -> rollouts.contains(change.rollout()))
                .map(Change::subject));
    }

    private List<String> places(List<String> all) {
        return all.stream()
                .filter(name -> changes.stream()
                        .anyMatch(change -> HaltText.word(change.place()).equals(name)))
                .toList();
    }
}

package io.revtree.service.advice;

import io.revtree.Commit;
import io.revtree.ConfigDiff;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.Edit;
import io.revtree.service.text.Text;
import io.revtree.status.Arrival;
import io.revtree.status.Deadline;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.Rollouts;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The advice about a change that will not reach its devices as its author expects. A reconciler decides on a commit only once that has
 * landed, so a dry run can only tell that the change may be held.
 */
final class DeliveryRisks {

    private static final int NAMED_MAX = 5;

    private DeliveryRisks() {}

    /** A driver may wipe a device on its removal. */
    static Stream<Advice> renames(AdvisedWrite write) {
        boolean mayRename =
                write.intent().edits().stream().anyMatch(Edit.Move.class::isInstance) || write.reviewsValues();
        if (!mayRename || !write.hasChange()) {
            return Stream.empty();
        }
        boolean isMove = !write.intent().isReview();
        return write.reach().stream()
                .filter(each -> each.moved() > 0 || (isMove && (each.removed() > 0 || each.isUnknown())))
                .map(each -> AdviceCode.RENAMES_TARGET.at(
                        each.reconciler(),
                        "reconciler " + each.reconciler()
                                + " gets this rename as a removal and an addition; make sure that its"
                                + " driver does not wipe a device on a removal with moved_to"));
    }

    static Stream<Advice> halts(AdvisedWrite write) {
        Commit made = write.outcome().commit();
        List<String> names = write.hasChange() ? write.haltCandidates() : List.of();
        return names.isEmpty()
                ? Stream.empty()
                : names.stream()
                        .flatMap(name -> made == null
                                ? mayBeHeld(write, name)
                                : held(write.service().reconcilers(), name, made));
    }

    private static Stream<Advice> mayBeHeld(AdvisedWrite write, String name) {
        if (write.reach().stream().noneMatch(each -> each.reconciler().equals(name) && each.targets() > 0)) {
            return Stream.empty();
        }
        Rollouts rollouts = write.service().reconcilers().status(name).rollouts();
        return rollouts == null || rollouts.halted() == null
                ? Stream.empty()
                : Stream.of(AdviceCode.ROLLOUT_HALTED
                        .at(
                                name,
                                name
                                        + ": a roll-out has halted, and can hold this change unless it corrects the cause; the status says why")
                        .running("status " + name));
    }

    private static Stream<Advice> held(Reconcilers reconcilers, String name, Commit commit) {
        long held = arrival(reconcilers, name, commit).halted();
        if (held == 0) {
            return Stream.empty();
        }
        String text = name + ": this commit is held at " + Text.count(held, "target", "targets");
        return Stream.of(Optional.ofNullable(reconcilers.status(name).rollouts()).stream()
                .flatMap(rollouts -> rollouts.halts().stream())
                .filter(halt -> halt.heldCommits().stream()
                        .anyMatch(each -> each.commit().equals(commit.id())))
                .flatMap(halt -> halt.remedies().stream()
                        .limit(1)
                        .filter(remedy -> !remedy.commits().contains(commit.id()))
                        .map(remedy -> AdviceCode.ROLLOUT_HALTED
                                .at(name, text + " by the halted " + halt.title() + "; " + remedy.purpose())
                                .running(remedy.command())))
                .findFirst()
                .orElseGet(() -> AdviceCode.ROLLOUT_HALTED
                        .at(name, text + "; the status says why")
                        .running("status " + name)));
    }

    static Stream<Advice> failingTargets(AdvisedWrite write) {
        String name = confirmingReconciler(write);
        if (name == null) {
            return Stream.empty();
        }
        Commit made = write.outcome().commit();
        Reconcilers reconcilers = write.service().reconcilers();
        List<String> failing = made == null
                ? changedAndFailing(write, name)
                : arrival(reconcilers, name, made).stragglers();
        return failing.stream()
                .limit(1)
                .map(first -> AdviceCode.FAILING_TARGETS.at(
                        first,
                        name + ": the confirmation waits for absent or failing targets, such as "
                                + String.join(", ", failing) + "; if they stay so, confirm by hand"));
    }

    /** A reconciler confirms a commit only after a call for it. Without one, the deadline rolls a good change back. */
    static Stream<Advice> idleReconciler(AdvisedWrite write) {
        String name = confirmingReconciler(write);
        String cause = name == null ? null : whyIdle(write, name);
        return name == null || cause == null
                ? Stream.empty()
                : Stream.of(AdviceCode.IDLE_RECONCILER.at(name, name + " cannot confirm this commit: " + cause));
    }

    /** Returns the cause with its remedy; null if the reconciler will make calls, as far as the caller can see. */
    private static @Nullable String whyIdle(AdvisedWrite write, String name) {
        if (write.reach().stream().anyMatch(each -> each.reconciler().equals(name) && each.isEmpty())) {
            return "the change reaches none of its targets; confirm by hand before the deadline";
        }
        ReconcilerStatus status = write.service().reconcilers().status(name);
        if (status.paused() != null) {
            return "it is " + status.paused();
        }
        return status.instance() == null ? "no instance is running; start one before the deadline" : null;
    }

    private static @Nullable String confirmingReconciler(AdvisedWrite write) {
        Deadline deadline = write.options().deadline();
        return deadline == null || !write.hasChange() ? null : deadline.reconciler();
    }

    /** An absent target is left out, since its reconciler may excuse it. */
    private static List<String> changedAndFailing(AdvisedWrite write, String name) {
        ConfigDiff changes = write.diff().effective();
        return write.service().reconcilers().targets(name, TargetQuery.PENDING).stream()
                .filter(target -> target.error() != null && !target.isAbsent())
                .map(TargetStatus::path)
                .filter(path -> !changes.changesWithin(path, 1).isEmpty())
                .limit(NAMED_MAX)
                .toList();
    }

    private static Arrival arrival(Reconcilers reconcilers, String name, Commit commit) {
        return reconcilers.arrivals(name, List.of(commit.id().toString())).get(0);
    }
}

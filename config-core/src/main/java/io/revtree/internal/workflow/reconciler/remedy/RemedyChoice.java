package io.revtree.internal.workflow.reconciler.remedy;

import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.plan.PendingChangeGroup;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.report.HaltedTargets;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.status.RolloutHalt.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The choice of the commands that end one halt, the safest first. For one use by one thread.
 *
 * <ol>
 *   <li>A command that takes the halted changes back: {@code rollback}, {@code revert}, or {@code restore} if those would do too much.
 *   <li>{@code retry}, if the fault may lie outside of the commits, or if nothing can be taken back.
 *   <li>{@code rollout next}, which spreads an unproven change, only after a stop or if nothing can be taken back.
 * </ol>
 */
final class RemedyChoice {

    /** The limit on the commits of one revert. If more remain, the next halt names them. */
    static final int REVERTED_MAX = 50;

    /** The limit on the commands of one kind that each take a part back. */
    private static final int PARTS_MAX = 3;

    private static final Set<Change.Kind> WITHOUT_PASSED_STATE =
            Set.of(Change.Kind.ADDITION, Change.Kind.ARRIVAL, Change.Kind.DEPARTURE);

    /** The commands, and the fact that explains their choice. */
    record Chosen(List<Remedy> remedies, @Nullable String note) {}

    private final LedgerRecords records;
    private final SuspectSearch search;
    private final RevertCheck check;
    private final RemedyCommands commands;
    private final HaltedTargets targets;
    private final Halt halt;
    private final List<Remedy> remedies = new ArrayList<>();
    private @Nullable String note;

    /** The commits of the last revert among the remedies. */
    private List<Long> reverted = List.of();

    RemedyChoice(SuspectSearch search, RevertCheck check, RemedyCommands commands, HaltedTargets targets) {
        this.records = search.records();
        this.search = search;
        this.check = check;
        this.commands = commands;
        this.targets = targets;
        this.halt = targets.halt();
    }

    /** @param passedBefore the last commits that had passed at the targets of a failed check */
    Chosen choose(NavigableSet<Long> passedBefore) {
        if (targets.failed().isEmpty()) {
            takeBackHeldChanges();
        } else {
            takeBackSuspects(passedBefore);
        }
        if (halt.isStop()) {
            remedies.add(commands.next("to go on", halt));
        } else {
            boolean takesBack = !remedies.isEmpty();
            offerRetry(takesBack);
            if (!takesBack && !targets.held().isEmpty()) {
                remedies.add(commands.next("to go on with the held targets in spite of the failure", halt));
            }
        }
        return new Chosen(List.copyOf(remedies), note);
    }

    // Taking changes back

    /** A new or moved target has no state to go back to, and its failure says nothing against the commits of the others. */
    private void takeBackSuspects(NavigableSet<Long> passedBefore) {
        List<RolloutTarget> sound = targets.failed().stream()
                .filter(target ->
                        target.failedWith().stream().map(Change::kind).noneMatch(WITHOUT_PASSED_STATE::contains))
                .toList();
        if (sound.isEmpty()) {
            note = targets.failed().get(0).path()
                    + " has never passed under this path, so no revert mends it; correct its values, or repair the device";
            return;
        }
        takeBack(sound, RolloutTarget::failedWith, "suspect");
        if (!passedBefore.isEmpty() && remedies.size() == 1 && !reverted.isEmpty()) {
            revertAlso(passedBefore.first());
        }
    }

    /**
     * No failed target wants a halted change any more, as after the revert of a script's first commit. The halt then lasts for the commits that
     * would bring the same value, or the rest of that script, to other targets.
     */
    private void takeBackHeldChanges() {
        Function<RolloutTarget, List<Change>> halted =
                target -> target.changes().stream().filter(this::isHalted).toList();
        if (!halt.isStop() && halt.cause() != Halt.Cause.UNRECOVERED) {
            note = "the failed targets no longer have these changes, but the held ones would get them";
        }
        List<RolloutTarget> carriers = targets.carriers().stream()
                .filter(target -> !halted.apply(target).isEmpty())
                .toList();
        if (!carriers.isEmpty()) {
            takeBack(carriers, halted, halt.isStop() ? "stopped commit" : "held commit");
        }
    }

    private boolean isHalted(Change change) {
        return halt.changes().containsKey(change.id())
                || (halt.cause() == Halt.Cause.UNRECOVERED
                        && halt.changes().values().stream()
                                .anyMatch(halted -> halted.author() == change.author()
                                        && halted.place().equals(change.place())));
    }

    /** Offers the commands that take back some changes of some targets. */
    private void takeBack(List<RolloutTarget> some, Function<RolloutTarget, List<Change>> changes, String noun) {
        SuspectSearch.Suspects found = search.behind(some, changes);
        if (found.sequences().isEmpty()) {
            note = "no commit has changed " + some.get(0).path() + " since it has passed";
            return;
        } else if (found.areTooMany()) {
            note = "a target has missed more than " + SuspectSearch.PER_TARGET_MAX
                    + " commits, too many to revert unread";
            return;
        }

        // A revert or a rollback is usually the remedy of an earlier halt, so it stays while other commits can be at
        // fault.
        List<Long> all = found.sequences().stream().limit(REVERTED_MAX).toList();
        List<Long> ordinary =
                all.stream().filter(each -> !check.isUndoing(each)).toList();
        List<Long> commits = ordinary.isEmpty() ? all : ordinary;
        String objection = commits.stream()
                .flatMap(each -> Stream.ofNullable(check.objection(each))
                        .map(harm -> "a revert of " + commands.shortId(each) + " would " + harm))
                .findFirst()
                .orElse(null);
        if (objection == null) {
            rollBackOrRevert(commits, noun, commits.size() < all.size() ? ", except for reverts and rollbacks" : "");
        }
        if (remedies.isEmpty()) {
            note = Objects.requireNonNullElse(
                    objection, "no revert takes these changes back, as after a migration or a prune");
            restoreSources(some.get(0), changes);
            note += remedies.isEmpty() ? "; commit correct values" : "";
        }
    }

    /** A rollback comes first, since it needs neither a review nor waves. It would also keep a value that a revert has written. */
    private void rollBackOrRevert(List<Long> commits, String noun, String exception) {
        Map<Boolean, List<Long>> byWaiting = commits.stream().collect(Collectors.partitioningBy(check::isUnconfirmed));
        List<Long> waiting = byWaiting.getOrDefault(true, List.of());
        List<Long> others = byWaiting.getOrDefault(false, List.of());
        waiting.stream().limit(PARTS_MAX).map(commands::rollback).forEach(remedies::add);
        if (!others.isEmpty()) {
            String named = (waiting.isEmpty() ? "the " : "the other ")
                    + noun
                    + (others.size() == 1 && exception.isEmpty() ? "" : "s");
            revert("to take " + named + " back" + exception, others);
        }
    }

    private void revert(String purpose, List<Long> commits) {
        RevertCheck.Outcome outcome = check.revert(commits);
        if (outcome != RevertCheck.Outcome.USELESS) {
            reverted = commits;
            remedies.add(commands.revert(purpose, commits, outcome == RevertCheck.Outcome.KEEPS_LATER_EDITS));
        }
    }

    /** An import may add a host and spoil a group in one commit. The nodes from which a target gets its input are then restored singly. */
    private void restoreSources(RolloutTarget target, Function<RolloutTarget, List<Change>> changes) {
        long passed = target.pending().since() - 1;
        check
                .restorable(
                        search.behind(List.of(target), changes).sequences(),
                        search.history(target).sources(),
                        passed)
                .entrySet()
                .stream()
                .limit(PARTS_MAX)
                .forEach(node -> remedies.add(commands.restore(node.getKey(), passed, node.getValue())));
    }

    /** The halt would hold the revert of an earlier commit alone, so this command takes the suspects back too. */
    private void revertAlso(long earlier) {
        NavigableSet<Long> all = SuspectSearch.newestFirst(reverted.stream());
        if (all.add(earlier)
                && check.objection(earlier) == null
                && !check.isUndoing(earlier)
                && !check.isUnconfirmed(earlier)) {
            revert("if the harm began earlier, to take " + commands.shortId(earlier) + " back too", List.copyOf(all));
        }
    }

    // Trying again

    /**
     * A retry sends the same input again. A driver that has refused it refuses it again, unless the device was at fault, and a target that has
     * timed out is retried anyway.
     */
    private void offerRetry(boolean takesBack) {
        if (targets.failed().isEmpty()) {
            remedies.add(commands.retry("if these changes are sound, to try them on the next target", halt));
            return;
        }
        RolloutTarget first = targets.failed().get(0);
        if (note == null && (first.isAbsent() || halt.cause() == Halt.Cause.TIMED_OUT)) {
            note = "the halt also ends when " + first.path() + " succeeds in a later call";
        }
        if (halt.cause() == Halt.Cause.CHECK_FAILED) {
            remedies.add(commands.retry("if the check has failed for another reason, and that is mended", halt));
        } else if (!takesBack && !first.isAbsent()) {
            remedies.add(commands.retry("after a repair of the device", halt));
        } else if (halt.cause() == Halt.Cause.REFUSED && hasPassedElsewhere()) {
            remedies.add(
                    commands.retry("after a repair of the device, since others have passed with these changes", halt));
        }
        if (records.state(first.path()).isRemoved() && !first.pending().isPartOfMove()) {
            remedies.add(commands.giveUp(first.path()));
        }
    }

    private boolean hasPassedElsewhere() {
        Map<PendingChangeGroup, Long> passed = records.rollouts().passed().counts();
        return targets.failed().stream()
                .allMatch(target -> target.failedWith().stream()
                        .allMatch(change -> PendingChangeGroup.hasPassed(change, target.kinds(), passed)));
    }
}

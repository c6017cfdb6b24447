package io.revtree.internal.workflow.reconciler.remedy;

import io.revtree.ConfigPath;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.plan.PendingChangeGroup;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.report.HaltedTargets;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.status.RolloutHalt.Remedy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The choice of the commands that end one halt, the safest first. For one use by one thread.
 *
 * <ol>
 *   <li>A command that reverses the halted changes: {@code rollback}, {@code revert}, or {@code restore} if those would do too much.
 *   <li>{@code retry}, if the fault may lie outside of the commits, or if nothing can be reversed.
 *   <li>{@code rollout next}, which spreads an unproven change, only after a stop or if nothing can be reversed.
 * </ol>
 */
final class RemedyChoice {

    /** The limit on the commits of one revert. If more remain, the next halt names them. */
    static final int REVERTED_MAX = 50;

    /** The limit on the commands of one kind that each reverse a part. */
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

    /** The pairs of author and place of the halted changes. */
    private final Set<List<Object>> haltedScripts;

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
        this.haltedScripts = halt.changes().values().stream()
                .map(change -> List.<Object>of(change.author(), change.place()))
                .collect(Collectors.toSet());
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
                remedies.add(commands.next("to go on with the held targets despite the failure", halt));
            }
        }
        return new Chosen(List.copyOf(remedies), note);
    }

    // Reversing changes

    /** A new or moved target has no state to go back to, and its failure says nothing against the commits of the others. */
    private void takeBackSuspects(NavigableSet<Long> passedBefore) {
        List<RolloutTarget> sound = targets.failed().stream()
                .filter(target ->
                        target.failedWith().stream().map(Change::kind).noneMatch(WITHOUT_PASSED_STATE::contains))
                .toList();
        if (sound.isEmpty()) {
            note = targets.failed().get(0).path()
                    + " is new or moved and has never passed, so no revert can fix it; correct its values, or repair the device";
            return;
        }
        takeBack(sound, RolloutTarget::failedWith, "suspect");
        List<Long> suspects = reverted;
        if (remedies.size() == 1 && !suspects.isEmpty()) {
            revertAlso("to revert the similar held commits too, if they are also bad", suspects, similarHeldCommits());
        }
        if (!passedBefore.isEmpty() && (!suspects.isEmpty() || remedies.isEmpty())) {
            long earlier = passedBefore.first();
            revertAlso(
                    "if the harm began earlier, to revert " + commands.shortId(earlier)
                            + (suspects.isEmpty() ? "" : " too"),
                    suspects,
                    Set.of(earlier));
        }
        if (note == null && halt.cause() == Halt.Cause.CHECK_FAILED) {
            note = (halt.targets().size() > 1
                            ? "the check covered these targets together, so some may be healthy; "
                            : "")
                    + "after a revert, a target counts as applied even if it is still unhealthy, so check it again";
        }
    }

    /** Returns the commits that would bring other targets a halted value, or another value of the same script. */
    private Set<Long> similarHeldCommits() {
        return SuspectSearch.commitsOf(targets.held().stream()
                .flatMap(target -> Change.primary(target.changes()).stream())
                .filter(change -> halt.changes().containsKey(change.id()) || hasHaltedAuthorAndPlace(change)));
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
                || (halt.cause() == Halt.Cause.UNRECOVERED && hasHaltedAuthorAndPlace(change));
    }

    private boolean hasHaltedAuthorAndPlace(Change change) {
        return haltedScripts.contains(List.of(change.author(), change.place()));
    }

    /** Offers the commands that reverse some changes of some targets. */
    private void takeBack(List<RolloutTarget> some, Function<RolloutTarget, List<Change>> changes, String noun) {
        SuspectSearch.Suspects found = search.behind(some, changes);
        if (found.sequences().isEmpty()) {
            note = some.get(0).path() + " has only values that it has passed with before";
            return;
        } else if (found.areTooMany()) {
            note = "a target has missed more than " + SuspectSearch.PER_TARGET_MAX
                    + " commits, too many to revert without a review";
            return;
        }

        // A revert or a rollback is usually the remedy of an earlier halt, so it stays while other commits can be at
        // fault.
        List<Long> all = found.sequences().stream().limit(REVERTED_MAX).toList();
        List<Long> ordinary =
                all.stream().filter(each -> !check.isUndoing(each)).toList();
        List<Long> commits = ordinary.isEmpty() ? all : ordinary;
        List<Long> harmless = new ArrayList<>();
        for (long commit : commits) {
            String harm = check.objection(commit);
            if (harm == null) {
                harmless.add(commit);
            } else {
                note = "a revert of " + commands.shortId(commit) + " would " + harm;
            }
        }
        boolean hasObjection = harmless.size() < commits.size();
        rollBackOrRevert(harmless, noun, harmless.size() < all.size());
        if (hasObjection || remedies.isEmpty()) {
            restoreSources(some, changes);
            note = hasObjection
                    ? note
                    : "these changes cannot be reverted, for example because of a migration or a prune";
            note += remedies.isEmpty() ? "; commit correct values" : "";
        }
    }

    /** A rollback comes first, since it needs neither a review nor waves. It would also keep a value that a revert has written. */
    private void rollBackOrRevert(List<Long> commits, String noun, boolean arePart) {
        Map<Boolean, List<Long>> byWaiting = commits.stream().collect(Collectors.partitioningBy(check::isUnconfirmed));
        List<Long> waiting = byWaiting.getOrDefault(true, List.of());
        List<Long> others = byWaiting.getOrDefault(false, List.of());
        waiting.stream().limit(PARTS_MAX).map(commands::rollback).forEach(remedies::add);
        if (!others.isEmpty()) {
            String named = arePart
                    ? others.size() + " of the " + noun + "s"
                    : "the " + (waiting.isEmpty() ? "" : "other ") + noun + (others.size() == 1 ? "" : "s");
            revert(
                    (waiting.isEmpty() ? "" : "only if the failure remains after that, ") + "to revert " + named,
                    others);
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
    private void restoreSources(List<RolloutTarget> some, Function<RolloutTarget, List<Change>> changes) {
        Map<ConfigPath, Remedy> byNode = new LinkedHashMap<>();
        for (RolloutTarget target : some.subList(0, Math.min(some.size(), SuspectSearch.SEARCHED_MAX))) {
            if (byNode.size() < PARTS_MAX) {
                long passed = target.pending().since() - 1;
                check.restorable(
                                search.behind(List.of(target), changes).sequences(),
                                search.history(target).sources(),
                                passed)
                        .forEach((node, commits) -> byNode.putIfAbsent(node, commands.restore(node, passed, commits)));
            }
        }
        byNode.values().stream().limit(PARTS_MAX).forEach(remedies::add);
    }

    /** Offers the revert of further commits. The halt could hold that revert alone, so it reverts the suspects too. */
    private void revertAlso(String purpose, List<Long> suspects, Set<Long> further) {
        NavigableSet<Long> all = SuspectSearch.newestFirst(suspects.stream());
        if (all.addAll(further)
                && all.size() <= REVERTED_MAX
                && further.stream()
                        .allMatch(each -> check.objection(each) == null
                                && !check.isUndoing(each)
                                && !check.isUnconfirmed(each))) {
            revert(purpose, List.copyOf(all));
        }
    }

    // Trying again

    /**
     * A retry sends the same input again. A driver that has refused it refuses it again, unless the device was at fault, and a target that has
     * timed out is retried anyway.
     */
    private void offerRetry(boolean takesBack) {
        if (targets.failed().isEmpty()) {
            remedies.add(commands.retry("only if these changes are safe, since another target then gets them", halt));
            return;
        }
        RolloutTarget first = targets.failed().get(0);
        if (note == null && (first.isAbsent() || halt.cause() == Halt.Cause.TIMED_OUT)) {
            note = "the halt also ends when " + first.path() + " succeeds in a later call";
        }
        if (halt.cause() == Halt.Cause.CHECK_FAILED) {
            remedies.add(commands.retry("to check again, after a revert or a repair", halt));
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

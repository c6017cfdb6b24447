package io.revtree.internal.workflow.reconciler.remedy;

import io.revtree.ConfigPath;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.input.Read;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The choice of the commands that end one halt, the safest first. For one use by one thread.
 *
 * <ol>
 *   <li>A command that takes the halted changes back: {@code rollback}, {@code revert}, or {@code restore} if those would remove a target.
 *   <li>{@code retry}, if the fault may lie outside of the commits, or if nothing can be taken back.
 *   <li>{@code rollout next}, which spreads an unproven change, only after a stop or if nothing can be taken back.
 * </ol>
 */
final class RemedyChoice {

    /** The limit on the commits of one revert. If more remain, the next halt names them. */
    static final int REVERTED_MAX = 50;

    /** The limit on the commands of one kind that each take a part back. */
    private static final int PARTS_MAX = 3;

    /** The commands, and the fact that explains their choice. */
    record Chosen(List<Remedy> remedies, @Nullable String note) {}

    private final LedgerRecords records;
    private final Timeline timeline;
    private final SuspectSearch search;
    private final RevertCheck check;
    private final RemedyCommands commands;
    private final Set<Long> unconfirmed;
    private final HaltedTargets targets;
    private final Halt halt;
    private final List<Remedy> remedies = new ArrayList<>();
    private @Nullable String note;

    RemedyChoice(HaltReport.Tools tools, HaltedTargets targets) {
        this.records = tools.records();
        this.timeline = tools.timeline();
        this.search = tools.search();
        this.check = tools.check();
        this.commands = tools.commands();
        this.unconfirmed = tools.unconfirmed();
        this.targets = targets;
        this.halt = targets.halt();
    }

    /** @param passedBefore the last commits that had passed at the targets of a failed check */
    Chosen choose(NavigableSet<Long> passedBefore) {
        if (targets.failed().isEmpty()) {
            takeBackHeldCommits();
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

    /** A new target has had no sound state, so its commits are no remedy. Its failure says nothing against the commits of the others. */
    private void takeBackSuspects(NavigableSet<Long> passedBefore) {
        List<RolloutTarget> sound =
                targets.failed().stream().filter(target -> !isNew(target)).toList();
        SuspectSearch.Suspects suspects = search.received(sound);
        if (sound.isEmpty()) {
            note = targets.failed().get(0).path()
                    + " has never passed under this path, so no revert mends it; correct its values, or repair the device";
        } else if (suspects.sequences().isEmpty()) {
            note = "no commit has changed the failed targets since they passed";
        } else if (suspects.areTooMany()) {
            note = "a failed target had missed more than " + SuspectSearch.PER_TARGET_MAX
                    + " commits, too many to revert unread";
        } else if (suspects.sequences().stream().limit(REVERTED_MAX).allMatch(this::removesNoTarget)) {
            takeBack(suspects.sequences(), suspects.sequences().size() == 1 ? "the suspect" : "the suspects");
            revertWith(suspects.sequences(), passedBefore);
        } else {
            restoreSources(sound.get(0));
        }
    }

    /** Returns whether a commit can be taken back, and otherwise notes why not. */
    private boolean removesNoTarget(long sequence) {
        String removed = check.removedBy(sequence);
        if (removed != null) {
            note = "a revert of " + commands.shortId(sequence) + " would remove " + removed;
        }
        return removed == null;
    }

    private static boolean isNew(RolloutTarget target) {
        return target.failedWith().stream()
                .map(Change::kind)
                .anyMatch(Set.of(Change.Kind.ADDITION, Change.Kind.ARRIVAL, Change.Kind.DEPARTURE)::contains);
    }

    /**
     * No failed target wants a halted change any more, as after the revert of a script's first commit. The halt then lasts for the commits that
     * would bring the same value, or the rest of that script, to other targets.
     */
    private void takeBackHeldCommits() {
        NavigableSet<Long> commits = SuspectSearch.commitsOf(targets.carriers().stream()
                .flatMap(target -> target.changes().stream())
                .filter(this::isHalted));
        if (!halt.isStop() && halt.cause() != Halt.Cause.UNRECOVERED) {
            note = "the failed targets no longer have these changes, but the held ones would get them";
        }
        takeBack(commits, halt.isStop() ? "the stopped changes" : "the held changes");
    }

    private boolean isHalted(Change change) {
        return halt.changes().containsKey(change.id())
                || (halt.cause() == Halt.Cause.UNRECOVERED
                        && halt.changes().values().stream()
                                .anyMatch(halted -> halted.author() == change.author()
                                        && halted.place().equals(change.place())));
    }

    /** A rollback comes first, since it needs neither a review nor waves. It would also keep a value that a revert has written. */
    private void takeBack(NavigableSet<Long> commits, String what) {
        Map<Boolean, List<Long>> byWaiting = commits.stream()
                .limit(REVERTED_MAX)
                .filter(this::removesNoTarget)
                .collect(Collectors.partitioningBy(unconfirmed::contains));
        List<Long> waiting = byWaiting.getOrDefault(true, List.of());
        List<Long> others = byWaiting.getOrDefault(false, List.of());
        waiting.stream().limit(PARTS_MAX).map(commands::rollback).forEach(remedies::add);
        if (!others.isEmpty()) {
            revert("to take " + (waiting.isEmpty() ? what : "the rest") + " back", others);
            note = remedies.isEmpty()
                    ? "no revert takes " + what + " back, as after a migration or a prune; commit correct values"
                    : note;
        }
    }

    private void revert(String purpose, List<Long> commits) {
        RevertCheck.Outcome outcome = check.revert(commits);
        if (outcome != RevertCheck.Outcome.USELESS) {
            remedies.add(commands.revert(purpose, commits, outcome == RevertCheck.Outcome.KEEPS_LATER_EDITS));
        }
    }

    /** An import may add a host and spoil a group in one commit. The nodes from which a failed target gets its input are then restored singly. */
    private void restoreSources(RolloutTarget failed) {
        List<ConfigPath> sources = sourcesOf(failed);
        List<ConfigPath> restored = new ArrayList<>();
        for (long sequence : search.received(List.of(failed)).sequences().descendingSet()) {
            for (ConfigPath node : check.restorable(sequence, sources)) {
                if (restored.size() < PARTS_MAX && !restored.contains(node)) {
                    restored.add(node);
                    remedies.add(commands.restore(node, sequence));
                }
            }
        }
    }

    /** Returns a target's node, the nodes that it reads, and the layers of both. */
    private List<ConfigPath> sourcesOf(RolloutTarget target) {
        return Stream.concat(
                        Stream.of(ConfigPath.parse(target.path())),
                        search.reads(target).stream().map(Read::path))
                .flatMap(path -> Stream.concat(
                        Stream.of(path),
                        timeline.head()
                                .heirsWithin(path)
                                .flatMap(heir -> heir.layers().stream())
                                .map(layer -> ConfigPath.parse(layer.toString()))))
                .distinct()
                .toList();
    }

    /** The halt would hold the revert of an earlier commit alone, so this command takes the suspects back too. */
    private void revertWith(NavigableSet<Long> suspects, NavigableSet<Long> passedBefore) {
        if (passedBefore.isEmpty() || remedies.isEmpty() || suspects.size() >= REVERTED_MAX) {
            return;
        }
        NavigableSet<Long> all = SuspectSearch.newestFirst();
        all.addAll(suspects);
        long earlier = passedBefore.first();
        if (all.add(earlier)
                && all.stream().allMatch(each -> check.removedBy(each) == null && !unconfirmed.contains(each))
                && check.revert(List.of(earlier)) == RevertCheck.Outcome.CLEAN) {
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
        if (first.isAbsent() || halt.cause() == Halt.Cause.TIMED_OUT) {
            note = Objects.requireNonNullElse(
                    note, "the halt also ends when " + first.path() + " succeeds in a later call");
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
                .flatMap(target -> target.failedWith().stream())
                .allMatch(change -> passed.getOrDefault(PendingChangeGroup.ofCommitInPlace(change), 0L) > 0);
    }
}

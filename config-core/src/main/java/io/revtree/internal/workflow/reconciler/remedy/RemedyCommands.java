package io.revtree.internal.workflow.reconciler.remedy;

import io.revtree.CommitId;
import io.revtree.ConfigPath;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.settings.OptionList;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.status.RolloutHalt.Remedy;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The spelling of remedies as commands. The commits must not be pruned. Not thread-safe.
 *
 * @param reconciler its name
 * @param branchOption the words that lead a commit to the reconciler's branch; none for the default branch
 */
record RemedyCommands(String reconciler, List<String> branchOption, LedgerRecords records, Timeline timeline) {

    private static final String ROLLBACK = "rollback";

    String shortId(long sequence) {
        return CommitObject.shortId(id(sequence).blob());
    }

    private CommitId id(long sequence) {
        return new CommitId(
                Objects.requireNonNull(timeline.at(sequence)).commit().id());
    }

    Remedy rollback(long sequence) {
        return remedy(
                "to roll back " + shortId(sequence) + ", which waits for its confirmation",
                List.of(sequence),
                Stream.of(ROLLBACK, shortId(sequence)));
    }

    Remedy revert(String purpose, List<Long> sequences, boolean keepsLaterEdits) {
        return remedy(
                purpose + (keepsLaterEdits ? ", and keep later edits" : ""),
                sequences,
                Stream.of(
                                List.of("revert"),
                                sequences.stream().map(this::shortId).toList(),
                                keepsLaterEdits ? List.of("--take", "ours") : List.<String>of(),
                                branchOption)
                        .flatMap(List::stream));
    }

    /** @param undone the commits that have edited the node since */
    Remedy restore(ConfigPath node, long earlier, List<Long> undone) {
        return remedy(
                "to undo every edit of " + node + " since " + shortId(earlier),
                undone,
                Stream.concat(Stream.of("restore", node.toString(), shortId(earlier)), branchOption.stream()));
    }

    /** The retry of one target ends its halt, and all failed targets of that halt are then called. {@code --all} would end other halts too. */
    Remedy retry(String purpose, Halt halt) {
        String target = halt.targets().stream()
                .filter(path -> records.pending(path) != null || records.result(path) != null)
                .findFirst()
                .orElse("--all");
        return remedy(purpose, List.of(), Stream.of("retry", reconciler, target));
    }

    Remedy giveUp(String path) {
        return remedy(
                "if the removed device is gone for good", List.of(), Stream.of("retry", reconciler, path, "--give-up"));
    }

    Remedy next(String purpose, Halt halt) {
        return remedy(
                purpose,
                List.of(),
                Stream.of("rollout", reconciler, "next", "--number", String.valueOf(Collections.max(halt.rollouts()))));
    }

    private Remedy remedy(String purpose, List<Long> sequences, Stream<String> words) {
        List<String> all = words.toList();
        return new Remedy(
                purpose,
                all.get(0),
                all.stream().map(OptionList::quoted).collect(Collectors.joining(" ")),
                sequences.stream().map(this::id).toList());
    }

    /** Adds {@code --propose} to a remedy that changes protected nodes. A rollback needs no review. */
    static Remedy proposed(Remedy remedy, Predicate<CommitId> isProtected) {
        return remedy.action().equals(ROLLBACK) || remedy.commits().stream().noneMatch(isProtected)
                ? remedy
                : new Remedy(
                        remedy.purpose() + " (after a review)",
                        remedy.action(),
                        remedy.command() + " --propose",
                        remedy.commits());
    }
}

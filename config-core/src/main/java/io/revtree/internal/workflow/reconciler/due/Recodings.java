package io.revtree.internal.workflow.reconciler.due;

import io.revtree.internal.commit.graph.CommitObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The search for the commits that have changed the bytes of values, but not the values: a new encryption key, the first encryption of a
 * field, or the rewrite of a migration. Each is returned as a step whose two states differ only in that respect, so a digest can be looked up
 * before the step and replaced by the one after it. Not thread-safe.
 */
final class Recodings {

    private final Timeline timeline;
    private final Map<Long, List<CommitStep>> bySequence = new HashMap<>();

    Recodings(Timeline timeline) {
        this.timeline = timeline;
    }

    /** Returns the steps after the commit with a sequence and an era, the oldest first. Pruned ones are missing. */
    List<CommitStep> after(long sequence, int era) {
        return bySequence.computeIfAbsent(sequence, first -> {
            List<CommitStep> steps = new ArrayList<>(resealingsAfter(sequence));
            steps.addAll(rewritesAfter(sequence, era));
            steps.sort(Comparator.comparingLong(CommitStep::sequence));
            return steps;
        });
    }

    /**
     * Secrets are resealed by upgrades of the schema. An upgrade may also change what nodes inherit. That is a real change, so the step
     * inherits by the old rules on both sides.
     */
    private List<CommitStep> resealingsAfter(long sequence) {
        return timeline.stepsAfter(sequence, CommitObject::isSchemaUpgrade).stream()
                .map(step -> new CommitStep(step.before(), step.after().layeredAs(step.before())))
                .toList();
    }

    /** Each rewrite begins an era. Its commit may also edit values, so the step ends at the converted old state instead of that commit. */
    private List<CommitStep> rewritesAfter(long sequence, int era) {
        return IntStream.range(era, timeline.head().era())
                .mapToLong(past -> timeline.firstWith(sequence + 1, state -> state.era() > past)
                        .sequence())
                .distinct()
                .mapToObj(timeline::stepTo)
                .filter(step ->
                        step != null && step.before().era() < step.after().era())
                .map(step -> new CommitStep(step.before(), step.after().rewrittenForDigests(step.before())))
                .toList();
    }
}

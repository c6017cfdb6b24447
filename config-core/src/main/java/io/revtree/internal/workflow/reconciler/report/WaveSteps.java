package io.revtree.internal.workflow.reconciler.report;

import io.revtree.internal.workflow.reconciler.plan.WaveSizes;
import io.revtree.status.Rollout;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The waves of a roll-out by their positions in {@code --waves}. With {@code 1,100%}, the second position takes several waves if further
 * changes need canaries of their own, and the first one does if its canary is corrected. People see two steps all the same.
 */
final class WaveSteps {

    private WaveSteps() {}

    /**
     * Joins the neighbouring waves that have the same position and the same value of {@code --wave-by}.
     *
     * @param present the number of the present wave, from 1
     */
    static List<Rollout.Step> of(List<Rollout.Wave> waves, int present, WaveSizes sizes) {
        // A target that has failed in an earlier wave is in a later one again, or is left out as tolerated.
        long total = 0;
        for (int number = 1; number <= waves.size(); number++) {
            total += counted(waves.get(number - 1), number < present);
        }

        List<Rollout.Step> steps = new ArrayList<>();
        long before = 0;
        long earlierFailures = 0;
        for (int number = 1; number <= waves.size(); number++) {
            Rollout.Wave wave = waves.get(number - 1);
            Rollout.Step step = new Rollout.Step(
                    sizes.position(before, Math.max(total, before + Math.max(1, wave.targets()))),
                    wave.targets(),
                    wave.applied(),
                    wave.failed(),
                    wave.value(),
                    number == present);
            Rollout.Step last = steps.isEmpty() ? null : steps.get(steps.size() - 1);
            if (last != null && last.wave() >= step.wave() && Objects.equals(last.value(), step.value())) {
                steps.set(steps.size() - 1, joined(last, step, earlierFailures));
            } else {
                steps.add(step);
            }
            before += counted(wave, number < present);
            earlierFailures = number < present ? wave.failed() : 0;
        }
        return steps;
    }

    private static long counted(Rollout.Wave wave, boolean isOver) {
        return isOver ? wave.applied() : wave.targets();
    }

    private static Rollout.Step joined(Rollout.Step one, Rollout.Step next, long earlierFailures) {
        return new Rollout.Step(
                one.wave(),
                one.targets() - earlierFailures + next.targets(),
                one.applied() + next.applied(),
                one.failed() - earlierFailures + next.failed(),
                one.value(),
                one.isPresent() || next.isPresent());
    }
}

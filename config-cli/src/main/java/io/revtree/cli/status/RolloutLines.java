package io.revtree.cli.status;

import io.revtree.cli.terminal.Output;
import io.revtree.service.text.Text;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Rollout;
import io.revtree.status.Rollouts;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Printer of the roll-outs of a reconciler. Its wave numbers are positions in {@code --waves}.
 *
 * @param nextCommand spells a command for the same tree
 */
record RolloutLines(Rollouts rollouts, Output out, UnaryOperator<String> nextCommand) {

    /** Prints a line for each roll-out, as a part of the reconciler's status. */
    void printSummary() {
        for (Rollout rollout : rollouts.open()) {
            out.line(title(rollout) + ", " + presentWave(rollout) + ": " + results(present(rollout)) + "; "
                    + phase(rollout));
            printHold(rollout);
        }
        printHolds();
    }

    /** Prints the policy, and a line for each wave. */
    void printWaves(ReconcilerStatus status) {
        out.line(out.style().heading(status.name()) + ": " + Text.plain(rollouts.policy()));
        for (Rollout rollout : rollouts.open()) {
            out.line(title(rollout) + " began " + out.style().moment(rollout.began()));
            boolean isReached = true;
            for (Rollout.Step step : rollout.steps()) {
                String state = step.isPresent() ? phase(rollout) : step.applied() == 0 ? "ended" : "passed";
                out.line("    wave " + step.wave() + (step.value() == null ? "" : " (" + Text.plain(step.value()) + ")")
                        + ": "
                        + (isReached
                                ? results(step) + "; " + state
                                : Text.count(step.targets(), "target waits", "targets wait")));
                if (step.isPresent()) {
                    printHold(rollout);
                    isReached = false;
                }
            }
            if (rollout.last() > 0) {
                out.line("    left out of the waves (absent, or failed within --tolerate): "
                        + Text.count(rollout.last(), "target", "targets"));
            }
        }
        if (rollouts.open().isEmpty()) {
            out.line("  " + withoutRollouts(status));
        }
        printHolds();
    }

    /** A caller who reads a part of the tree, and may not steer, sees no roll-out even if one is open. */
    private String withoutRollouts(ReconcilerStatus status) {
        if (rollouts.held() > 0) {
            return Text.count(rollouts.held(), "target is", "targets are") + " held";
        }
        return "no target waits for a wave"
                + (status.absent() == 0
                        ? ""
                        : "; " + Text.count(status.absent(), "absent target gets", "absent targets get")
                                + " the newest state when back");
    }

    /** Returns a text such as {@code wave 1 of 3}. */
    static String presentWave(Rollout rollout) {
        List<Rollout.Step> steps = rollout.steps();
        return "wave " + present(rollout).wave() + " of "
                + steps.stream().mapToInt(Rollout.Step::wave).max().orElseThrow();
    }

    private static Rollout.Step present(Rollout rollout) {
        return rollout.steps().stream()
                .filter(Rollout.Step::isPresent)
                .findFirst()
                .orElseThrow();
    }

    private static String title(Rollout rollout) {
        return "  roll-out " + rollout.number()
                + (rollout.carries().isEmpty() ? "" : " of " + Text.plain(String.join(", ", rollout.carries())));
    }

    private String results(Rollout.Step step) {
        if (step.failed() > 0 && step.applied() == 0) { // after a failed check, they have the change all the same
            return out.style().removed(step.failed() + " of " + step.targets() + " failed");
        }
        return step.applied() + " of " + step.targets() + " applied"
                + (step.failed() == 0 ? "" : ", " + out.style().removed(step.failed() + " failed"));
    }

    private String phase(Rollout rollout) {
        String until = rollout.until() == null ? null : out.style().moment(rollout.until());
        Rollout.Wave wave = rollout.waves().get(rollout.wave() - 1);
        return switch (rollout.phase()) {
            case CALLING -> {
                if (wave.applied() > 0 && wave.applied() + wave.failed() == wave.targets()) {
                    yield until == null
                            ? "waits for its soak to begin"
                            : "waits for the calls of other roll-outs in this wave, and times out " + until;
                } else if (until != null) {
                    yield "waits for its calls, and times out " + until;
                }
                yield rollouts.openWave() != null ? "waits for the open wave" : "waits; status --pending shows why";
            }
            case CLOSED -> "waits for the window";
            case SOAKING -> "the soak ends " + until;
            case CHECKING ->
                until == null ? "waits for the check" : "waits for its agents to ask again, and times out " + until;
            case HALTED ->
                "halted" + (rollout.causes().isEmpty() ? "" : " at " + Text.plain(String.join(", ", rollout.causes())));
        };
    }

    private void printHold(Rollout rollout) {
        if (rollout.phase() != Rollout.Phase.HALTED && rollout.held() > 0) {
            out.line("      a halt holds " + Text.count(rollout.held(), "target", "targets") + " of this roll-out");
        }
    }

    private void printHolds() {
        // The targets that a halt holds are in its lines.
        long queued = rollouts.halts().isEmpty() || rollouts.openWave() != null ? rollouts.queued() : 0;
        if (rollouts.openWave() != null && (queued > 0 || rollouts.open().size() > 1)) {
            out.line("  "
                    + (queued > 0
                            ? Text.count(queued, "target waits", "targets wait") + " for the next roll-out, after "
                            : "the open wave is ")
                    + Text.plain(rollouts.openWave()));
        } else if (queued > 0) {
            out.line("  " + Text.count(queued, "target waits", "targets wait")
                    + " for the next roll-out; status --pending shows why");
        }
        if (rollouts.windowOpens() != null) {
            out.line("  the window opens " + out.style().moment(rollouts.windowOpens()));
        }
        rollouts.halts().forEach(halt -> new HaltLines(halt, out, nextCommand).print());
        if (rollouts.halted() != null && rollouts.halts().isEmpty()) {
            out.line("  " + out.style().conflict("HALT") + ": " + Text.plain(rollouts.halted()));
        }
    }
}

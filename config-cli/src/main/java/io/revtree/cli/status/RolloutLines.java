package io.revtree.cli.status;

import io.revtree.cli.terminal.Output;
import io.revtree.service.text.Text;
import io.revtree.status.Rollout;
import io.revtree.status.Rollouts;

/** Printer of the roll-outs of a reconciler. */
record RolloutLines(Rollouts rollouts, Output out) {

    /** Prints a line for each roll-out, as a part of the reconciler's status. */
    void printSummary() {
        for (Rollout rollout : rollouts.open()) {
            out.line(title(rollout) + ", wave " + rollout.wave() + " of "
                    + rollout.waves().size() + ": " + wave(rollout, rollout.wave()));
            printError(rollout);
        }
        printHolds();
    }

    /** Prints the policy, and a line for each wave. */
    void printWaves(String name) {
        out.line(out.style().heading(name) + ": " + Text.plain(rollouts.policy()));
        for (Rollout rollout : rollouts.open()) {
            out.line(title(rollout) + " began " + out.style().moment(rollout.began()));
            for (int number = 1; number <= rollout.waves().size(); number++) {
                String value = rollout.waves().get(number - 1).value();
                out.line("    wave " + number + (value == null ? "" : " (" + Text.plain(value) + ")") + ": "
                        + wave(rollout, number));
                if (number == rollout.wave()) {
                    printError(rollout);
                }
            }
            if (rollout.last() > 0) {
                out.line("    absent or tolerated: " + Text.count(rollout.last(), "target", "targets"));
            }
        }
        if (rollouts.open().isEmpty()) {
            out.line("  " + Text.count(rollouts.held(), "target is", "targets are") + " held");
        }
        printHolds();
    }

    private static String title(Rollout rollout) {
        return "  roll-out " + rollout.number()
                + (rollout.carries().isEmpty() ? "" : " of " + Text.plain(String.join(", ", rollout.carries())));
    }

    private String wave(Rollout rollout, int number) {
        Rollout.Wave wave = rollout.waves().get(number - 1);
        if (number > rollout.wave()) {
            return Text.count(wave.targets(), "target waits", "targets wait") + " for wave " + (number - 1);
        }
        String state = number == rollout.wave() ? phase(rollout) : wave.applied() == 0 ? "ended" : "passed";
        if (wave.failed() > 0 && wave.applied() == 0) { // after a failed check, they have the change all the same
            return out.style().removed(wave.failed() + " of " + wave.targets() + " failed") + "; " + state;
        }
        return wave.applied() + " of " + wave.targets() + " applied"
                + (wave.failed() == 0 ? "" : ", " + out.style().removed(wave.failed() + " failed")) + "; "
                + state;
    }

    private String phase(Rollout rollout) {
        String until = rollout.until() == null ? null : out.style().moment(rollout.until());
        return switch (rollout.phase()) {
            case CALLING ->
                until == null
                        ? "has not begun; the pending targets say why (status --pending)"
                        : "waits for its calls, and times out " + until;
            case CLOSED -> "waits for the window";
            case SOAKING -> "the soak ends " + until;
            case CHECKING ->
                until == null ? "waits for the check" : "waits for its agents to ask again, and times out " + until;
            case HALTED ->
                "halted" + (rollout.causes().isEmpty() ? "" : " at " + Text.plain(String.join(", ", rollout.causes())));
        };
    }

    private void printError(Rollout rollout) {
        StatusLines.linesOf(rollout.error()).forEach(line -> out.line("      | " + line));
        if (!rollout.heldPlaces().isEmpty()) {
            out.line("      the halt holds every change of " + Text.plain(String.join(", ", rollout.heldPlaces()))
                    + ": " + Text.count(rollout.held(), "further target", "further targets"));
        } else if (rollout.held() > 0) {
            out.line("      a halt holds " + Text.count(rollout.held(), "target", "targets") + " of it");
        }
    }

    private void printHolds() {
        if (rollouts.queued() > 0) {
            out.line("  " + Text.count(rollouts.queued(), "target waits", "targets wait")
                    + " for the next roll-out; the pending targets say why (status --pending)");
        }
        if (rollouts.windowOpens() != null) {
            out.line("  the window opens " + out.style().moment(rollouts.windowOpens()));
        }
        if (rollouts.halted() != null) {
            out.line("  " + out.style().conflict("HALT") + ": " + Text.plain(rollouts.halted()));
        }
    }
}

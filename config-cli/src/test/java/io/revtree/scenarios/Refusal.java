package io.revtree.scenarios;

import java.util.List;

/** A fault as a door has reported it. */
final class Refusal extends RuntimeException {

    /** The exit code, or the status with the kind of the fault. */
    final String signal;

    /** The changes, conflicts and violations that came with the fault. */
    final List<String> lines;

    /** The codes of the advice that came with the fault. */
    final List<String> advice;

    Refusal(String signal, String message, List<String> lines, List<String> advice) {
        super(signal + ": " + message);
        this.signal = signal;
        this.lines = lines;
        this.advice = advice;
    }
}

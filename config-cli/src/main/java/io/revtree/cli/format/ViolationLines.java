package io.revtree.cli.format;

import io.revtree.RuleViolationException;
import io.revtree.Violation;
import io.revtree.cli.terminal.Output;
import io.revtree.internal.proto.value.ShortSecrets;
import io.revtree.service.text.Text;
import io.revtree.service.value.SourceLocation;
import org.jspecify.annotations.Nullable;

/** Printer of violations, one on each line: {@code ! network.yaml:12:9: /devices/olt-01 vlan = 5000: too high (vlan-range)}. */
public final class ViolationLines {

    private final Output out;

    public ViolationLines(Output out) {
        this.out = out;
    }

    /** Returns the sentence that follows the printed violations of a refused commit, without a full stop. */
    public static String refusal(RuleViolationException refused) {
        int listed = refused.violations().size();
        return Text.count(refused.violationCount(), "violation", "violations")
                + (listed < refused.violationCount() ? ", of which the first " + listed + " are printed" : "")
                + "; nothing was committed";
    }

    /** Prints a violation whose value is not from a file. */
    public void print(Violation violation) {
        print(violation, null);
    }

    /** Prints a violation, behind the location of its value unless that is null. */
    public void print(Violation violation, @Nullable SourceLocation location) {
        out.line(out.style().conflict(line(violation, location)));
    }

    /** Returns the line of a violation without colours, with the location of its value unless that is null. */
    public static String line(Violation violation, @Nullable SourceLocation location) {
        return "! " + Text.plain((location == null ? "" : location + ": ") + ShortSecrets.in(violation.toString()));
    }
}

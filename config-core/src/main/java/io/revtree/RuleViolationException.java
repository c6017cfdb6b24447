package io.revtree;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown when the rules of a tree or {@link CommitCheck checks} refuse a commit. Nothing was committed. */
public final class RuleViolationException extends ConfigException {

    private static final long serialVersionUID = 1L;

    private static final int SHOWN_MAX = 3;

    private final transient List<Violation> violations;
    private final long count;
    private final String remedy;

    /**
     * Creates the exception.
     *
     * @param violations the first violations, at least one
     * @param count the number of all violations
     */
    public RuleViolationException(List<Violation> violations, long count) {
        this(violations, count, "");
    }

    /**
     * Creates the exception with a remedy for all violations.
     *
     * @param violations the first violations, at least one
     * @param count the number of all violations
     * @param remedy the end of the message; empty for none
     */
    public RuleViolationException(List<Violation> violations, long count, String remedy) {
        super(FaultKind.REFUSED, null, describe(violations, count) + (remedy.isEmpty() ? "" : "; " + remedy));
        this.remedy = remedy;
        this.violations = List.copyOf(violations);
        this.count = count;
    }

    /**
     * Returns the violations, at most {@value Violations#LISTED_MAX}.
     *
     * @return the violations, in the order in which the checks reported them
     */
    public List<Violation> violations() {
        return violations == null ? List.of() : violations;
    }

    /**
     * Returns the number of violations.
     *
     * @return the number, with those that are not listed
     */
    public long violationCount() {
        return count;
    }

    /**
     * Returns the advice that holds for all violations, as for data that new rules refuse.
     *
     * @return the advice; empty if there is none
     */
    public String remedy() {
        return remedy;
    }

    /** Returns the path of the first violation. */
    @Override
    public String path() {
        return violations().isEmpty() ? "/" : violations().get(0).path();
    }

    private static String describe(List<Violation> violations, long count) {
        long shown = Math.min(violations.size(), SHOWN_MAX);
        return violations.stream().limit(shown).map(Violation::toString).collect(Collectors.joining("; "))
                + (count > shown ? "; and " + (count - shown) + " more" : "") + "; nothing was committed";
    }
}

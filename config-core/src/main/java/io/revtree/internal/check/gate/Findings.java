package io.revtree.internal.check.gate;

import io.revtree.RuleViolationException;
import io.revtree.Violation;
import io.revtree.Violations;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** The violations of one commit: the first ones, and the number of all. Thread-safe. */
public final class Findings implements Violations {

    private final List<Violation> listed = new ArrayList<>();
    private long count;
    private String remedy = "";

    @Override
    public synchronized void add(Violation violation) {
        Objects.requireNonNull(violation, "the violation is null");
        if (count++ < LISTED_MAX) {
            listed.add(violation);
        }
    }

    /** Counts a violation, and builds it only if it is listed. */
    synchronized void addLazily(Supplier<Violation> violation) {
        if (count < LISTED_MAX) {
            add(violation.get());
        } else {
            count++;
        }
    }

    /** Adds a remedy for the violations so far to the refusal, if there are any. */
    synchronized void suggest(String text) {
        remedy = count == 0 ? "" : text;
    }

    /** Returns the first violations. */
    public synchronized List<Violation> listed() {
        return List.copyOf(listed);
    }

    /** Returns the number of all violations. */
    public synchronized long count() {
        return count;
    }

    /** Throws {@link RuleViolationException} if there is a violation. */
    public synchronized void refuseAny() {
        if (count > 0) {
            throw new RuleViolationException(listed, count, remedy);
        }
    }
}

package io.revtree.gate;

import io.revtree.RuleViolationException;
import io.revtree.Violation;
import io.revtree.Violations;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The violations of one commit: the first ones, and the number of all. Thread-safe. */
public final class Findings implements Violations {

    private final List<Violation> listed = new ArrayList<>();
    private long count;

    @Override
    public synchronized void add(Violation violation) {
        Objects.requireNonNull(violation, "the violation is null");
        if (count++ < LISTED_MAX) {
            listed.add(violation);
        }
    }

    synchronized List<Violation> listed() {
        return List.copyOf(listed);
    }

    synchronized long count() {
        return count;
    }

    /** Throws {@link RuleViolationException} if there is a violation. */
    public synchronized void refuseAny() {
        if (count > 0) {
            throw new RuleViolationException(listed, count);
        }
    }
}

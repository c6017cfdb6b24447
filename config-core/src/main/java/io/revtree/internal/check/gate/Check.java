package io.revtree.internal.check.gate;

import io.revtree.Violations;

/** One condition of the gate. The public API adapts each {@code CommitCheck} to it. */
@FunctionalInterface
public interface Check {

    /** Reports the violations of a commit. */
    void check(Candidate commit, SchemaPair schemas, Violations out);
}

package io.revtree.internal.check.gate;

import io.revtree.Violations;
import io.revtree.internal.tree.path.Tree;
import java.util.function.Supplier;

/** One condition of the gate. The public API adapts each {@code CommitCheck} to it. */
@FunctionalInterface
public interface Check {

    /** Reports the violations of a commit. */
    void check(Candidate commit, RulesBySchema rules, Supplier<Tree> stored, Violations out);
}

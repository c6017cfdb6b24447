package io.revtree.internal.workflow.reconciler.remedy;

import java.util.List;
import java.util.Set;

/**
 * The facts outside of a reconciler's records on which its remedies depend. They can change without a commit. Immutable.
 *
 * @param unconfirmed the sequences of the branch's commits that wait for their confirmation
 * @param patterns the target patterns of all reconcilers of the branch
 */
public record BranchFacts(Set<Long> unconfirmed, List<String> patterns) {}

package io.revtree.internal.check.hooks;

import io.revtree.Commit;
import io.revtree.internal.tree.path.Tree;

/**
 * A stored commit with the trees before and after it, as input for after hooks.
 *
 * @param before the hashed tree of the head that it landed on
 * @param after its own tree
 */
record LandedCommit(Tree before, Tree after, Commit commit) {}

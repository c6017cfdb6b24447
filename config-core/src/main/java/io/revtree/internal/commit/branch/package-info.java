/**
 * Makes commits: a branch and its head, drafts of transactions, the group commit that publishes many drafts at once,
 * and merges. The public API decides which thread may call what.
 */
@NullMarked
package io.revtree.internal.commit.branch;

import org.jspecify.annotations.NullMarked;

/**
 * The ways to write to a branch with one author and one set of options: single edits, merges, reverts and
 * cherry-picks, each with its preview. The public API delegates to it.
 */
@NullMarked
package io.revtree.internal.commit.write;

import org.jspecify.annotations.NullMarked;

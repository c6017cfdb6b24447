/**
 * The history of a branch as a reconciler sees it: the digests of targets and reads in each commit ({@code CommitState}), and the targets that
 * a commit makes due ({@code CommitStep}). See docs/format.md, chapter 9.
 */
@NullMarked
package io.revtree.internal.workflow.reconciler.due;

import org.jspecify.annotations.NullMarked;

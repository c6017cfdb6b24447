/**
 * Delivery of commits to listeners. One thread for each watched branch looks for new commits, and computes the
 * changes of each once for all patterns. Only listeners whose pattern matched are called, each from its own position
 * on. Commits are made in {@code commit.branch}; this package only reads them.
 */
@NullMarked
package io.revtree.internal.history.watch;

import org.jspecify.annotations.NullMarked;

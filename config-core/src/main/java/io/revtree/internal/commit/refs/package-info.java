/**
 * The refs of a store: branches, tags, pins, the cuts of history and the marks of a garbage collection. Defines how
 * their values are written, how they change by compare-and-set, and what keeps a commit from being collected.
 */
@NullMarked
package io.revtree.internal.commit.refs;

import org.jspecify.annotations.NullMarked;

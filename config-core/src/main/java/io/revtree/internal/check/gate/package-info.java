/**
 * The gate that every commit and every preview passes: the ordered list of checks, and the id of a change. It judges
 * finished trees, and never edits or writes.
 */
@NullMarked
package io.revtree.internal.check.gate;

import org.jspecify.annotations.NullMarked;

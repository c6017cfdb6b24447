/**
 * Commits as stored objects, and walks over them: parents, first parents, ancestors, merge bases, and the cuts behind
 * which history was pruned. Everything here only reads. The package {@code refs} names commits, and {@code commit.branch}
 * creates them.
 */
@NullMarked
package io.revtree.internal.commit.graph;

import org.jspecify.annotations.NullMarked;

/**
 * An open tree: its settings, schemas, history and refs, and what is read from them, such as logs, blame, patches and
 * copies. New commits are made in {@code commit.branch}.
 */
@NullMarked
package io.revtree.internal.commit.repository;

import org.jspecify.annotations.NullMarked;

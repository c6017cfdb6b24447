/**
 * Proxies and hooks: what a program attaches to nodes of a branch while it runs. Hooks see changes and reads; proxies
 * can hold a node exclusively. This package decides which hooks a change reaches and how they run. Commits are made
 * in {@code commit.branch}.
 */
@NullMarked
package io.revtree.internal.check.hooks;

import org.jspecify.annotations.NullMarked;

package io.revtree.internal.check.rules;

import io.revtree.internal.tree.path.Tree;

/**
 * A hashed tree with the types of its rules.
 *
 * @param line the name of a series of similar trees, such as that of a branch; an index starts from the last of them.
 *     Empty for a tree of any series
 */
public record TypedTree(Tree tree, String line) {}

package io.revtree.internal.check.secrets;

import io.revtree.internal.tree.path.Tree;
import org.jspecify.annotations.Nullable;

/**
 * A stored state that a commit takes values from: its parent, a merged commit, or the commit of a restore.
 *
 * @param secrets those of that state's schema; null if it has none
 * @param tree the hashed tree
 */
public record SourceTree(@Nullable TreeSecrets secrets, Tree tree) {}

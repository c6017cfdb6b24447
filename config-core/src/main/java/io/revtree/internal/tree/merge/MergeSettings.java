package io.revtree.internal.tree.merge;

import io.revtree.MergePolicy;
import io.revtree.internal.proto.schema.TreeSchema;

/**
 * The ways in which a tree merges.
 *
 * @param policy the program's policy for the own fields of all nodes
 * @param schema the schema that the new commit links, which says whether merges are deep
 */
public record MergeSettings(MergePolicy policy, TreeSchema schema) {}

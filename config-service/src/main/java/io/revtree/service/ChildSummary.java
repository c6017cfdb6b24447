package io.revtree.service;

/**
 * A field of a node that holds children.
 *
 * @param name the name of the field
 * @param isContainer whether it is a container, and not a single child
 * @param count the number of children; for a single child, 1 if it is set
 */
public record ChildSummary(String name, boolean isContainer, long count) {}

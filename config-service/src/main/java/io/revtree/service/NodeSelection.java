package io.revtree.service;

/**
 * The nodes that an edit has selected by a pattern and conditions.
 *
 * @param nodes their number, including those that had the values already
 * @param partial whether the pattern also covers places that the caller may not read, which were not searched
 */
public record NodeSelection(int nodes, boolean partial) {}

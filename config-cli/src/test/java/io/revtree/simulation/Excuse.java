package io.revtree.simulation;

/**
 * A documented limit that can make the runs with and without upkeep differ.
 *
 * @param step the number of the step that meets the limit; without it, the runs must be equal again
 */
record Excuse(ProductExemption exemption, int step) {}

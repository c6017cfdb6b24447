/**
 * Versions of a schema: their comparison, the conditions for replacing one, and the schemas that upgrades and merges make of
 * several. Nothing here knows commits.
 */
@NullMarked
package io.revtree.internal.proto.evolution;

import org.jspecify.annotations.NullMarked;

/** The overview of a change for its reviewer: moves, equal edits, and the targets of reconcilers. */
@NullMarked
package io.revtree.service.summary;

import org.jspecify.annotations.NullMarked;

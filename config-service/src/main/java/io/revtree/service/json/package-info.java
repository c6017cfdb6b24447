/** The JSON of commits, changes, conflicts, violations and outcomes, which all front ends share. */
@NullMarked
package io.revtree.service.json;

import org.jspecify.annotations.NullMarked;

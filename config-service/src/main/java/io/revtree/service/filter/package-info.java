/** The enforcement of a permit: the filter of all that is read, and the guards of all that is written. */
@NullMarked
package io.revtree.service.filter;

import org.jspecify.annotations.NullMarked;

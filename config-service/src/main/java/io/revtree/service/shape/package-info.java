/** The summary of many documents, and the guess which of their values are secrets. Start reading at {@code DataShape}. */
@NullMarked
package io.revtree.service.shape;

import org.jspecify.annotations.NullMarked;

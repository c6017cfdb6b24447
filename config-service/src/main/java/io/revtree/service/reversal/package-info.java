/** Warnings of files that are older than the tree. Start reading at {@code Reversals}. */
@NullMarked
package io.revtree.service.reversal;

import org.jspecify.annotations.NullMarked;

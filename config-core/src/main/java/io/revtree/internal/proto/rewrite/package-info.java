/** The conversion of encoded messages by the stored steps of migrations. */
@NullMarked
package io.revtree.internal.proto.rewrite;

import org.jspecify.annotations.NullMarked;

/** The writer of a stored schema as .proto texts. */
@NullMarked
package io.revtree.service.proto;

import org.jspecify.annotations.NullMarked;

/**
 * Extensions of a schema: the additions of optional fields that a team may make without an admin. {@link
 * io.revtree.internal.proto.extension.SchemaStep} decides whether a newer schema is one.
 */
@NullMarked
package io.revtree.internal.proto.extension;

import org.jspecify.annotations.NullMarked;

/**
 * The options that the owner of a tree sets in its schema: rules, secrets and ways to merge. They are read, checked, merged and
 * carried to other versions of the types here. Nothing here applies them to values.
 */
@NullMarked
package io.revtree.internal.proto.option;

import org.jspecify.annotations.NullMarked;

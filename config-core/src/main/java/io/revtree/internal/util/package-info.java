/**
 * Algorithms, collections and system calls that know neither protobuf nor trees.
 */
@NullMarked
package io.revtree.internal.util;

import org.jspecify.annotations.NullMarked;

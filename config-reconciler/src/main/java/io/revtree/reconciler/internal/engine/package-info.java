/** The rounds of a reconciler and the input of its calls, which drivers and agents share. Not part of the API. Start at {@code Engine}. */
@NullMarked
package io.revtree.reconciler.internal.engine;

import org.jspecify.annotations.NullMarked;

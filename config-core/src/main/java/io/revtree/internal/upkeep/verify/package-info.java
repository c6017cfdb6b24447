/**
 * Verification and repair: reads and checks everything that the refs of a store lead to, and repairs it from another
 * store if there is one. This also works if the tree cannot be opened, and memory is limited whatever the store
 * holds.
 *
 * <p>The rules of the format are where things are decoded: for envelopes in {@code object}, for chunks in
 * {@code prolly}, for nodes in {@code node}, for commits and refs in {@code commit}. This package has the walk from
 * one object to the next, and the record of the objects that were checked.
 */
@NullMarked
package io.revtree.internal.upkeep.verify;

import org.jspecify.annotations.NullMarked;

/**
 * The public API of Revtree, a version-controlled tree of protobuf messages.
 *
 * <p>Start with {@link io.revtree.ConfigRoot}: it opens a tree and is its main branch. A
 * {@link io.revtree.ConfigTransaction} groups edits into one commit, a {@link io.revtree.ConfigSnapshot} is the tree at
 * one commit, a {@link io.revtree.ConfigProxy} is a subtree, and a {@link io.revtree.ConfigListener} hears of changes.
 * A {@link io.revtree.CommitCheck} can refuse any commit.
 *
 * <p>All exceptions are unchecked. A caller can handle them as follows:
 *
 * <ul>
 *   <li><b>Correct the request:</b> {@link io.revtree.InvalidPathException}, {@link io.revtree.InvalidNameException},
 *       {@link io.revtree.InvalidSchemaException}, {@link io.revtree.NodeNotFoundException},
 *       {@link io.revtree.NotAContainerException}, {@link io.revtree.TypeMismatchException},
 *       {@link io.revtree.DuplicateKeyException}, {@link io.revtree.KeyChangeException},
 *       {@link io.revtree.ReadOnlyFieldException}, {@link io.revtree.LimitExceededException},
 *       {@link io.revtree.RevisionNotFoundException}, {@link io.revtree.PrunedRevisionException},
 *       {@link io.revtree.ClosedTransactionException}, {@link io.revtree.ExclusiveProxyException},
 *       {@link io.revtree.RuleViolationException}.
 *   <li><b>Read the newest state and decide again:</b> {@link io.revtree.MergeConflictException},
 *       {@link io.revtree.RejectedChangeException}, {@link io.revtree.NoCommonAncestorException},
 *       {@link io.revtree.ShiftedElementException}, {@link io.revtree.UnexpectedChangeException}.
 *   <li><b>Try again:</b> {@link io.revtree.ContentionException}, {@link io.revtree.CommitWithdrawnException},
 *       {@link io.revtree.CollectionInterruptedException}, {@link io.revtree.store.StoreUnavailableException}.
 *   <li><b>Find out what happened:</b> {@link io.revtree.UnknownCommitException}; ask
 *       {@link io.revtree.ConfigRoot#landed}.
 *   <li><b>Open another store, or use another release:</b> {@link io.revtree.NoTreeException},
 *       {@link io.revtree.TreeExistsException}, {@link io.revtree.SchemaMismatchException},
 *       {@link io.revtree.UnreadableTreeException}.
 *   <li><b>Repair the store:</b> {@link io.revtree.CorruptObjectException}; run {@link io.revtree.ConfigRoot#verify}.
 * </ul>
 *
 * <p>No class of this package, or of the packages below it, names an engine.
 */
@NullMarked
package io.revtree;

import org.jspecify.annotations.NullMarked;

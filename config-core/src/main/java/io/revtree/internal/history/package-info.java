/**
 * The readers of past and new commits.
 *
 * <p><b>Log of a path.</b> {@code Candidates} supplies the commits that may have changed the path, and {@code PathChanges} compares their
 * trees to find those that did. The candidates come from the index of history through {@code IndexSearch}; where the index has no data,
 * {@code FirstParents} supplies all commits. {@code JointReads} combines the reads for many commits into few store calls.
 * {@code HistoryIndex} keeps the index up to date.
 *
 * <p><b>Listener.</b> {@code BranchPoller} looks for new commits, with one thread per watched branch. Each listener has a position in the
 * history, which its {@code ListenerRegistration} holds in memory. {@code ListenerPositions} advances these positions, and {@code Delivery}
 * calls the listener.
 */
@NullMarked
package io.revtree.internal.history;

import org.jspecify.annotations.NullMarked;

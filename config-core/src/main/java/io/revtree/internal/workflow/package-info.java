/**
 * The capabilities that keep records in side branches. They are part of the core, since no prune or rekey may skip them.
 * The comment of {@code Announcement} explains how a record and its commit survive a crash.
 *
 * <p><b>Reconciler.</b> The package {@code reconciler} has the ledger, the roll-outs and the agents, and says where to start. {@code LeaseKeeper}
 * holds the lease that lets only one instance work.
 *
 * <p><b>Confirmed commit.</b> The class comment of {@code Deadlines} lists the steps from the commit to its confirmation or rollback.
 * {@code Recorder} stores the deadline before the commit becomes the head of its branch, and {@code Settler} decides between confirmation
 * and rollback. {@code RollbackTree} computes the rollback by replaying the history without the unconfirmed commit.
 *
 * <p><b>Folder.</b> Applying a folder of files is a three-way merge. {@code FileTree} makes a tree of the files, and {@code BaseSearch}
 * finds the content that they were edited from. {@code FolderSides} makes two copies of the tree at the branch's head. It replaces the
 * folder's nodes by the files in one copy, and by the last applied content in the other, which serves as the merge base. An ordinary merge
 * then combines the first copy with the head. {@code FolderCommit} commits the result.
 *
 * <p><b>Proposal.</b> In {@code config-service}, {@code TrialMerge} previews the proposal's merge, and is the one place that produces the
 * reasons for refusing it. {@code Approvers} decides which approvals count. In {@code config-core}, the class comment of {@code Landings}
 * explains why a proposal is merged at most once.
 */
@NullMarked
package io.revtree.internal.workflow;

import org.jspecify.annotations.NullMarked;

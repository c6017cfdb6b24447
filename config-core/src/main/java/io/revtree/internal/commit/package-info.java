/**
 * Commits and refs, and the way from a changed tree to the head of a branch.
 *
 * <p><b>Commit.</b> Read the numbered list in the class comment of {@code Branch} first. {@code GroupCommit} schedules the threads that
 * commit to one branch, so that their commits share one write to the store. A {@code PendingCommit} is one such commit, and
 * {@code DraftStack} holds the commits that wait for the next write, each built on the previous one. {@code Batch.send}, in
 * {@code Publisher}, moves the branch's head. An edit that was refused also waits for that write: it was built on the waiting commits, so
 * its refusal is final only once they are in the store.
 */
@NullMarked
package io.revtree.internal.commit;

import org.jspecify.annotations.NullMarked;

/**
 * One state of the tree: its nodes and stored objects, with reads, edits, diffs and merges. The group knows no commits.
 *
 * <p><b>Read.</b> {@code ConfigView.get}, which {@code AbstractConfigView} implements, calls {@code Tree.readOwn}. That method returns the
 * message from {@code PathIndex} if it is cached there. Otherwise {@code ResolvedPath} turns the path into fields and keys, and
 * {@code Container.get} finds each child on the path. A container is stored as a search tree of objects called chunks, which
 * {@code ProllyMap.get} descends. {@code ObjectReader.load} gets each object from the cache or from the store.
 *
 * <p><b>Edit.</b> {@code TreeEditor.update} makes a {@code TreeEdit}. Trees are immutable: an edit copies the nodes from the root down to
 * the one that changes, and shares the rest. {@code MessageSplitter} splits the user's message into nodes, and {@code FieldUpdate}
 * preserves the stored fields that the program's schema does not know. {@code Tree.hash} computes the bytes and hashes of the new nodes
 * when a commit is made.
 *
 * <p><b>Merge.</b> {@code ThreeWayMerge} merges the trees node by node, and {@code FieldMerge} merges the fields of one node. In a deep
 * merge of a list, {@code Alignment} matches the elements of each side with those of the base, and {@code ListMerge} orders the merged
 * list. For a merge of branches, {@code MergeBases} finds the common ancestors, and {@code BranchMerge} commits the result. Meanwhile,
 * {@code PinnedMerge} keeps a garbage collection from deleting the commit that is being merged. For a transaction,
 * {@code TransactionConditions} adds a conflict for each condition that no longer holds, such as {@code tx.require(path)}, which demands
 * that nobody else has changed the path.
 */
@NullMarked
package io.revtree.internal.tree;

import org.jspecify.annotations.NullMarked;

/**
 * The public API of Revtree, a version-controlled tree of protobuf messages.
 *
 * <pre>{@code
 * static final ContainerPath<Switch> SWITCHES = ContainerPath.of("/switches", Switch.class);
 *
 * ConfigRoot root = ConfigRoot.open(store, Network.getDefaultInstance());
 * root.add(SWITCHES, Switch.newBuilder().setName("sw-1").build());
 * root.edit(SWITCHES.child("sw-1"), sw -> sw.toBuilder().setMtu(9000).build());
 * root.watch(SWITCHES.each(), event -> event.changes().forEach(change -> push(change.path(), change.after())));
 * }</pre>
 *
 * <h2>Daily use</h2>
 *
 * <p>Most programs need only these types:
 *
 * <ul>
 *   <li><b>Open:</b> {@link io.revtree.store.KvStores} opens a store by its URL. {@link io.revtree.ConfigRoot} opens the tree in it, and
 *       is its main {@link io.revtree.ConfigBranch}.
 *   <li><b>Address:</b> a {@link io.revtree.ContainerPath} names a container, and a {@link io.revtree.NodePath} a node.
 *   <li><b>Read:</b> {@link io.revtree.ConfigView} has all reads. A {@link io.revtree.ConfigSnapshot} is the tree at one
 *       {@link io.revtree.Commit}.
 *   <li><b>Write:</b> {@link io.revtree.ConfigEditor} has all edits. The {@link io.revtree.ConfigTransaction} of
 *       {@link io.revtree.ConfigBranch#transact} makes one commit of several. {@link io.revtree.ConfigBranch#commit} also returns that commit.
 *   <li><b>Watch:</b> a listener gets a {@link io.revtree.TypedEvent} for each commit, until its {@link io.revtree.Registration} is
 *       closed.
 * </ul>
 *
 * <h2>Further tasks</h2>
 *
 * <ul>
 *   <li><b>Authors and messages:</b> {@link io.revtree.CommitOptions}.
 *   <li><b>History:</b> {@link io.revtree.ConfigDiff}, {@link io.revtree.LogQuery}.
 *   <li><b>Merges and previews:</b> {@link io.revtree.Conflict}, {@link io.revtree.PreparedCommit}.
 *   <li><b>Subtrees, hooks and checks:</b> {@link io.revtree.ConfigProxy}, {@link io.revtree.CommitCheck}.
 *   <li><b>Schemas:</b> {@link io.revtree.Schema}, {@link io.revtree.Migration}.
 *   <li><b>Secrets:</b> {@link io.revtree.Keyring}.
 * </ul>
 *
 * <h2>Maintenance</h2>
 *
 * <p>The command line does these tasks too, so few programs call them. {@link io.revtree.ConfigRoot} prunes, collects, verifies and copies;
 * {@link io.revtree.Maintenance} has previews, progress reports and the rarer tasks.
 *
 * <ul>
 *   <li><b>Pruning and garbage collection:</b> {@link io.revtree.Retention}, {@link io.revtree.ScheduledPruning},
 *       {@link io.revtree.Maintenance.CollectOptions}.
 *   <li><b>Verification and repair:</b> {@link io.revtree.Verification}.
 *   <li><b>Monitoring:</b> {@link io.revtree.ConfigObserver}, {@link io.revtree.RootStatistics}.
 * </ul>
 *
 * <h2>Exceptions</h2>
 *
 * <p>All exceptions are unchecked. Those of the tree and of its store extend {@link io.revtree.store.RevtreeException}, and
 * {@link io.revtree.FaultKind} classifies them. A caller can handle them as follows:
 *
 * <ul>
 *   <li><b>Correct the request:</b> {@link io.revtree.InvalidPathException}, {@link io.revtree.NodeNotFoundException},
 *       {@link io.revtree.TypeMismatchException}, {@link io.revtree.DuplicateKeyException}, {@link io.revtree.RuleViolationException},
 *       {@link io.revtree.RevisionNotFoundException}, {@link io.revtree.PrunedRevisionException}, {@link io.revtree.ExclusiveProxyException}.
 *   <li><b>Read the newest state and decide again:</b> {@link io.revtree.MergeConflictException},
 *       {@link io.revtree.RejectedChangeException}, {@link io.revtree.ShiftedElementException}, {@link io.revtree.UnexpectedChangeException}.
 *   <li><b>Try again:</b> {@link io.revtree.ContentionException}, {@link io.revtree.CommitWithdrawnException},
 *       {@link io.revtree.store.StoreUnavailableException}.
 *   <li><b>Find out what happened:</b> {@link io.revtree.UnknownCommitException}; ask {@link io.revtree.ConfigRoot#landed}.
 *   <li><b>Open another store, or use another release:</b> {@link io.revtree.NoTreeException}, {@link io.revtree.SchemaMismatchException}.
 *   <li><b>Report it:</b> any other {@link io.revtree.ConfigException}, whose message names the place and the remedy.
 * </ul>
 *
 * <p>No class of this package, or of the packages below it, names an engine.
 */
@NullMarked
package io.revtree;

import org.jspecify.annotations.NullMarked;

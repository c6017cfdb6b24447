package io.revtree.internal.history.index;

import io.revtree.ConfigException;
import io.revtree.index.IndexProtos;
import io.revtree.internal.commit.branch.CommitFollower;
import io.revtree.internal.commit.branch.Draft;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Shortcuts;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The index of history of an open tree: which commits changed which places; see docs/format.md, chapter 5. Thread-safe.
 *
 * <p>The thread whose commit completes a smallest span adds that span before it returns, so commands that make one commit keep the index
 * up as well as a server. A process that takes turns with others does it in the background: it has to read their commits, and would
 * lose its turn meanwhile. A failure is logged and fails no commit; the next span makes up for it.
 */
public final class HistoryIndex implements CommitFollower {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.index.HistoryIndex");

    /** Number of smallest spans that one commit makes at most: its own, and some that others have left out. */
    private static final int SPANS_PER_COMMIT_MAX = 4;

    /** Number of spans whose commits one call to the store looks for. */
    private static final int SPANS_PER_CALL = 256;

    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Repository repository;
    private final SideBranch<Tree> branch;
    private final SpanSizes sizes;
    private final RecentChanges recent;
    private final AtomicBoolean updating = new AtomicBoolean();

    private volatile @Nullable Thread background;

    public HistoryIndex(Repository repository, SpanSizes sizes) {
        this.repository = repository;
        this.branch = SideBranch.ofTree(repository, SideRefs.HISTORY, IndexProtos.Index.getDefaultInstance());
        this.sizes = sizes;
        this.recent = new RecentChanges(repository.context().reader());
        var _ = repository.onClose(this::awaitBackground);
    }

    /** Returns a reader for one question, which asks the store for the index when it first needs it. */
    public IndexReader reader() {
        return new IndexReader(repository, sizes, this::readOrEmpty);
    }

    /** Returns the shortcuts for one walk through history. */
    public Shortcuts shortcuts() {
        return new IndexShortcuts(reader());
    }

    private IndexTree readOrEmpty() {
        try {
            return new IndexTree(isPossible() ? branch.read() : null);
        } catch (ConfigException e) {
            LOG.debug("The index of history cannot be read", e);
            return new IndexTree(null);
        }
    }

    @Override
    public void landed(Draft draft) {
        if (repository.formatVersion() > StoreMeta.VERSION_FIRST) {
            recent.note(draft);
        }
    }

    @Override
    public void returning(Draft draft, boolean takesTurns) {
        CommitObject commit = draft.next().commit();
        boolean endsSpan = sizes.floor(commit.sequence())
                != sizes.floor(draft.base().commit().sequence());
        if (endsSpan && updating.compareAndSet(false, true)) {
            Runnable work = () -> {
                try {
                    tryTo(index -> update(index, SPANS_PER_COMMIT_MAX).run(commit));
                } finally {
                    updating.set(false);
                }
            };
            if (!takesTurns || !startInBackground(work)) {
                work.run();
            }
        }
    }

    /** Runs work in a thread for which closing the tree waits; returns false if the system has no thread left. */
    private boolean startInBackground(Runnable work) {
        Thread thread = SystemCalls.daemon(work, "revtree-index");
        try {
            thread.start();
        } catch (OutOfMemoryError e) {
            return false;
        }
        background = thread;
        return true;
    }

    private void awaitBackground() {
        Thread thread = background;
        if (thread != null) {
            SystemCalls.await(thread, CLOSE_NANOS);
        }
    }

    /** Adds all spans that the histories of the branches lack, and removes those whose commits were deleted. */
    public void complete() {
        tryTo(read -> {
            IndexTree index = read;
            for (CommitObject head : repository.branches().values()) {
                index = update(index, IndexUpdate.COMPLETE).run(head);
            }
            List<String> dead = dead(index.keys().iterator());
            if (!dead.isEmpty()) {
                branch.commit(tree -> IndexTree.without(tree, dead));
            }
        });
    }

    private IndexUpdate update(IndexTree index, long budget) {
        return new IndexUpdate(repository, branch, index, sizes, recent, budget);
    }

    /** Returns the keys of the spans whose newest commit is not in the store. */
    private List<String> dead(Iterator<String> keys) {
        List<String> dead = new ArrayList<>();
        while (keys.hasNext()) {
            List<String> batch = new ArrayList<>();
            while (keys.hasNext() && batch.size() < SPANS_PER_CALL) {
                batch.add(keys.next());
            }
            Set<BlobId> stored = repository
                    .store()
                    .readBlobs(batch.stream().map(SpanName::commitOf).toList())
                    .keySet();
            batch.stream()
                    .filter(key -> !stored.contains(SpanName.commitOf(key)))
                    .forEach(dead::add);
        }
        return dead;
    }

    /** Works on the newest state of the index. A damaged index is deleted, so that it can be built again. */
    private void tryTo(Consumer<IndexTree> work) {
        try {
            if (isPossible()) {
                workOrDelete(work);
            }
        } catch (RuntimeException | OutOfMemoryError e) { // the caller's commit has landed, and must not seem to fail
            LOG.warn("The index of history stays behind, which only slows down searches in history: {}", e.toString());
        }
    }

    private void workOrDelete(Consumer<IndexTree> work) {
        IndexTree index = null;
        try {
            index = new IndexTree(branch.read());
            work.accept(index);
        } catch (CorruptObjectException damage) {
            // If others have written the index meanwhile, a collection may have deleted the older state.
            if (index == null || index.isSameAs(readOrEmpty())) {
                branch.delete();
            }
            throw damage;
        }
    }

    private boolean isPossible() {
        return repository.reloadFormatVersion() > StoreMeta.VERSION_FIRST;
    }
}

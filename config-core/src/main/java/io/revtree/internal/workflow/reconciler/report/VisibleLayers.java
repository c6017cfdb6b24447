package io.revtree.internal.workflow.reconciler.report;

import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.store.BlobId;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The test of whether a caller may read the layers behind a target's calls. Calls get effective values, which their errors and the applied
 * state repeat, also after the target has left a layer. Thread-safe.
 */
final class VisibleLayers {
    private static final int KEPT_MAX = 10_000;

    private record Place(BlobId commit, String path) {}

    private final Repository repository;
    private final Timeline timeline;
    private final NodeSet visible;

    /** Many targets share a read, which can span many heirs. */
    private final Map<Place, Boolean> known = new HashMap<>();

    VisibleLayers(Repository repository, CommitState head, NodeSet visible) {
        this.repository = repository;
        this.timeline = new Timeline(repository, head);
        this.visible = visible;
    }

    /**
     * Returns whether the layers of the heirs at a path and below it are visible: now, at a target's last call, and in its applied state.
     *
     * @param since the sequence at which the target became due
     */
    synchronized boolean has(String path, @Nullable CallResult last, long since) {

        try {
            return has(path, timeline.head())
                    && (last == null
                            || !last.hasFailed()
                            || has(
                                    path,
                                    timeline.at(Math.min(
                                            last.givenCommit(),
                                            timeline.head().commit().sequence()))))
                    && (last == null || !last.hasApplied() || has(path, applied(last, since)));
        } catch (ConfigException e) {
            return has(path, null); // a state is damaged or pruned, or its schema lacks the path
        }
    }

    /** Returns the state of the applied commit. If that was pruned, the last one before the target became due has the same layers. */
    private @Nullable CommitState applied(CallResult last, long since) {
        CommitObject commit =
                repository.commits().find(RecordIds.id(last.applied().commit()));
        return commit == null
                ? timeline.at(Math.max(0, since - 1))
                : timeline.head().ancestor(commit);
    }

    private boolean has(String path, @Nullable CommitState state) {
        if (state == null) {
            return !timeline.head().schema().inherits();
        } else if (known.size() >= KEPT_MAX) {
            known.clear();
        }
        return known.computeIfAbsent(
                new Place(state.commit().id(), path),
                _ -> state.heirsWithin(ConfigPath.parse(path))
                        .filter(heir -> heir.place().isIn(visible))
                        .allMatch(heir -> heir.isReadableIn(visible)));
    }
}

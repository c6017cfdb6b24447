package io.revtree.service.root;

import io.revtree.ChangeKind;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.Committed;
import io.revtree.ConfigBranch;
import io.revtree.ConfigChange;
import io.revtree.ConfigEvent;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.NodeNotFoundException;
import io.revtree.PrunedRevisionException;
import io.revtree.Region;
import io.revtree.Registration;
import io.revtree.Resync;
import io.revtree.RevisionNotFoundException;
import io.revtree.Skipped;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.Feed;
import io.revtree.service.WatchEvent;
import io.revtree.service.access.Permit;
import io.revtree.service.filter.ReadFilter;
import io.revtree.service.request.RequestException;
import io.revtree.store.StoreException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The changes of a branch of a root that match a pattern. Thread-safe. */
final class RootFeed implements Feed {

    private final ConfigRoot root;
    private final ConfigBranch branch;
    private final String pattern;
    private final JsonCodec codec;
    private final CommitId newest;
    private final Permit permit;

    /** The pattern that the branch is watched for. A node above a readable one comes and goes with the nodes below it. */
    private final String watched;

    RootFeed(ConfigRoot root, ConfigBranch branch, String pattern, JsonCodec codec, Permit permit) {
        this.permit = permit;
        this.root = root;
        this.branch = branch;
        this.pattern = pattern;
        this.codec = codec;
        ConfigSnapshot state = branch.refresh();
        state.checkPattern(pattern);
        this.newest = state.commit().id();
        ReadFilter filter = new ReadFilter(root, permit);
        filter.requirePattern(state, pattern);
        boolean isReadable = !filter.hides() || permit.readable().includes(state, state.region(List.of(pattern)));
        this.watched = isReadable || pattern.endsWith("/**") ? pattern : (pattern.equals("/") ? "" : pattern) + "/**";
    }

    @Override
    public String branch() {
        return branch.name();
    }

    @Override
    public CommitId start(@Nullable String from) {
        if (from == null || from.isEmpty()) {
            return newest;
        }
        try {
            return CommitId.parse(from);
        } catch (IllegalArgumentException e) {
            return root.at(from).commit().id();
        }
    }

    @Override
    public Watch watch(@Nullable CommitId after, Consumer<WatchEvent> listener) {
        Consumer<ConfigEvent> translating = new Translation(listener);
        Registration registration =
                after == null ? branch.watchState(watched, translating) : branch.watch(watched, after, translating);
        return new Watch() {
            @Override
            public @Nullable CommitId position() {
                return branch.position(registration);
            }

            @Override
            public void close() {
                registration.close();
            }
        };
    }

    /** The listener of one watch. Each event is filtered by the rights that the caller has then. */
    private final class Translation implements Consumer<ConfigEvent> {

        private final Consumer<WatchEvent> listener;

        /** The nodes that were readable at the last event. */
        private Region readable = permit.readable();

        Translation(Consumer<WatchEvent> listener) {
            this.listener = listener;
        }

        @Override
        public void accept(ConfigEvent event) {
            ReadFilter filter = new ReadFilter(root, permit.now());
            if (!isPermitted(filter)) {
                readable = Region.NONE; // if the right comes back, the listener has missed this event
                return;
            }
            Region now = filter.permit().readable();
            boolean isOutdated = now != readable
                    && !(now.includes(branch.head(), readable) && readable.includes(branch.head(), now));
            readable = now;
            if (event instanceof Committed committed) {
                deliver(filter, committed.commit(), null, committed.changes(), isOutdated);
            } else if (event instanceof Skipped skipped) {
                deliver(filter, skipped.to(), skipped.from(), skipped.changes(), isOutdated);
            } else {
                replace(filter, ((Resync) event).snapshot());
            }
        }

        /** @param isOutdated whether the listener knows nodes that it may not read any more, or lacks those that it now may */
        private void deliver(
                ReadFilter filter, Commit commit, @Nullable Commit from, List<ConfigChange> all, boolean isOutdated) {
            String id = commit.id().toString();
            List<ConfigChange> changes;
            try {
                changes = visible(filter, commit, from, all);
            } catch (PrunedRevisionException | LimitExceededException | StoreException e) { // the state misses nothing
                replace(filter, root.at(id));
                return;
            }
            if (!changes.isEmpty() || (all.isEmpty() && !filter.hides())) {
                listener.accept(new WatchEvent.Changed(
                        filter.commit(commit), from == null ? null : filter.commit(from), changes, readable));
            }
            if (isOutdated) {
                replace(filter, root.at(id));
            }
        }

        private void replace(ReadFilter filter, ConfigSnapshot state) {
            listener.accept(new WatchEvent.Replaced(new SnapshotState(root, state, codec, filter)));
        }
    }

    /** Returns the changes of the pattern that a caller sees, of those that the watched one had. */
    private List<ConfigChange> visible(
            ReadFilter filter, Commit commit, @Nullable Commit from, List<ConfigChange> all) {
        ConfigSnapshot state = branch.head();
        if (watched.equals(pattern)
                && (!filter.hides()
                        || all.stream()
                                .allMatch(change ->
                                        change.kind() == ChangeKind.UPDATE && filter.mayRead(state, change.path())))) {
            return all;
        }
        if (all.stream().allMatch(change -> isHidden(filter, state, change))) {
            return List.of();
        }
        CommitId before = from == null ? commit.parents().get(0) : from.id();
        return filter.diff(Bridge.CORE.unconverted(
                        root.diff(before.toString(), commit.id().toString())))
                .changes(pattern);
    }

    /** Returns whether a state shows that a change is hidden. It cannot tell that of a node in a field which a migration has removed. */
    private static boolean isHidden(ReadFilter filter, ConfigSnapshot state, ConfigChange change) {
        try {
            return filter.extent(state, state.canonicalPath(change.path()).toString()) == Region.Extent.NONE;
        } catch (NodeNotFoundException e) {
            return false;
        }
    }

    @Override
    public boolean isPermitted() {
        return isPermitted(new ReadFilter(root, permit.now()));
    }

    private boolean isPermitted(ReadFilter filter) {
        try {
            if (filter.hides()) {
                filter.requirePattern(branch.head(), pattern);
            }
            return true;
        } catch (RequestException e) {
            return false;
        } catch (NodeNotFoundException e) {
            return true; // a migration has removed the watched field; the removals of its nodes are filtered like any
            // change
        }
    }

    @Override
    public boolean isDeleted() {
        try {
            var _ = branch.refresh();
            return false;
        } catch (RuntimeException e) { // a watch outlasts other faults, such as a store that is away
            return e instanceof RevisionNotFoundException && !(e instanceof PrunedRevisionException);
        }
    }
}

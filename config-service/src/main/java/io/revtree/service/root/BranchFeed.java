package io.revtree.service.root;

import io.revtree.CommitId;
import io.revtree.Committed;
import io.revtree.ConfigBranch;
import io.revtree.ConfigEvent;
import io.revtree.ConfigListener;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.PrunedRevisionException;
import io.revtree.Registration;
import io.revtree.Resync;
import io.revtree.RevisionNotFoundException;
import io.revtree.Skipped;
import io.revtree.json.JsonCodec;
import io.revtree.service.Feed;
import io.revtree.service.WatchEvent;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The changes of a branch of a root that match a pattern. Thread-safe. */
final class BranchFeed implements Feed {

    private final ConfigRoot root;
    private final ConfigBranch branch;
    private final String pattern;
    private final JsonCodec codec;
    private final CommitId newest;

    BranchFeed(ConfigRoot root, ConfigBranch branch, String pattern, JsonCodec codec) {
        this.root = root;
        this.branch = branch;
        this.pattern = pattern;
        this.codec = codec;
        ConfigSnapshot state = branch.refresh();
        state.checkPattern(pattern);
        this.newest = state.commit().id();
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
        ConfigListener translating = event -> listener.accept(translated(event));
        Registration registration =
                after == null ? branch.watchState(pattern, translating) : branch.watch(pattern, after, translating);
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

    private WatchEvent translated(ConfigEvent event) {
        if (event instanceof Committed committed) {
            return new WatchEvent.Changed(committed.commit(), null, committed.changes());
        }
        if (event instanceof Skipped skipped) {
            return new WatchEvent.Changed(skipped.to(), skipped.from(), skipped.changes());
        }
        return new WatchEvent.Replaced(new SnapshotState(root, ((Resync) event).snapshot(), codec, RevealRight.NONE));
    }

    @Override
    public boolean isDeleted() {
        try {
            var unused = branch.refresh();
            return false;
        } catch (RuntimeException e) { // a watch outlasts other faults, such as a store that is away
            return e instanceof RevisionNotFoundException && !(e instanceof PrunedRevisionException);
        }
    }
}

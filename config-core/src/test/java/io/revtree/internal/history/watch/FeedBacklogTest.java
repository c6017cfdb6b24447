package io.revtree.internal.history.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ChangeKind;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigPath;
import io.revtree.RevisionId;
import io.revtree.TransactionId;
import io.revtree.internal.tree.diff.NodeChange;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.store.BlobId;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the limits of what is kept for listeners that are behind. */
class FeedBacklogTest {

    private final WatchedPattern watchedPattern = new WatchedPattern(PathPattern.parse("/**"), 0);

    private static FeedPosition position(long sequence) {
        return FeedPosition.of(commit(sequence));
    }

    private static Commit commit(long sequence) {
        BlobId id =
                BlobId.of(ByteBuffer.allocate(BlobId.BYTES).putLong(sequence).array());
        return new Commit(
                new CommitId(id),
                new RevisionId(id),
                List.of(),
                "",
                "",
                Instant.EPOCH,
                sequence,
                TransactionId.random());
    }

    private FeedEntry entry(long from, int changes) {
        MatchedChanges matches = new MatchedChanges(1_000);
        for (int i = 0; i < changes; i++) {
            matches.add(Set.of(watchedPattern), change(i));
        }
        return FeedEntry.matched(commit(from), commit(from + 1), true, from, matches);
    }

    @Test
    void entriesAndTheirChangesAreLimited() {
        FeedBacklog backlog = new FeedBacklog(100, 50);
        List<FeedEntry> entries = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            entries.add(entry(i, 1 + i % 10));
            backlog.add(entries.get(i));
            assertThat(entries.stream().mapToInt(FeedEntry::size).sum()).isLessThanOrEqualTo(50);
            assertThat(entries.get(i).event(watchedPattern)).isNotNull();
        }
        assertThat(backlog.from(position(399))).isNull();
        assertThat(backlog.from(position(400))).isSameAs(entries.get(400));
        assertThat(backlog.start()).isEqualTo(position(400));
    }

    @Test
    void theNewestEntryKeepsItsChangesWhateverTheirNumber() {
        FeedBacklog backlog = new FeedBacklog(100, 50);
        FeedEntry large = entry(0, 200);
        backlog.add(large);
        assertThat(large.size()).isEqualTo(200);
        backlog.add(entry(1, 1));
        assertThat(large.size()).isZero();
    }

    @Test
    void onlyTheMatchingPatternsAreKeptWhenThereAreTooManyChanges() {
        MatchedChanges matches = new MatchedChanges(10);
        WatchedPattern other = new WatchedPattern(PathPattern.parse("/*"), 0);
        for (int i = 0; i < 11; i++) {
            matches.add(Set.of(watchedPattern), change(i));
        }
        matches.add(Set.of(other), change(0));
        assertThat(matches.isOverLimit()).isTrue();
        assertThat(matches.size()).isZero();
        assertThat(matches.patterns()).containsExactlyInAnyOrder(watchedPattern, other);
        assertThat(matches.of(watchedPattern)).isNull();
        assertThat(matches.of(new WatchedPattern(PathPattern.parse("/"), 0))).isEmpty();
    }

    @Test
    void anEntryKnowsNoChangesForAPatternThatWasAddedLater() {
        FeedEntry entry = entry(3, 1);
        assertThat(entry.event(new WatchedPattern(PathPattern.parse("/"), 3))).isNotNull();
        assertThat(entry.event(new WatchedPattern(PathPattern.parse("/"), 4))).isNull();
    }

    private static NodeChange change(int number) {
        return new NodeChange(ConfigPath.parse("/" + number), ChangeKind.UPDATE, null, null, null);
    }
}

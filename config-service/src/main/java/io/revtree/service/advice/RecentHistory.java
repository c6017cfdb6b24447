package io.revtree.service.advice;

import io.revtree.Commit;
import io.revtree.ConfigDiff;
import io.revtree.LogQuery;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.bridge.Bridge;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The last commits of a branch and of its nodes, as far as the caller may read them. Each is read once. Not thread-safe. */
final class RecentHistory {
    private static final int BRANCH_COMMITS_MAX = 20;
    private static final int NODE_COMMITS_MAX = 8;
    private static final int SEARCHED_COMMITS_MAX = 5_000;

    /** The limit of the search for a caller who may not read the time of the oldest searched commit. */
    private static final Duration AGE_MAX = Duration.ofDays(30);

    private final int effort;
    private final AdvisedWrite write;
    private final TreeService service;
    private final TreeState head;
    private final LogQuery window;
    private final Map<Long, ChangeSample> changes = new HashMap<>();
    private final Map<String, List<Commit>> byNode = new HashMap<>();

    /** @param effort the factor for the number of the last commits of the branch */
    RecentHistory(AdvisedWrite write, int effort) {
        this.effort = effort;
        this.write = write;
        this.service = write.service();
        this.head = write.before();
        Commit oldest = commitAt(head.commit().sequence() - SEARCHED_COMMITS_MAX);
        this.window = oldest == null
                ? LogQuery.ALL
                : LogQuery.ALL.withSince(
                        oldest.time().equals(Instant.EPOCH) ? Instant.now().minus(AGE_MAX) : oldest.time());
    }

    /** Returns the last commits of the branch, newest first. */
    List<Commit> commits() {
        return head.log(window, BRANCH_COMMITS_MAX * effort).commits();
    }

    /** Returns the last commits at or below a node, newest first. */
    List<Commit> commits(String path) {
        return byNode.computeIfAbsent(
                path,
                absent -> head.log(window.withPath(path), NODE_COMMITS_MAX).commits());
    }

    ChangeSample changes(Commit commit) {
        return changes.computeIfAbsent(commit.sequence(), absent -> {
            ConfigDiff diff = write.diffOf(commit);
            return diff == null ? ChangeSample.of(service, List.of()) : ChangeSample.of(service, diff, effort);
        });
    }

    /** Returns the commit that another one has rolled back; null if that is not a rollback, or if the commit was pruned. */
    @Nullable
    Commit rolledBackBy(Commit commit) {
        return commitAt(Bridge.rollsBack(commit));
    }

    private @Nullable Commit commitAt(long sequence) {
        try {
            return sequence <= 0
                    ? null
                    : service.at(head.commit().id() + "~" + (head.commit().sequence() - sequence))
                            .commit();
        } catch (PrunedRevisionException e) {
            return null;
        }
    }
}

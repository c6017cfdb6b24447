package io.revtree.internal.history.log;

import io.revtree.Commit;
import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.LogPage;
import io.revtree.LogQuery;
import io.revtree.NodeNotFoundException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.tree.inherit.EffectiveNode;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Search for the commits of a log that a {@link LogQuery} selects. Time never rises along first parents, so the commits of
 * a period are one stretch of the log: skip pointers lead to its beginning, and the walk stops at its end. For a single use
 * by one thread.
 */
public final class LogSearch {

    private final Repository repository;
    private final HistoryIndex index;
    private final Commits commits;
    private final LogQuery query;
    private final @Nullable ConfigPath path;
    private final @Nullable PathPattern pattern;
    private final CommitObject newest;
    private final Tree tree;
    private final VisibleCommits shown;
    private final long sinceMicros;

    /** Null for the changes of own values. */
    private @Nullable EffectiveLog effective;

    /**
     * Creates a search in the log of a commit.
     *
     * @param pattern the nodes of which a commit must have changed one; null for any change below the path
     * @param path the path of the query, from the root; with a pattern, the part of it that the index can look up
     * @param tree the tree of that commit, whose schema the path follows
     * @throws NodeNotFoundException if the schema does not know the path
     */
    public LogSearch(
            Repository repository,
            HistoryIndex index,
            LogQuery query,
            @Nullable PathPattern pattern,
            @Nullable ConfigPath path,
            CommitObject newest,
            Tree tree,
            VisibleCommits shown) {
        if (path != null) {
            tree.check(path);
        }
        this.pattern = pattern;
        this.repository = repository;
        this.index = index;
        this.commits = repository.commits();
        this.query = query;
        this.path = path == null && shown.visible() != NodeSet.ALL ? ConfigPath.ROOT : path;
        this.shown = shown;
        this.newest = newest;
        this.tree = tree;
        Instant since = query.since();
        this.sinceMicros = since == null ? Long.MIN_VALUE : microsRoundedUp(since);
    }

    /**
     * Lets this search select by the effective values at its path.
     *
     * @param requireLayers throws if the reader may not see a layer of an heir
     */
    public LogSearch ofEffectiveValues(Consumer<EffectiveNode> requireLayers) {
        effective = new EffectiveLog(
                repository, index, path == null ? ConfigPath.ROOT : path, tree, shown.visible(), requireLayers);
        return this;
    }

    /** Returns the selected commits, newest first. The stream is lazy. */
    public Stream<Commit> all() {
        CommitObject first = first();
        return first == null ? Stream.empty() : between(first, null);
    }

    /** Returns the first selected commits. */
    public LogPage page(int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("a page holds at least 1 commit, not " + limit);
        }
        CommitObject first = first();
        if (first == null) {
            return new LogPage(List.of(), null);
        }
        CommitObject end = endOfPage(first, limit);
        List<Commit> found = new ArrayList<>();
        try (Stream<Commit> selected = between(first, end)) {
            selected.limit(limit + 1L).forEachOrdered(found::add);
        } catch (RuntimeException e) {
            // The commits since an heir has left a hidden layer are readable, so only the next page is refused.
            end = effective == null ? null : effective.refused();
            if (end == null || found.isEmpty()) {
                throw e;
            }
        }
        return found.size() > limit
                ? new LogPage(found.subList(0, limit), found.get(limit))
                : new LogPage(found, end == null ? null : shown.of(repository, end));
    }

    /** Returns the newest kept commit of the period; null if there is none. */
    private @Nullable CommitObject first() {
        Instant until = query.until();
        long untilMicros = until == null ? Long.MAX_VALUE : CommitObject.micros(until);
        CommitObject first = commits.newestKept(newest, commit -> commit.time() <= untilMicros);
        return first == null || first.time() < sinceMicros ? null : first;
    }

    /** Returns the first commit that a page leaves to the next one; null if the page may search to the end. */
    private @Nullable CommitObject endOfPage(CommitObject first, int limit) {
        boolean isEveryCommitSelected = path == null && query.authors().isEmpty() && query.message() == null;
        long last = first.sequence() - Math.max(LogPage.SEARCHED_MAX, limit);
        // Clients that ask for a path alone rely on full pages.
        boolean isFull = isEveryCommitSelected || query.withPath((String) null).equals(LogQuery.ALL);
        if (last < 0 || (isFull && effective == null)) {
            return null;
        }
        CommitObject end =
                commits.newestKept(first, commit -> commit.sequence() <= last || commit.time() < sinceMicros);
        return end != null && end.time() >= sinceMicros && knowsPath(end) ? end : null;
    }

    /** Returns whether a commit's own schema has the path, which the request for the next page needs. */
    private boolean knowsPath(CommitObject commit) {
        try {
            if (path != null && !commit.schema().equals(newest.schema())) {
                repository.tree(commit).check(path);
            }
            return true;
        } catch (NodeNotFoundException | InvalidPathException e) {
            return false;
        }
    }

    /** Returns the selected commits from {@code first} on that are newer than {@code end}. */
    private Stream<Commit> between(CommitObject first, @Nullable CommitObject end) {
        long oldestMicros = end == null ? sinceMicros : end.time();
        long endSequence = end == null ? -1 : end.sequence();
        Predicate<String> byAuthor = byAuthor();
        return candidates(first, oldestMicros)
                .takeWhile(commit -> commit.time() >= oldestMicros && commit.sequence() > endSequence)
                .filter(effective == null ? commit -> true : effective)
                .filter(commit -> byAuthor.test(commit.author()))
                .map(commit -> shown.of(repository, commit))
                // A schema can change effective values by a commit whose author is hidden.
                .filter(commit -> effective == null || byAuthor.test(commit.author()))
                .filter(byMessage());
    }

    private Stream<CommitObject> candidates(CommitObject first, long oldestMicros) {
        if (path == null || effective != null) {
            return commits.firstParents(first);
        }
        PathLog log = new PathLog(repository, index, path, shown.visible());
        return pattern == null ? log.of(first, tree, oldestMicros) : log.matching(pattern, first, tree, oldestMicros);
    }

    private Predicate<Commit> byMessage() {
        String given = query.message();
        if (given == null) {
            return commit -> true;
        }
        String part = given.toLowerCase(Locale.ROOT);
        return commit -> commit.message().toLowerCase(Locale.ROOT).contains(part);
    }

    private Predicate<String> byAuthor() {
        return query.authors().stream()
                .map(LogSearch::byAuthor)
                .reduce(Predicate::or)
                .orElse(author -> true);
    }

    private static Predicate<String> byAuthor(String given) {
        boolean atStart = given.startsWith("^");
        boolean atEnd = given.endsWith("$");
        String part = given.substring(atStart ? 1 : 0, given.length() - (atEnd ? 1 : 0))
                .toLowerCase(Locale.ROOT);
        return name -> {
            String author = name.toLowerCase(Locale.ROOT);
            if (atStart) {
                return atEnd ? author.equals(part) : author.startsWith(part);
            }
            return atEnd ? author.endsWith(part) : author.contains(part);
        };
    }

    private static long microsRoundedUp(Instant time) {
        long micros = CommitObject.micros(time);
        return CommitObject.instant(micros).isBefore(time) ? micros + 1 : micros;
    }
}

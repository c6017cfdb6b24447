package io.revtree;

import com.google.protobuf.Message;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.history.log.LogSearch;
import io.revtree.internal.history.log.PathLog;
import io.revtree.internal.history.log.VisibleCommits;
import io.revtree.internal.history.watch.PatternHistory;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.path.PathMistakes;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.tree.pattern.PatternCheck;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The logs and histories of one snapshot. A history is the log of the same query, with the changes of each commit. For a single use by one thread.
 *
 * @param tree the stored tree of the commit
 */
record SnapshotHistory(
        ConfigSnapshot snapshot,
        Repository repository,
        HistoryIndex index,
        CommitObject commit,
        Tree tree,
        VisibleCommits shown) {

    /** The commits of a query, and the function that gives each its changes; none if it has changed nothing that is wanted. */
    record Selection<M extends Message>(LogSearch log, Function<Commit, Stream<TypedEvent<M>>> events) {

        Stream<TypedEvent<M>> all() {
            return log.all().flatMap(events);
        }

        TypedEvent.Page<M> page(int limit) {
            LogPage page = log.page(limit);
            return new TypedEvent.Page<>(page.commits().stream().flatMap(events).toList(), page.next());
        }
    }

    LogSearch log(LogQuery query) {
        NodePattern<?> nodes = query.nodes();
        String path = query.path();
        if (nodes != null) {
            return log(query, changing(nodes));
        }
        return path != null && PathPattern.hasWildcard(path) ? log(query, subtrees(path)) : logOfPath(query);
    }

    /** Returns the search that takes the path of the query literally. */
    LogSearch logOfPath(LogQuery query) {
        String path = query.path();
        return new LogSearch(
                repository, index, query, null, path == null ? null : ConfigPath.parse(path), commit, tree, shown);
    }

    private LogSearch log(LogQuery query, PathPattern pattern) {
        return new LogSearch(repository, index, query, pattern, PathLog.above(pattern, tree), commit, tree, shown);
    }

    private PathPattern changing(NodePattern<?> nodes) {
        return PathPattern.parse(
                CheckedPath.of(snapshot, nodes.segments.nodes()).changing());
    }

    private PathPattern subtrees(String pattern) {
        return PathMistakes.checked(
                tree,
                PathPattern.parse(
                        ConfigPath.parse(pattern).with(PathPattern.ANY).toString()));
    }

    /** Returns the events of the nodes that match a pattern, or of the children of a container. */
    Stream<ConfigEvent> events(String nodes) {
        PathPattern pattern = PathMistakes.checked(tree, PatternCheck.orChildren(PathPattern.parse(nodes), types()));
        Function<Commit, Stream<PatternHistory.Entry>> entries = entries(pattern);
        return log(LogQuery.ALL, pattern).all().flatMap(entries).map(this::event);
    }

    /** Selects the typed changes of some nodes. */
    <M extends Message> Selection<M> of(NodePattern<M> nodes, LogQuery query) {
        TypedChanges<M> typed = new TypedChanges<>(snapshot, nodes);
        LogSearch log = query.path() == null && query.nodes() == null ? log(query, typed.changing()) : log(query);
        return selection(log, typed.changing(), entry -> typed.of(entry.changes(), entry::trees, entry.classes()));
    }

    /** Selects the changes of all nodes at the path of a query, one by one. */
    Selection<Message> of(LogQuery query) {
        NodePattern<?> nodes = query.nodes();
        String path = query.path();
        PathPattern pattern = nodes != null ? changing(nodes) : subtrees(path == null ? "/" : path);
        return selection(
                log(query),
                pattern,
                entry -> entry.changes().stream()
                        .map(change -> new TypedChange<>(
                                CheckedPath.located(
                                        entry.trees().to().context().rootType(),
                                        ConfigPath.parse(change.path()),
                                        Message.class),
                                Optional.ofNullable(change.before()),
                                Optional.ofNullable(change.after()),
                                List.of(change),
                                List.of()))
                        .toList());
    }

    private <M extends Message> Selection<M> selection(
            LogSearch log, PathPattern pattern, Function<PatternHistory.Entry, List<TypedChange<M>>> changes) {
        return new Selection<>(
                log,
                entries(pattern)
                        .andThen(entries -> entries.map(entry -> new TypedEvent<>(event(entry), changes.apply(entry)))
                                .filter(event -> !event.changes().isEmpty())));
    }

    private Function<Commit, Stream<PatternHistory.Entry>> entries(PathPattern pattern) {
        PatternHistory history = new PatternHistory(repository, pattern, types(), shown);
        return selected -> Stream.<PatternHistory.@Nullable Entry>ofNullable(history.of(selected));
    }

    private ConfigEvent event(PatternHistory.Entry entry) {
        return BranchListeners.event(repository, index, entry.event());
    }

    private NodeType types() {
        return tree.context().rootType();
    }
}

package io.revtree.service.root;

import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.ConfigPath;
import io.revtree.ConfigSnapshot;
import io.revtree.FoundNode;
import io.revtree.LogPage;
import io.revtree.LogQuery;
import io.revtree.RevisionId;
import io.revtree.internal.bridge.Bridge;
import io.revtree.service.NodeReader;
import io.revtree.service.TextMatches;
import io.revtree.service.TreeState;
import io.revtree.service.Unrevealed;
import io.revtree.service.request.ContentTag;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.Search;
import io.revtree.service.request.TextSearch;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reads of one snapshot with inherited values. Core refuses a node with a hidden layer only when it is read, so for a caller with
 * limited rights, each lazy answer is read once in advance. Thread-safe.
 */
final class EffectiveState extends SnapshotState {

    private final SnapshotState own;

    EffectiveState(SnapshotState own) {
        super(own);
        this.own = own;
    }

    @Override
    public EffectiveState effective() {
        return this;
    }

    private boolean canRefuse() {
        return filter.hides() && !schema().layers().isEmpty();
    }

    @Override
    public void requireLayers(Supplier<Stream<String>> paths, int depth) {
        if (canRefuse()) {
            paths.get().forEach(path -> LazyNode.readThrough(reading(path), path, depth));
        }
    }

    /** Checks a whole search at its first page. Doing so at every page would take quadratic time. */
    private void requireLayers(String pattern, @Nullable String after) {
        if (after == null && canRefuse()) {
            snapshot.find(pattern).forEach(node -> {});
        }
    }

    @Override
    public Message get(String path, int depth) {
        Message node = super.get(path, depth);
        if (node instanceof LazyNode) {
            requireLayers(() -> Stream.of(path), depth);
        }
        return node;
    }

    @Override
    public Stream<Message> list(String container, int depth) {
        ConfigPath path = ConfigPath.parse(container);
        requireLayers(() -> keys(container).map(key -> path.with(key).toString()), depth);
        return super.list(container, depth);
    }

    @Override
    public Stream<FoundNode> find(Search search) {
        Stream<FoundNode> found = super.find(search);
        requireLayers(search.pattern(), search.after());
        return found;
    }

    @Override
    public TextMatches search(TextSearch search, int limit) {
        TextFinder finder = new TextFinder(reading(search.path()), search);
        requireLayers(finder.pattern(), search.after());
        return finder.part(limit);
    }

    @Override
    public NodeReader revealing(Unrevealed unrevealed) {
        return new RevealingReader(root, snapshot, filter, unrevealed, true);
    }

    /** The hash of several effective nodes needs them all in memory, so the commit stands for it, unless rights shape the content too. */
    @Override
    public ContentTag tag(String path, int depth) {
        boolean isHashed = (depth == 0 && !place(path).isContainer()) || TreeState.isPartial(commit());
        ContentTag tag = isHashed ? super.tag(path, depth) : own.tag(path, -1);
        return new ContentTag(
                depth, isHashed ? tag.content() : RevisionId.parse(commit().id().toString()), tag.schema(), true);
    }

    @Override
    public Stream<Commit> log(LogQuery query) {
        return Bridge.CORE.effectiveLog(reading(query), query, filter.permit()::refusal);
    }

    @Override
    public LogPage log(LogQuery query, int limit) {
        return Bridge.CORE.effectiveLog(reading(query), query, limit, filter.permit()::refusal);
    }

    private ConfigSnapshot reading(LogQuery query) {
        return own.reading(Objects.requireNonNullElse(query.path(), "/"));
    }

    @Override
    public SortedMap<String, Commit> blame(String path, boolean isFirstParent, boolean hasCleared) {
        if (hasCleared) {
            throw RequestException.malformed(
                    "cleared works only with a node's own values; leave out cleared or effective");
        }
        return super.blame(path, isFirstParent, false);
    }
}

package io.revtree.internal.history.index;

import io.revtree.ConfigPath;
import io.revtree.index.IndexProtos;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One state of the side branch, as a map of spans. Its methods throw {@link io.revtree.internal.fault.CorruptObjectException} if it is damaged.
 *
 * @param tree the hashed tree; null if the branch does not exist
 */
record IndexTree(@Nullable Tree tree) {

    private static final ConfigPath SPANS = ConfigPath.ROOT.field("spans");

    /** Returns a span; null if the index lacks it. */
    @Nullable
    Span get(SpanName name) {
        Container spans = spans();
        Node node = spans == null ? null : spans.get(key(name));
        return node == null ? null : Span.parse(name, (IndexProtos.Span) node.message());
    }

    /** Returns whether the index has a span, without reading it. */
    boolean contains(SpanName name) {
        Container spans = spans();
        return spans != null && spans.stored().contains(key(name));
    }

    /** Returns whether both states exist and have the same spans. */
    boolean isSameAs(IndexTree other) {
        return tree != null && other.tree != null && tree.id().equals(other.tree.id());
    }

    Stream<String> keys() {
        return tree == null ? Stream.empty() : tree.keys(SPANS);
    }

    /** Returns a tree of the side branch with more spans. */
    static Tree with(Tree tree, Collection<Span> spans) {
        Tree edited = tree;
        for (Span span : spans) {
            edited = edited.put(SPANS.with(span.message().getName()), span.message(), false);
        }
        return edited;
    }

    /** Returns a tree of the side branch without some spans. */
    static Tree without(Tree tree, Collection<String> keys) {
        Tree edited = tree;
        for (String key : keys) {
            edited = edited.exists(SPANS.with(key)) ? edited.remove(SPANS.with(key)) : edited;
        }
        return edited;
    }

    private @Nullable Container spans() {
        Child spans = tree == null ? null : tree.root().child(IndexProtos.Index.SPANS_FIELD_NUMBER);
        return spans instanceof Child.Many many ? many.container() : null;
    }

    private static Key key(SpanName name) {
        return Key.of(name.key().getBytes(StandardCharsets.UTF_8));
    }
}

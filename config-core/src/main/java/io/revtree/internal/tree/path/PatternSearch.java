package io.revtree.internal.tree.path;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.FoundNode;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.tree.pattern.PatternState;
import io.revtree.internal.tree.prolly.MapEntry;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Iterator over the nodes whose paths match a pattern: parents before children, fields by number, children by key. It
 * is lazy and holds one iterator for each level that it is in. Not thread-safe.
 */
final class PatternSearch implements Iterator<FoundNode> {

    /** A node on the way, the state of the pattern there, and its read hooks. */
    private record Visit(
            ConfigPath path,
            Node node,
            PatternState<?> state,
            @Nullable ChildField field,
            @Nullable ReadHooks readHooks) {

        Message message() {
            return readHooks == null ? node.message() : readHooks.seen(node.message(), node.type(), field, () -> path);
        }
    }

    /** The canonical path after which the search begins; null to begin with the root. */
    private final @Nullable ConfigPath after;

    /** The canonical path outside of which the search ends. */
    private ConfigPath scope = ConfigPath.ROOT;

    /** The open levels, the deepest first. A run takes the next field of a node, or the next child of a container. */
    private final Deque<Runnable> levels = new ArrayDeque<>();

    private @Nullable FoundNode next;

    PatternSearch(Node root, PathPattern pattern, @Nullable ReadHooks readHooks, @Nullable ConfigPath after) {

        this.after = after;
        push(
                List.of(new Visit(ConfigPath.ROOT, root, pattern.start(), null, readHooks))
                        .iterator(),
                this::enter);
    }

    /** Returns a search of the nodes in one container and below them, which reads no others. */
    static PatternSearch within(Node root, PathPattern pattern, ConfigPath container) {
        PatternSearch search = new PatternSearch(root, pattern, null, container);
        search.scope = container;
        return search;
    }

    @Override
    public boolean hasNext() {
        while (next == null && !levels.isEmpty()) {
            levels.element().run();
        }
        return next != null;
    }

    @Override
    public FoundNode next() {
        if (!hasNext() || next == null) {
            throw new NoSuchElementException();
        }
        FoundNode found = next;
        next = null;
        return found;
    }

    /** Returns the segment below a path at which the search begins; null if nothing below the path is passed over. */
    private @Nullable String firstBelow(ConfigPath path) {
        if (after == null || !after.startsWith(path) || after.equals(path)) {
            return null;
        }
        return after.segments().get(path.segments().size());
    }

    private <T> void push(Iterator<T> parts, Consumer<T> action) {
        levels.push(() -> {
            if (parts.hasNext()) {
                action.accept(parts.next());
            } else {
                levels.pop();
            }
        });
    }

    private void enter(Visit visit) {
        if (!scope.isRoot() && !visit.path.startsWith(scope) && !scope.startsWith(visit.path)) {
            levels.clear();
            return;
        }
        String name = firstBelow(visit.path);
        ChildField first = name == null ? null : visit.node.type().child(name);
        push(visit.node.children().iterator(), child -> {
            if (first == null || child.number() >= first.number()) {
                enterField(visit, child);
            }
        });
        if (visit.state.isMatch() && (after == null || !after.startsWith(visit.path))) {
            next = new FoundNode(visit.path.toString(), visit.message());
        }
    }

    private void enterField(Visit parent, Child child) {
        ChildField field = parent.node.type().child(child.number());
        if (field == null) {
            return;
        }
        PatternState<?> state = parent.state.below(field);
        if (state.isEmpty()) {
            return;
        }
        ConfigPath path = parent.path.field(field.name());
        ReadHooks hooks = ReadHooks.below(parent.readHooks, field);
        if (child instanceof Child.Single single) {
            enter(new Visit(path, single.node(), state, field, hooks));
        } else if (child instanceof Child.Many many) {
            push(candidates(many, state.only(), firstBelow(path)), entry -> {
                String key = field.key().format(entry.key());
                PatternState<?> below = state.below(field, key);
                if (!below.isEmpty()) {
                    enter(new Visit(path.with(key), entry.value(), below, field, ReadHooks.below(hooks, key)));
                }
            });
        }
    }

    /** Returns the children of a container from a key on. If only one key can match, no other child is read. */
    private static Iterator<MapEntry<Node>> candidates(Child.Many many, @Nullable String only, @Nullable String from) {
        Container container = many.container();
        Key first = from == null ? null : many.field().key().parse(from);
        if (only == null) {
            return first == null ? container.entries(null) : container.entriesFrom(first);
        }
        Key key = many.field().key().parse(only); // a pattern may name keys that this container cannot have
        if (key == null || (first != null && key.compareTo(first) < 0)) {
            return Collections.emptyIterator();
        }
        Node node = container.get(key);
        return node == null
                ? Collections.emptyIterator()
                : List.of(new MapEntry<>(key, node)).iterator();
    }
}

package io.revtree.internal.tree.node;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.FoundNode;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.Key;
import io.revtree.internal.tree.prolly.MapEntry;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * Iterator over the nodes whose paths match a pattern: parents before children, fields by number, children by key. It
 * is lazy and holds one iterator for each level that it is in. Not thread-safe.
 */
final class PatternSearch implements Iterator<FoundNode> {

    /** A node on the way, the positions in the pattern that its path leads to, and its read hooks. */
    private record Visit(
            ConfigPath path,
            Node node,
            long positions,
            @Nullable ChildField field,
            @Nullable ReadHooks readHooks) {

        Message message() {
            return readHooks == null ? node.message() : readHooks.seen(node.message(), node.type(), field, () -> path);
        }
    }

    private final PathPattern pattern;

    /** The canonical path after which the search begins; null to begin with the root. */
    private final @Nullable ConfigPath after;

    /** The canonical path outside of which the search ends. */
    private ConfigPath scope = ConfigPath.ROOT;

    private final Deque<Iterator<Visit>> levels = new ArrayDeque<>();
    private @Nullable FoundNode next;

    PatternSearch(Node root, PathPattern pattern, @Nullable ReadHooks readHooks, @Nullable ConfigPath after) {
        this.pattern = pattern;
        this.after = after;
        levels.push(List.of(new Visit(ConfigPath.ROOT, root, pattern.start(), null, readHooks))
                .iterator());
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
            Iterator<Visit> level = levels.peek();
            if (!level.hasNext()) {
                levels.pop();
                continue;
            }
            Visit visit = level.next();
            if (!scope.isRoot() && !visit.path.startsWith(scope) && !scope.startsWith(visit.path)) {
                levels.clear();
                break;
            }
            levels.push(new Below(visit));
            if (pattern.accepts(visit.positions) && (after == null || !after.startsWith(visit.path))) {
                next = new FoundNode(visit.path.toString(), visit.message());
            }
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

    /** The nodes directly below one node, container by container. */
    private final class Below implements Iterator<Visit> {

        private final ConfigPath path;
        private final long positions;
        private final @Nullable ReadHooks readHooks;
        private final Iterator<Child> children;
        private Iterator<Visit> open = Collections.emptyIterator();

        Below(Visit visit) {
            path = visit.path;
            positions = visit.positions;
            readHooks = visit.readHooks;
            String name = firstBelow(path);
            ChildField first = name == null ? null : visit.node.type().child(name);
            children = first == null
                    ? visit.node.children().iterator()
                    : visit.node.children().stream()
                            .filter(child -> child.number() >= first.number())
                            .iterator();
        }

        @Override
        public boolean hasNext() {
            while (!open.hasNext() && children.hasNext()) {
                open = within(children.next());
            }
            return open.hasNext();
        }

        @Override
        public Visit next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            return open.next();
        }

        private Iterator<Visit> within(Child child) {
            if (child instanceof Child.Single single) {
                ChildField field = single.field();
                long there = pattern.advance(positions, field::isNamed);
                return there == 0
                        ? Collections.emptyIterator()
                        : List.of(new Visit(
                                        path.field(field.name()),
                                        single.node(),
                                        there,
                                        field,
                                        ReadHooks.below(readHooks, field)))
                                .iterator();
            }
            if (child instanceof Child.Many many) {
                long inside = pattern.advance(positions, many.field()::isNamed);
                if (inside != 0) {
                    return children(many.field(), many.container(), inside);
                }
            }
            return Collections.emptyIterator();
        }

        private Iterator<Visit> children(ChildField field, Container container, long inside) {
            ConfigPath at = path.field(field.name());
            ReadHooks within = ReadHooks.below(readHooks, field);
            String only = pattern.only(inside);
            String segment = firstBelow(at);
            Key first = segment == null ? null : field.key().parse(segment);
            if (only != null) {
                Key key = field.key().parse(only);
                boolean isPassed = key != null && first != null && key.compareTo(first) < 0;
                return isPassed ? Collections.emptyIterator() : one(at, field, container, inside, only, within);
            }
            Iterator<MapEntry<Node>> entries = first == null ? container.entries(null) : container.entriesFrom(first);
            return new Matching(at, field, entries, inside, within);
        }

        private Iterator<Visit> one(
                ConfigPath at,
                ChildField field,
                Container container,
                long inside,
                String segment,
                @Nullable ReadHooks within) {
            Key key = field.key().parse(segment);
            // a pattern may name keys that this container cannot have
            Node node = key == null ? null : container.get(key);
            if (key == null || node == null) {
                return Collections.emptyIterator();
            }
            long there = pattern.advance(inside, segment);
            ConfigPath spelled = at.with(field.key().format(key));
            return List.of(new Visit(spelled, node, there, field, ReadHooks.below(within, field, key)))
                    .iterator();
        }
    }

    /** The children of one container that can still match. */
    private final class Matching implements Iterator<Visit> {

        private final ConfigPath path;
        private final ChildField field;
        private final Iterator<MapEntry<Node>> entries;
        private final long inside;
        private final @Nullable ReadHooks within;
        private @Nullable Visit next;

        Matching(
                ConfigPath path,
                ChildField field,
                Iterator<MapEntry<Node>> entries,
                long inside,
                @Nullable ReadHooks within) {
            this.path = path;
            this.field = field;
            this.entries = entries;
            this.inside = inside;
            this.within = within;
        }

        @Override
        public boolean hasNext() {
            while (next == null && entries.hasNext()) {
                MapEntry<Node> entry = entries.next();
                String segment = field.key().format(entry.key());
                long there = 0;
                for (String spelling : field.key().spellings(segment)) {
                    there |= pattern.advance(inside, spelling);
                }
                if (there != 0) {
                    ReadHooks readHooks = ReadHooks.below(within, segment);
                    next = new Visit(path.with(segment), entry.value(), there, field, readHooks);
                }
            }
            return next != null;
        }

        @Override
        public Visit next() {
            if (!hasNext() || next == null) {
                throw new NoSuchElementException();
            }
            Visit visit = next;
            next = null;
            return visit;
        }
    }
}

package io.revtree.internal.tree.walk;

import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The value of {@code refers_to}: the path of a container with keys, from the root or from the node that has the
 * reference. Each {@code ..} takes one segment off the path of that node. Immutable.
 */
public final class RefersToPath {

    /** A node, or one of its containers if the field is not null. */
    public record Location(LazyPath node, @Nullable ChildField container) {

        @Override
        public String toString() {
            return container == null ? node.toString() : node.pathOf(container);
        }
    }

    private final String text;
    private final boolean isAbsolute;
    private final List<String> down;
    private final int up;

    public RefersToPath(String text) {
        this.text = text;
        this.isAbsolute = text.startsWith("/");
        List<String> segments = List.of(text.substring(isAbsolute ? 1 : 0).split("/", -1));
        this.up =
                isAbsolute ? 0 : (int) segments.stream().takeWhile(".."::equals).count();
        this.down = segments.subList(up, segments.size());
    }

    /** Returns whether siblings have different containers. */
    public boolean isBelowNode() {
        return !isAbsolute && up == 0;
    }

    /** Returns the container for a reference in a node; null if the path names no container with keys from there. */
    public @Nullable Location from(LazyPath node) {
        LazyPath start = node;
        while (isAbsolute && !start.isRoot()) {
            start = start.parent();
        }
        Location at = new Location(start, null);
        for (int i = 0; i < up; i++) {
            LazyPath place = at.node();
            if (at.container() != null) {
                at = new Location(place, null);
            } else if (place.isRoot()) {
                return null;
            } else {
                at = new Location(place.parent(), place.field().isContainer() ? place.field() : null);
            }
        }
        return descend(at);
    }

    /** Returns the place that the value of a reference in a node names; null if no node can have it. */
    public @Nullable LazyPath target(LazyPath node, String value) {
        Location at = from(node);
        ChildField container = at == null ? null : at.container();
        if (at == null || container == null) {
            return null;
        }
        Key key = key(container, container.key().isComposite() ? value : ConfigPath.encode(value));
        return key == null ? null : at.node().child(container, key);
    }

    private @Nullable Location descend(Location start) {
        Location at = start;
        for (int i = 0; at != null && i < down.size(); i++) {
            at = step(at, down.get(i));
        }
        ChildField container = at == null ? null : at.container();
        return container != null && container.form() == ChildField.Form.KEYED ? at : null;
    }

    private static @Nullable Location step(Location at, String segment) {
        ChildField container = at.container();
        if (container != null) {
            Key key = container.form() == ChildField.Form.KEYED ? key(container, segment) : null;
            return key == null ? null : new Location(at.node().child(container, key), null);
        }
        ChildField field = at.node().type().child(segment);
        if (field == null) {
            return null;
        }
        return field.isContainer()
                ? new Location(at.node(), field)
                : new Location(at.node().child(field, null), null);
    }

    /** Returns the key for a segment of a path; null if no child of the container can have it. */
    private static @Nullable Key key(ChildField container, String segment) {
        try {
            return container.key().parseReference(segment);
        } catch (InvalidPathException badEscape) {
            return null;
        }
    }

    /** A type of node, or one of its containers if the field is not null. */
    private record Kind(NodeType node, @Nullable ChildField container) {}

    /**
     * Returns the containers that the path names from all places where nodes of a type can stand.
     *
     * @param types all types of nodes, that of the root first
     * @param problems gets a description of each place from which the path names no container with keys
     */
    public List<ChildField> targets(NodeType holder, List<NodeType> types, Consumer<String> problems) {
        Set<Kind> kinds = Set.of(new Kind(isAbsolute ? types.get(0) : holder, null));
        for (int i = 0; i < up; i++) {
            if (kinds.contains(new Kind(types.get(0), null))) {
                problems.accept("%s leads above the root from a node of %s".formatted(text, holder));
            }
            kinds = above(kinds, types);
        }
        List<ChildField> targets = new ArrayList<>();
        for (Kind kind : kinds) {
            Location found = descend(new Location(LazyPath.root(kind.node()), kind.container()));
            if (found != null) {
                targets.add(found.container());
            } else {
                problems.accept("%s is not a container with keys%s"
                        .formatted(text, isAbsolute ? "" : " from a node of " + holder + ", " + describe(kind)));
            }
        }
        return targets;
    }

    private String describe(Kind kind) {
        return "where %s is %s"
                .formatted(
                        up == 0 ? "the start" : "../".repeat(up - 1) + "..",
                        kind.container() == null ? "a node of " + kind.node() : "the container " + kind.container());
    }

    private static Set<Kind> above(Set<Kind> kinds, List<NodeType> types) {
        Set<Kind> above = new LinkedHashSet<>();
        for (Kind kind : kinds) {
            if (kind.container() != null) {
                above.add(new Kind(kind.node(), null));
                continue;
            }
            for (NodeType parent : types) {
                parent.children().stream()
                        .filter(field -> field.type() == kind.node())
                        .forEach(field -> above.add(new Kind(parent, field.isContainer() ? field : null)));
            }
        }
        return above;
    }

    @Override
    public String toString() {
        return text;
    }
}

package io.revtree.internal.tree.walk;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.prolly.Difference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The search for nodes that have another key in a later tree. No commit records its moves, so they are recognised by content: a removed
 * and an added child of one container are one node if they are {@link Likeness alike}, and no third one is. The cost follows the change.
 */
public final class Moves {

    private final Likeness likeness;
    private final Map<ConfigPath, ConfigPath> found = new LinkedHashMap<>();

    private Moves(Likeness likeness) {
        this.likeness = likeness;
    }

    /** Returns the new path by the old path of each node whose own key differs between two hashed trees of one context. */
    public static Map<ConfigPath, ConfigPath> between(TreeSchema schema, Tree before, Tree after) {
        Moves moves = new Moves(new Likeness(schema, before, after));
        moves.below(ConfigPath.ROOT, ConfigPath.ROOT, before.root(), after.root());
        return moves.found;
    }

    /** Returns the path of a node after some moves, which may be those of its ancestors. */
    public static ConfigPath follow(Map<ConfigPath, ConfigPath> moves, ConfigPath path) {
        ConfigPath moved = path.isRoot() ? path : moves.get(path);
        List<String> segments = path.segments();
        return moved != null ? moved : follow(moves, path.above()).with(segments.get(segments.size() - 1));
    }

    private void below(ConfigPath from, ConfigPath to, @Nullable Node before, @Nullable Node after) {
        if (before == null || after == null || before.isSameAs(after)) {
            return;
        }
        for (ChildField field : after.type().childrenByName()) {
            if (field.form() == ChildField.Form.SINGLE) {
                below(from.field(field.name()), to.field(field.name()), before.single(field), after.single(field));
            } else if (field.form() == ChildField.Form.KEYED
                    && before.container(field) != null
                    && after.container(field) != null) {
                children(from.field(field.name()), to.field(field.name()), field, before, after);
            }
        }
    }

    private void children(ConfigPath from, ConfigPath to, ChildField field, Node before, Node after) {
        Map<Key, Node> old = new LinkedHashMap<>();
        Map<Key, Node> now = new HashMap<>();
        Iterator<Difference<Node>> changes = Container.differences(before.container(field), after.container(field));
        changes.forEachRemaining(change -> {
            old.compute(change.key(), (key, none) -> change.left());
            now.compute(change.key(), (key, none) -> change.right());
        });
        Map<Key, Key> keys = newKeys(field, old, now);
        old.forEach((key, node) -> {
            Key next = keys.getOrDefault(key, key);
            ConfigPath source = from.with(field.key().format(key));
            ConfigPath target = to.with(field.key().format(next));
            if (!next.equals(key)) {
                found.put(source, target);
            }
            below(source, target, node, now.get(next));
        });
    }

    /** Pairs the earlier and the later states of the changed children of one container. */
    private Map<Key, Key> newKeys(ChildField field, Map<Key, Node> old, Map<Key, Node> now) {
        Function<Node, ByteString> keyless =
                node -> likeness.of(node, field.key().fieldNames());
        Function<Node, ByteString> whole = node -> likeness.of(node, List.of());
        Map<Key, Node> removed = only(old, key -> !now.containsKey(key));
        Map<Key, Node> added = only(now, key -> !old.containsKey(key));
        Map<Key, Key> keys = new HashMap<>();
        // Nodes that move along with a reference in their keys may differ in nothing but the rest of their keys.
        for (Function<Node, ByteString> digest : List.of(keyless, whole)) {
            keys.putAll(pairs(removed, added, digest));
            removed.keySet().removeAll(keys.keySet());
            keys.values().forEach(added::remove);
        }
        if (!removed.isEmpty() && !added.isEmpty()) {
            Map<Key, Key> links = pairs(old, now, keyless);
            removed.keySet().forEach(first -> keys.putAll(chain(first, links, added.keySet())));
        }
        return keys;
    }

    /** Returns the moves from a removed key over reused ones to an added one. Without both ends, they are more likely edits. */
    private static Map<Key, Key> chain(Key first, Map<Key, Key> links, Set<Key> added) {
        Map<Key, Key> chain = new HashMap<>();
        Key last = first;
        for (Key next = links.get(last); next != null; next = links.get(last)) {
            chain.put(last, next);
            last = next;
        }
        return added.contains(last) ? chain : Map.of();
    }

    private static Map<Key, Key> pairs(Map<Key, Node> old, Map<Key, Node> now, Function<Node, ByteString> digest) {
        Map<Key, Key> pairs = new HashMap<>();
        if (!old.isEmpty() && !now.isEmpty()) {
            Map<ByteString, List<Key>> later = grouped(now, digest);
            grouped(old, digest).forEach((same, sources) -> {
                List<Key> targets = later.getOrDefault(same, List.of());
                if (sources.size() == 1 && targets.size() == 1) {
                    pairs.put(sources.get(0), targets.get(0));
                }
            });
        }
        return pairs;
    }

    private static Map<ByteString, List<Key>> grouped(Map<Key, Node> nodes, Function<Node, ByteString> digest) {
        Map<ByteString, List<Key>> groups = new HashMap<>();
        nodes.forEach((key, node) -> groups.computeIfAbsent(digest.apply(node), first -> new ArrayList<>(1))
                .add(key));
        return groups;
    }

    private static Map<Key, Node> only(Map<Key, Node> nodes, Predicate<Key> isWanted) {
        Map<Key, Node> some = new HashMap<>(nodes);
        some.keySet().removeIf(isWanted.negate());
        return some;
    }
}

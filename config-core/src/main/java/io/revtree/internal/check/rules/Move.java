package io.revtree.internal.check.rules;

import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.DuplicateKeyException;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.TypeMismatchException;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.proto.wire.Canonical;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The change of a node's key together with all references to it. A reference that is part of a key moves its own node
 * too. The move is planned with the types of the tree's schema, and applied to a tree with those of the program.
 */
public final class Move {

    private final Tree planned;
    private final ValueTypes types;

    /** The new own fields of nodes, by their places before the move; the deepest come first. */
    private final SortedMap<LazyPath, Message> edited = new TreeMap<>(Comparator.reverseOrder());

    /** Begins a move that changes nothing yet. */
    public Move(Tree planned) {
        this.planned = planned;
        this.types = new ValueTypes(planned.context().rootType(), list -> null);
    }

    /**
     * Plans a move.
     *
     * @param references null for a tree without rules
     * @throws InvalidPathException if the paths are not those of two children of one container with keys
     */
    static Move plan(TypedTree state, @Nullable References references, ConfigPath from, ConfigPath to) {
        LazyPath source = LazyPath.of(state.tree(), state.tree().locate(from));
        LazyPath target = LazyPath.of(state.tree(), to);
        if (!source.hasKey()) {
            throw new InvalidPathException(from.toString(), "has no key, so it cannot be moved");
        }
        if (!target.hasKey()
                || target.field() != source.field()
                || !target.parent().equals(source.parent())) {
            throw new InvalidPathException(
                    to.toString(),
                    "a move changes only the key; name a child of "
                            + source.parent().pathOf(source.field()));
        }
        Move move = new Move(state.tree());
        String segment = target.field().key().format(Objects.requireNonNull(target.key()));
        List<String> names = source.field().key().fieldNames();
        String[] parts = segment.split(",", -1);
        for (int i = 0; i < names.size(); i++) {
            move.set(
                    source,
                    FieldPath.NODE.with(new FieldPath.Name(names.get(i))),
                    ConfigPath.decode(parts[i], segment));
        }
        if (references != null) {
            move.follow(state, source, references);
        }
        return move;
    }

    private void follow(TypedTree state, LazyPath first, References references) {
        Deque<LazyPath> moved = new ArrayDeque<>(List.of(first));
        while (!moved.isEmpty()) {
            LazyPath place = moved.remove();
            String value = place.field().key().reference(Objects.requireNonNull(newKey(place)));
            references.referrers(state, place).forEach(referrer -> {
                Key key = newKey(referrer.place());
                FieldPath field = referrer.value().path();
                set(referrer.place(), field, value);
                if (NestedValue.of(types, Objects.requireNonNull(edited.get(referrer.place())))
                                .at(field)
                                .value()
                        == null) {
                    throw new TypeMismatchException(
                            referrer.place().toString(),
                            "its field " + field + " would be unset with the new key '" + value + "'; choose another");
                }
                if (!Objects.equals(key, newKey(referrer.place()))) {
                    moved.add(referrer.place());
                }
            });
        }
    }

    /** Sets a part of a key, or a reference, to a new key. */
    public void set(LazyPath place, FieldPath field, String text) {
        Message own = Objects.requireNonNullElseGet(
                edited.get(place), () -> node(place).message());
        NestedValue value = NestedValue.of(types, own).at(field);
        boolean isBool = Objects.requireNonNull(value.field()).getType() == FieldDescriptor.Type.BOOL;
        try {
            edited.put(
                    place,
                    value.replacedBy(
                            value.read(JsonSource.ofJson(isBool ? text : new JsonPrimitive(text).toString()))));
        } catch (InvalidJsonException e) {
            throw new TypeMismatchException(
                    place.toString(), "its field " + field + " cannot hold the new key '" + text + "'; choose another");
        }
    }

    private Node node(LazyPath place) {
        return Objects.requireNonNull(place.in(planned));
    }

    private byte[] newOwn(LazyPath place) {
        Message own = edited.get(place);
        return own == null ? node(place).own() : Canonical.encode(node(place).shape(), own.toByteArray());
    }

    private @Nullable Key newKey(LazyPath place) {
        return place.hasKey() && edited.containsKey(place)
                ? place.field().key().keyOf(newOwn(place), place.toString())
                : place.key();
    }

    /** Returns the old paths of all nodes that get another key. */
    public List<ConfigPath> vacated() {
        return edited.keySet().stream()
                .filter(place -> !Objects.equals(place.key(), newKey(place)))
                .map(place -> ConfigPath.parse(place.toString()))
                .toList();
    }

    /**
     * Returns the planned tree after the move.
     *
     * @param tree the planned tree, with any types
     * @throws DuplicateKeyException if a new key exists
     */
    public Tree applyTo(Tree tree) {
        Node root = tree.root();
        for (Map.Entry<LazyPath, Message> edit : edited.entrySet()) {
            LazyPath place = edit.getKey();
            root = place.changedIn(root, newKey(place), node -> node.withOwn(newOwn(place)));
        }
        return tree.withRoot(root);
    }
}

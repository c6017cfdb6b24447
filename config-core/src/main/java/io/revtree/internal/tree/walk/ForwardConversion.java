package io.revtree.internal.tree.walk;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.ConfigPath;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.rewrite.MappingKinds;
import io.revtree.internal.proto.rewrite.MigrationProtos.Rewrite;
import io.revtree.internal.proto.rewrite.Rewriter;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.RemovedField;
import io.revtree.internal.proto.schema.RemovedValues;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.wire.Canonical;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.prolly.MapEntry;
import io.revtree.internal.util.collection.EditOwner;
import io.revtree.internal.util.memory.WorkMemory;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Converts states from before a migration for a later schema: by the rewrites since, and then by taking out the values of removed fields.
 * The migration itself and all uses of older history go through it. Nodes keep their places, so it takes hashed trees with the types of any
 * version. It keeps these types, and all nodes that do not change. Thread-safe.
 */
public final class ForwardConversion {

    /** So many edits of a container are hashed at once. Unhashed nodes take several times the heap. */
    private static final int EDITS_HELD_MAX = 4_096;

    private static final int EDIT_BYTES = 200;

    /** A value under a number that protobuf reserves. A node with it equals no stored one. */
    private static final ByteString MARK =
            UnknownFieldSet.newBuilder().mergeVarintField(19_000, 1).build().toByteString();

    private enum Purpose {
        /** The results are read or stored. */
        VALUES,
        /** The same, and {@link Unset} fields are reported. */
        MIGRATION,
        /** The results are only compared, and a node that loses a value is marked. */
        COMPARISON
    }

    /** The fate of one value of a node. */
    public sealed interface Effect {
        LazyPath place();

        /** Returns the field with its old content, to compare it with that of another state. */
        Object value();
    }

    /**
     * A value in a removed field.
     *
     * @param value for children, its bytes are a hash
     * @param count the number of children; 1 for any other value
     */
    public record Loss(LazyPath place, RemovedValues.Value value, long count) implements Effect {}

    /** A value that a rewrite has converted, or has left out because it does not fit. */
    public record Rewritten(LazyPath place, Rewriter.Value value) implements Effect {}

    /** An unset field whose step maps a value to the default, so that the two become equal. */
    public record Unset(LazyPath place, Rewriter.Value value) implements Effect {}

    /** The newest type of some nodes, and the rewrites that lead to it. */
    record Target(NodeType type, Rewriter rewriter) {}

    final Target root;
    private final RemovedValues removed;
    private final Purpose purpose;
    private final Runnable visited;

    /**
     * @param target the schema that the results get
     * @param era that of the states
     */
    public ForwardConversion(TreeSchema target, int era) {
        this(rootOf(target, era, UnaryOperator.identity()), target.removedValues(), Purpose.VALUES, () -> {});
    }

    private ForwardConversion(Target root, RemovedValues removed, Purpose purpose, Runnable visited) {
        this.root = root;
        this.removed = removed;
        this.purpose = purpose;
        this.visited = visited;
    }

    private static Target rootOf(TreeSchema target, int era, UnaryOperator<Rewrite> part) {
        return new Target(
                target.root(),
                Rewriter.of(target.migrations().rewrites().stream()
                        .skip(era)
                        .map(part)
                        .toList()));
    }

    /**
     * Returns the conversion of a state that a device has. It changes only types, places and spellings. The values of removed fields stay as
     * unknown ones, and a replaced value stays if the new type has it.
     */
    public static ForwardConversion ofDevices(TreeSchema target, int era) {
        return new ForwardConversion(
                rootOf(target, era, MappingKinds::onlySpellings),
                new RemovedValues(target.types, List.of()),
                Purpose.VALUES,
                () -> {});
    }

    /** Returns this conversion for results that are only compared. A node whose value does not fit differs from one without that value. */
    public ForwardConversion forComparison() {
        return new ForwardConversion(root, removed, Purpose.COMPARISON, visited);
    }

    /** Returns this conversion for the migration itself, with an action that runs for each node that is read. */
    public ForwardConversion forMigration(Runnable action) {
        return new ForwardConversion(root, removed, Purpose.MIGRATION, action);
    }

    /**
     * Converts a node or a container, with all below it. The cost follows the nodes whose types can change. A place in a removed field
     * stays as it is.
     *
     * @param like a converted tree of the same context. The result shares the nodes that it has too, and so takes no memory for them; null
     *     for none
     */
    public Tree at(Tree state, ConfigPath path, @Nullable Tree like, Consumer<Effect> effects) {
        ResolvedPath route = ResolvedPath.of(state.context().rootType(), path);
        ChildField container = route.container();
        Target target = targetAt(route);
        if (target == null || route.find(state.root()) == null) {
            return state;
        }
        Node known = like == null ? null : route.find(like.root());
        LazyPath place = LazyPath.of(state.context().rootType(), container == null ? path : path.above());
        Node converted = place.changedIn(state.root(), place.key(), node -> {
            Child children = container == null ? null : node.child(container.number());
            return container == null
                    ? node(place, target, node, known, effects)
                    : children == null ? node : child(place, target, node, children, known, effects);
        });
        return state.withRoot(converted.hash());
    }

    /** Converts the own fields of the node at a path, and reads no other node. */
    public Node ownFields(Tree state, ConfigPath path, Node node, Consumer<Effect> effects) {
        NodeType types = state.context().rootType();
        Target target = targetAt(ResolvedPath.of(types, path));
        return target == null ? node : withOwnConverted(LazyPath.of(types, path), target, node, effects);
    }

    /**
     * Converts the encoded message of a node, with or without its children. Returns the given array if it stays as it is.
     *
     * @param types the root's type in which the path is spelled
     */
    public byte[] message(NodeType types, ConfigPath path, byte[] encoded, Consumer<Effect> effects) {
        Target target = targetAt(ResolvedPath.of(types, path));
        return target == null ? encoded : converted(LazyPath.of(types, path), target, encoded, false, effects);
    }

    /** Converts a child of a container in the same way. Its effects have the place of the container's owner. */
    public byte[] child(NodeType types, ConfigPath container, byte[] encoded, Consumer<Effect> effects) {
        ResolvedPath route = ResolvedPath.of(types, container);
        Target owner = targetAt(route);
        Target target = owner == null ? null : below(owner, route.toContainer().number());
        return target == null
                ? encoded
                : converted(LazyPath.of(types, container.above()), target, encoded, false, effects);
    }

    /** Returns whether a rewrite changes a type at a path or below it, even if all values keep their bytes. */
    public boolean rewritesAt(Tree state, ConfigPath path) {
        ResolvedPath route = ResolvedPath.of(state.context().rootType(), path);
        Target target = targetAt(route);
        ChildField container = route.container();
        target = target == null || container == null ? target : below(target, container.number());
        return target != null && !target.rewriter.isEmpty();
    }

    /** Returns the target for a route's last node; null if it has nothing to convert. */
    private @Nullable Target targetAt(ResolvedPath route) {
        Target target = root;
        for (int step = 0; target != null && step < route.length(); step++) {
            target = below(target, route.field(step).number());
        }
        return target;
    }

    /** Returns the target for the nodes of a child field; null if they have nothing to convert. */
    @Nullable
    Target below(Target owner, int number) {
        ChildField field = owner.type.child(number);
        Rewriter rewriter = owner.rewriter.below(number);
        return field == null
                        || (rewriter.isEmpty() && !removed.affects(field.type().descriptor()))
                ? null
                : new Target(field.type(), rewriter);
    }

    /** Converts a node with all below it. */
    Node node(LazyPath place, Target target, Node node, @Nullable Node like, Consumer<Effect> effects) {
        Node converted = alone(place, target, node, effects);
        for (Child child : converted.childArray()) {
            converted = child(place, target, converted, child, like, effects);
        }
        return converted.hash();
    }

    @SuppressWarnings("ReferenceEquality") // a conversion returns the same array if nothing changes
    private Node withOwnConverted(LazyPath place, Target target, Node node, Consumer<Effect> effects) {
        byte[] own = node.own();
        byte[] converted = converted(place, target, own, true, effects);
        return converted == own ? node : node.withOwn(converted);
    }

    /** @param isOwn whether the message has no children, and gets the canonical form */
    @SuppressWarnings("ReferenceEquality") // the rewriter returns the same array if nothing changes
    private byte[] converted(LazyPath place, Target target, byte[] message, boolean isOwn, Consumer<Effect> effects) {
        List<Rewriter.Value> met = new ArrayList<>(0);
        byte[] rewritten = target.rewriter.convert(message, met::add);
        for (Rewriter.Value value : met) {
            if (!value.old().isEmpty()) {
                effects.accept(new Rewritten(place, value));
            } else if (purpose == Purpose.MIGRATION) {
                effects.accept(new Unset(place, value));
            }
        }
        if (purpose == Purpose.COMPARISON && met.stream().anyMatch(value -> value.problem() != null)) {
            rewritten = ByteString.copyFrom(rewritten).concat(MARK).toByteArray();
        }
        List<RemovedValues.Value> values = new ArrayList<>(0);
        byte[] rest = removed.without(target.type.descriptor(), rewritten, values);
        values.forEach(value -> effects.accept(new Loss(place, value, 1)));
        return rewritten == message || !isOwn ? rest : Canonical.encode(target.type.shape(), rest);
    }

    /** Converts the own fields of a node, and clears its removed child fields. */
    Node alone(LazyPath place, Target target, Node node, Consumer<Effect> effects) {
        visited.run();
        Node converted = withOwnConverted(place, target, node, effects);
        for (Child child : node.childArray()) {
            RemovedField field = removed.field(target.type.descriptor(), child.number());
            if (field != null) {
                Node only = node.withOwn(new byte[0]).withChildren(new Child[] {child});
                ByteString hash = ByteString.copyFrom(only.hash().id().toBytes());
                effects.accept(new Loss(place, new RemovedValues.Value(field, field.name(), hash), node.count(child)));
                converted = converted.without(child.number());
            }
        }
        return converted;
    }

    /** Returns a node with one of its child fields converted. */
    Node child(LazyPath place, Target target, Node owner, Child child, @Nullable Node like, Consumer<Effect> effects) {
        Target below = below(target, child.number());
        if (below == null) {
            return owner;
        }
        if (child instanceof Child.Single single) {
            Node before = single.node();
            Node known = like == null ? null : like.single(single.field());
            Node after = node(place.child(single.field(), null), below, before, known, effects);
            return after == before ? owner : owner.with(single.field(), after);
        }
        if (child instanceof Child.Many many) {
            Container after =
                    container(place, below, many, like == null ? null : like.containerOrEmpty(many.field()), effects);
            return after == many.container() ? owner : owner.with(many.field(), after);
        }
        throw unknown(target.type.descriptor(), child.number());
    }

    /** Edits the similar container if there is one, and else the old one. */
    private Container container(
            LazyPath place, Target target, Child.Many children, @Nullable Container like, Consumer<Effect> effects) {
        Container old = children.container();
        Container converted = like == null ? old : like;
        EditOwner editor = new EditOwner();
        WorkMemory.Tally memory = new WorkMemory.Tally();
        long edits = 0;
        long common = 0;
        for (Iterator<MapEntry<Node>> entries = old.entries(null); entries.hasNext(); ) {
            MapEntry<Node> entry = entries.next();
            Key key = entry.key();
            Node known = like == null ? entry.value() : like.get(key);
            Node after = node(
                    place.child(children.field(), key), target, entry.value(), like == null ? null : known, effects);
            common += known == null ? 0 : 1;
            if (known == null || !after.isSameAs(known)) {
                memory.add(like == null ? 0 : EDIT_BYTES + after.ownBytes());
                converted = converted.edited(key, after, known == null ? 1 : 0, editor);
                converted = ++edits % EDITS_HELD_MAX == 0 ? converted.hash() : converted;
            }
        }
        if (like != null && common < like.size()) {
            for (Iterator<MapEntry<Node>> entries = like.entries(null); entries.hasNext(); ) {
                Key key = entries.next().key();
                if (old.get(key) == null) {
                    converted = converted.remove(key, editor);
                    converted = ++edits % EDITS_HELD_MAX == 0 ? converted.hash() : converted;
                }
            }
        }
        return converted.hash();
    }

    static SchemaMismatchException unknown(Descriptor type, int number) {
        return new SchemaMismatchException("a migration must convert the children in "
                + type.findFieldByNumber(number).getFullName()
                + ", which the program's schema lacks; use a newer program, or the shell");
    }
}

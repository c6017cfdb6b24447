package io.revtree.internal.tree.inherit;

import io.revtree.ConfigPath;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.DerivedChildren;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.internal.tree.walk.NodeWalk;
import io.revtree.internal.tree.walk.RefersToPath;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One state of a tree with inherited values. Its {@link #view} is an ordinary {@link Tree}, so reads, differences, rules and reconcilers
 * need no code of their own. Nothing is computed before it is read. Thread-safe.
 */
public final class EffectiveTree {

    private static final int KEPT_MAX = 10_000;

    /** The function that gives the own fields of a layer the form in which heirs get them. Equal ones have equal results. */
    @FunctionalInterface
    public interface Passing {
        Passing UNCHANGED = (layer, own) -> own;

        byte[] of(LazyPath layer, byte[] own);
    }

    /** The children that lead to the heirs of the change since an earlier state. */
    private record Concerned(WeakReference<EffectiveTree> since, Map<RefersToPath.Location, SortedSet<Key>> keys) {}

    final Layering layering;
    final Tree stored;
    private final Passing passing;
    private final Map<LazyPath, Layer> layers = new ConcurrentHashMap<>();

    /** The chains by all that they depend on, since most heirs share theirs. */
    private final Map<List<Object>, LayerChain> chains = new ConcurrentHashMap<>();

    private volatile @Nullable Concerned concerned;

    /** @param stored a hashed tree with the types of the layering */
    public EffectiveTree(Layering layering, Tree stored, Passing passing) {
        this.layering = layering;
        this.stored = stored;
        this.passing = passing;
    }

    /** Returns a node, given its place by any version of the schema; null if it does not exist, or its type has no layers. */
    public @Nullable EffectiveNode heir(LazyPath place) {
        LazyPath typed = typedHeir(place);
        Node node = typed == null ? null : typed.in(stored);
        return typed == null || node == null ? null : heir(typed, node);
    }

    @Nullable
    LazyPath typedHeir(LazyPath place) {
        LazyPath typed = place.typedBy(layering.types.root());
        return typed != null && layering.heirs.containsKey(typed.type()) ? typed : null;
    }

    private EffectiveNode heir(LazyPath place, Node node) {
        EncodedFields own = EncodedFields.of(node.own());
        List<Object> key = new ArrayList<>();
        boolean isShared = !place.isRoot() && !layering.canBeLayer(place);
        for (LayerSource source : layering.heir(place.type()).sources()) {
            if (source instanceof LayerSource.Referred referred) {
                key.add(own.get(referred.field().getNumber()));
                isShared &= !referred.container().isBelowNode();
            }
        }
        key.add(isShared ? new RefersToPath.Location(place.parent(), place.field()) : place);
        return new EffectiveNode(
                layering,
                place,
                kept(chains, key, () -> new LayerChain(this, place, layering.direct(place, own))),
                own);
    }

    /** Returns whether any node could name a place as its layer, given by any version of the schema. */
    public boolean canBeLayer(LazyPath place) {
        LazyPath typed = place.typedBy(layering.types.root());
        return typed != null && layering.canBeLayer(typed);
    }

    /** Returns whether two states of a layer or an heir differ in existence, or in a field that is inherited or names layers. */
    public boolean changesInheritance(NodePair pair) {
        LazyPath typed = pair.place().typedBy(layering.types.root());
        if (typed == null || pair.keepsOwn() || !(layering.heirs.containsKey(typed.type()) || canBeLayer(typed))) {
            return false;
        }
        EncodedFields before = EncodedFields.of(pair.ownBefore());
        EncodedFields after = EncodedFields.of(pair.reversed().ownBefore());
        return pair.before() == null
                || pair.after() == null
                || Stream.concat(
                                before.differingFrom(after).numbers(),
                                after.differingFrom(before).numbers())
                        .anyMatch(number -> layering.takesPart(typed.type(), number));
    }

    /** Passes on the nodes that could be layers, in path order. */
    public void forEachLayer(Consumer<Node> action) {
        layering.layerWalk.between(null, stored, pair -> {
            if (layering.canBeLayer(pair.place())) {
                action.accept(Objects.requireNonNull(pair.after()));
            }
        });
    }

    Layer layer(LazyPath place) {
        return kept(layers, place, () -> new Layer(layering, stored, place, passing));
    }

    /** Computes a value outside of the map's locks, since that may read the store. */
    private static <K, V> V kept(Map<K, V> cache, K key, Supplier<V> value) {
        V known = cache.get(key);
        if (known == null) {
            if (cache.size() >= KEPT_MAX) {
                cache.clear();
            }
            known = value.get();
            cache.put(key, known);
        }
        return known;
    }

    /** Returns the heirs at a node or in a container and below, given its path in a tree of this state. The stream is lazy. */
    public Stream<EffectiveNode> heirsWithin(Tree tree, ConfigPath path) {
        NodeType root = tree.context().rootType();
        ChildField container = ResolvedPath.of(root, path).container();
        LazyPath top = LazyPath.of(root, container == null ? path : path.above());
        Node node = top.in(tree);
        NodeWalk walk = new NodeWalk(root, type -> root != layering.types.root() || layering.heirs.containsKey(type));
        Stream<LazyPath> places = node == null
                ? Stream.empty()
                : container == null ? walk.from(top, node) : walk.within(top, node, container);
        return places.flatMap(place -> Stream.ofNullable(heir(place)));
    }

    /**
     * Returns a tree whose heirs have their effective fields. It is not hashed, and serves only reads and comparisons.
     *
     * @param tree this state with the types of any program
     */
    public Tree view(Tree tree) {
        return tree.withRoot(derived(LazyPath.root(layering.types.root()), tree.root(), tree.context()));
    }

    private Node derived(LazyPath place, Node node, TreeContext context) {
        Node derived = layering.heirs.containsKey(place.type())
                ? node.withOwn(heir(place, node).fields())
                : node;
        for (Child child : node.childArray()) {
            ChildField field = place.type().child(child.number());
            if (field == null || !layering.leadingToHeirs.contains(field.type())) {
                continue;
            }
            if (child instanceof Child.Single single) {
                derived = derived.with(single.field(), derived(place.child(field, null), single.node(), context));
            } else if (child instanceof Child.Many many) {
                derived = derived.with(
                        many.field(),
                        new DerivedChildren(
                                many.container(),
                                context.empty(many.field()),
                                new Children(this, place, field, context)));
            }
        }
        return derived;
    }

    private record Children(EffectiveTree tree, LazyPath owner, ChildField field, TreeContext context)
            implements DerivedChildren.Derivation {

        @Override
        public Node of(Key key, Node child) {
            return tree.derived(owner.child(field, key), child, context);
        }

        @Override
        public @Nullable SortedSet<Key> differingFrom(DerivedChildren.Derivation earlier) {
            return earlier instanceof Children other
                            && other.tree.layering == tree.layering
                            && other.tree.passing.equals(tree.passing)
                    ? tree.concernedSince(other.tree)
                            .getOrDefault(new RefersToPath.Location(owner, field), Collections.emptySortedSet())
                    : null;
        }
    }

    private Map<RefersToPath.Location, SortedSet<Key>> concernedSince(EffectiveTree earlier) {
        Concerned known = concerned;
        if (known == null || !known.since.refersTo(earlier)) {
            known = new Concerned(new WeakReference<>(earlier), new HashMap<>());
            for (LazyPath heir : HeirSearch.ofChangedLayers(layering, earlier.stored, stored)) {
                for (LazyPath child = heir.member();
                        child != null;
                        child = child.parent().member()) {
                    known.keys
                            .computeIfAbsent(
                                    new RefersToPath.Location(child.parent(), child.field()), first -> new TreeSet<>())
                            .add(child.key());
                }
            }
            concerned = known;
        }
        return known.keys;
    }
}

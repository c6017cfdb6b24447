package io.revtree.internal.tree.inherit;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.option.Inheritance;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.proto.wire.Canonical;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.MarkedFields;
import io.revtree.internal.tree.walk.NodeWalk;
import io.revtree.internal.tree.walk.RefersToPath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The {@link Inheritance} of one schema, compiled for the trees of a context that has all its types. Thread-safe. */
public final class Layering {

    /** The index of references, which a higher package keeps. */
    @FunctionalInterface
    public interface Referrers {

        /** Returns the nodes of a hashed tree that may refer to a place. */
        Stream<LazyPath> of(Tree tree, LazyPath target);
    }

    /**
     * A type of node that has layers.
     *
     * @param numbers the number of each inherited field, by the type of a layer and the number there
     * @param merges tells the fields whose values from several layers are merged
     */
    record HeirType(
            List<LayerSource> sources,
            Map<NodeType, Map<Integer, Integer>> numbers,
            Predicate<FieldDescriptor> merges) {}

    final ValueTypes types;
    final Referrers referrers;
    final Map<NodeType, HeirType> heirs = new LinkedHashMap<>();

    /** The types that are heirs, or have some below them. */
    final Set<NodeType> leadingToHeirs = new HashSet<>();

    /** The numbers of the fields that matter to heirs, for each type of layer. */
    final Map<NodeType, Set<Integer>> fieldsForHeirs = new HashMap<>();

    /** The containers whose children become layers by a reference. */
    final Set<ChildField> layerContainers = new HashSet<>();

    final NodeWalk layerWalk;
    private final MarkedFields unique;
    private final Map<LayerSource, Set<NodeType>> bySource = new HashMap<>();

    /**
     * Compiles the inheritance of a schema.
     *
     * @throws InvalidSchemaException if its declarations have problems, with a list of all
     */
    public Layering(TreeSchema schema, NodeType root, Referrers referrers) {
        Inheritance declared = schema.inheritance();
        SchemaProblems.refuse(declared.problems());
        this.types = new ValueTypes(root, schema::mergeKey);
        this.referrers = referrers;
        this.unique = new MarkedFields(root, schema.uniqueFields());
        List<NodeType> all = NodeWalk.typesFrom(root);
        all.stream()
                .filter(type -> declared.isLayer(type.fullName()))
                .forEach(type -> fieldsForHeirs.put(type, new HashSet<>()));
        for (NodeType type : all) {
            List<LayerSource> sources = declared.layers().getOrDefault(type.fullName(), List.of()).stream()
                    .map(name -> source(schema, type, name, all))
                    .toList();
            sources.forEach(source ->
                    bySource.computeIfAbsent(source, first -> new HashSet<>()).add(type));
            if (!sources.isEmpty()) {
                Map<FieldDescriptor, Boolean> merges = new ConcurrentHashMap<>();
                boolean isDeep = declared.isDeep(type.fullName());
                heirs.put(
                        type,
                        new HeirType(
                                sources,
                                numbers(declared, type),
                                field -> isDeep && merges.computeIfAbsent(field, declared::merges)));
            }
        }
        all.stream()
                .filter(type -> NodeWalk.typesFrom(type).stream().anyMatch(heirs::containsKey))
                .forEach(leadingToHeirs::add);
        this.layerWalk = new NodeWalk(root, fieldsForHeirs::containsKey);
    }

    private LayerSource source(TreeSchema schema, NodeType heir, String name, List<NodeType> all) {
        if (name.equals(Inheritance.PARENT)) {
            return new LayerSource.Parent();
        } else if (name.startsWith("/")) {
            try {
                return new LayerSource.Fixed(LazyPath.of(
                        types.root(),
                        ResolvedPath.of(types.root(), ConfigPath.parse(name)).spelled()));
            } catch (InvalidPathException e) {
                throw new InvalidSchemaException(heir + ": its layer " + e.getMessage());
            }
        }
        FieldDescriptor field = heir.descriptor().findFieldByName(name);
        RefersToPath path =
                new RefersToPath(Objects.requireNonNull(schema.references().get(field.getFullName())));
        layerContainers.addAll(path.targets(heir, all, problemOfRules -> {}));
        fieldsForHeirs.getOrDefault(heir, new HashSet<>()).add(field.getNumber());
        return new LayerSource.Referred(field, path);
    }

    private Map<NodeType, Map<Integer, Integer>> numbers(Inheritance declared, NodeType heir) {
        Map<NodeType, Map<Integer, Integer>> numbers = new HashMap<>();
        fieldsForHeirs.forEach((layer, fields) -> declared.pairs().stream()
                .filter(pair -> isOf(heir, pair.heir()) && isOf(layer, pair.layer()))
                .forEach(pair -> {
                    fields.add(pair.layer().getNumber());
                    numbers.computeIfAbsent(layer, first -> new HashMap<>())
                            .put(pair.layer().getNumber(), pair.heir().getNumber());
                }));
        return numbers;
    }

    private static boolean isOf(NodeType type, FieldDescriptor field) {
        return field.getContainingType().getFullName().equals(type.fullName());
    }

    /** Returns the types that have layers. */
    public Set<NodeType> heirTypes() {
        return Collections.unmodifiableSet(heirs.keySet());
    }

    /** Returns whether any node could name a place as its layer. */
    boolean canBeLayer(LazyPath place) {
        return fieldsForHeirs.containsKey(place.type())
                && (!place.hasKey()
                        || !place.type().children().isEmpty()
                        || layerContainers.contains(place.field())
                        || !heirTypesWith(new LayerSource.Fixed(place)).isEmpty());
    }

    /** Returns whether a field is passed on, is inherited, names layers, or may hide an inherited member of its oneof. */
    boolean takesPart(NodeType type, int number) {
        FieldDescriptor field = type.descriptor().findFieldByNumber(number);
        return fieldsForHeirs.getOrDefault(type, Set.of()).contains(number)
                || (field != null && field.getRealContainingOneof() != null)
                || heir(type).numbers().values().stream().anyMatch(each -> each.containsValue(number))
                || heir(type).sources().stream()
                        .anyMatch(source -> source instanceof LayerSource.Referred named
                                && named.field().getNumber() == number);
    }

    /** Returns the types that have a source of layers. */
    Set<NodeType> heirTypesWith(LayerSource source) {
        return bySource.getOrDefault(source, Set.of());
    }

    HeirType heir(NodeType type) {
        HeirType heir = heirs.get(type);
        return heir == null ? new HeirType(List.of(), Map.of(), field -> false) : heir;
    }

    /** Returns the layers that a node names itself, weakest first. */
    List<LazyPath> direct(LazyPath place, EncodedFields own) {
        List<LazyPath> layers = new ArrayList<>();
        heir(place.type()).sources().forEach(source -> source.layers(place, own, layers::add));
        return layers;
    }

    /** Returns the own fields of a layer without the unique values in its sub-messages. */
    byte[] withoutUnique(Node layer) {
        Message own = null;
        for (MarkedFields.Value value : unique.in(layer)) {
            own = NestedValue.of(types, own == null ? layer.message() : own)
                    .at(value.path())
                    .replacedBy(null);
        }
        return own == null ? layer.own() : own.toByteArray();
    }

    /** Returns what own fields at a place, by any version of the schema, would offer to each type of heir. */
    public Map<NodeType, byte[]> offers(LazyPath place, byte[] own) {
        LazyPath layer = place.typedBy(types.root());
        Map<NodeType, byte[]> offers = new LinkedHashMap<>();
        heirs.forEach((type, heir) -> {
            if (layer != null && canBeLayer(layer) && heir.numbers().containsKey(layer.type())) {
                offers.put(type, offer(layer.type(), own, type));
            }
        });
        return offers;
    }

    /** Returns the paired fields of a layer as a message of an heir's type. */
    byte[] offer(NodeType layer, byte[] own, NodeType heir) {
        try {
            UnknownFieldSet fields = UnknownFieldSet.parseFrom(own);
            UnknownFieldSet.Builder offered = UnknownFieldSet.newBuilder();
            heir(heir).numbers().getOrDefault(layer, Map.of()).forEach((from, to) -> {
                if (fields.hasField(from)) {
                    offered.addField(to, fields.getField(from));
                }
            });
            return Canonical.encode(heir.shape(), offered.build().toByteArray());
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptObjectException("the bytes are not a message of type " + layer, e);
        }
    }
}

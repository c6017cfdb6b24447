package io.revtree.internal.proto.option;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import io.revtree.internal.proto.option.OwnerOptions.Slot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The inheritance that a schema declares: the layers of each type of heir, and the fields that it takes from each type of layer.
 * Immutable.
 */
public final class Inheritance {

    /** The name of the layer that is the node above. */
    public static final String PARENT = "..";

    /** A field of an heir, and the field of a layer from which it takes values. */
    public record Pair(FieldDescriptor heir, FieldDescriptor layer) {}

    private final SchemaTypes types;
    private final OwnerOptions options;
    private final SortedMap<String, List<String>> layers = new TreeMap<>();
    private final Map<Descriptor, Set<Descriptor>> layerTypes = new LinkedHashMap<>();
    private final List<Pair> pairs = new ArrayList<>();
    private final Set<String> excluded = new HashSet<>();
    private final Set<String> problems = new LinkedHashSet<>();

    public Inheritance(SchemaTypes types, OwnerOptions options) {
        this.types = types;
        this.options = options;
        options.of(OwnerOption.INHERITS).forEach((heir, text) -> layers.put(heir, names(text)));
        options.of(OwnerOption.INHERIT_DEEP).keySet().stream()
                .filter(heir -> !layers.containsKey(heir))
                .forEach(heir -> problems.add(
                        heir + ": it has inherit_deep, but no layers; name the message that has inherits"));
        if (!layers.isEmpty()) {
            ReferencePath paths = new ReferencePath(types);
            layers.forEach((heir, names) ->
                    resolve(Objects.requireNonNull(types.byName().get(heir)), names, paths));
            pair(new PairCheck(types, options, paths));
        }
    }

    private static List<String> names(String text) {
        return Arrays.stream(text.split(",", -1)).map(String::strip).toList();
    }

    /** Returns a value of {@code inherits} with the names of another version of the types, as far as that has them. */
    static String renamed(
            String text, Descriptor heir, SchemaTypes types, UnaryOperator<@Nullable GenericDescriptor> to) {
        List<String> renamed = names(text).stream()
                .map(name -> {
                    GenericDescriptor field = to.apply(heir.findFieldByName(name));
                    return name.startsWith("/")
                            ? new ReferencePath(types).renamed(name, heir, to)
                            : field == null ? name : field.getName();
                })
                .toList();
        return renamed.equals(names(text)) ? text : String.join(",", renamed);
    }

    private void resolve(Descriptor heir, List<String> names, ReferencePath paths) {
        if (heir != types.root() && holders(heir).findAny().isEmpty()) {
            problems.add(
                    heir.getFullName() + ": only nodes inherit, and no node has this type; name the message of a node");
            return;
        }
        Set<Descriptor> all = new TreeSet<>(Comparator.comparing(Descriptor::getFullName));
        for (String name : names) {
            List<Descriptor> found = typesOf(heir, name, paths).toList();
            if (found.isEmpty()) {
                problems.add("%s: its layer '%s' %s".formatted(heir.getFullName(), name, whyNoLayer(heir, name)));
            }
            all.addAll(found);
        }
        layerTypes.put(heir, all);
    }

    private Stream<FieldDescriptor> holders(Descriptor node) {
        return types.childFields().stream().filter(child -> child.getMessageType() == node);
    }

    private Stream<Descriptor> typesOf(Descriptor heir, String name, ReferencePath paths) {
        if (name.equals(PARENT)) {
            return holders(heir).map(FieldDescriptor::getContainingType);
        } else if (name.startsWith("/")) {
            return paths.targets(name, heir).stream()
                    .filter(place -> place instanceof Descriptor && !name.contains("*"))
                    .map(Descriptor.class::cast);
        }
        FieldDescriptor field = heir.findFieldByName(name);
        String path = field == null || field.isMapField()
                ? ""
                : options.get(new Slot(OwnerOption.REFERS_TO, field.getFullName()));
        return paths.targets(path, heir).stream()
                .filter(FieldDescriptor.class::isInstance)
                .map(container -> ((FieldDescriptor) container).getMessageType());
    }

    private static String whyNoLayer(Descriptor heir, String name) {
        FieldDescriptor field = heir.findFieldByName(name);
        if (name.equals(PARENT)) {
            return "leads above the root; leave it out";
        } else if (name.startsWith("/")) {
            return "is not the path of a node; name one node, such as /defaults or /groups/all";
        } else if (field == null) {
            return "is not one of its fields; give --inherits a path, a field with refers_to, or ..";
        }
        return field.isMapField()
                ? "is a map, whose entries have no order; name a single reference or a list"
                : "refers to no container; give --refers-to " + field.getFullName() + "=/CONTAINER, and keep rules on";
    }

    private void pair(PairCheck check) {
        excluded.addAll(options.of(OwnerOption.UNIQUE).keySet());
        layers.forEach((heir, names) -> names.forEach(name -> excluded.add(heir + "." + name)));
        types.childFields()
                .forEach(child -> types.childKey(child)
                        .forEach(key -> excluded.add(child.getMessageType().getFullName() + "." + key)));
        for (Descriptor heir : layerTypes.keySet()) {
            for (Descriptor layer : allLayerTypes(heir)) {
                for (FieldDescriptor field : heir.getFields()) {
                    FieldDescriptor other = layer.findFieldByName(field.getName());
                    if (other != null
                            && passes(field)
                            && passes(other)
                            && check.admits(field, other, isDeep(heir.getFullName()))) {
                        pairs.add(new Pair(field, other));
                    }
                }
            }
        }
        problems.addAll(check.problems());
    }

    /** Returns whether a field can be in a pair, unlike keys, unique fields, children and the fields that name layers. */
    public boolean passes(FieldDescriptor field) {
        return !excluded.contains(field.getFullName()) && !types.isChild(field) && !types.isRealTime(field);
    }

    /** Returns the types of an heir's layers, and those of their layers. */
    public List<Descriptor> allLayerTypes(Descriptor heir) {
        List<Descriptor> all = new ArrayList<>(layerTypes.getOrDefault(heir, Set.of()));
        for (int i = 0; i < all.size(); i++) {
            layerTypes.getOrDefault(all.get(i), Set.of()).stream()
                    .filter(type -> !all.contains(type))
                    .forEach(all::add);
        }
        return all;
    }

    /** Returns the layers as they are written, weakest first, by the full name of each type of heir. */
    public SortedMap<String, List<String>> layers() {
        return Collections.unmodifiableSortedMap(layers);
    }

    /** Returns whether nodes of a type can be layers. */
    public boolean isLayer(String type) {
        return layerTypes.values().stream()
                .flatMap(Set::stream)
                .anyMatch(layer -> layer.getFullName().equals(type));
    }

    public boolean isDeep(String heir) {
        return !options.get(new Slot(OwnerOption.INHERIT_DEEP, heir)).isEmpty();
    }

    /** Returns whether deep inheritance merges two values of a field. */
    public boolean merges(FieldDescriptor field) {
        return PairCheck.merges(types, field);
    }

    public List<Pair> pairs() {
        return Collections.unmodifiableList(pairs);
    }

    /** Returns a line with place and remedy for each fault of the declarations. */
    public Set<String> problems() {
        return Collections.unmodifiableSet(problems);
    }

    /** Returns the pairs that another version of the schema lacks, with a line for each two types. */
    public List<String> pairsLackedBy(Inheritance other) {
        if (pairs.isEmpty()) {
            return List.of();
        }
        Set<Pair> theirs = Set.copyOf(other.pairs);
        // An upgrade keeps the numbers of fields, and a migration their names.
        List<UnaryOperator<@Nullable GenericDescriptor>> counterparts = List.of(
                types.counterpartsIn(other.types),
                field -> field == null ? null : other.types.field(field.getFullName()));
        Map<String, List<String>> lacked = new TreeMap<>();
        for (Pair pair : pairs) {
            if (counterparts.stream()
                    .noneMatch(to -> to.apply(pair.heir) instanceof FieldDescriptor heir
                            && to.apply(pair.layer) instanceof FieldDescriptor layer
                            && theirs.contains(new Pair(heir, layer)))) {
                lacked.computeIfAbsent(
                                pair.heir.getContainingType().getFullName() + " from "
                                        + pair.layer.getContainingType().getFullName(),
                                first -> new ArrayList<>())
                        .add(pair.heir.getName());
            }
        }
        return lacked.entrySet().stream()
                .map(each -> "inheritance of " + each.getKey() + ": " + String.join(", ", each.getValue()))
                .toList();
    }

    /** Returns whether every tree has the same effective values by another version of the schema; false in doubt. */
    public boolean isSameAs(Inheritance other) {
        return layers.equals(other.layers)
                && (layers.isEmpty()
                        || (Stream.of(OwnerOption.INHERIT_DEEP, OwnerOption.REFERS_TO, OwnerOption.UNIQUE)
                                        .allMatch(option -> options.of(option).equals(other.options.of(option)))
                                && pairsLackedBy(other).isEmpty()
                                && other.pairsLackedBy(this).isEmpty()));
    }
}

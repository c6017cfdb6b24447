package io.revtree.cli.layers;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.Schema;
import io.revtree.cli.draft.ChildPaths;
import io.revtree.cli.terminal.UsageFault;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.NonStringLiterals;
import io.revtree.service.shape.InferredNames;
import io.revtree.service.table.Cells;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys of the input's nodes, and those by which they name layers. Together they tell the container of a field. Not thread-safe. */
public final class LayerReferences {
    /** The keys that the nodes of one source have in one member. */
    static final class LayerMember {
        final String source;
        final String name;
        final Set<String> keys = new TreeSet<>();
        boolean hasList;
        boolean hasScalar;
        boolean hasOther;
        boolean hasText;

        LayerMember(String source, String name) {
            this.source = source;
            this.name = name;
        }

        void add(JsonElement value) {
            hasList |= value.isJsonArray();
            hasScalar |= value.isJsonPrimitive();
            for (JsonElement key : value instanceof JsonArray list ? list : List.of(value)) {
                if (!(key instanceof JsonPrimitive scalar)) {
                    hasOther |= !value.isJsonNull();
                } else if (!scalar.getAsString().isEmpty()) {
                    keys.add(scalar.getAsString());
                    hasText |= scalar.isString() || !NonStringLiterals.isLiteral(scalar.getAsString());
                }
            }
        }
    }

    private final boolean isNeeded;
    private final Set<String> fields;
    private final Map<String, Set<String>> keys = new HashMap<>();
    private final Map<List<String>, LayerMember> members = new LinkedHashMap<>();

    public LayerReferences(InheritOptions options) {
        this.isNeeded = options.isGiven();
        this.fields = options.fields().stream().map(Cells::folded).collect(Collectors.toSet());
    }

    /** Notes a node of the child field with a {@linkplain ChildPaths#nameOf name}. */
    public void add(String source, Collection<String> key, JsonObject node) {
        if (isNeeded) {
            keys.computeIfAbsent("/" + source, _ -> new HashSet<>()).addAll(key);
            node.asMap().forEach((name, value) -> {
                if (fields.contains(Cells.folded(name))) {
                    members.computeIfAbsent(List.of(source, name), _ -> new LayerMember(source, name))
                            .add(value);
                }
            });
        }
    }

    /** Returns whether the options declare inheritance. Otherwise nothing is noted. */
    public boolean isNeeded() {
        return isNeeded;
    }

    /** Returns the members that fill a field of a type. */
    List<LayerMember> of(Schema schema, Descriptor type, String field) {
        return members.values().stream()
                .filter(member -> {
                    PathDeclaration nodes = new ChildPaths(schema).find(member.source);
                    return nodes != null
                            && nodes.type().equals(type)
                            && Cells.folded(member.name).equals(Cells.folded(field));
                })
                .toList();
    }

    Set<String> keysAt(String container) {
        return keys.getOrDefault(container, Set.of());
    }

    /** Returns the one container that has the most of a field's values, or is named like it. The two signs must not contradict. */
    String container(Schema schema, FieldDescriptor field, Set<String> values) {
        List<String> all = new ChildPaths(schema)
                .root().children().stream()
                        .filter(child -> child.keyFields().size() == 1)
                        .map(child -> "/" + child.name())
                        .toList();
        ToLongFunction<String> hits =
                path -> values.stream().filter(keysAt(path)::contains).count();
        long most = all.stream().mapToLong(hits).max().orElse(0);
        List<String> byValues = all.stream()
                .filter(path -> most > 0 && hits.applyAsLong(path) == most)
                .toList();
        List<String> byName = all.stream()
                .filter(path -> noun(path).equals(noun(field.getName())))
                .toList();
        List<String> either =
                Stream.concat(byName.stream(), byValues.stream()).distinct().toList();
        List<String> found = either.size() == 1
                ? either
                : byName.stream().filter(byValues::contains).toList();
        if (found.size() != 1) {
            String name = field.getContainingType().getName() + "." + field.getName();
            throw new UsageFault(name
                    + (either.isEmpty()
                            ? " has neither the keys nor the name of a container; add the directory of its layers, or give"
                            : " may name layers in " + String.join(" or ", either) + "; choose with")
                    + " --refers-to " + name + "=/CONTAINER");
        }
        return found.get(0);
    }

    /** Returns group for groups, group_names and group_vars. */
    private static String noun(String name) {
        return InferredNames.singular(InferredNames.snake(name).replaceFirst("_(vars|names?|ids?)$", ""));
    }
}

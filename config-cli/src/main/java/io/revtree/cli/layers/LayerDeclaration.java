package io.revtree.cli.layers;

import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.cli.draft.ChildPaths;
import io.revtree.cli.draft.InferredMessage.InferredField;
import io.revtree.cli.draft.InferredType;
import io.revtree.cli.draft.InferredType.Cardinality;
import io.revtree.cli.draft.SchemaDraft;
import io.revtree.cli.draft.StoredFields;
import io.revtree.cli.layers.LayerReferences.LayerMember;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.UsageFault;
import io.revtree.options.Options;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.shape.InferredNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A schema with the inheritance that options ask for, and with the fields that name the layers. Immutable. */
public final class LayerDeclaration {
    /** The most layers of a container that get a command each. With more, the container is probably wrong. */
    private static final int ABSENT_MAX = 100;

    private final Schema stored;
    private final LayerReferences input;
    private final Schema declared;
    private final Map<String, Set<String>> absent = new TreeMap<>();
    private final List<String> guesses = new ArrayList<>();

    /**
     * Declares the inheritance.
     *
     * @param withStubs the stored schema with a message for each new heir and layer
     */
    public LayerDeclaration(Schema stored, Schema withStubs, InheritOptions options, LayerReferences input) {
        this.stored = stored;
        this.input = input;
        Schema schema = withLayerFields(withStubs, options);
        Schema.Builder builder = schema.toBuilder();
        Map<FieldDescriptor, String> chosen = options.containers(schema);
        options.layers(schema).forEach((type, layers) -> {
            List<String> names = new ArrayList<>();
            for (String layer : layers) {
                if (InheritOptions.isField(layer)) {
                    FieldDescriptor field = Objects.requireNonNull(StoredFields.named(type, layer, true));
                    builder.refersTo(field.getFullName(), container(schema, field, layer, chosen.get(field)));
                    names.add(field.getName());
                } else {
                    requireNode(layer);
                    names.add(layer);
                }
            }
            builder.inherits(type.getFullName(), String.join(",", names));
        });
        options.deepTypes(schema).forEach(type -> builder.inheritDeep(type.getFullName(), true));
        this.declared = builder.build();
    }

    public Schema schema() {
        return declared;
    }

    /** Returns the guessed containers, as {@code --refers-to} takes them. */
    public List<String> guesses() {
        return List.copyOf(guesses);
    }

    /** Returns the keys of the layers that the input names but lacks, by the path of each new container. */
    public Map<String, Set<String>> absentLayers() {
        return Collections.unmodifiableMap(absent);
    }

    private Schema withLayerFields(Schema withStubs, InheritOptions options) {
        SchemaDraft draft = new SchemaDraft(withStubs);
        options.layers(withStubs)
                .forEach((type, layers) -> draft.add(
                        type.getFile(),
                        Map.of(
                                type,
                                layers.stream()
                                        .filter(layer -> InheritOptions.isField(layer)
                                                && StoredFields.named(type, layer, true) == null)
                                        .map(layer -> layerField(type, layer, input.of(withStubs, type, layer)))
                                        .distinct()
                                        .toList())));
        return SchemaWrite.builder(withStubs, draft.files(), null).build();
    }

    /** Returns a field of texts. Unlike a variable it has nothing to override, so it need not keep a null or an empty list. */
    private static InferredField layerField(Descriptor type, String layer, List<LayerMember> members) {
        if (members.isEmpty()) {
            throw new UsageFault("--inherits: no " + type.getName() + " of the input has " + layer
                    + "; name a member with the keys of layers, or a node such as /defaults");
        }
        String name = members.get(0).name;
        boolean isList = members.stream().anyMatch(member -> member.hasList);
        if (members.stream().anyMatch(member -> member.hasOther || (isList && member.hasScalar))) {
            throw new CommandFault(type.getName() + "." + name
                    + " cannot name layers; write one key in all files, or a list of keys in all");
        }
        FieldOptions.Builder options = FieldOptions.newBuilder();
        if (members.stream().noneMatch(member -> member.hasText || member.keys.isEmpty())) {
            options.setExtension(Options.unquoted, true);
        }
        String field = Objects.requireNonNull(InferredNames.fields(Set.of(name), StoredFields.takenNames(type), true)
                .get(name));
        return new InferredField(
                InferredType.of("string").as(isList ? Cardinality.LIST : Cardinality.OPTIONAL),
                field,
                field.equals(name) ? null : name,
                options.build());
    }

    private String container(Schema schema, FieldDescriptor field, String layer, @Nullable String chosen) {
        Set<String> keys = new TreeSet<>();
        input.of(schema, field.getContainingType(), layer).forEach(member -> keys.addAll(member.keys));
        String path = chosen == null ? schema.references().get(field.getFullName()) : chosen;
        if (path == null) {
            path = input.container(schema, field, keys);
            guesses.add(field.getContainingType().getName() + "." + field.getName() + "=" + path);
        }
        if (isNew(path)) {
            keys.removeAll(input.keysAt(path));
            if (keys.size() > ABSENT_MAX) {
                throw new CommandFault(field.getFullName() + " names " + keys.size() + " layers that " + path
                        + " lacks; give each an empty file, or choose another container with --refers-to");
            }
            absent.computeIfAbsent(path, _ -> new TreeSet<>()).addAll(keys);
        }
        return path;
    }

    private void requireNode(String layer) {
        String container = layer.substring(0, Math.max(0, layer.lastIndexOf('/')));
        if (isNew(container)
                && input.keysAt(container).stream()
                        .noneMatch(
                                key -> ConfigPath.format(container + "/{}", key).equals(layer))) {
            throw new UsageFault("--inherits: the input has no node " + layer
                    + "; correct the path, or give that layer an empty file");
        }
    }

    /** Returns whether the input has all keys of a container. */
    private boolean isNew(String container) {
        return !input.keysAt(container).isEmpty() && new ChildPaths(stored).find(container.substring(1)) == null;
    }
}

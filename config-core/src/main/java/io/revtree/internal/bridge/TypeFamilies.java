package io.revtree.internal.bridge;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.Schema;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.option.Inheritance;
import io.revtree.internal.tree.walk.NodeWalk;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The types of nodes that a schema's inheritance connects, for tools that keep their fields alike. Immutable. */
public final class TypeFamilies {
    private final Inheritance declared;
    private final Set<Descriptor> nodeTypes = new LinkedHashSet<>();
    private final Map<Descriptor, Set<Descriptor>> families = new HashMap<>();

    public TypeFamilies(Schema schema) {
        declared = Bridge.CORE.compiled(schema).inheritance();
        NodeWalk.typesFrom(Bridge.CORE.compiled(schema).root()).forEach(type -> nodeTypes.add(type.descriptor()));
        for (Descriptor heir : nodeTypes) {
            for (Descriptor layer : layersOf(heir)) {
                Set<Descriptor> joined = new LinkedHashSet<>(of(layer));
                joined.addAll(of(heir));
                joined.forEach(type -> families.put(type, joined));
            }
        }
    }

    /** Returns the types of all nodes. */
    public List<Descriptor> nodeTypes() {
        return List.copyOf(nodeTypes);
    }

    /** Returns whether a type has layers or heirs. */
    public boolean includes(Descriptor type) {
        return families.containsKey(type);
    }

    /** Returns a type with its layers and heirs, and theirs. All of them give the same list. */
    public List<Descriptor> of(Descriptor type) {
        return List.copyOf(families.getOrDefault(type, Set.of(type)));
    }

    /** Returns the types of an heir's layers, and those of their layers. */
    public List<Descriptor> layersOf(Descriptor heir) {
        return declared.allLayerTypes(heir);
    }

    /** Returns whether a field belongs to an heir or a layer, and is of a kind that is inherited. */
    public boolean isVariable(FieldDescriptor field) {
        return includes(field.getContainingType()) && declared.passes(field);
    }

    /** Returns whether the values of a field are the keys of layers. */
    public boolean namesLayers(FieldDescriptor field) {
        return declared.layers()
                .getOrDefault(field.getContainingType().getFullName(), List.of())
                .contains(field.getName());
    }

    /** Returns a variable with those of the same name in its family, and any other field alone. */
    public List<FieldDescriptor> namesakes(FieldDescriptor field) {
        return !isVariable(field)
                ? List.of(field)
                : of(field.getContainingType()).stream()
                        .flatMap(type -> Stream.ofNullable(type.findFieldByName(field.getName())))
                        .filter(this::isVariable)
                        .toList();
    }

    /** Refuses the declarations as a commit of the schema would. */
    public void check() {
        SchemaProblems.refuse(declared.problems());
    }
}

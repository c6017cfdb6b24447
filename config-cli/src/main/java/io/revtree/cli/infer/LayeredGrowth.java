package io.revtree.cli.infer;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.cli.draft.ChildPaths;
import io.revtree.cli.draft.DataPlace;
import io.revtree.cli.draft.InferredNames;
import io.revtree.cli.draft.InferredType.Cardinality;
import io.revtree.cli.draft.StoredFields;
import io.revtree.cli.layers.InheritOptions;
import io.revtree.cli.layers.LayerDeclaration;
import io.revtree.cli.layers.LayerReferences;
import io.revtree.cli.layers.SharedFields;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.bridge.TypeFamilies;
import io.revtree.service.request.SchemaWrite;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The growth of a schema with inheritance. New heirs and layers begin as outlines, with nothing but keys and the fields that name
 * layers, so that a first inference takes the same steps as an extension. Used once.
 */
final class LayeredGrowth {
    private final Schema stored;
    private final GuessOptions guesses;
    private final BiConsumer<InferenceNote, String> notes;
    private final List<InferredChild> children;
    private Schema schema;
    private Map<String, Set<String>> absentLayers = Map.of();

    /** A member of the nodes at one place of the input. */
    private record NodeMember(Descriptor type, String name, boolean isColumn, DataPlace place) {
        @Nullable
        FieldDescriptor field() {
            return StoredFields.named(type, name, isColumn);
        }
    }

    LayeredGrowth(
            Schema stored,
            List<InferredChild> children,
            GuessOptions guesses,
            BiConsumer<InferenceNote, String> notes) {
        this.stored = stored;
        this.schema = stored;
        this.children = new ArrayList<>(children);
        this.guesses = guesses;
        this.notes = notes;
    }

    /** Returns the stored files with the declarations of some options, and with all that the input needs. */
    FileDescriptorSet files(InheritOptions options, LayerReferences references) {
        if (options.isGiven()) {
            declare(options, references);
        } else if (stored.layers().isEmpty()) {
            return new SchemaGrowth(stored, guesses, notes).filesFor(children);
        }
        // A variable that a relative has already keeps its type.
        SharedFields before = new SharedFields(schema);
        Set<FieldDescriptor> needed = new HashSet<>();
        members().filter(member -> member.field() == null).forEach(member -> {
            before.named(member.type, member.name, member.isColumn).forEach(needed::add);
            note(InferenceNote.NEW_FIELD, member.place.path());
        });
        Schema matched = before.spread(field -> options.isGiven() || needed.contains(field));

        // A new variable goes to one type of its family, and from there to the others.
        FileDescriptorSet files = new SchemaGrowth(matched, guesses, this::note).filesFor(children);
        Set<String> known = new TypeFamilies(matched)
                .nodeTypes().stream()
                        .flatMap(type -> type.getFields().stream())
                        .map(FieldDescriptor::getFullName)
                        .collect(Collectors.toSet());
        schema = new SharedFields(SchemaWrite.builder(matched, files, null).build())
                .spread(field -> !known.contains(field.getFullName()));

        SharedFields after = new SharedFields(schema);
        after.families().check();
        members().forEach(member -> noteIfNotInherited(member, after));
        children.sort(Comparator.comparingLong(child -> after.families().layersOf(type(child)).stream()
                .filter(layer -> !layer.equals(type(child)))
                .count()));
        return schema.files();
    }

    /** Returns the input in the order of its import: layers before their heirs. */
    List<InferredChild> children() {
        return children;
    }

    /** Returns the keys of the layers that the input names but lacks, by the path of their container. */
    Map<String, Set<String>> absentLayers() {
        return absentLayers;
    }

    private void declare(InheritOptions options, LayerReferences references) {
        // A trial with outlines of all new children tells which of them are heirs or layers.
        schema = new LayerDeclaration(
                        stored,
                        outline(children.stream().filter(this::isNew).toList(), (note, place) -> {}),
                        options,
                        references)
                .schema();
        TypeFamilies families = new TypeFamilies(schema);
        families.check();
        List<InferredChild> related = children.stream()
                .filter(child -> isNew(child) && families.includes(type(child)))
                .toList();
        List<InferredChild> keyed =
                related.stream().map(child -> withFreeKey(child, families)).toList();

        LayerDeclaration declaration = new LayerDeclaration(stored, outline(keyed, notes), options, references);
        schema = declaration.schema();
        absentLayers = declaration.absentLayers();
        declaration.guesses().forEach(guess -> notes.accept(InferenceNote.LAYERS, guess));
        absentLayers.forEach((path, keys) ->
                keys.forEach(key -> notes.accept(InferenceNote.ABSENT_LAYER, ConfigPath.format(path + "/{}", key))));
        children.replaceAll(child ->
                related.contains(child) ? child.withKey(declaration(child).keyFields()) : child);
    }

    private Schema outline(List<InferredChild> added, BiConsumer<InferenceNote, String> findings) {
        Schema outline = stored;
        for (InferredChild child : added) { // one by one, so that no two share a message
            outline = SchemaWrite.builder(
                            outline, new SchemaGrowth(outline, guesses, findings).filesWithOutline(child), null)
                    .build();
        }
        return outline;
    }

    /** Returns a new child whose key does not have the name of a variable, since keys are not inherited. */
    private InferredChild withFreeKey(InferredChild child, TypeFamilies families) {
        DataShape nodes = child.shape();
        if (nodes.hasWithin(ValueTrait.FILE_CONTENT)) {
            throw new CommandFault(child.source()
                    + " has files that are maps, but only fields are inherited; put their content below a name");
        }
        List<Descriptor> family = families.of(type(child));
        Set<String> variables = Stream.concat(
                        members()
                                .filter(member -> family.contains(member.type) && member.field() == null)
                                .map(NodeMember::name),
                        family.stream()
                                .flatMap(type -> type.getFields().stream())
                                .filter(families::isVariable)
                                .map(FieldDescriptor::getName))
                .map(InferredNames::folded)
                .collect(Collectors.toSet());
        if (!Files.isDirectory(child.source())
                || !variables.contains(InferredNames.folded(child.key().get(0)))) {
            return child;
        }
        DataShape former = nodes.member(child.key().get(0));
        former.traits.remove(ValueTrait.FILE_NAME);
        if (former.count == 0) {
            nodes.members.remove(child.key().get(0));
        }
        String key = InferredNames.fileName(variables);
        Collections.addAll(nodes.member(key).traits, ValueTrait.TEXT, ValueTrait.FILE_NAME);
        return child.withKey(List.of(key));
    }

    private void noteIfNotInherited(NodeMember member, SharedFields shared) {
        FieldDescriptor field = member.field();
        if (field != null && !shared.families().namesLayers(field)) {
            shared.heirsWithout(field)
                    .forEach(heir -> notes.accept(
                            InferenceNote.NOT_INHERITED, member.place.path() + ", by " + heir.getFullName()));
        }
    }

    /** Passes a finding on, unless it calls a field of an outline new. */
    private void note(InferenceNote note, String place) {
        if (note != InferenceNote.NEW_FIELD
                || children.stream()
                        .noneMatch(child -> place.startsWith(child.place().path() + " ") && isNew(child))) {
            notes.accept(note, place);
        }
    }

    /** Returns the members that the input has in the nodes of the present schema, without children. */
    private Stream<NodeMember> members() {
        return children.stream()
                .flatMap(child -> Stream.ofNullable(new ChildPaths(schema).find(child.name()))
                        .flatMap(node -> members(node, child.shape(), child.place())));
    }

    private static Stream<NodeMember> members(PathDeclaration node, DataShape shape, DataPlace place) {
        return shape.members.entrySet().stream().flatMap(entry -> {
            String name = entry.getKey();
            DataShape values = entry.getValue();
            NodeMember member = new NodeMember(node.type(), name, shape.has(ValueTrait.COLUMNS), place.member(name));
            FieldDescriptor field = member.field();
            PathDeclaration child = field == null ? null : node.child(field.getName());
            if (child == null) {
                return values.has(ValueTrait.FILE_NAME) && values.count == 0 ? Stream.empty() : Stream.of(member);
            }
            return child.isContainer()
                    ? members(child, values.itemsOf(Cardinality.LIST), member.place.item())
                    : members(child, values, member.place);
        });
    }

    private boolean isNew(InferredChild child) {
        return new ChildPaths(stored).find(child.name()) == null;
    }

    private PathDeclaration declaration(InferredChild child) {
        return Objects.requireNonNull(new ChildPaths(schema).find(child.name()));
    }

    private Descriptor type(InferredChild child) {
        return declaration(child).type();
    }
}

package io.revtree.cli.infer;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.cli.draft.ChildPaths;
import io.revtree.cli.draft.InferredType.Cardinality;
import io.revtree.cli.draft.LongNumbers;
import io.revtree.cli.draft.StoredFields;
import io.revtree.cli.layers.InheritOptions;
import io.revtree.cli.layers.LayerDeclaration;
import io.revtree.cli.layers.LayerReferences;
import io.revtree.cli.layers.SharedFields;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.bridge.TypeFamilies;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.shape.DataPlace;
import io.revtree.service.shape.DataShape;
import io.revtree.service.shape.InferredNames;
import io.revtree.service.shape.ValueTrait;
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
 * The inference of a schema whose nodes may inherit. {@link SchemaGrowth} adds the fields that the input needs. But a value is inherited
 * only if layer and heir both have its field, so this class adds each one to the whole {@linkplain TypeFamilies family} of types.
 *
 * <p>Suppose hosts are to inherit from groups, and only a group's file has {@code ntp}:
 *
 * <ol>
 *   <li>{@code Host} and {@code Group} are added as stubs, with only their keys and the field that names a host's groups. From here on, a
 *       first inference takes the same steps as the extension of a stored schema.
 *   <li>A field that one type of the family has already is copied to the others, so that it keeps its type.
 *   <li>The field {@code ntp} is inferred for one of the two types, and copied to the other.
 * </ol>
 */
final class LayeredInference {

    /**
     * The inferred schema, and what the import of the input needs to know.
     *
     * @param children the input in the order of its import: layers before their heirs
     * @param absentLayers the keys of the layers that the input names but lacks, by the path of their container
     */
    record Result(FileDescriptorSet files, List<InferredChild> children, Map<String, Set<String>> absentLayers) {}

    private final Schema stored;
    private final LongNumbers numbers;
    private final GuessOptions guesses;
    private final BiConsumer<InferenceNote, String> notes;
    private final List<InferredChild> children;

    /** The stored schema with the additions of the steps so far. */
    private Schema schema;

    /** A name in the input's nodes of one type: a member of their documents, or a column of their table. */
    private record NodeMember(Descriptor type, String name, boolean isColumn, DataPlace place) {
        /** Returns the field that takes its values; null if the type has none yet. */
        @Nullable
        FieldDescriptor field() {
            return StoredFields.named(type, name, isColumn);
        }
    }

    private LayeredInference(
            Schema stored,
            LongNumbers numbers,
            List<InferredChild> children,
            GuessOptions guesses,
            BiConsumer<InferenceNote, String> notes) {
        this.stored = stored;
        this.numbers = numbers;
        this.schema = stored;
        this.children = new ArrayList<>(children);
        this.guesses = guesses;
        this.notes = notes;
    }

    /** Returns the stored files with the inheritance that the options declare, and with all fields that the input needs. */
    static Result infer(
            Schema stored,
            LongNumbers numbers,
            List<InferredChild> children,
            GuessOptions guesses,
            InheritOptions options,
            LayerReferences references,
            BiConsumer<InferenceNote, String> notes) {
        if (!options.isGiven() && stored.layers().isEmpty()) {
            return new Result(new SchemaGrowth(stored, numbers, guesses, notes).filesFor(children), children, Map.of());
        }
        return new LayeredInference(stored, numbers, children, guesses, notes).run(options, references);
    }

    private Result run(InheritOptions options, LayerReferences references) {
        Map<String, Set<String>> absentLayers = options.isGiven() ? declareInheritance(options, references) : Map.of();
        children.forEach(this::refuseOtherForms);
        shareExistingFields(options.isGiven());
        addAndShareNewFields();

        SharedFields shared = new SharedFields(schema);
        shared.families().check();
        members().forEach(member -> noteIfNotInherited(member, shared));
        children.sort(Comparator.comparingLong(child -> shared.families().layersOf(type(child)).stream()
                .filter(layer -> !layer.equals(type(child)))
                .count()));
        return new Result(schema.files(), children, absentLayers);
    }

    /** Refuses heirs and layers whose files are lists or have several documents. */
    private void refuseOtherForms(InferredChild child) {
        PathDeclaration node = new ChildPaths(schema).find(child.name());
        if (node != null
                && (child.shape().hasWithin(ValueTrait.FILE_ITEMS)
                        || child.shape().hasWithin(ValueTrait.NEXT_DOCUMENTS)
                        || FileForm.items(node.type()) != null
                        || FileForm.nextDocuments(node.type()) != null)
                && new TypeFamilies(schema).includes(node.type())) {
            throw new CommandFault(
                    child.source()
                            + " has files that are lists or have several documents, but only fields are inherited; put a list below a name, and each document into a file");
        }
    }

    /**
     * Copies fields to the other types of their families.
     *
     * @param all false to copy only those that the input uses in a type which lacks them
     */
    private void shareExistingFields(boolean all) {
        SharedFields shared = new SharedFields(schema);
        Set<FieldDescriptor> needed = new HashSet<>();
        members().filter(member -> member.field() == null).forEach(member -> {
            shared.named(member.type, member.name, member.isColumn).forEach(needed::add);
            noteUnlessInNewChild(InferenceNote.NEW_FIELD, member.place.path());
        });
        schema = shared.spread(field -> all || needed.contains(field));
    }

    private void addAndShareNewFields() {
        FileDescriptorSet files =
                new SchemaGrowth(schema, numbers, guesses, this::noteUnlessInNewChild).filesFor(children);
        Set<String> known = new TypeFamilies(schema)
                .nodeTypes().stream()
                        .flatMap(type -> type.getFields().stream())
                        .map(FieldDescriptor::getFullName)
                        .collect(Collectors.toSet());
        schema = new SharedFields(SchemaWrite.builder(schema, files, null).build())
                .spread(field -> !known.contains(field.getFullName()));
    }

    /** Adds the stubs of new heirs and layers, and their inheritance. Returns the {@linkplain Result absent layers}. */
    private Map<String, Set<String>> declareInheritance(InheritOptions options, LayerReferences references) {
        // Only heirs and layers get stubs. A trial with stubs for all new children tells which those are.
        schema = new LayerDeclaration(
                        stored,
                        withStubs(children.stream().filter(this::isNew).toList(), (note, place) -> {}),
                        options,
                        references)
                .schema();
        TypeFamilies families = new TypeFamilies(schema);
        families.check();
        List<InferredChild> related = children.stream()
                .filter(child -> isNew(child) && families.includes(type(child)))
                .toList();
        List<InferredChild> keyed = related.stream()
                .map(child -> withUnusedKeyName(child, families))
                .toList();

        LayerDeclaration declaration = new LayerDeclaration(stored, withStubs(keyed, notes), options, references);
        schema = declaration.schema();
        Map<String, Set<String>> absentLayers = declaration.absentLayers();
        declaration.guesses().forEach(guess -> notes.accept(InferenceNote.LAYERS, guess));
        absentLayers.forEach((path, keys) ->
                keys.forEach(key -> notes.accept(InferenceNote.ABSENT_LAYER, ConfigPath.format(path + "/{}", key))));
        children.replaceAll(child ->
                related.contains(child) ? child.withKey(declaration(child).keyFields()) : child);
        return absentLayers;
    }

    private Schema withStubs(List<InferredChild> added, BiConsumer<InferenceNote, String> findings) {
        Schema extended = stored;
        for (InferredChild child : added) { // one by one, so that no two share a message
            extended = SchemaWrite.builder(
                            extended, new SchemaGrowth(extended, numbers, guesses, findings).filesWithStub(child), null)
                    .build();
        }
        return extended;
    }

    /**
     * Returns a new child with another name for its key, if the family has a value of that name. Suppose the names of the hosts' files go
     * into the key {@code name}, and a group's file sets {@code name} too. Keys are not inherited, so that value would reach no host.
     */
    private InferredChild withUnusedKeyName(InferredChild child, TypeFamilies families) {
        DataShape nodes = child.shape();
        if (nodes.hasWithin(ValueTrait.FILE_CONTENT)) {
            throw new CommandFault(child.source()
                    + " has files that are maps, but only fields are inherited; put their content below a name");
        }
        List<Descriptor> family = families.of(type(child));
        Set<String> valueNames = Stream.concat(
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
                || !valueNames.contains(InferredNames.folded(child.key().get(0)))) {
            return child;
        }
        DataShape former = nodes.member(child.key().get(0));
        former.traits().remove(ValueTrait.FILE_NAME);
        if (former.count() == 0) {
            nodes.members().remove(child.key().get(0));
        }
        String key = InferredNames.fileName(valueNames);
        Collections.addAll(nodes.member(key).traits(), ValueTrait.TEXT, ValueTrait.FILE_NAME);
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

    /** Passes a note on. The fields of a new child are not reported as new, although its stub makes them look like additions. */
    private void noteUnlessInNewChild(InferenceNote note, String place) {
        if (note != InferenceNote.NEW_FIELD
                || children.stream().noneMatch(child -> child.place().hasMemberAt(place) && isNew(child))) {
            notes.accept(note, place);
        }
    }

    /** Returns the members of all nodes in the input whose types the schema has so far. Members that hold child nodes are descended into. */
    private Stream<NodeMember> members() {
        return children.stream()
                .flatMap(child -> Stream.ofNullable(new ChildPaths(schema).find(child.name()))
                        .flatMap(node -> members(node, child.shape(), child.place())));
    }

    private static Stream<NodeMember> members(PathDeclaration node, DataShape shape, DataPlace place) {
        return shape.members().entrySet().stream().flatMap(entry -> {
            String name = entry.getKey();
            DataShape values = entry.getValue();
            NodeMember member = new NodeMember(node.type(), name, shape.has(ValueTrait.COLUMNS), place.member(name));
            FieldDescriptor field = member.field();
            PathDeclaration child = field == null ? null : node.child(field.getName());
            if (child == null) {
                return values.has(ValueTrait.FILE_NAME) && values.count() == 0 ? Stream.empty() : Stream.of(member);
            }
            return child.isContainer()
                    ? members(child, Cardinality.LIST.itemsOf(values), member.place.item())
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

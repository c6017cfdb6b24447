package io.revtree.cli.layers;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.revtree.Schema;
import io.revtree.cli.draft.InferredType;
import io.revtree.cli.draft.SchemaDraft;
import io.revtree.cli.draft.StoredFields;
import io.revtree.internal.bridge.TypeFamilies;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.shape.InferredNames;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The fields that the heirs and layers of one schema have in common. A type without inheritance is a family of its own. */
public record SharedFields(Schema schema, TypeFamilies families) {
    public SharedFields(Schema schema) {
        this(schema, new TypeFamilies(schema));
    }

    /** Returns the fields that take a member or a column in the family of a type. */
    public Stream<FieldDescriptor> named(Descriptor type, String name, boolean isColumn) {
        return families.of(type).stream().flatMap(each -> Stream.ofNullable(StoredFields.named(each, name, isColumn)));
    }

    /** Returns a field with those that must keep its type and its secret mark. */
    public List<FieldDescriptor> alike(FieldDescriptor field) {
        return families.namesakes(field).stream()
                .filter(other -> InferredType.of(other).equals(InferredType.of(field)))
                .toList();
    }

    /** Returns the type of a family that gets a new field first. The files of the others can import its new messages without a circle. */
    public Descriptor firstOwner(Descriptor type, String name, boolean isColumn) {
        return families.of(type).stream()
                .filter(each -> StoredFields.named(each, name, isColumn) == null)
                .min(Comparator.comparingInt(
                        each -> imports(each.getFile(), new HashSet<>()).size()))
                .orElse(type);
    }

    private static Set<FileDescriptor> imports(FileDescriptor file, Set<FileDescriptor> found) {
        if (found.add(file)) {
            file.getDependencies().forEach(each -> imports(each, found));
        }
        return found;
    }

    /** Returns the folded names that the fields for new members of a type cannot have, if they are to fit into its whole family. */
    public Set<String> takenNames(Descriptor type, Set<String> members) {
        Set<String> taken = new HashSet<>();
        for (Descriptor each : families.of(type)) {
            Set<String> names = new HashSet<>(StoredFields.takenNames(each));
            members.stream()
                    .filter(name -> StoredFields.named(each, name, false) != null)
                    .map(InferredNames::folded)
                    .forEach(names::remove);
            taken.addAll(names);
        }
        return taken;
    }

    /** Returns the schema with some variables in each type of their family that has no such name. */
    public Schema spread(Predicate<FieldDescriptor> isChosen) {
        SchemaDraft draft = new SchemaDraft(schema);
        for (Descriptor type : families.nodeTypes()) {
            Set<String> taken = new HashSet<>(StoredFields.takenNames(type));
            draft.copy(
                    families.of(type).stream()
                            .flatMap(each -> each.getFields().stream())
                            .filter(isChosen.and(families::isVariable))
                            .filter(field -> taken.add(InferredNames.folded(field.getName())))
                            .toList(),
                    type);
        }
        return draft.files().equals(schema.files())
                ? schema
                : SchemaWrite.builder(schema, draft.files(), null).build();
    }

    /** Returns the types of heirs that the values of a layer's field do not reach. */
    public Stream<Descriptor> heirsWithout(FieldDescriptor field) {
        return families.of(field.getContainingType()).stream()
                .filter(heir -> families.layersOf(heir).contains(field.getContainingType()))
                .filter(heir -> !families.isVariable(field)
                        || families.namesakes(field).stream()
                                .map(FieldDescriptor::getContainingType)
                                .noneMatch(heir::equals));
    }
}

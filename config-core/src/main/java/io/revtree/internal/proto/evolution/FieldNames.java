package io.revtree.internal.proto.evolution;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.json.Misspelling;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The search for the fields that a migration names. The beginning of a full name can be left out if the rest is unique. */
final class FieldNames {

    private FieldNames() {}

    /** Returns the field with a name; null if there is none. Throws {@link SchemaMismatchException} if there are several. */
    static @Nullable FieldDescriptor find(String name, Collection<FieldDescriptor> fields) {
        boolean isFull = fields.stream().anyMatch(field -> field.getFullName().equals(name));
        List<FieldDescriptor> found = fields.stream()
                .filter(field -> isFull ? field.getFullName().equals(name) : isCalled(field.getFullName(), name))
                .toList();
        if (found.size() > 1) {
            throw new SchemaMismatchException(
                    name + " can mean " + SchemaProblems.firstOf(fullNames(found)) + "; give the full name");
        }
        return found.isEmpty() ? null : found.get(0);
    }

    /** Returns a field, and the fields of sub-messages whose names follow its name, as in {@code Device.bgp.asn}. */
    static List<FieldDescriptor> findPath(String name, Collection<FieldDescriptor> fields) {
        for (int end = name.length(); end > 0; end = name.lastIndexOf('.', end - 1)) {
            FieldDescriptor first = find(name.substring(0, end), fields);
            if (first != null) {
                List<FieldDescriptor> path = path(first.getContainingType(), first.getName() + name.substring(end));
                if (path != null) {
                    return path;
                }
            }
        }
        throw new SchemaMismatchException("the stored schema has no field " + name + "; "
                + Objects.requireNonNullElse(
                        suggestion(name, fields), "write it as Message.field, with the older names"));
    }

    /** Returns all fields of a schema that a name can mean, also as the end of a path. */
    static List<FieldDescriptor> matching(String name, TreeSchema schema) {
        List<FieldDescriptor> found = new ArrayList<>();
        for (int end = name.length(); end > 0; end = name.lastIndexOf('.', end - 1)) {
            String first = name.substring(0, end);
            String rest = name.substring(end);
            schema.types.byName().values().stream()
                    .flatMap(type -> type.getFields().stream())
                    .filter(field -> isCalled(field.getFullName(), first))
                    .flatMap(field -> Stream.ofNullable(path(field.getContainingType(), field.getName() + rest)))
                    .forEach(path -> found.add(path.get(path.size() - 1)));
        }
        return found;
    }

    /** Returns the fields on a path with dots through singular sub-messages; null if there is no such path. */
    static @Nullable List<FieldDescriptor> path(Descriptor start, String path) {
        List<FieldDescriptor> fields = new ArrayList<>();
        Descriptor type = start;
        for (String name : path.split("\\.", -1)) {
            FieldDescriptor field = type == null ? null : type.findFieldByName(name);
            if (field == null) {
                return null;
            }
            fields.add(field);
            type = field.getType() == FieldDescriptor.Type.MESSAGE && !field.isRepeated()
                    ? field.getMessageType()
                    : null;
        }
        return fields;
    }

    /** Returns a question for the nearest name; null if none is near. */
    static @Nullable String suggestion(String name, Collection<FieldDescriptor> fields) {
        List<String> names = new ArrayList<>(fullNames(fields));
        fields.forEach(field -> names.add(field.getContainingType().getName() + "." + field.getName()));
        String near = Misspelling.nearest(name, names);
        return near == null ? null : "did you mean " + near + "?";
    }

    static List<String> fullNames(Collection<FieldDescriptor> fields) {
        return fields.stream().map(FieldDescriptor::getFullName).toList();
    }

    static boolean isCalled(String fullName, String name) {
        return fullName.equals(name) || fullName.endsWith("." + name);
    }
}

package io.revtree.server.transport;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Struct;
import io.revtree.Schema;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The facts about a schema that the estimates of memory need. Immutable. */
public final class SchemaCosts {

    /** Types in whose JSON even a number can be a message. */
    private static final Set<String> FREE_FORMS = Set.of(
            "google.protobuf.Any", "google.protobuf.Struct", "google.protobuf.Value", "google.protobuf.ListValue");

    private final Map<String, Descriptor> types = new HashMap<>();
    private final Set<FileDescriptor> files = new HashSet<>();
    private final Set<String> freeFormFields = new HashSet<>();
    private final boolean hasFreeFormRoot;
    private final Set<String> secretFields;

    public SchemaCosts(Schema schema) {
        hasFreeFormRoot = FREE_FORMS.contains(schema.root().getFullName());
        add(schema.root().getFile());
        schema.anyTypes().values().forEach(type -> add(type.getFile()));
        add(Struct.getDescriptor().getFile());
        add(FieldMask.getDescriptor().getFile());
        addFields(schema.root(), new HashSet<>());
        secretFields = schema.secretFields();
        if (!secretFields.isEmpty()) {
            addSecretFields();
        }
    }

    private void addSecretFields() {
        // Sealing adds about 110 bytes to a value, whose copies then cost as much as a value of free JSON.
        types.values().stream()
                .flatMap(type -> type.getFields().stream())
                .filter(this::isSecret)
                .forEach(field -> freeFormFields.addAll(List.of(field.getName(), field.getJsonName())));
    }

    private void add(FileDescriptor file) {
        if (files.add(file)) {
            file.getMessageTypes().forEach(this::add);
            file.getDependencies().forEach(this::add);
        }
    }

    private void add(Descriptor type) {
        types.putIfAbsent(type.getFullName(), type);
        type.getNestedTypes().forEach(this::add);
    }

    private void addFields(Descriptor type, Set<Descriptor> seen) {
        if (!seen.add(type)) {
            return;
        }
        for (FieldDescriptor field : type.getFields()) {
            if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
                continue;
            }
            Descriptor inner = field.getMessageType();
            boolean isListOfWellKnown =
                    field.isRepeated() && inner.getFullName().startsWith("google.protobuf.");
            if (field.isMapField() || isListOfWellKnown || FREE_FORMS.contains(inner.getFullName())) {
                freeFormFields.add(field.getName());
                freeFormFields.add(field.getJsonName());
            } else {
                addFields(inner, seen);
            }
        }
    }

    /** Returns the type that an Any of a full name holds; null if there is none. */
    public @Nullable Descriptor named(String fullName) {
        return types.get(fullName);
    }

    /** Returns whether a field is marked as a secret. */
    public boolean isSecret(FieldDescriptor field) {
        return secretFields.contains(field.getFullName());
    }

    /** Returns whether the content of an Any with a type URL stays bytes. */
    public boolean isOpaque(String url) {
        String name = url.substring(url.lastIndexOf('/') + 1);
        return !types.containsKey(name) && !name.startsWith("google.protobuf.");
    }

    /** Returns whether the node at a path can be a Struct or the like, whose JSON is free-form from its beginning. */
    public boolean leadsToFreeForm(String path) {
        return hasFreeFormRoot || Arrays.stream(path.split("/", -1)).anyMatch(freeFormFields::contains);
    }

    /** Returns whether some field of a name has a message for each JSON value in it, as a map and a Struct do. */
    public boolean isFreeForm(String member) {
        return freeFormFields.contains(member);
    }
}

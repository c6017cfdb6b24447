package io.revtree.internal.proto.option;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.proto.descriptor.Annotations;
import io.revtree.internal.proto.descriptor.SchemaFiles;
import io.revtree.internal.proto.option.OwnerOptions.Slot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The check of the fields that a schema marks as secrets. Equal values have different sealed texts, so nothing that the
 * tree compares can be sealed: keys, merge keys, references and unique fields.
 */
public final class SecretMarks {

    static final String ANY = "google.protobuf.Any";

    private static final String FIELD_MASK = "google.protobuf.FieldMask";

    private final SchemaTypes types;
    private final OwnerOptions options;

    /** The kind of key, for people, by the full name of each field that identifies children or elements. */
    private final Map<String, String> keys = new HashMap<>();

    public SecretMarks(SchemaTypes types, OwnerOptions options) {
        this.types = types;
        this.options = options;
        options.of(OwnerOption.MERGE_KEY).keySet().stream()
                .map(types::field)
                .filter(Objects::nonNull)
                .forEach(list -> addKey(list, value(OwnerOption.MERGE_KEY, list), "the merge key of "));
        types.childFields().forEach(child -> types.childKey(child).forEach(key -> addKey(child, key, "the key of ")));
    }

    private void addKey(FieldDescriptor list, String key, String kind) {
        if (SchemaTypes.isMessage(list)) {
            keys.put(list.getMessageType().getFullName() + "." + key, kind + list.getFullName());
        }
    }

    /** Returns a line with place and remedy for each mark that contradicts the types or other options. */
    public static List<String> problems(SchemaTypes types, OwnerOptions options) {
        if (!options.has(OwnerOption.SECRET)) {
            return List.of();
        }
        SecretMarks marks = new SecretMarks(types, options);
        List<String> problems = new ArrayList<>();
        for (String name : options.of(OwnerOption.SECRET).keySet()) {
            FieldDescriptor field = types.field(name);
            Obstacle problem = field == null ? null : marks.problem(field);
            if (problem != null) {
                problems.add(name + ": " + problem);
            }
        }
        return Collections.unmodifiableList(problems);
    }

    /** Returns a line with place and remedy for each extension with the annotation, which would have no effect. */
    public static List<String> markedExtensions(FileDescriptorSet files) {
        return extensions(files)
                .filter(extension -> Annotations.isSet(extension, OwnerOption.SECRET.number))
                .map(extension -> "%s of %s: an extension cannot be a secret; make it a field of the message"
                        .formatted(extension.getName(), fullName(extension.getExtendee())))
                .toList();
    }

    /**
     * Returns a line with place and remedy for each extension whose secrets would be stored as unknown bytes.
     *
     * @param holders the full names of the messages that can hold secrets
     */
    public static List<String> holdingExtensions(FileDescriptorSet files, Set<String> holders) {
        return extensions(files)
                .filter(extension -> !fullName(extension.getExtendee()).startsWith("google.protobuf."))
                .filter(extension -> holders.contains(fullName(extension.getTypeName())))
                .map(extension ->
                        "%s of %s: an extension cannot hold secrets, and a %s can; make it a field of the message"
                                .formatted(
                                        extension.getName(),
                                        fullName(extension.getExtendee()),
                                        fullName(extension.getTypeName())))
                .toList();
    }

    /** Returns the full names of the messages that can hold a marked field. */
    public static Set<String> holders(SchemaTypes types, List<FieldDescriptor> marks) {
        return types.reaching(marks.stream()
                .map(field -> field.getContainingType().getFullName())
                .collect(Collectors.toSet()));
    }

    private static Stream<FieldDescriptorProto> extensions(FileDescriptorSet files) {
        return Stream.concat(
                files.getFileList().stream().flatMap(file -> file.getExtensionList().stream()),
                SchemaFiles.messages(files).values().stream().flatMap(type -> type.getExtensionList().stream()));
    }

    private static String fullName(String typeName) {
        return typeName.replaceFirst("^\\.", "");
    }

    /** The reason why a field cannot be a secret, and the remedy for an owner who has marked it. */
    public record Obstacle(String reason, String remedy) {

        @Override
        public String toString() {
            return reason + "; " + remedy;
        }
    }

    /** Returns why no field of this type can be a secret; null if it can. */
    static @Nullable Obstacle typeProblem(FieldDescriptor field) {
        if (field.getContainingType().getOptions().getMapEntry()) {
            return new Obstacle("a part of a map's entry cannot be a secret", "mark the map, which seals its values");
        }
        if (isProtobufsOwn(field.getContainingType())) {
            return new Obstacle(
                    "a field of protobuf's own types cannot be a secret", "mark the field that holds the message");
        }
        FieldDescriptor value = field.isMapField() ? field.getMessageType().findFieldByNumber(2) : field;
        return isText(value) || SchemaTypes.isMessage(value)
                ? null
                : new Obstacle(
                        "only strings, bytes and messages can be secrets, but this field holds %s"
                                .formatted(value.getType().name().toLowerCase(Locale.ROOT)),
                        "remove the mark");
    }

    /** Returns why a field cannot be a secret; null if it can. */
    public @Nullable Obstacle problem(FieldDescriptor field) {
        Obstacle ofType = typeProblem(field);
        if (ofType != null) {
            return ofType;
        }
        if (types.isChild(field)) {
            return new Obstacle("a child cannot be a secret", "mark the fields of its message instead");
        }
        String key = keys.get(field.getFullName());
        String use = key != null ? key : comparedAs(field);
        if (use != null) {
            return new Obstacle("it is %s, which cannot be a secret".formatted(use), "remove one of the two");
        }
        Set<FieldDescriptor> below = below(List.of(field));
        String usedBelow = below.stream()
                .filter(each -> useBelowMark(each) != null)
                .map(each -> each.getFullName() + " below it is " + useBelowMark(each))
                .min(String::compareTo)
                .orElse(null);
        if (usedBelow != null) {
            return new Obstacle(usedBelow + ", which cannot be sealed", "mark single fields of its message instead");
        }
        return isText(field) || isAny(field) || below.stream().anyMatch(each -> isText(each) || isAny(each))
                ? null
                : new Obstacle("it has no string and no bytes below it, so nothing would be sealed", "remove the mark");
    }

    /** The key field of a type is an ordinary one where the message is not an element of its container or list. */
    private @Nullable String useBelowMark(FieldDescriptor field) {
        return types.isChild(field) ? "a child" : comparedAs(field);
    }

    /** Returns by which option the tree compares texts that a mark on a field would seal; null for none. */
    private @Nullable String comparedAs(FieldDescriptor field) {
        String mergeKey = value(OwnerOption.MERGE_KEY, field);
        if (!mergeKey.isEmpty() && SchemaTypes.isMessage(field)) {
            FieldDescriptor key = field.getMessageType().findFieldByName(mergeKey);
            return key != null && isText(key) ? "a list with the merge key " + mergeKey : null;
        }
        if (!isText(field.isMapField() ? field.getMessageType().findFieldByNumber(2) : field)) {
            return null;
        }
        if (!value(OwnerOption.REFERS_TO, field).isEmpty()) {
            return "a reference";
        }
        return value(OwnerOption.UNIQUE, field).isEmpty() ? null : "a unique field";
    }

    private String value(OwnerOption option, FieldDescriptor field) {
        return options.get(new Slot(option, field.getFullName()));
    }

    /** Returns the fields at any depth below some fields, without keys of maps and the fields of Any and FieldMask. */
    public static Set<FieldDescriptor> below(Collection<FieldDescriptor> fields) {
        Set<FieldDescriptor> found = new HashSet<>();
        Set<Descriptor> seen = new HashSet<>();
        Deque<FieldDescriptor> open = new ArrayDeque<>(fields);
        while (!open.isEmpty()) {
            FieldDescriptor field = open.remove();
            boolean isOpaque = !SchemaTypes.isMessage(field)
                    || isAny(field)
                    || field.getMessageType().getFullName().equals(FIELD_MASK);
            if (!isOpaque && seen.add(field.getMessageType())) {
                List<FieldDescriptor> inner = field.isMapField()
                        ? List.of(field.getMessageType().findFieldByNumber(2))
                        : field.getMessageType().getFields();
                found.addAll(inner);
                open.addAll(inner);
            }
        }
        return found;
    }

    public static boolean isText(FieldDescriptor field) {
        return field.getType() == FieldDescriptor.Type.STRING || field.getType() == FieldDescriptor.Type.BYTES;
    }

    public static boolean isAny(FieldDescriptor field) {
        return SchemaTypes.isMessage(field)
                && field.getMessageType().getFullName().equals(ANY);
    }

    public static boolean isProtobufsOwn(Descriptor type) {
        return type.getFile().getName().startsWith("google/protobuf/");
    }
}

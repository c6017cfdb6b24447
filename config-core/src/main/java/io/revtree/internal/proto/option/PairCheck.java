package io.revtree.internal.proto.option;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.MergePolicy;
import io.revtree.internal.proto.descriptor.Annotations;
import io.revtree.internal.proto.option.OwnerOptions.Slot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The conditions under which a field of an heir takes the values of a layer's field with its name. Used once. */
final class PairCheck {

    private static final Set<String> FREE_JSON = Set.of("google.protobuf.Struct", "google.protobuf.Value");

    private final SchemaTypes types;
    private final OwnerOptions options;
    private final ReferencePath paths;
    private final List<String> mismatches = new ArrayList<>();
    private final Set<String> withoutPresence = new TreeSet<>();
    private final Set<Descriptor> merged = new HashSet<>();

    PairCheck(SchemaTypes types, OwnerOptions options, ReferencePath paths) {
        this.types = types;
        this.options = options;
        this.paths = paths;
    }

    /** Returns whether deep inheritance merges two values of a field. Lists, atomic messages and the likes of a Duration are one value. */
    static boolean merges(SchemaTypes types, FieldDescriptor field) {
        if (field.isRepeated() || field.getType() != FieldDescriptor.Type.MESSAGE) {
            return field.isMapField();
        }
        Descriptor type = field.getMessageType();
        if (SecretMarks.isProtobufsOwn(type)) {
            return FREE_JSON.contains(type.getFullName());
        }
        DescriptorProto declared = types.annotated().get(type.getFullName());
        return declared == null || Annotations.policy(Annotations.merge(declared)) != MergePolicy.ATOMIC;
    }

    /** Notes the problems of two fields, and returns whether one can hold the values of the other. */
    boolean admits(FieldDescriptor heir, FieldDescriptor layer, boolean isDeep) {
        String difference = difference(heir, layer);
        if (difference != null) {
            mismatches.add("%s would inherit from %s, but %s, or rename one of them"
                    .formatted(heir.getFullName(), layer.getFullName(), difference));
            return false;
        }
        checkPresence(layer, false);
        checkPresence(heir, isDeep);
        return true;
    }

    private @Nullable String difference(FieldDescriptor heir, FieldDescriptor layer) {
        if (!typeOf(heir).equals(typeOf(layer))) {
            return "their types are %s and %s; give both one type".formatted(typeOf(heir), typeOf(layer));
        } else if (!value(OwnerOption.SECRET, heir).equals(value(OwnerOption.SECRET, layer))) {
            return "only one is a secret; mark that field in the heir and all its layers";
        } else if (!refersAlike(heir, layer)) {
            return "they do not refer to the same container; give both the same refers_to";
        }
        return oneofOf(heir).equals(oneofOf(layer))
                ? null
                : "they are not in oneofs of the same name; make their oneofs match";
    }

    private boolean refersAlike(FieldDescriptor heir, FieldDescriptor layer) {
        String ours = value(OwnerOption.REFERS_TO, heir);
        String theirs = value(OwnerOption.REFERS_TO, layer);
        boolean areRelative = Stream.of(ours, theirs).noneMatch(path -> path.isEmpty() || path.startsWith("/"));
        return !areRelative
                ? ours.equals(theirs)
                : paths.targets(ours, heir.getContainingType())
                        .equals(paths.targets(theirs, layer.getContainingType()));
    }

    private String value(OwnerOption option, FieldDescriptor field) {
        return options.get(new Slot(option, field.getFullName()));
    }

    private static String oneofOf(FieldDescriptor field) {
        return field.getRealContainingOneof() == null
                ? ""
                : field.getRealContainingOneof().getName();
    }

    private static String typeOf(FieldDescriptor field) {
        if (field.isMapField()) {
            return field.getMessageType().getFields().stream()
                    .map(PairCheck::typeOf)
                    .collect(Collectors.joining(", ", "map<", ">"));
        }
        return (field.isRepeated() ? "repeated " : "")
                + switch (field.getType()) {
                    case MESSAGE -> field.getMessageType().getFullName();
                    case GROUP -> "group " + field.getMessageType().getFullName();
                    case ENUM -> field.getEnumType().getFullName();
                    default -> field.getType().name().toLowerCase(Locale.ROOT);
                };
    }

    private void checkPresence(FieldDescriptor field, boolean isDeep) {
        if (!field.isRepeated()
                && !field.hasPresence()
                && !field.getContainingType().getOptions().getMapEntry()
                && !types.isRealTime(field)) {
            withoutPresence.add(field.getFullName());
        }
        if (isDeep && merges(types, field) && merged.add(field.getMessageType())) {
            field.getMessageType().getFields().forEach(inner -> checkPresence(inner, true));
        }
    }

    /** Returns a line with place and remedy for each problem so far. */
    List<String> problems() {
        List<String> all = new ArrayList<>(mismatches);
        if (!withoutPresence.isEmpty()) {
            all.add(
                    String.join(", ", withoutPresence)
                            + ": an inherited scalar must distinguish 0, false or an empty text from an unset field; declare it optional");
        }
        return all;
    }
}

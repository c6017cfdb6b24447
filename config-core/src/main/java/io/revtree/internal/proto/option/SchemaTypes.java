package io.revtree.internal.proto.option;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.revtree.internal.proto.descriptor.Annotations;
import io.revtree.internal.proto.descriptor.SchemaWalk;
import io.revtree.internal.proto.key.KeyKind;
import io.revtree.internal.proto.wire.FieldRole;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * All message types of one schema, including those that only an Any holds.
 *
 * @param root the type of the root
 * @param byName the types by their full names
 * @param annotated the types that the root's file has or imports, with the declarations made in code
 * @param rules the declarations of the rules on values
 */
public record SchemaTypes(
        Descriptor root,
        Map<String, Descriptor> byName,
        Map<String, DescriptorProto> annotated,
        RuleDeclarations rules) {

    /** Returns the field with a full name; null if there is none. */
    public @Nullable FieldDescriptor field(String name) {
        int dot = name.lastIndexOf('.');
        Descriptor owner = dot < 0 ? null : byName.get(name.substring(0, dot));
        return owner == null ? null : owner.findFieldByName(name.substring(dot + 1));
    }

    /** Returns the oneof with a full name; null if there is none. */
    @Nullable
    OneofDescriptor oneof(String name) {
        Descriptor owner = byName.get(name.substring(0, name.lastIndexOf('.')));
        return owner == null
                ? null
                : owner.getOneofs().stream()
                        .filter(oneof -> oneof.getFullName().equals(name))
                        .findFirst()
                        .orElse(null);
    }

    /** Returns the fields of all types of nodes whose values are nodes too. */
    public List<FieldDescriptor> childFields() {
        List<FieldDescriptor> found = new ArrayList<>();
        Set<Descriptor> seen = new HashSet<>(Set.of(root));
        Deque<Descriptor> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            for (FieldDescriptor field : open.remove().getFields()) {
                if (isChild(field)) {
                    found.add(field);
                    if (seen.add(field.getMessageType())) {
                        open.add(field.getMessageType());
                    }
                }
            }
        }
        return found;
    }

    boolean isKeyedChild(FieldDescriptor field) {
        return !childKey(field).isEmpty();
    }

    /** Returns the names of the key fields of a container; none for any other field. */
    List<String> childKey(FieldDescriptor field) {
        return Objects.requireNonNullElse(Annotations.childKey(declared(field)), List.of());
    }

    boolean isChild(FieldDescriptor field) {
        return Annotations.childKey(declared(field)) != null && !isRealTime(field);
    }

    public boolean isRealTime(FieldDescriptor field) {
        return Annotations.role(Annotations.access(declared(field))) == FieldRole.REAL_TIME;
    }

    boolean canBeKey(FieldDescriptor field) {
        return !field.isRepeated() && KeyKind.of(field) != null && !isRealTime(field);
    }

    /** Returns a field with its annotations; empty for one of a type that only an Any holds. */
    public FieldDescriptorProto declared(FieldDescriptor field) {
        DescriptorProto message = annotated.get(field.getContainingType().getFullName());
        return message == null ? FieldDescriptorProto.getDefaultInstance() : message.getField(field.getIndex());
    }

    /**
     * Returns a function from a declaration of these types to the same one in another version, or to null if that
     * lacks it. Fields and predefined rules are matched by number, and oneofs by their members.
     * Messages are matched by name, or else by the fields that hold them.
     */
    public UnaryOperator<@Nullable GenericDescriptor> counterpartsIn(SchemaTypes other) {
        Map<String, Descriptor> same = new HashMap<>(other.byName);
        same.keySet().retainAll(byName.keySet());
        same.putIfAbsent(root.getFullName(), other.root); // a migration can rename it
        Deque<Descriptor> open = new ArrayDeque<>(
                same.keySet().stream().sorted().map(byName::get).toList());
        while (!open.isEmpty()) {
            for (FieldDescriptor field : open.remove().getFields()) {
                FieldDescriptor there = counterpart(field, same);
                if (there != null
                        && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                        && there.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                        && same.putIfAbsent(field.getMessageType().getFullName(), there.getMessageType()) == null) {
                    open.add(field.getMessageType());
                }
            }
        }
        return declaration -> {
            if (declaration instanceof FieldDescriptor field && field.isExtension()) {
                return other.rules.counterpart(field);
            }
            Descriptor owner =
                    declaration == null ? null : same.get(owner(declaration).getFullName());
            return declaration == null || owner == null ? null : within(owner, declaration);
        };
    }

    /**
     * Returns all types of another version that read the values of each of these types, by its full name. There are
     * several if the fields that hold a type have different types there.
     */
    public Map<String, Set<Descriptor>> successorsIn(SchemaTypes other) {
        Map<String, Set<Descriptor>> successors = new TreeMap<>();
        SchemaWalk walk = new SchemaWalk() {
            // Two successors can have one name, if a type for an Any is hidden by an imported one.
            @Override
            protected boolean isFirstVisit(GenericDescriptor type, GenericDescriptor there) {
                return there instanceof Descriptor message
                        && successors
                                .computeIfAbsent(type.getFullName(), name -> new LinkedHashSet<>())
                                .add(message);
            }
        };
        walk.walkByName(byName, other.byName);
        if (!root.getFullName().equals(other.root.getFullName())) {
            walk.walk(root, other.root);
        }
        return successors;
    }

    /** Returns the full names of some types and of all types whose values can hold one of them, or an Any. */
    public Set<String> reaching(Set<String> names) {
        Map<String, List<String>> holders = new HashMap<>();
        byName.forEach((name, type) -> type.getFields().stream()
                .filter(SchemaTypes::isMessage)
                .forEach(field -> holders.computeIfAbsent(
                                field.getMessageType().getFullName(), held -> new ArrayList<>())
                        .add(name)));
        Set<String> found = new HashSet<>(names);
        found.add(SecretMarks.ANY);
        Deque<String> open = new ArrayDeque<>(found);
        while (!open.isEmpty()) {
            holders.getOrDefault(open.remove(), List.of()).stream()
                    .filter(found::add)
                    .forEach(open::add);
        }
        return found;
    }

    /** Returns whether the root can hold an Any, at any depth. */
    public boolean canHoldAny() {
        return reaching(Set.of()).contains(root.getFullName());
    }

    /** Returns whether an Any could name a message of another version, and no message here has that name. */
    public boolean lacksNameOf(Descriptor type) {
        return !type.getOptions().getMapEntry() && !byName.containsKey(type.getFullName());
    }

    public static boolean isMessage(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
    }

    /** Returns the message that has a field or a oneof, or the message itself. */
    public static Descriptor owner(GenericDescriptor declaration) {
        return declaration instanceof FieldDescriptor field
                ? field.getContainingType()
                : declaration instanceof OneofDescriptor oneof ? oneof.getContainingType() : (Descriptor) declaration;
    }

    /** Returns the counterpart of a field, a oneof or a message in another version of its message; null for none. */
    static @Nullable GenericDescriptor within(Descriptor version, GenericDescriptor declaration) {
        if (declaration instanceof OneofDescriptor oneof) {
            return oneof.getFields().stream()
                    .map(member -> version.findFieldByNumber(member.getNumber()))
                    .filter(member -> member != null && member.getRealContainingOneof() != null)
                    .findFirst()
                    .map(FieldDescriptor::getRealContainingOneof)
                    .orElse(null);
        }
        return declaration instanceof FieldDescriptor field ? version.findFieldByNumber(field.getNumber()) : version;
    }

    private static @Nullable FieldDescriptor counterpart(FieldDescriptor field, Map<String, Descriptor> same) {
        Descriptor owner = same.get(field.getContainingType().getFullName());
        return owner == null ? null : owner.findFieldByNumber(field.getNumber());
    }
}

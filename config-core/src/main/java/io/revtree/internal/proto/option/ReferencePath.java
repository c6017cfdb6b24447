package io.revtree.internal.proto.option;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The path in a {@code refers_to}: absolute, or relative to the node with any {@code ..} at its start. */
final class ReferencePath {

    private static final String UP = "..";

    private final SchemaTypes types;
    private final List<FieldDescriptor> childFields;

    /** Creates the resolver of paths in trees with these types. */
    ReferencePath(SchemaTypes types) {
        this.types = types;
        this.childFields = types.childFields();
    }

    /** Returns why a text is not such a path, with the remedy; null if it is one. */
    static @Nullable String problem(String path) {
        boolean isAbsolute = path.startsWith("/");
        List<String> down = segments(path).stream()
                .dropWhile(segment -> !isAbsolute && segment.equals(UP))
                .toList();
        String fault = down.contains("*") || down.contains("**")
                ? "has a wildcard"
                : down.contains("") || down.contains(".") || down.contains(UP)
                        ? "is not the path of a container"
                        : null;
        return fault == null
                ? null
                : "its refers_to %s %s; name one container, like /profiles or ../../vlans".formatted(path, fault);
    }

    /**
     * Returns a path with the names that its fields have in another version of the types. It stays as it is if it leads
     * nowhere, or to several containers whose new paths differ.
     *
     * @param holder the message that has the path, itself or in a field
     * @param to returns the counterpart of a field in that version
     */
    String renamed(String path, Descriptor holder, UnaryOperator<@Nullable GenericDescriptor> to) {
        Set<String> paths = ends(path, holders(holder), to).map(End::path).collect(Collectors.toSet());
        return paths.size() == 1
                ? (path.startsWith("/") ? "/" : "") + paths.iterator().next()
                : path;
    }

    /** Returns the types of the nodes, and the fields of the containers, to which a path leads from the nodes of a type. */
    Set<GenericDescriptor> targets(String path, Descriptor node) {
        return ends(path, Set.of(node), same -> same).map(End::declaration).collect(Collectors.toSet());
    }

    /** A place in the tree, which is the type of a node or the field of a container, with the renamed path to it. */
    private record End(GenericDescriptor declaration, String path) {}

    private Stream<End> ends(String path, Set<GenericDescriptor> nodes, UnaryOperator<@Nullable GenericDescriptor> to) {
        List<String> segments = path.equals("/") ? List.of() : segments(path);
        int ups = (int) segments.stream().takeWhile(UP::equals).count();
        Set<GenericDescriptor> declarations = path.startsWith("/") ? Set.of(types.root()) : nodes;
        for (int i = 0; i < ups; i++) {
            declarations = declarations.stream().flatMap(this::parents).collect(Collectors.toSet());
        }
        return declarations.stream().flatMap(start -> Stream.ofNullable(descend(start, segments, ups, to)));
    }

    private @Nullable End descend(
            GenericDescriptor start, List<String> segments, int from, UnaryOperator<@Nullable GenericDescriptor> to) {
        List<String> renamed = new ArrayList<>(segments);
        GenericDescriptor declaration = start;
        for (int i = from; i < segments.size(); i++) {
            if (declaration instanceof FieldDescriptor container) {
                declaration = container.getMessageType();
                continue;
            }
            FieldDescriptor child = ((Descriptor) declaration).findFieldByName(segments.get(i));
            GenericDescriptor there = child != null && types.isChild(child) ? to.apply(child) : null;
            if (child == null || there == null) {
                return null;
            }
            renamed.set(i, there.getName());
            declaration = child.isRepeated() ? child : child.getMessageType();
        }
        return new End(declaration, String.join("/", renamed));
    }

    /** Returns the types of the nodes whose own fields can hold a message; all of them if only an Any can. */
    private Set<GenericDescriptor> holders(Descriptor message) {
        Set<Descriptor> nodes = new HashSet<>(Set.of(types.root()));
        childFields.forEach(child -> nodes.add(child.getMessageType()));
        Set<GenericDescriptor> holders =
                nodes.stream().filter(node -> holds(node, message)).collect(Collectors.toSet());
        return holders.isEmpty() ? Set.copyOf(nodes) : holders;
    }

    private boolean holds(Descriptor node, Descriptor message) {
        Set<Descriptor> seen = new HashSet<>(Set.of(node));
        Deque<Descriptor> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            Descriptor type = open.remove();
            for (FieldDescriptor field : type.getFields()) {
                boolean isOwn = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                        && !(type == node && types.isChild(field));
                if (isOwn && seen.add(field.getMessageType())) {
                    open.add(field.getMessageType());
                }
            }
        }
        return seen.contains(message);
    }

    private Stream<GenericDescriptor> parents(GenericDescriptor declaration) {
        return declaration instanceof FieldDescriptor container
                ? Stream.of(container.getContainingType())
                : childFields.stream()
                        .filter(child -> child.getMessageType() == declaration)
                        .map(child -> child.isRepeated() ? child : child.getContainingType());
    }

    private static List<String> segments(String path) {
        return List.of(path.substring(path.startsWith("/") ? 1 : 0).split("/", -1));
    }
}

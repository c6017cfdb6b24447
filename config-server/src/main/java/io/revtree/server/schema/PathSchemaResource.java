package io.revtree.server.schema;

import io.revtree.internal.bridge.Bridge;
import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.Schema;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.options.Access;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.Reply;
import io.revtree.service.ChildSummary;
import io.revtree.service.TreeState;
import io.revtree.service.TypedPath;
import io.revtree.service.value.NodeValues;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Schema information for a path: {@code GET /v1/schema?path=}, for programs that build forms and tables. */
final class PathSchemaResource {

    private PathSchemaResource() {}

    static Reply reply(HttpCall call) {
        TreeState state = call.state();
        String given = call.parameters().text("path");
        String within = call.parameters().text("field");
        call.parameters().refuseOthers();
        TypedPath asked = state.place(given == null ? "/" : given);
        ConfigPath path = asked.path();
        // A program with a schema of its own spells all paths by that, also in commits from before a field or its name.
        Schema schema = asked.isIn(state.schema().root())
                ? state.schema()
                : call.tree().schemaOf(state.place("/").type());
        List<ChildSummary> children = state.children(path.toString());
        FieldAnnotations annotations = new FieldAnnotations(schema);
        Declaration declared = Declaration.of(schema.root(), annotations, path);
        NestedValue place = within == null ? null : valueAt(state, path, NodeValues.path(within));
        FieldDescriptor inner = place == null ? null : place.field();

        boolean hasReferences = !state.schema().references().isEmpty();
        Map<String, String> containers = hasReferences ? state.referredContainers(path.toString()) : Map.of();
        return Reply.json(out -> {
            out.beginObject();
            out.name("path").value(path.toString());
            out.name("type").value(declared.type().getFullName());
            out.name("container").value(declared.isContainer());
            out.name("in_container").value(declared.isInContainer());
            if (declared.list() != null) {
                out.name("list").value(declared.list().toString());
            }
            if (!declared.key().isEmpty()) {
                texts(out.name("key"), declared.key());
            }
            if (state.schema().hasRules()) {
                out.name("rules").value(true);
            }
            if (!schema.secretFields().isEmpty()) {
                out.name("secrets").value(true);
            }
            if (!state.schema().layers().isEmpty()) {
                out.name("inheritance").value(true);
out.name("heir").value(state.schema().layers().containsKey(declared.type().getFullName()));
out.name("layer").value(Bridge.isLayer(state.schema(), declared.type()));
            }
            if (hasReferences) {
                out.name("references").value(true);
            }
            if (place != null && inner != null) {
                field(
                        out.name("field"),
                        inner,
                        false,
                        annotations.access(inner),
                        Secrecy.of(inner, place.isSecret(), schema),
                        referred(inner, containers, declared.type()));
            }
            out.name("fields").beginArray();
            for (FieldDescriptor field : declared.type().getFields()) {
                if (children.stream().noneMatch(child -> child.name().equals(field.getName()))) {
                    field(
                            out,
                            field,
                            declared.key().contains(field.getName()),
                            annotations.access(field),
                            Secrecy.of(field, schema.isSecret(field), schema),
                            referred(field, containers, declared.type()));
                }
            }
            out.endArray();
            out.name("children").beginArray();
            for (ChildSummary child : children) {
                out.beginObject();
                out.name("name").value(child.name());
                out.name("container").value(child.isContainer());
                if (child.isContainer()) {
                    out.name("count").value(child.count());
                } else {
                    out.name("set").value(child.count() > 0);
                }
                out.endObject();
            }
            out.endArray();
            out.endObject();
        });
    }

    /** Returns the value or element at a field path. Only the stored node tells the type in an Any. */
    private static NestedValue valueAt(TreeState state, ConfigPath node, FieldPath field) {
        return NodeValues.own(NodeValues.of(state.schema(), state.get(node.toString(), 0)), field);
    }

    /**
     * Declaration of a path in the schema.
     *
     * @param type the type of the node, or of each child of a container
     * @param isContainer whether the path names a container
     * @param isInContainer whether the path names a child in a container
     * @param key the fields that are the key of a child in this container
     * @param list the outermost container without keys in which the path names a position; null if there is none
     */
    private record Declaration(
            Descriptor type,
            boolean isContainer,
            boolean isInContainer,
            List<String> key,
            @Nullable ConfigPath list) {

        static Declaration of(Descriptor root, FieldAnnotations annotations, ConfigPath path) {
            Declaration current = new Declaration(root, false, false, List.of(), null);
            ConfigPath above = ConfigPath.ROOT;
            for (String segment : path.segments()) {
                if (current.isContainer) {
                    ConfigPath list = current.list == null && current.key.isEmpty() ? above : current.list;
                    current = new Declaration(current.type, false, true, current.key, list);
                } else {
                    FieldDescriptor field = current.type.findFieldByName(segment);
                    current = new Declaration(
                            field.getMessageType(), field.isRepeated(), false, annotations.key(field), current.list);
                }
                above = above.with(segment);
            }
            return current;
        }
    }

    /**
     * Returns the containers that a field of a node, or a field inside it, refers to.
     *
     * @param containers those of the whole node, by the full names of their fields
     */
    private static Set<String> referred(FieldDescriptor field, Map<String, String> containers, Descriptor node) {
        Set<String> referred = new TreeSet<>();
        Set<Descriptor> visited = new HashSet<>();
        Deque<FieldDescriptor> open = new ArrayDeque<>(containers.isEmpty() ? List.of() : List.of(annotated(field)));
        while (!open.isEmpty()) {
            FieldDescriptor next = open.pop();
            String container = containers.get(next.getFullName());
            if (container != null) {
                referred.add(container);
            } else if (next.getJavaType() == FieldDescriptor.JavaType.MESSAGE && visited.add(next.getMessageType())) {
                open.addAll(next.getMessageType().getFields());
            }
        }
        if (visited.stream().anyMatch(type -> type.getFullName().equals("google.protobuf.Any"))) {
            // An Any can hold any message, but hardly the node's own.
            containers.forEach((name, container) -> {
                if (!name.substring(0, name.lastIndexOf('.')).equals(node.getFullName())) {
                    referred.add(container);
                }
            });
        }
        return referred;
    }

    /** Returns the field that has the annotations of a value. For the value of a map's entry, that is the map. */
    private static FieldDescriptor annotated(FieldDescriptor field) {
        Descriptor entry = field.getContainingType();
        return entry.getOptions().getMapEntry()
                ? entry.getContainingType().getFields().stream()
                        .filter(map -> map.isMapField() && map.getMessageType().equals(entry))
                        .findFirst()
                        .orElse(field)
                : field;
    }

    private static void texts(JsonWriter out, Collection<String> texts) throws IOException {
        out.beginArray();
        for (String text : texts) {
            out.value(text);
        }
        out.endArray();
    }

    private static void field(
            JsonWriter out, FieldDescriptor field, boolean isKey, Access access, Secrecy secrecy, Set<String> referred)
            throws IOException {
        out.beginObject();
        out.name("name").value(field.getName());
        out.name("type").value(type(field));
        FieldDescriptor wrapped = ExampleValues.wrapped(field);
        if (wrapped != null) {
            out.name("wraps").value(type(wrapped));
        }
        out.name("example").jsonValue(ExampleValues.of(field));
        if (isKey) {
            out.name("key").value(true);
        }
        if (access != Access.CONFIG) {
            out.name("access").value(access.name());
        }
        if (secrecy != Secrecy.NONE) {
            out.name(secrecy == Secrecy.SECRET ? "secret" : "has_secrets").value(true);
        }
        if (field.getRealContainingOneof() != null) {
            out.name("oneof").value(field.getRealContainingOneof().getName());
        }
        if (field.isRepeated()) {
            out.name("repeated").value(true);
        }
        if (!referred.isEmpty()) {
            texts(out.name("refers_to"), referred);
        }
        if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
            out.name("values").beginArray();
            for (EnumValueDescriptor value : field.getEnumType().getValues()) {
                out.value(value.getName());
            }
            out.endArray();
        }
        out.endObject();
    }

    /** Returns the JSON form of a field's value, for editors. */
    private static String type(FieldDescriptor field) {
        if (field.isMapField()) {
            return "map";
        }
        return switch (field.getJavaType()) {
            case STRING -> "text";
            case BOOLEAN -> "bool";
            case ENUM -> "enum";
            case BYTE_STRING -> "bytes";
            case MESSAGE -> messageType(field.getMessageType());
            case INT, LONG, FLOAT, DOUBLE -> "number";
        };
    }

    private static String messageType(Descriptor type) {
        return type.getFullName().equals("google.protobuf.Timestamp")
                        || type.getFullName().equals("google.protobuf.Duration")
                ? "time"
                : "message";
    }
}

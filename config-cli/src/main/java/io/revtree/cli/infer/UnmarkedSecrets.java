package io.revtree.cli.infer;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigChange;
import io.revtree.Schema;
import io.revtree.cli.draft.StoredFields;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.shape.DataPlace;
import io.revtree.service.shape.DataShape;
import io.revtree.service.shape.InferredNames;
import io.revtree.service.shape.LikelySecrets;
import io.revtree.service.shape.SecretTexts;
import io.revtree.service.shape.ValueTrait;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The search of a write for likely secrets that the schema does not mark. It judges each name once, however many nodes have it. */
public final class UnmarkedSecrets {
    private static final int PLACES_SHOWN_MAX = 5;
    private static final int TEXTS_KEPT_MAX = 100;

    private final Schema schema;
    private final Map<Descriptor, DataShape> shapes = new LinkedHashMap<>();

    /** Some texts of each place. Most places repeat a few values, which are judged once. */
    private final IdentityHashMap<DataShape, Set<String>> judged = new IdentityHashMap<>();

    private final Map<Descriptor, List<FieldDescriptor>> searched = new HashMap<>();

    private UnmarkedSecrets(Schema schema) {
        this.schema = schema;
    }

    /** Returns a warning that names the places of the likely secrets in some edits, but no values; none if there are no such places. */
    public static List<String> warnings(List<Edit> edits, Schema schema) {
        return inNodes(edits.stream().flatMap(edit -> nodes(edit).stream()), schema);
    }

    /** Does the same for some nodes. */
    public static List<String> inNodes(Stream<Message> nodes, Schema schema) {
        return warnings(places(nodes, schema));
    }

    /** Does the same for the places at which some changed nodes had no likely secret before. */
    public static List<String> addedBy(List<ConfigChange> changes, Schema schema) {
        Set<String> added = places(changes.stream().flatMap(change -> Stream.ofNullable(change.after())), schema);
        added.removeAll(places(changes.stream().flatMap(change -> Stream.ofNullable(change.before())), schema));
        return warnings(added);
    }

    private static Set<String> places(Stream<Message> nodes, Schema schema) {
        UnmarkedSecrets search = new UnmarkedSecrets(schema);
        nodes.forEach(node -> search.add(
                node, search.shapes.computeIfAbsent(node.getDescriptorForType(), unused -> new DataShape())));
        Set<String> places = new LinkedHashSet<>();
        search.shapes.forEach((type, shape) -> {
            DataPlace place = new DataPlace("", List.of(InferredNames.snake(type.getName())), "");
            LikelySecrets.mark(shape, place);
            collect(shape, place, places);
        });
        return places;
    }

    private static List<String> warnings(Set<String> places) {
        int more = places.size() - PLACES_SHOWN_MAX;
        return places.isEmpty()
                ? List.of()
                : List.of("likely secrets are not marked, so the history keeps them in plain text: "
                        + places.stream().limit(PLACES_SHOWN_MAX).collect(Collectors.joining(", "))
                        + (more > 0 ? " and " + more + " more" : "")
                        + "; mark their fields with schema --secret, and replace those that were committed");
    }

    private static List<Message> nodes(Edit edit) {
        if (edit instanceof Edit.Put put) {
            return List.of(put.value());
        } else if (edit instanceof Edit.Add add) {
            return List.of(add.value());
        } else if (edit instanceof Edit.Update update && update.patch() instanceof Patch.Fields fields) {
            return List.of(fields.values());
        }
        return edit instanceof Edit.PutChildren all ? all.children() : List.of();
    }

    private void add(Object value, DataShape shape) {
        if (value instanceof Message message) {
            addMessage(message, shape);
        } else if (value instanceof List<?> list) {
            shape.traits().add(ValueTrait.LIST);
            list.forEach(element -> add(element, shape.listElements()));
        } else if (value instanceof String text && !text.isEmpty() && isNew(text, shape)) {
            SecretTexts.collect(text, shape.traits());
        }
    }

    private boolean isNew(String text, DataShape shape) {
        Set<String> known = judged.computeIfAbsent(shape, unused -> new HashSet<>());
        return known.size() >= TEXTS_KEPT_MAX || known.add(text);
    }

    private void addMessage(Message message, DataShape shape) {
        boolean hasNames = JsonCodec.hasFieldsAsMembers(message.getDescriptorForType());
        Map<String, Object> members = new LinkedHashMap<>();
        for (FieldDescriptor field : searched.computeIfAbsent(message.getDescriptorForType(), this::unmarkedFields)) {
            if (field.isRepeated() ? message.getRepeatedFieldCount(field) == 0 : !message.hasField(field)) {
                continue;
            }
            Object value = message.getField(field);
            if (field.isMapField()) {
                addMembers(entries(field, (List<?>) value), hasNames ? shape.member(field.getName()) : shape);
            } else if (hasNames) {
                members.put(field.getName(), value);
            } else {
                add(value, shape); // free JSON or a wrapper
            }
        }
        if (hasNames) {
            addMembers(members, shape);
        }
    }

    /** Returns the fields that can hold texts, and about which the owner has not decided. */
    private List<FieldDescriptor> unmarkedFields(Descriptor type) {
        return type.getFields().stream()
                .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.STRING
                        || field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                .filter(field -> !schema.isSecret(field) && !StoredFields.isNotSecret(field))
                .toList();
    }

    private static Map<String, Object> entries(FieldDescriptor map, List<?> entries) {
        List<FieldDescriptor> parts = map.getMessageType().getFields();
        Map<String, Object> members = new LinkedHashMap<>();
        for (Object each : entries) {
            Message entry = (Message) each;
            members.put(entry.getField(parts.get(0)).toString(), entry.getField(parts.get(1)));
        }
        return members;
    }

    private void addMembers(Map<String, Object> members, DataShape shape) {
        shape.traits().add(ValueTrait.OBJECT);
        members.forEach((name, value) -> add(value, shape.member(name)));
        LikelySecrets.markByContent(shape, name -> textOf(members.get(name)));
    }

    private static @Nullable String textOf(@Nullable Object value) {
        if (value instanceof Message free
                && free.getDescriptorForType().getFullName().equals("google.protobuf.Value")) {
            return (String) free.getField(free.getDescriptorForType().findFieldByName("string_value"));
        }
        return value instanceof String text ? text : null;
    }

    private static void collect(DataShape shape, DataPlace place, Set<String> places) {
        if (shape.has(ValueTrait.SECRET) && shape.has(ValueTrait.TEXT)) {
            places.add(place.path());
        }
        shape.members().forEach((name, member) -> collect(member, place.member(name), places));
        shape.items().forEach(item -> collect(item, place.item(), places));
    }
}

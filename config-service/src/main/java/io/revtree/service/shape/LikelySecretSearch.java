package io.revtree.service.shape;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigChange;
import io.revtree.Schema;
import io.revtree.internal.proto.json.JsonCodec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The search of nodes for likely secrets that their schema does not mark. It judges each name once, however many nodes have it. Not
 * thread-safe.
 */
public final class LikelySecretSearch {
    private static final int TEXTS_KEPT_MAX = 100;

    private final Schema schema;
    private final Map<Descriptor, DataShape> shapes = new LinkedHashMap<>();
    private final Map<Descriptor, Searched> searched = new HashMap<>();

    /** Some texts of each place. Most places repeat a few values, which are judged once. */
    private final IdentityHashMap<DataShape, Set<String>> judged = new IdentityHashMap<>();

    /** The fields of the likely secrets, once they are judged. */
    private final IdentityHashMap<DataShape, String> secrets = new IdentityHashMap<>();

    /** The fields of a type that are searched, and whether JSON has them as members. */
    private record Searched(List<FieldDescriptor> fields, boolean hasNames) {}

    /** A text, with the shape of its place. */
    private record Found(DataShape shape, String text) {}

    public LikelySecretSearch(Schema schema) {
        this.schema = schema;
    }

    /** Adds a node with all that is below it. */
    public void add(Message node) {
        walk(node, shapeOf(node), (shape, text) -> {
            if (isNew(text, shape)) {
                SecretTexts.collect(text, shape.traits());
            }
        });
    }

    /** Judges the nodes that were added, and returns whether they have a likely secret. */
    public boolean judge() {
        shapes.forEach((type, shape) -> {
            DataPlace place = new DataPlace("", List.of(InferredNames.snake(type.getName())), "");
            LikelySecrets.mark(shape, place);
            collect(shape, place);
        });
        return !secrets.isEmpty();
    }

    /** Returns the fields in which the change of a judged node brings a likely secret. */
    public Stream<String> addedBy(ConfigChange change) {
        Set<Found> added = secretsIn(change.after());
        if (!added.isEmpty()) {
            added.removeAll(secretsIn(change.before()));
        }
        return added.stream()
                .map(found -> Objects.requireNonNull(secrets.get(found.shape())))
                .distinct();
    }

    private Set<Found> secretsIn(@Nullable Message node) {
        Set<Found> found = new LinkedHashSet<>();
        if (node != null) {
            walk(node, shapeOf(node), (shape, text) -> {
                if (secrets.containsKey(shape)) {
                    found.add(new Found(shape, text));
                }
            });
        }
        return found;
    }

    private DataShape shapeOf(Message node) {
        return shapes.computeIfAbsent(node.getDescriptorForType(), _ -> new DataShape());
    }

    /** Passes each text in a value to an action, with the shape of its place. */
    private void walk(Object value, DataShape shape, BiConsumer<DataShape, String> texts) {
        if (value instanceof Message message) {
            walkMessage(message, shape, texts);
        } else if (value instanceof List<?> list) {
            shape.traits().add(ValueTrait.LIST);
            String before = null;
            for (Object element : list) {
                walk(element, shape.listElements(), texts);
                String text = textOf(element);
                if (before != null && text != null && SecretTexts.isSecretArgument(before, text)) {
                    shape.listElements().traits().add(ValueTrait.SECRET);
                }
                before = text;
            }
        } else if (value instanceof String text && !text.isEmpty()) {
            texts.accept(shape, text);
        }
    }

    private boolean isNew(String text, DataShape shape) {
        Set<String> known = judged.computeIfAbsent(shape, _ -> new HashSet<>());
        return known.size() >= TEXTS_KEPT_MAX || known.add(text);
    }

    private void walkMessage(Message message, DataShape shape, BiConsumer<DataShape, String> texts) {
        Searched type = searched.computeIfAbsent(message.getDescriptorForType(), this::searched);
        Function<String, @Nullable String> scalars = name -> type.fields().stream()
                .filter(field -> field.getName().equals(name) && !field.isRepeated() && message.hasField(field))
                .findFirst()
                .map(field -> textOf(message.getField(field)))
                .orElse(null);
        for (FieldDescriptor field : type.fields()) {
            if (field.isRepeated() ? message.getRepeatedFieldCount(field) == 0 : !message.hasField(field)) {
                continue;
            }
            if (type.hasNames()) {
                shape.addMember(field.getName(), scalars, place -> walkField(message, field, place, texts));
            } else { // the fields of free JSON and of wrappers have no place of their own
                walkField(message, field, shape, texts);
            }
        }
        if (type.hasNames()) {
            endObject(shape, scalars);
        }
    }

    private void walkField(
            Message message, FieldDescriptor field, DataShape shape, BiConsumer<DataShape, String> texts) {
        if (field.isMapField()) {
            walkMembers(entries(field, (List<?>) message.getField(field)), shape, texts);
        } else {
            walk(message.getField(field), shape, texts);
        }
    }

    private static void endObject(DataShape shape, Function<String, @Nullable String> scalars) {
        shape.traits().add(ValueTrait.OBJECT);
        LikelySecrets.findByContent(
                shape, scalars, (name, value) -> shape.member(name).traits().add(ValueTrait.SECRET));
    }

    private Searched searched(Descriptor type) {
        return new Searched(unmarkedFields(type), JsonCodec.hasFieldsAsMembers(type));
    }

    /** Returns the fields that can hold texts, and about which the owner has not decided. */
    private List<FieldDescriptor> unmarkedFields(Descriptor type) {
        return type.getFields().stream()
                .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.STRING
                        || field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                .filter(field -> !schema.isSecret(field) && !LikelySecrets.isNotSecret(field))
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

    private void walkMembers(Map<String, Object> members, DataShape shape, BiConsumer<DataShape, String> texts) {
        Function<String, @Nullable String> scalars = name -> textOf(members.get(name));
        members.forEach((name, value) -> shape.addMember(name, scalars, place -> walk(value, place, texts)));
        endObject(shape, scalars);
    }

    private static @Nullable String textOf(@Nullable Object value) {
        if (value instanceof Message free
                && free.getDescriptorForType().getFullName().equals("google.protobuf.Value")) {
            return (String) free.getField(free.getDescriptorForType().findFieldByName("string_value"));
        }
        return value instanceof String text ? text : null;
    }

    private void collect(DataShape shape, DataPlace place) {
        if (shape.has(ValueTrait.SECRET) && shape.has(ValueTrait.TEXT)) {
            secrets.put(shape, place.path());
        }
        shape.members().forEach((name, member) -> collect(member, place.member(name)));
        shape.items().forEach(item -> collect(item, place.item()));
    }
}

package io.revtree.internal.proto.evolution;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.internal.proto.descriptor.SchemaWalk;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * The fields and enum values of one schema that another version lacks, by their full names in the first. It tells which values a reader with
 * the other version would miss. Thread-safe.
 */
public final class LackedFields {

    /** Types that come with a library. Its upgrade is not a change of the user's schema. */
    private static final Pattern OF_LIBRARY = Pattern.compile("(google\\.(protobuf|api)|buf\\.validate)\\..*");

    private static final String ANY = "google.protobuf.Any";
    private static final int DEPTH_MAX = 200;

    public static final LackedFields NONE = new LackedFields(Map.of());

    private final Map<String, Descriptor> types;
    private final Set<String> names = new TreeSet<>();

    private LackedFields(Map<String, Descriptor> types) {
        this.types = types;
    }

    public LackedFields(TreeSchema schema, TreeSchema lacking) {
        this.types = schema.types.byName();
        walkStorable(
                new SchemaWalk() {
                    @Override
                    protected void onlyInFirst(FieldDescriptor field) {
                        names.add(field.getFullName());
                    }

                    @Override
                    protected void enums(EnumDescriptor type, EnumDescriptor other) {
                        type.getValues().stream()
                                .filter(value -> other.findValueByNumber(value.getNumber()) == null)
                                .forEach(value -> names.add(value.getFullName()));
                    }
                },
                schema,
                lacking);
    }

    /** Returns the fields of a schema that have some full names. */
    public static LackedFields named(TreeSchema schema, List<String> names) {
        LackedFields named = new LackedFields(schema.types.byName());
        named.names.addAll(names);
        return named;
    }

    /** Walks the pairs of types whose values can be in a tree: below the root, or in an Any. */
    static void walkStorable(SchemaWalk walk, TreeSchema one, TreeSchema other) {
        walk.walk(one.types.root(), other.types.root());
        if (one.types.canHoldAny()) {
            Map<String, Descriptor> ofUser = new TreeMap<>(one.types.byName());
            ofUser.keySet().removeIf(OF_LIBRARY.asMatchPredicate());
            ofUser.values().removeIf(type -> type.getFile().getName().startsWith("revtree/options"));
            walk.walkByName(ofUser, other.types.byName());
        }
    }

    public boolean isEmpty() {
        return names.isEmpty();
    }

    public Set<String> all() {
        return Collections.unmodifiableSet(names);
    }

    /** Returns those whose names are among others too. */
    public LackedFields namedIn(LackedFields others) {
        LackedFields common = new LackedFields(types);
        names.stream().filter(others.names::contains).forEach(common.names::add);
        return common;
    }

    /** Returns those that occur in an encoded message of a type of the first schema, at any depth. */
    public SortedSet<String> in(String type, ByteString message) {
        return new TreeSet<>(valuesIn(type, message).keySet());
    }

    /** Returns those whose values differ between two such messages. */
    public List<String> changedBetween(String type, ByteString before, ByteString after) {
        Map<String, List<Object>> was = valuesIn(type, before);
        Map<String, List<Object>> now = valuesIn(type, after);
        return names.stream()
                .filter(name -> !Objects.equals(was.get(name), now.get(name)))
                .toList();
    }

    /** Returns the values that they have in such a message, by their names. */
    public Map<String, List<Object>> valuesIn(String type, ByteString message) {
        Map<String, List<Object>> values = new HashMap<>();
        search(type, message, 0, (name, value) -> {
            if (names.contains(name)) {
                values.computeIfAbsent(name, absent -> new ArrayList<>()).add(value);
            }
        });
        return values;
    }

    private void search(String name, ByteString encoded, int depth, BiConsumer<String, Object> found) {
        Descriptor type = types.get(name);
        try {
            if (type != null) {
                search(DynamicMessage.newBuilder(type).mergeFrom(encoded).buildPartial(), depth, found);
            }
        } catch (InvalidProtocolBufferException e) {
            // An Any may hold any bytes.
        }
    }

    private void search(Object value, int depth, BiConsumer<String, Object> found) {
        if (value instanceof List<?> elements) {
            elements.forEach(element -> search(element, depth, found));
        } else if (value instanceof EnumValueDescriptor constant) {
            found.accept(constant.getFullName(), constant);
        } else if (value instanceof Message message && depth < DEPTH_MAX) {
            Descriptor type = message.getDescriptorForType();
            if (type.getFullName().equals(ANY)) {
                String url = (String) message.getField(type.findFieldByNumber(1));
                search(
                        url.substring(url.lastIndexOf('/') + 1),
                        (ByteString) message.getField(type.findFieldByNumber(2)),
                        depth + 1,
                        found);
            }
            message.getAllFields().forEach((field, held) -> {
                found.accept(field.getFullName(), held);
                search(held, depth + 1, found);
            });
        }
    }

    /** Returns those that some fields of the first schema are, or can hold at any depth. */
    public SortedSet<String> reachableFrom(List<FieldDescriptor> fields) {
        SortedSet<String> found = new TreeSet<>();
        SchemaWalk walk = new SchemaWalk() {
            @Override
            protected void messages(Descriptor type, Descriptor same) {
                if (type.getFullName().equals(ANY)) {
                    found.addAll(names);
                }
            }

            @Override
            protected boolean fields(FieldDescriptor field, FieldDescriptor same) {
                note(field.getFullName(), found);
                return true;
            }

            @Override
            protected void enums(EnumDescriptor type, EnumDescriptor same) {
                type.getValues().forEach(value -> note(value.getFullName(), found));
            }
        };
        fields.forEach(field -> walk.walk(field, field));
        return found;
    }

    private void note(String name, Set<String> found) {
        if (names.contains(name)) {
            found.add(name);
        }
    }
}

package io.revtree.cli.draft;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.FoundNode;
import io.revtree.service.NodeLookup;
import io.revtree.service.request.Search;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored integers beyond 2^53, which neither a double nor free JSON can take over in a migration. The first question about a field
 * with 64-bit integers reads the whole tree. Not thread-safe.
 */
public final class LongNumbers {
    private static final long WHOLE_MAX = 1L << 53;

    private final Supplier<Stream<FoundNode>> nodes;

    /** The first node with such a number, by the full name of each field that has it or leads to it. */
    private @Nullable Map<String, String> paths;

    /** @param tree null before the tree exists */
    public LongNumbers(@Nullable NodeLookup tree) {
        this.nodes = () -> tree == null ? Stream.empty() : tree.find(new Search("/**", List.of(), null));
    }

    /** Returns the path of a node that has such a number at or below one of some fields. */
    public Optional<String> nodeWith(List<FieldDescriptor> fields) {
        return fields.stream()
                .filter(field -> StoredFields.within(field)
                        .anyMatch(each -> StoredFields.item(each).getJavaType() == FieldDescriptor.JavaType.LONG))
                .flatMap(field -> Stream.ofNullable(paths().get(field.getFullName())))
                .findFirst();
    }

    private Map<String, String> paths() {
        if (paths == null) {
            Map<String, String> found = new HashMap<>();
            try (Stream<FoundNode> all = nodes.get()) {
                all.forEach(node -> collect(node.message(), node.path(), found));
            }
            paths = found;
        }
        return paths;
    }

    /** Adds the fields of a message that have such a number, and returns whether there is one. The keys of a map become names. */
    private static boolean collect(Message message, String path, Map<String, String> found) {
        boolean isEntry = message.getDescriptorForType().getOptions().getMapEntry();
        boolean hasAny = false;
        for (Map.Entry<FieldDescriptor, Object> entry : message.getAllFields().entrySet()) {
            FieldDescriptor field = entry.getKey();
            for (Object value : entry.getValue() instanceof List<?> list ? list : List.of(entry.getValue())) {
                if (value instanceof Message inner
                        ? collect(inner, path, found)
                        : value instanceof Long number
                                && isLong(number, field)
                                && !(isEntry && field.getNumber() == 1)) {
                    found.putIfAbsent(field.getFullName(), path);
                    hasAny = true;
                }
            }
        }
        return hasAny;
    }

    private static boolean isLong(long number, FieldDescriptor field) {
        boolean isUnsigned =
                field.getType() == FieldDescriptor.Type.UINT64 || field.getType() == FieldDescriptor.Type.FIXED64;
        return number > WHOLE_MAX || number < (isUnsigned ? 0 : -WHOLE_MAX);
    }
}

package io.revtree.service.text;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The fields in which values are stored otherwise than their files have them. Thread-safe. */
public final class AlteredValues implements Consumer<FieldDescriptor> {
    private static final int SHOWN_MAX = 10;

    private final Set<FieldDescriptor> fields = ConcurrentHashMap.newKeySet();

    @Override
    public void accept(FieldDescriptor field) {
        fields.add(field);
    }

    public List<String> warnings() {
        return fields.isEmpty()
                ? List.of()
                : List.of("values change their type or spelling, or are left out as null or empty, in "
                        + fields.stream()
                                .map(FieldDescriptor::getFullName)
                                .sorted()
                                .limit(SHOWN_MAX)
                                .collect(Collectors.joining(", "))
                        + (fields.size() > SHOWN_MAX ? " and others" : "")
                        + "; infer --extend tells how, and widens the fields if that keeps them");
    }
}

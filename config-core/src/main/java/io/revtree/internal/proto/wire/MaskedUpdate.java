package io.revtree.internal.proto.wire;

import io.revtree.InvalidPathException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A field mask as a tree: each field is named as a whole, or by some of the fields inside it. */
final class MaskedUpdate {

    private static final byte[] NOTHING = new byte[0];

    private final SortedMap<Integer, MaskedUpdate> within = new TreeMap<>();
    private boolean whole;

    private MaskedUpdate() {}

    static MaskedUpdate of(MessageShape shape, List<String> paths, String place) {
        MaskedUpdate mask = new MaskedUpdate();
        for (String path : paths) {
            mask.add(shape, path, place);
        }
        return mask;
    }

    private void add(MessageShape root, String path, String place) {
        MessageShape shape = root;
        MaskedUpdate mask = this;
        String[] names = path.split("\\.", -1);
        for (int i = 0; i < names.length; i++) {
            FieldShape field = stored(shape, names[i], path, place);
            if (field == null) {
                return;
            }
            mask = mask.within.computeIfAbsent(field.number, number -> new MaskedUpdate());
            if (i < names.length - 1) {
                if (!field.isSingleMessage()) {
                    throw new InvalidPathException(
                            place,
                            "%s leads into %s, which is not a single message; name it as a whole"
                                    .formatted(path, field.name));
                }
                shape = field.within();
            }
        }
        mask.whole = true;
    }

    /** Returns the field with a name; null if it is never stored, because naming such a field has no effect. */
    private static @Nullable FieldShape stored(MessageShape shape, String name, String path, String place) {
        FieldShape field = shape.field(name);
        if (field == null) {
            throw new InvalidPathException(
                    place,
                    "%s is not a field of %s, which has %s"
                            .formatted(
                                    path,
                                    shape.fullName(),
                                    shape.fields().stream()
                                            .filter(known -> known.role.isStored())
                                            .map(known -> known.name)
                                            .collect(Collectors.joining(", "))));
        }
        if (field.role == FieldRole.CHILD) {
            throw new InvalidPathException(
                    place, "%s is a child of the node; change it at its own path".formatted(path));
        }
        return field.role == FieldRole.REAL_TIME ? null : field;
    }

    /** Returns the message that the program would have written to change only the fields of the mask. */
    byte[] apply(MessageShape shape, Slice seen, Slice given) {
        SortedMap<Integer, Slice> before = seen.runs();
        SortedMap<Integer, Slice> after = given.runs();
        SortedMap<Integer, byte[]> results = new TreeMap<>();
        Map<Integer, Integer> setMembers = new HashMap<>();
        within.forEach((number, mask) -> {
            FieldShape field = shape.known(number);
            Slice now = after.getOrDefault(number, Slice.EMPTY);
            byte[] result = mask.result(field, before.getOrDefault(number, Slice.EMPTY), now);
            results.put(number, result);
            if (field.oneof != FieldShape.NO_ONEOF && result.length > 0) {
                if (now.isEmpty()) {
                    setMembers.putIfAbsent(field.oneof, number);
                } else {
                    setMembers.put(field.oneof, number);
                }
            }
        });
        TreeSet<Integer> numbers = new TreeSet<>(before.keySet());
        numbers.addAll(results.keySet());
        ByteWriter out = new ByteWriter();
        for (int number : numbers) {
            FieldShape field = shape.field(number);
            int set = field == null ? number : setMembers.getOrDefault(field.oneof, number);
            byte[] result = results.get(number);
            if (set != number) {
                continue;
            }
            if (result != null) {
                out.raw(result);
            } else {
                before.getOrDefault(number, Slice.EMPTY).writeTo(out);
            }
        }
        return out.toByteArray();
    }

    /** Returns all values of a field in the updated message. */
    private byte[] result(FieldShape field, Slice old, Slice now) {
        if (whole) {
            return now.toByteArray();
        }
        Slice before = old.onlyMessage(field);
        Slice after = now.onlyMessage(field);
        if (before == null && after == null) {
            return old.toByteArray();
        }
        byte[] message =
                apply(field.within(), before == null ? Slice.EMPTY : before, after == null ? Slice.EMPTY : after);
        if (before == null && message.length == 0) {
            return NOTHING;
        }
        ByteWriter out = new ByteWriter();
        FieldWriter.message(field, message, out);
        return out.toByteArray();
    }
}

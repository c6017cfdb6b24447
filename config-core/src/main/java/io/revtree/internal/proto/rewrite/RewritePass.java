package io.revtree.internal.proto.rewrite;

import com.google.protobuf.ByteString;
import com.google.protobuf.WireFormat;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.internal.proto.rewrite.MigrationProtos.Holder;
import io.revtree.internal.proto.rewrite.MigrationProtos.Packed;
import io.revtree.internal.proto.rewrite.MigrationProtos.Place;
import io.revtree.internal.proto.rewrite.MigrationProtos.Rewrite;
import io.revtree.internal.proto.rewrite.MigrationProtos.Step;
import io.revtree.internal.proto.rewrite.MigrationProtos.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The application of one rewrite to a message, as "Migrations" in docs/format.md defines it. A value that does not fit is reported and left
 * out, so that history can always be read.
 *
 * @param conversions a cache, by the types of the steps
 */
record RewritePass(Rewrite rewrite, Map<ByteString, JsonConversion> conversions, Consumer<Rewriter.Value> met) {

    private static final int ANY_URL = 1;
    private static final int ANY_CONTENT = 2;

    /** The depth at which protobuf's parsers give up. Only the content of an Any can be deeper. */
    private static final int DEPTH_MAX = 100;

    private static final int QUOTED_CHARS_MAX = 80;

    private record Taken(Step step, List<WireValue> values) {}

    /** @param path the names that lead to the message, each followed by a dot */
    ByteString message(Type type, ByteString message, String path, int depth) {
        if (depth > DEPTH_MAX) {
            return message;
        }
        SortedMap<Integer, List<WireValue>> fields = WireValue.fieldsOf(message);
        if (type.getIsAny()) {
            return any(fields, path, depth) ? WireValue.messageOf(fields) : message;
        }
        // 1. Take the values of all steps out, those in sub-messages first.
        List<Taken> taken = new ArrayList<>();
        for (Step step : type.getStepsList()) {
            taken.add(new Taken(step, take(fields, step.getFrom().getNumbersList(), step.getKept())));
        }
        // 2. Convert the messages that stay where they are.
        for (Holder holder : type.getHoldersList()) {
            String below = holder.getName().isEmpty() ? path : path + holder.getName() + ".";
            fields.getOrDefault(holder.getNumber(), new ArrayList<>())
                    .replaceAll(value -> inner(holder.getType(), value, below, depth));
        }
        // 3. Put the converted values in, those for sub-messages last.
        taken.sort(Comparator.comparingInt(each -> each.step.getTo().getNumbersCount()));
        taken.forEach(each -> apply(each.step, unpacked(each.step.getFrom(), each.values), fields, path, depth));
        return WireValue.messageOf(fields);
    }

    private WireValue inner(int type, WireValue value, String path, int depth) {
        return value.hasBytes()
                ? value.holding(message(rewrite.getTypes(type), value.bytes(), path, depth + 1))
                : value;
    }

    /** Removes the values at a place, and each sub-message on the way that has nothing else, unless it is among the first few. */
    private static List<WireValue> take(SortedMap<Integer, List<WireValue>> fields, List<Integer> numbers, int kept) {
        List<WireValue> values = Objects.requireNonNullElse(fields.get(numbers.get(0)), List.of());
        if (numbers.size() == 1) {
            fields.remove(numbers.get(0));
            return values;
        }
        if (values.isEmpty() || !values.get(0).hasBytes()) {
            return List.of();
        }
        SortedMap<Integer, List<WireValue>> inner =
                WireValue.fieldsOf(values.get(0).bytes());
        List<WireValue> taken = take(inner, numbers.subList(1, numbers.size()), kept - 1);
        if (kept <= 0 && inner.isEmpty() && !taken.isEmpty() && values.size() == 1) {
            fields.remove(numbers.get(0));
        } else {
            values.set(0, values.get(0).holding(WireValue.messageOf(inner)));
        }
        return taken;
    }

    /** Adds values at a place, from a level of its path on. Returns false if it has a value already, or its oneof has. */
    private static boolean put(
            SortedMap<Integer, List<WireValue>> fields, Place place, int level, List<WireValue> values) {
        int number = place.getNumbers(level);
        List<WireValue> there = fields.get(number);
        if (place.getRivalsList().stream()
                .anyMatch(rival -> rival.getLevel() == level && fields.containsKey(rival.getNumber()))) {
            return false;
        }
        if (level == place.getNumbersCount() - 1) {
            return fields.putIfAbsent(number, values) == null;
        }
        if (there != null && (there.size() > 1 || !there.get(0).hasBytes())) {
            return false;
        }
        SortedMap<Integer, List<WireValue>> inner = WireValue.fieldsOf(
                there == null ? ByteString.EMPTY : there.get(0).bytes());
        boolean isFree = put(inner, place, level + 1, values);
        fields.put(number, List.of(WireValue.of(WireValue.messageOf(inner))));
        return isFree;
    }

    /** Returns the single values of a field. A default that an earlier schema has stored is not a value. */
    private static List<WireValue> unpacked(Place place, List<WireValue> stored) {
        int wireType = ValueSpelling.wireTypeOf(place);
        List<WireValue> values = new ArrayList<>();
        for (WireValue value : stored) {
            if (place.getIsRepeated()
                    && value.wireType() == WireFormat.WIRETYPE_LENGTH_DELIMITED
                    && !WireValue.of(wireType, 0).hasBytes()) {
                values.addAll(value.unpacked(wireType));
            } else if (Steps.isStored(place, value)) {
                values.add(value);
            }
        }
        return values;
    }

    private void apply(
            Step step, List<WireValue> old, SortedMap<Integer, List<WireValue>> fields, String above, int depth) {
        if (old.isEmpty()) {
            if (MappingKinds.mapsToDefault(step)) {
                met.accept(new Rewriter.Value(
                        step.getField(), pathOf(step.getFrom(), above), pathOf(step.getTo(), above), old, null));
            }
            return;
        }
        Place to = step.getTo();
        String path = pathOf(step.getFrom(), above);
        List<WireValue> values = new ArrayList<>();
        boolean isJson = Steps.isThroughJson(step);
        String problem = isJson
                ? conversions
                        .computeIfAbsent(step.getJsonTypes(), JsonConversion::new)
                        .convert(old, values)
                : null;
        for (int i = 0; !isJson && problem == null && i < old.size(); i++) {
            problem = add(
                    step, step.hasType() ? inner(step.getType(), old.get(i), path + ".", depth) : old.get(i), values);
        }
        if (problem == null && values.size() > 1 && !to.getIsRepeated()) {
            problem = "has " + values.size() + " values, and the new field takes one; remove the others first";
        }
        values.removeIf(value -> !Steps.isStored(to, value));
        if (problem == null
                && !values.isEmpty()
                && !put(fields, to, 0, to.getIsPacked() ? List.of(WireValue.packed(values)) : values)) {
            problem = "moves to " + to.getPath()
                    + ", but that field or its oneof already has a value; clear one of the two first";
        }
        if (problem != null || isJson || !values.equals(old) || !hasSameForm(step)) {
            met.accept(new Rewriter.Value(step.getField(), path, pathOf(to, above), old, problem));
        }
    }

    private static String pathOf(Place place, String above) {
        return place.getPath().isEmpty()
                ? above.substring(0, Math.max(0, above.length() - 1))
                : above + place.getPath();
    }

    private static boolean hasSameForm(Step step) {
        Place from = step.getFrom();
        Place to = step.getTo();
        return from.getNumbersList().equals(to.getNumbersList())
                && from.getType() == to.getType()
                && from.getIsRepeated() == to.getIsRepeated();
    }

    /** Adds a converted value to a list, unless it is mapped to nothing. Returns its problem; null for none. */
    private static @Nullable String add(Step step, WireValue value, List<WireValue> values) {
        Place from = step.getFrom();
        Place to = step.getTo();
        if (value.wireType() != ValueSpelling.wireTypeOf(from)) {
            return "has bytes that are not " + ValueSpelling.described(from) + "; set the field anew first";
        }
        boolean keepsPlace = from.getNumbersList().equals(to.getNumbersList()) && from.getType() == to.getType();
        if (!keepsPlace && hasSealedText(value.bytes())) {
            return "has a sealed text, which is bound to the number of its field; keep number and type, or clear the value first";
        }
        boolean isSameType =
                from.getType() == to.getType() && from.getValuesList().equals(to.getValuesList());
        String text = isSameType && step.getMappingsCount() == 0 ? null : ValueSpelling.text(from, value);
        String wanted = text == null ? null : Steps.mapped(step, text);
        if (isSameType && Objects.equals(text, wanted)) {
            values.add(value);
            return null;
        }
        if (text == null || wanted == null) {
            return "has bytes that are not UTF-8; change the value first";
        }
        if (wanted.isEmpty() && !text.isEmpty() && !to.getPath().isEmpty()) {
            return null;
        }
        WireValue converted = ValueSpelling.value(to, wanted);
        if (converted != null) {
            values.add(converted);
            return null;
        }
        String quoted = text.length() > QUOTED_CHARS_MAX ? text.substring(0, QUOTED_CHARS_MAX) + "…" : text;
        return "'" + quoted + "' is not a value of the new " + ValueSpelling.described(to);
    }

    /** Converts the fields of an Any, and returns whether its type is one that changes. */
    private boolean any(SortedMap<Integer, List<WireValue>> fields, String path, int depth) {
        String url = only(fields, ANY_URL).toStringUtf8();
        int nameAt = url.lastIndexOf('/') + 1;
        Packed packed = rewrite.getPackedList().stream()
                .filter(each -> each.getName().equals(url.substring(nameAt)))
                .findAny()
                .orElse(null);
        if (packed == null) {
            return false;
        }
        ByteString content = only(fields, ANY_CONTENT);
        String own = pathOf(Place.getDefaultInstance(), path);
        if (packed.getNewName().isEmpty()) {
            met.accept(
                    new Rewriter.Value(
                            packed.getName(),
                            own,
                            own,
                            List.of(WireValue.of(content)),
                            "holds a " + packed.getName()
                                    + ", which the new schema lacks; keep that message under its name, or clear the Any first"));
            return false;
        }
        List<Rewriter.Value> inside = new ArrayList<>();
        if (!packed.getNewName().equals(packed.getName())) {
            // A sealed text is bound to the name of the type.
            String problem = hasSealedText(content)
                    ? "has a secret in an Any whose type is renamed; keep the name, or clear the secret and set it again afterwards"
                    : null;
            inside.add(new Rewriter.Value(packed.getName(), own, own, List.of(WireValue.of(content)), problem));
        }
        try {
            content = packed.hasType()
                    ? new RewritePass(rewrite, conversions, inside::add)
                            .message(rewrite.getTypes(packed.getType()), content, path, depth + 1)
                    : content;
        } catch (CorruptObjectException e) {
            return false; // an Any may hold any bytes
        }
        inside.forEach(met);
        fields.put(
                ANY_URL,
                List.of(WireValue.of(ByteString.copyFromUtf8(url.substring(0, nameAt) + packed.getNewName()))));
        fields.put(ANY_CONTENT, content.isEmpty() ? List.of() : List.of(WireValue.of(content)));
        return true;
    }

    private static boolean hasSealedText(ByteString bytes) {
        return bytes.toString(StandardCharsets.ISO_8859_1).contains(SealedText.PREFIX);
    }

    private static ByteString only(SortedMap<Integer, List<WireValue>> fields, int number) {
        List<WireValue> values = fields.getOrDefault(number, List.of());
        return values.isEmpty() ? ByteString.EMPTY : values.get(0).bytes();
    }
}

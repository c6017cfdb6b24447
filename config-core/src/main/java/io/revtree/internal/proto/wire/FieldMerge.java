package io.revtree.internal.proto.wire;

import io.revtree.MergeChoice;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Three-way merge of the own fields of a node, in canonical form. A change of one side alone is taken, and equal
 * changes count as one. Each field merges separately: a sub-message by its fields if base and both sides have it and
 * its type is not ATOMIC; a map by its keys. A oneof counts as one field, and so does everything under an unknown
 * number. A repeated field is one value. If both sides changed a value differently, that is a conflict, which the
 * caller can decide. If it is left, the result has the value of the side that is merged into.
 *
 * <p>A deep merge also merges a repeated field by its elements, and an Any of one known type like a sub-message. Another
 * encoding of the message in an Any is then no change, and a conflict names its element or map key.
 *
 * <p>There can be several bases. A value that differs on the two sides merges cleanly if all bases agree with the same
 * side. It is a conflict if the merges with the single bases differ.
 *
 * <p>For canonical messages b, x and y of one type: merge(b, b, x) = x, merge(b, x, b) = x, merge(b, x, x) = x.
 * merge(b, x, y) and merge(b, y, x) have the same conflicts and, if there are none, the same result.
 */
public final class FieldMerge {

    /** Null unless the merge is deep. */
    private final @Nullable DeepContent deep;

    private final Function<MergePath, MergeChoice> decide;

    /** The conflicts by their fields, each with what was chosen. */
    private final Map<String, MergeChoice> choices = new LinkedHashMap<>();

    private FieldMerge(@Nullable DeepContent deep, Function<MergePath, MergeChoice> decide) {
        this.deep = deep;
        this.decide = decide;
    }

    /**
     * Result of a merge.
     *
     * @param own the merged fields in canonical form
     * @param conflicts the fields whose conflicts are left, by their {@link MergePath#name names}. A oneof is one
     *     conflict; its name is that of the first member that differs
     */
    @SuppressWarnings("ArrayRecordComponent") // passed on, never compared
    public record Merged(byte[] own, List<String> conflicts) {}

    /**
     * Merges {@code theirs} into {@code ours}, with at least one base.
     *
     * @param deep null unless the merge is deep
     * @param decide called once for each field that conflicts
     */
    public static Merged of(
            MessageShape shape,
            @Nullable DeepContent deep,
            List<byte[]> bases,
            byte[] ours,
            byte[] theirs,
            Function<MergePath, MergeChoice> decide) {
        FieldMerge merge = new FieldMerge(deep, decide);
        List<Slice> baseValues =
                bases.stream().map(base -> Slice.stored(shape, base)).toList();
        Sides sides = new Sides(baseValues, Slice.stored(shape, ours), Slice.stored(shape, theirs));
        return new Merged(
                merge.fields(shape, sides, MergePath.NODE).toByteArray(),
                merge.choices.keySet().stream()
                        .filter(field -> merge.choices.get(field) == MergeChoice.LEAVE)
                        .toList());
    }

    /** Returns the value that a conflicting field gets. All conflicts with one name have the same choice. */
    <T> T chosen(MergePath place, T ours, T theirs) {
        return choices.computeIfAbsent(place.name(), name -> decide.apply(place)) == MergeChoice.THEIRS ? theirs : ours;
    }

    /** The parts of a value in all bases and on both sides, by field number or map key. */
    private record Parts<K>(List<Map<K, Slice>> bases, Map<K, Slice> ours, Map<K, Slice> theirs) {

        static <K> Parts<K> of(Sides sides, Function<Slice, Map<K, Slice>> cut) {
            return new Parts<>(
                    sides.bases().stream().map(cut).toList(), cut.apply(sides.ours()), cut.apply(sides.theirs()));
        }

        void addKeysTo(Set<K> keys) {
            bases.forEach(base -> keys.addAll(base.keySet()));
            keys.addAll(ours.keySet());
            keys.addAll(theirs.keySet());
        }

        Sides at(K key) {
            List<Slice> baseValues = new ArrayList<>(bases.size());
            for (Map<K, Slice> base : bases) {
                baseValues.add(base.getOrDefault(key, Slice.EMPTY));
            }
            return new Sides(baseValues, ours.getOrDefault(key, Slice.EMPTY), theirs.getOrDefault(key, Slice.EMPTY));
        }
    }

    /** Merges a message that all bases and both sides have: by its fields, or else as a whole. */
    Slice within(MessageShape shape, Sides sides, MergePath place) {
        Slice winner = deep == null ? sides.winner() : sides.winner(side -> normal(shape, side, place));
        if (winner != null) {
            return winner;
        }
        if (deep == null ? !shape.isAtomic() : !DeepContent.isOneValue(shape)) {
            return fields(shape, sides, place);
        }
        Slice unpacked = deep != null && DeepContent.isAny(shape) ? any(deep, sides, place) : null;
        return unpacked != null ? unpacked : chosen(place, sides.ours(), sides.theirs());
    }

    /** Merges the messages in an Any; returns null unless all have one known type that merges by its parts. */
    private @Nullable Slice any(DeepContent content, Sides sides, MergePath place) {
        DeepContent.Packed ours = content.unpack(sides.ours(), place.depth);
        if (ours == null || DeepContent.isOneValue(ours.shape())) {
            return null;
        }
        Sides messages = sides.all(side -> {
            DeepContent.Packed packed = content.unpack(side, place.depth);
            return packed != null && packed.url().holdsSame(ours.url()) ? packed.message() : null;
        });
        // JSON has a Struct in the member "value" of its Any.
        MergePath inside = DeepContent.isFreeForm(ours.shape()) ? place.field("value") : place.inside();
        return messages == null ? null : ours.with(fields(ours.shape(), messages, inside));
    }

    private Slice normal(MessageShape shape, Slice message, MergePath place) {
        return deep == null ? message : deep.normal(shape, message, place.depth);
    }

    private Slice normalFields(MessageShape shape, Slice fields, MergePath place) {
        return deep == null ? fields : deep.normalFields(shape, fields, place.depth);
    }

    private Slice fields(MessageShape shape, Sides sides, MergePath place) {
        Slice winner = sides.winner();
        if (winner != null) {
            return winner;
        }
        Parts<Integer> runs = Parts.of(sides, Slice::runs);
        Set<Integer> numbers = new TreeSet<>();
        runs.addKeysTo(numbers);
        Map<Integer, Map<Integer, Slice>> oneofs = switchedOneofs(shape, numbers, runs, place);
        ByteWriter out = new ByteWriter();
        for (int number : numbers) {
            FieldShape field = shape.field(number);
            Map<Integer, Slice> chosen = field == null ? null : oneofs.get(field.oneof);
            if (chosen != null) {
                chosen.getOrDefault(number, Slice.EMPTY).writeTo(out);
            } else {
                field(shape, number, runs.at(number), place, out);
            }
        }
        return Slice.of(out.toByteArray());
    }

    /** Returns the fields of the winning side for each oneof that has different members in the bases and on the sides. */
    private Map<Integer, Map<Integer, Slice>> switchedOneofs(
            MessageShape shape, Set<Integer> numbers, Parts<Integer> runs, MergePath place) {
        Map<Integer, List<FieldShape>> members = new TreeMap<>();
        for (int number : numbers) {
            FieldShape field = shape.field(number);
            if (field != null && field.oneof != FieldShape.NO_ONEOF) {
                members.computeIfAbsent(field.oneof, oneof -> new ArrayList<>()).add(field);
            }
        }
        members.values().removeIf(fields -> fields.size() == 1);
        Map<Integer, Map<Integer, Slice>> chosen = new TreeMap<>();
        members.forEach((oneof, fields) -> {
            boolean oursChanged = false;
            boolean theirsChanged = false;
            FieldShape differing = null;
            for (FieldShape field : fields) {
                Sides sides = runs.at(field.number).each(side -> normalFields(shape, side, place));
                oursChanged |= !sides.isUnchanged(sides.ours());
                theirsChanged |= !sides.isUnchanged(sides.theirs());
                differing = differing == null && !sides.ours().holdsSame(sides.theirs()) ? field : differing;
            }
            // Where the sides are equal, each member merges by itself.
            if (differing != null) {
                Map<Integer, Slice> changed = oursChanged ? runs.ours : runs.theirs;
                chosen.put(
                        oneof,
                        oursChanged && theirsChanged
                                ? chosen(placeOf(shape, differing.number, place), runs.ours, runs.theirs)
                                : changed);
            }
        });
        return chosen;
    }

    private MergePath placeOf(MessageShape owner, int number, MergePath place) {
        FieldShape field = owner.field(number);
        if (field == null) {
            return place.field(Integer.toString(number));
        }
        return deep != null && DeepContent.isFreeForm(owner) ? place.inside() : place.field(field.name);
    }

    private void field(MessageShape owner, int number, Sides sides, MergePath ownerPlace, ByteWriter out) {
        Slice winner = sides.winner(side -> normalFields(owner, side, ownerPlace));
        if (winner != null) {
            winner.writeTo(out);
            return;
        }
        FieldShape field = owner.field(number);
        MergePath place = placeOf(owner, number, ownerPlace);
        Sides messages = field != null && field.isSingleMessage() && field.message != null
                ? sides.all(side -> side.onlyMessage(field))
                : null;
        if (field != null && messages != null) {
            FieldWriter.message(field, within(field.within(), messages, place).toByteArray(), out);
        } else if (field != null && field.kind == FieldKind.MAP) {
            map(field, DeepContent.isFreeForm(owner), sides, place, out);
            whole(sides.each(side -> side.unknownPart(field)), place, out);
        } else if (field != null && field.repeated && deep != null && field.role.isStored()) {
            new ListFieldMerge(this, deep, field, sides, place).writeTo(out);
            whole(sides.each(side -> side.unknownPart(field)), place, out);
        } else {
            whole(sides, place, out);
        }
    }

    private void whole(Sides sides, MergePath place, ByteWriter out) {
        Slice winner = sides.winner();
        (winner != null ? winner : chosen(place, sides.ours(), sides.theirs())).writeTo(out);
    }

    private void map(FieldShape map, boolean isStruct, Sides sides, MergePath place, ByteWriter out) {
        Parts<ByteBuffer> all = Parts.of(sides, Slice::entries);
        // a canonical map is ordered by its encoded keys, and the merged map keeps that order
        Set<ByteBuffer> keys = new TreeSet<>(FieldMerge::compareUnsigned);
        all.addKeysTo(keys);
        Set<String> beforeDots = isStruct && deep != null ? beforeDots(keys) : Set.of();
        for (ByteBuffer key : keys) {
            Sides entries = all.at(key);
            Slice winner = entries.winner(side -> normalFields(map.within(), side, place));
            if (winner == null) {
                MergePath at = place;
                if (deep != null) {
                    String name =
                            KeyTexts.of(map.mapKey(), entries.ours().isEmpty() ? entries.theirs() : entries.ours());
                    at = place.entry(name, isStruct && !beforeDots.contains(name));
                }
                MessageShape value = map.mapValue().message;
                if (value != null && !entries.anyIsEmpty()) {
                    Slice merged = within(value, entries.each(Slice::entryMessage), at);
                    FieldWriter.entry(map, entries.ours().entryKey(), merged.toByteArray(), out);
                    continue;
                }
                winner = chosen(at, entries.ours(), entries.theirs());
            }
            if (!winner.isEmpty()) {
                FieldWriter.message(map, winner.toByteArray(), out);
            }
        }
    }

    /** Returns the texts before the first dot in the keys of a Struct. After a dot, they could be read as the longer key. */
    private static Set<String> beforeDots(Set<ByteBuffer> keys) {
        return keys.stream()
                .map(key -> StandardCharsets.UTF_8.decode(key.duplicate()).toString())
                .filter(key -> key.contains("."))
                .map(key -> key.substring(0, key.indexOf('.')))
                .collect(Collectors.toSet());
    }

    private static int compareUnsigned(ByteBuffer left, ByteBuffer right) {
        int differ = left.mismatch(right);
        return differ >= 0 && differ < Math.min(left.remaining(), right.remaining())
                ? Byte.compareUnsigned(left.get(left.position() + differ), right.get(right.position() + differ))
                : Integer.compare(left.remaining(), right.remaining());
    }
}

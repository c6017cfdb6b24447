package io.revtree.internal.proto.rewrite;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.internal.proto.rewrite.MigrationProtos.EnumValue;
import io.revtree.internal.proto.rewrite.MigrationProtos.Mapping;
import io.revtree.internal.proto.rewrite.MigrationProtos.Place;
import io.revtree.internal.proto.rewrite.MigrationProtos.Rewrite;
import io.revtree.internal.proto.rewrite.MigrationProtos.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The decoding of a stored {@link Rewrite}, and the facts about its steps that need no values. */
public final class Steps {

    private Steps() {}

    /**
     * Decodes a rewrite.
     *
     * @throws CorruptObjectException for other bytes
     * @throws UnreadableTreeException if it has a field of a later release, without which values would be misread
     */
    public static Rewrite parse(byte[] bytes) {
        try {
            Rewrite rewrite = Rewrite.parseFrom(bytes);
            check(rewrite, rewrite.getTypesCount());
            return rewrite;
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptObjectException("the steps of a migration cannot be read", e);
        }
    }

    private static void check(Message part, int typeCount) {
        if (!part.getUnknownFields().asMap().isEmpty()) {
            throw ofLaterRelease();
        }
        FieldDescriptor type = part.getDescriptorForType().findFieldByName("type");
        boolean isValid = part instanceof Place place
                ? place.getNumbersCount() > 0 && FieldDescriptorProto.Type.forNumber(place.getType()) != null
                : typeCount > 0 && (type == null || Integer.compareUnsigned((int) part.getField(type), typeCount) < 0);
        if (!isValid || (part instanceof Step step && !(step.hasFrom() && step.hasTo()))) {
            throw new CorruptObjectException("a step of a migration has no valid type or place");
        }
        part.getAllFields().values().stream()
                .flatMap(value -> value instanceof List<?> list ? list.stream() : Stream.of(value))
                .filter(Message.class::isInstance)
                .forEach(inner -> check((Message) inner, typeCount));
    }

    /** Returns the refusal of a step that this release does not know. */
    public static UnreadableTreeException ofLaterRelease() {
        return new UnreadableTreeException("the stored schema has a kind of migration that this release does not"
                + " have; use a newer version of the program");
    }

    public static Stream<Step> of(Rewrite rewrite) {
        return rewrite.getTypesList().stream().flatMap(type -> type.getStepsList().stream());
    }

    /** Returns whether a step converts the whole value of its field through JSON. */
    public static boolean isThroughJson(Step step) {
        return !step.getJsonTypes().isEmpty();
    }

    /** Returns the new spelling of an old value. */
    public static String mapped(Step step, String text) {
        for (Mapping mapping : step.getMappingsList()) {
            if (mapping.getFrom().equals(text)) {
                return mapping.getTo();
            }
        }
        return text;
    }

    /** Returns whether a field stores a value. A default without presence is not stored. */
    public static boolean isStored(Place place, WireValue value) {
        return place.getIsRepeated() || place.getHasPresence() || !value.isZero();
    }

    /** Returns whether an old enum value has the same number after a step. */
    public static boolean keeps(Step step, EnumValue value) {
        WireValue now = ValueSpelling.value(step.getTo(), mapped(step, value.getName()));
        return now != null && !now.hasBytes() && now.bits() == value.getNumber();
    }

    /** Returns a line for each step, as a list of changes of the schema has it. */
    public static Stream<String> lines(Rewrite rewrite) {
        return of(rewrite).map(Steps::line).distinct();
    }

    private static String line(Step step) {
        Place from = step.getFrom();
        Place to = step.getTo();
        List<String> parts = new ArrayList<>();
        if (!from.getNumbersList().equals(to.getNumbersList())) {
            String numbers = to.getNumbersList().stream().map(String::valueOf).collect(Collectors.joining("."));
            parts.add("moved to " + to.getPath() + " (field " + numbers + ")");
        }
        if (isThroughJson(step)) {
            parts.add("keep their JSON in the new type");
        } else if (from.getType() != to.getType() || from.getIsRepeated() != to.getIsRepeated()) {
            parts.add("from " + ValueSpelling.described(from) + " to " + ValueSpelling.described(to));
        }
        step.getMappingsList()
                .forEach(mapping -> parts.add("'" + mapping.getFrom() + "' "
                        + (mapping.getTo().isEmpty() ? "cleared" : "as '" + mapping.getTo() + "'")));
        return "~ values of " + step.getField() + ": "
                + (parts.isEmpty() ? "keep their names" : String.join(", ", parts));
    }
}

package io.revtree.internal.proto.evolution;

import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.evolution.FieldPairing.Link;
import io.revtree.internal.proto.rewrite.JsonStepTypes;
import io.revtree.internal.proto.rewrite.MigrationProtos.EnumValue;
import io.revtree.internal.proto.rewrite.MigrationProtos.Mapping;
import io.revtree.internal.proto.rewrite.MigrationProtos.Place;
import io.revtree.internal.proto.rewrite.MigrationProtos.Rival;
import io.revtree.internal.proto.rewrite.MigrationProtos.Step;
import io.revtree.internal.proto.rewrite.Steps;
import io.revtree.internal.proto.rewrite.ValueSpelling;
import io.revtree.internal.proto.rewrite.WireValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The step that takes the values of one field to their new place and type. */
final class StepPlan {

    private StepPlan() {}

    /**
     * Returns the step of a link; null if its values stay as they are.
     *
     * @param name the name of the field for people
     * @param mappings the new spellings that the user has given
     * @throws SchemaMismatchException if a mapping fits neither type, or an unset field would read as another value
     */
    static @Nullable Step of(Link link, String name, Map<String, String> mappings) {
        Place from = place(link.from());
        Place to = place(link.to()).toBuilder().addAllRivals(rivals(link.to())).build();
        SortedMap<String, String> all = new TreeMap<>(renamedValues(link));
        mappings.forEach((old, now) -> all.put(checked(link, name, from, old, to, now), now));
        Step.Builder planned = Step.newBuilder().setField(name).setFrom(from).setTo(to);
        all.forEach((old, now) ->
                planned.addMappings(Mapping.newBuilder().setFrom(old).setTo(now)));
        if (link.isThroughJson()) {
            return planned.setJsonTypes(JsonStepTypes.of(link.source(), link.target()))
                    .build();
        }
        Step step = planned.build();
        if (isEnum(link.source()) && isEnum(link.target()) && !from.getHasPresence() && !from.getIsRepeated()) {
            checkDefault(link, step);
        }
        boolean keepsValues = link.keepsNumber()
                && from.getType() == to.getType()
                && from.getIsRepeated() == to.getIsRepeated()
                && (isEnum(link.source())
                        ? from.getValuesList().stream().allMatch(value -> Steps.keeps(step, value))
                        : all.isEmpty());
        return keepsValues ? null : step;
    }

    private static boolean isEnum(FieldDescriptor field) {
        return field.getType() == FieldDescriptor.Type.ENUM;
    }

    private static Place place(List<FieldDescriptor> path) {
        FieldDescriptor field = path.get(path.size() - 1);
        boolean isInEntry = field.getContainingType().getOptions().getMapEntry();
        Place.Builder place = Place.newBuilder()
                .setPath(
                        isInEntry
                                ? ""
                                : path.stream().map(FieldDescriptor::getName).collect(Collectors.joining(".")))
                .setType(field.getType().toProto().getNumber())
                .setIsRepeated(field.isRepeated())
                .setIsPacked(field.isPacked())
                .setHasPresence(isInEntry || field.hasPresence());
        path.forEach(each -> place.addNumbers(each.getNumber()));
        if (isEnum(field)) {
            field.getEnumType().getValues().stream()
                    .sorted(Comparator.comparingInt(EnumValueDescriptor::getNumber))
                    .forEach(value -> place.addValues(
                            EnumValue.newBuilder().setName(value.getName()).setNumber(value.getNumber())));
        }
        return place.build();
    }

    private static List<Rival> rivals(List<FieldDescriptor> path) {
        List<Rival> rivals = new ArrayList<>();
        for (int level = 0; level < path.size(); level++) {
            OneofDescriptor oneof = path.get(level).getRealContainingOneof();
            for (FieldDescriptor member : oneof == null ? List.<FieldDescriptor>of() : oneof.getFields()) {
                if (member != path.get(level)) {
                    rivals.add(Rival.newBuilder()
                            .setLevel(level)
                            .setNumber(member.getNumber())
                            .build());
                }
            }
        }
        return rivals;
    }

    /** Enum values are paired as fields are: by name, and the rest by number. */
    private static Map<String, String> renamedValues(Link link) {
        Map<String, String> renamed = new TreeMap<>();
        if (isEnum(link.source()) && isEnum(link.target())) {
            EnumDescriptor older = link.source().getEnumType();
            EnumDescriptor newer = link.target().getEnumType();
            for (EnumValueDescriptor value : older.getValues()) {
                EnumValueDescriptor same = successor(value, newer);
                if (same != null && !same.getName().equals(value.getName())) {
                    renamed.put(value.getName(), same.getName());
                }
            }
        }
        return renamed;
    }

    private static @Nullable EnumValueDescriptor successor(EnumValueDescriptor value, EnumDescriptor newer) {
        EnumValueDescriptor named = MovedNames.namesake(value, newer);
        EnumValueDescriptor numbered = newer.findValueByNumber(value.getNumber());
        if (named != null || numbered == null) {
            return named;
        }
        EnumValueDescriptor rival = MovedNames.namesake(numbered, value.getType());
        return rival == null || rival.getNumber() == value.getNumber() ? numbered : null;
    }

    /** Returns the old value of a mapping as a step spells it. */
    private static String checked(Link link, String name, Place from, String old, Place to, String now) {
        String option = "--map " + name + ":" + old + "=" + now + ": ";
        if (link.isThroughJson()) {
            throw new SchemaMismatchException(
                    option + "the field gets a type of another shape; map its values in a migration before this one");
        }
        if (link.messages() != null) {
            throw new SchemaMismatchException(option + "the field holds messages; map the values of their fields");
        }
        WireValue value = ValueSpelling.value(from, old);
        // An open enum can hold a number that has no name.
        if (value == null && !(isEnum(link.source()) && old.matches("-?[1-9][0-9]*"))) {
            throw new SchemaMismatchException(option + notAValue(old, "stored", from));
        }
        if (value != null && value.isZero() && !from.getHasPresence() && !from.getIsRepeated()) {
            throw new SchemaMismatchException(
                    option + "this is the default, which is not stored, and an unset field stays unset;"
                            + " set these fields after the migration");
        }
        if ((!now.isEmpty() || to.getPath().isEmpty()) && ValueSpelling.value(to, now) == null) {
            throw new SchemaMismatchException(option + notAValue(now, "new", to));
        }
        String spelled = value == null ? null : ValueSpelling.text(from, value);
        return spelled == null ? old : spelled;
    }

    private static String notAValue(String text, String version, Place place) {
        return "'" + text + "' is not a value of the " + version + " " + ValueSpelling.described(place)
                + (place.getValuesCount() == 0
                        ? ""
                        : ", which has "
                                + SchemaProblems.firstOf(place.getValuesList().stream()
                                        .map(EnumValue::getName)
                                        .toList()));
    }

    private static void checkDefault(Link link, Step step) {
        EnumValueDescriptor unset = (EnumValueDescriptor) link.source().getDefaultValue();
        if (!link.target().hasPresence()
                && !link.target().isRepeated()
                && !Steps.keeps(
                        step, EnumValue.newBuilder().setName(unset.getName()).build())) {
            throw new SchemaMismatchException("an unset " + step.getField() + " reads as " + unset.getName()
                    + ", and would read as " + link.target().getDefaultValue()
                    + "; keep that value at number 0 in the new enum, under any name");
        }
    }
}

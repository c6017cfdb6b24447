package io.revtree.cli.admin.schema;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.Schema;
import io.revtree.cli.proto.InferenceStamp;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.request.SchemaWrite.FieldMove;
import io.revtree.service.request.SchemaWrite.MigrationSteps;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The refusal of a schema that would show stored values under the names of other fields, because it was inferred anew. Used once. */
final class AccidentalRenames {
    private static final int NAMES_MAX = 3;

    private final boolean isInferred;
    private final @Nullable MigrationSteps steps;
    private final Set<List<Descriptor>> visited = new HashSet<>();
    private final List<String> renames = new ArrayList<>();

    private AccidentalRenames(boolean isInferred, @Nullable MigrationSteps steps) {
        this.isInferred = isInferred;
        this.steps = steps;
    }

    /** @param steps those of a migration; null for an upgrade */
    static void refuse(Schema stored, Schema newer, List<Path> files, @Nullable MigrationSteps steps) {
        AccidentalRenames search = new AccidentalRenames(files.stream().anyMatch(InferenceStamp::isIn), steps);
        search.compare(stored.root(), newer.root());
        if (!search.renames.isEmpty()) {
            throw new CommandFault(
                    "the new schema renumbers its fields, so stored values would move from "
                            + some(search.renames)
                            + ". For new files, use revtree import --extend or infer --extend. To rename a field, change its name in the text that revtree schema prints");
        }
    }

    private static String some(List<String> names) {
        String first = String.join(", ", names.subList(0, Math.min(names.size(), NAMES_MAX)));
        return names.size() <= NAMES_MAX ? first : first + " and " + (names.size() - NAMES_MAX) + " more";
    }

    private void compare(Descriptor older, Descriptor newer) {
        if (!visited.add(List.of(older, newer))) {
            return;
        }
        for (FieldDescriptor was : older.getFields()) {
            FieldDescriptor now = successor(was, newer);
            if (now == null || hasStep(was)) {
                continue;
            }
            if (!nameInFiles(was).equals(nameInFiles(now)) && (isInferred || hasShifted(was, now))) {
                renames.add(older.getName() + "." + nameInFiles(was) + " to " + nameInFiles(now));
            } else if (isPairedByFields(was) && isPairedByFields(now) && was.isMapField() == now.isMapField()) {
                compare(was.getMessageType(), now.getMessageType());
            }
        }
    }

    /** Returns the field that takes the values of a stored one: its namesake, or else a new one with its number and type. */
    private static @Nullable FieldDescriptor successor(FieldDescriptor was, Descriptor newer) {
        FieldDescriptor named = newer.findFieldByName(was.getName());
        FieldDescriptor numbered = newer.findFieldByNumber(was.getNumber());
        return named == null && numbered != null && numbered.getType() == was.getType() ? numbered : named;
    }

    /** Recognises an inferred schema without a stamp: names without Latin letters become field, field_2 and so on. */
    private static boolean hasShifted(FieldDescriptor was, FieldDescriptor now) {
        return was.toProto().hasJsonName()
                && was.getName().equals(now.getName())
                && now.getContainingType().getFields().stream()
                        .anyMatch(other -> nameInFiles(other).equals(nameInFiles(was))
                                && stem(other).equals(stem(was)));
    }

    private static String stem(FieldDescriptor field) {
        return field.getName().replaceFirst("_\\d+$", "");
    }

    /** A migration converts free JSON by its names. */
    private boolean isPairedByFields(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && (steps == null || JsonCodec.hasFieldsAsMembers(field.getMessageType()));
    }

    private boolean hasStep(FieldDescriptor field) {
        return steps != null
                && Stream.concat(steps.drops().stream(), steps.moves().stream().map(FieldMove::field))
                        .anyMatch(name -> ("." + field.getFullName()).endsWith("." + name));
    }

    /** Compilers add the default JSON name, and stored files lack it, so only another one counts. */
    private static String nameInFiles(FieldDescriptor field) {
        return field.getJsonName().equalsIgnoreCase(field.getName().replace("_", ""))
                ? field.getName()
                : field.getJsonName();
    }
}

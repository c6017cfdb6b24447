package io.revtree.internal.proto.schema;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.descriptor.SchemaWalk;
import io.revtree.internal.proto.option.SchemaTypes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Comparison that finds the declarations from before a rewrite, by which a program would misread and miswrite values. Used once. */
public final class OutdatedTypes extends SchemaWalk {

    private final MigrationLog log;
    private final List<String> outdated = new ArrayList<>();

    private OutdatedTypes(MigrationLog log) {
        this.log = log;
    }

    /** Throws {@link SchemaMismatchException} if the schema of a program is from before a rewrite of a stored one. */
    public static void check(TreeSchema program, TreeSchema stored) {
        if (stored.migrations().era() == 0) {
            return;
        }
        if (!program.root().fullName().equals(stored.root().fullName())) {
            refuse(List.of("the root is " + stored.root().fullName()));
        }
        check(
                program.root().descriptor(),
                stored.root().descriptor(),
                program.types.byName(),
                stored.types.byName(),
                stored.migrations());
    }

    /** Does the same for the type of one message in a tree with a rewrite. The types of a program have an empty log. */
    public static void check(Descriptor given, Descriptor stored, MigrationLog log) {
        check(given, stored, Map.of(), Map.of(), log);
    }

    /** Does the same for the messages in a new value of a field: itself, the elements of a list, or the values of a map. */
    public static void checkValue(@Nullable Object value, @Nullable FieldDescriptor field, MigrationLog log) {
        if (field == null || !SchemaTypes.isMessage(field)) {
            return;
        }
        if (value instanceof Message message
                && message.getDescriptorForType()
                        .getFullName()
                        .equals(field.getMessageType().getFullName())) {
            check(message.getDescriptorForType(), field.getMessageType(), log);
        } else if (value instanceof Map<?, ?> entries && field.isMapField()) {
            checkValue(entries.values(), field.getMessageType().findFieldByNumber(2), log);
        } else if (value instanceof Collection<?> elements) {
            elements.forEach(element -> checkValue(element, field, log));
        }
    }

    private static void check(
            Descriptor given,
            Descriptor stored,
            Map<String, Descriptor> all,
            Map<String, Descriptor> allStored,
            MigrationLog log) {
        OutdatedTypes walk = new OutdatedTypes(log);
        walk.walk(given, stored);
        walk.walkByName(all, allStored);
        refuse(walk.outdated);
    }

    private static void refuse(List<String> outdated) {
        if (!outdated.isEmpty()) {
            throw new SchemaMismatchException(
                    "a migration has converted the values of the branch, and these types do not fit them: "
                            + SchemaProblems.firstOf(outdated)
                            + "; use the schema of the branch, which revtree schema prints");
        }
    }

    @Override
    protected void messages(Descriptor given, Descriptor stored) {
        given.getFields().stream()
                .filter(field -> log.hasMoved(stored, field.getNumber()))
                .forEach(field -> outdated.add(field.getFullName() + " has moved"));
    }

    @Override
    protected boolean fields(FieldDescriptor given, FieldDescriptor stored) {
        if (given.getType() != stored.getType() || given.isRepeated() != stored.isRepeated()) {
            outdated.add(given.getFullName() + " has another type");
        }
        return true;
    }

    @Override
    protected void enums(EnumDescriptor given, EnumDescriptor stored) {
        for (EnumValueDescriptor value : given.getValues()) {
            EnumValueDescriptor same = stored.findValueByName(value.getName());
            if (same == null ? log.hasRetired(value) : same.getNumber() != value.getNumber()) {
                outdated.add(value.getFullName() + " no longer has the number " + value.getNumber());
            }
        }
    }
}

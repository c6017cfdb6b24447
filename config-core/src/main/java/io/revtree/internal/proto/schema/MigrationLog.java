package io.revtree.internal.proto.schema;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.CorruptObjectException;
import io.revtree.SchemaMismatchException;
import io.revtree.UnreadableTreeException;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.option.SchemaTypes;
import io.revtree.internal.proto.wire.ByteReader;
import io.revtree.internal.proto.wire.ByteWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The migrations that have led to a schema. They are a part of it, so that no prune loses them; see docs/format.md, 2.7.
 *
 * @param migrations the fields that each has removed, oldest first, under their names at that time
 * @param freed the same fields under the present names of their messages. Their numbers are never used again
 */
public record MigrationLog(List<List<RemovedField>> migrations, List<RemovedField> freed) {

    /** The required feature of a schema with migrations. */
    public static final String FEATURE = "migrations";

    public static final MigrationLog NONE = new MigrationLog(List.of(), List.of());

    /** The kind of a step that removes a field. */
    private static final int REMOVAL = 1;

    /** Sorts the fields, so that equal logs have equal bytes. */
    public MigrationLog {
        migrations = migrations.stream().map(MigrationLog::sorted).toList();
        freed = sorted(freed);
    }

    private static List<RemovedField> sorted(Collection<RemovedField> fields) {
        Set<RemovedField> distinct = new TreeSet<>(RemovedField.ORDER);
        distinct.addAll(fields);
        return List.copyOf(distinct);
    }

    public boolean isEmpty() {
        return migrations.isEmpty();
    }

    /** Returns whether this log begins with all migrations of another one. */
    public boolean includes(MigrationLog other) {
        int count = other.migrations.size();
        return count <= migrations.size() && migrations.subList(0, count).equals(other.migrations);
    }

    /** Returns the fields of the migrations that follow the common beginning of both logs. */
    public List<RemovedField> beyond(MigrationLog other) {
        int common = 0;
        while (common < Math.min(migrations.size(), other.migrations.size())
                && migrations.get(common).equals(other.migrations.get(common))) {
            common++;
        }
        return migrations.stream().skip(common).flatMap(List::stream).toList();
    }

    /** Returns this log with one more migration. */
    public MigrationLog with(List<RemovedField> removed) {
        return new MigrationLog(
                Stream.concat(migrations.stream(), Stream.of(removed)).toList(),
                Stream.concat(freed.stream(), removed.stream()).toList());
    }

    /** Returns this log with the freed numbers that another one has for the same migrations. */
    public MigrationLog joinedWith(MigrationLog other) {
        return new MigrationLog(
                migrations, Stream.concat(freed.stream(), other.freed.stream()).toList());
    }

    /** Returns this log for another version of its types. A number is freed in every message that reads the values of its own. */
    public MigrationLog carried(SchemaTypes from, SchemaTypes to) {
        if (isEmpty()) {
            return this;
        }
        Map<String, Set<Descriptor>> successors = from.successorsIn(to);
        return new MigrationLog(
                migrations,
                freed.stream().flatMap(field -> field.in(successors)).toList());
    }

    /** Returns whether a number of a message is freed. */
    boolean frees(Descriptor type, int number) {
        return freed.stream()
                .anyMatch(field -> field.number() == number && field.message().equals(type.getFullName()));
    }

    /** Returns the declarations that have freed numbers in some types with the names of this log. */
    public Map<RemovedField, FieldDescriptor> declaredIn(SchemaTypes types) {
        Map<RemovedField, FieldDescriptor> declared = new LinkedHashMap<>();
        for (RemovedField field : freed) {
            Descriptor type = types.byName().get(field.message());
            FieldDescriptor found = type == null ? null : type.findFieldByNumber(field.number());
            if (found != null) {
                declared.put(field, found);
            }
        }
        return declared;
    }

    /** Throws {@link SchemaMismatchException} if some types with the names of this log use a freed number. */
    public void checkUnusedIn(SchemaTypes types) {
        List<String> uses = new ArrayList<>();
        declaredIn(types)
                .forEach((removed, field) -> uses.add("%s = %s".formatted(field.getFullName(), field.getNumber())
                        + (field.getName().equals(removed.name()) ? "" : " (was " + removed.name() + ")")));
        if (!uses.isEmpty()) {
            throw new SchemaMismatchException("the schema has " + SchemaProblems.firstOf(uses)
                    + ", but a migration has removed the field with that number, and old commits have its values;"
                    + " delete the field, or give it an unused number");
        }
    }

    byte[] encode() {
        ByteWriter out = new ByteWriter().uvarint(migrations.size());
        for (List<RemovedField> steps : migrations) {
            out.uvarint(steps.size());
            steps.forEach(field -> write(field, out.u8(REMOVAL)));
        }
        out.uvarint(freed.size());
        freed.forEach(field -> write(field, out));
        return out.toByteArray();
    }

    private static void write(RemovedField field, ByteWriter out) {
        out.string(field.message()).uvarint(field.number()).string(field.name()).u8(field.isSecret() ? 1 : 0);
    }

    /**
     * Decodes a log.
     *
     * @throws CorruptObjectException for other bytes
     * @throws UnreadableTreeException if it has a step of a later release
     */
    static MigrationLog parse(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        List<List<RemovedField>> migrations = new ArrayList<>();
        for (int left = in.length(); left > 0; left--) {
            List<RemovedField> steps = new ArrayList<>();
            for (int count = in.length(); count > 0; count--) {
                if (in.u8() != REMOVAL) {
                    throw new UnreadableTreeException(
                            "the stored schema has a kind of migration that this release does not"
                                    + " have; use a newer version of the program");
                }
                steps.add(read(in));
            }
            migrations.add(steps);
        }
        List<RemovedField> freed = new ArrayList<>();
        for (int left = in.length(); left > 0; left--) {
            freed.add(read(in));
        }
        in.expectEnd();
        return new MigrationLog(migrations, freed);
    }

    private static RemovedField read(ByteReader in) {
        String message = in.string();
        long number = in.uvarint();
        if (number < 1 || number > Integer.MAX_VALUE) {
            throw in.damage("a removed field has the number " + number);
        }
        return new RemovedField(message, (int) number, in.string(), in.u8() != 0);
    }
}

package io.revtree.internal.proto.schema;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.option.SchemaTypes;
import io.revtree.internal.proto.rewrite.MigrationProtos.EnumValue;
import io.revtree.internal.proto.rewrite.MigrationProtos.Rewrite;
import io.revtree.internal.proto.rewrite.Steps;
import io.revtree.internal.proto.wire.ByteReader;
import io.revtree.internal.proto.wire.ByteWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The migrations that have led to a schema. They are a part of it, so that no prune loses them; see docs/format.md, 2.7.
 *
 * <p>A <b>rewrite</b> is the part of a migration that converts values. Unlike a removal, it gives bytes another meaning, so it begins a new
 * <b>era</b>: a state must pass each later rewrite exactly once before it is read by the types of a later era.
 *
 * @param migrations oldest first
 * @param freed the fields that they have removed or moved, under the present names of their messages. Their numbers are never used again
 * @param names those of the named migrations that are done. They stand apart from the entries, so a name alone holds up no merge, restore
 *     or workflow
 */
public record MigrationLog(List<Entry> migrations, List<RemovedField> freed, List<Name> names) {

    /** The required feature of a schema with migrations. */
    public static final String FEATURE = "migrations";

    /** The further required feature of a schema with names of migrations. */
    static final String NAMES_FEATURE = "named_migrations";

    public static final MigrationLog NONE = new MigrationLog(List.of(), List.of(), List.of());

    /** The kind of a step that removes a field. */
    private static final int REMOVAL = 1;

    /** The kind of the step that converts values. */
    private static final int REWRITE = 2;

    private static final int IS_SECRET = 1;
    private static final int IS_MOVED = 2;

    /**
     * One migration.
     *
     * @param removed the fields that it has removed, under their names at that time
     * @param rewrite null if it has only removed fields
     */
    public record Entry(
            List<RemovedField> removed, @Nullable Rewrite rewrite) {

        public Entry {
            removed = sorted(removed);
        }

        /** Returns a few words for the first steps; empty if there are none. */
        public String described() {
            List<String> parts = new ArrayList<>();
            if (rewrite != null) {
                List<String> converted = Steps.of(rewrite)
                        .map(step -> step.getField())
                        .distinct()
                        .toList();
                parts.add(converted.isEmpty() ? "rename types" : "convert " + SchemaProblems.firstOf(converted));
            }
            if (!removed.isEmpty()) {
                parts.add("remove "
                        + SchemaProblems.firstOf(
                                removed.stream().map(RemovedField::toString).toList()));
            }
            return String.join("; ", parts);
        }
    }

    /**
     * The name of a migration that has run.
     *
     * @param steps the requested steps as lines, also those that had nothing to do; see docs/format.md, 2.7
     */
    public record Name(String text, String steps) {}

    /** Sorts the fields and the names, so that equal logs have equal bytes. */
    public MigrationLog {
        migrations = List.copyOf(migrations);
        freed = sorted(freed);
        names = names.stream()
                .distinct()
                .sorted(Comparator.comparing(Name::text).thenComparing(Name::steps))
                .toList();
    }

    private static List<RemovedField> sorted(Collection<RemovedField> fields) {
        Set<RemovedField> distinct = new TreeSet<>(RemovedField.ORDER);
        distinct.addAll(fields);
        return List.copyOf(distinct);
    }

    /** Returns the required features of a schema with this log. */
    List<String> features() {
        if (!names.isEmpty()) {
            return List.of(FEATURE, NAMES_FEATURE);
        }
        return isEmpty() ? List.of() : List.of(FEATURE);
    }

    /** Returns whether no migration has removed or converted a field. The log can still have names. */
    public boolean isEmpty() {
        return migrations.isEmpty();
    }

    /** Returns whether this log begins with all migrations of another one. */
    public boolean includes(MigrationLog other) {
        int count = other.migrations.size();
        return count <= migrations.size() && migrations.subList(0, count).equals(other.migrations);
    }

    /** Returns the migrations that follow the common beginning of both logs. */
    public List<Entry> beyond(MigrationLog other) {
        int common = 0;
        while (common < Math.min(migrations.size(), other.migrations.size())
                && migrations.get(common).equals(other.migrations.get(common))) {
            common++;
        }
        return migrations.subList(common, migrations.size());
    }

    /** Returns the rewrites, oldest first. */
    public List<Rewrite> rewrites() {
        return migrations.stream()
                .flatMap(entry -> Stream.ofNullable(entry.rewrite))
                .toList();
    }

    /** Returns the number of rewrites. */
    public int era() {
        return migrations.isEmpty() ? 0 : rewrites().size();
    }

    /** Returns this log with one more migration, and with all numbers that are freed then. */
    public MigrationLog with(Entry migration, List<RemovedField> allFreed) {
        return new MigrationLog(
                Stream.concat(migrations.stream(), Stream.of(migration)).toList(), allFreed, names);
    }

    public boolean hasName(String text) {
        return names.stream().anyMatch(name -> name.text().equals(text));
    }

    /** Returns this log with further names. */
    public MigrationLog withNames(List<Name> further) {
        return new MigrationLog(
                migrations,
                freed,
                Stream.concat(names.stream(), further.stream()).toList());
    }

    /** Returns this log with the freed numbers and the names that another one has for the same migrations. */
    public MigrationLog joinedWith(MigrationLog other) {
        return new MigrationLog(
                        migrations,
                        Stream.concat(freed.stream(), other.freed.stream()).toList(),
                        names)
                .withNames(other.names);
    }

    /** Returns this log for another version of its types. A number is freed in every message that reads the values of its own. */
    public MigrationLog carried(SchemaTypes from, SchemaTypes to) {
        if (isEmpty()) {
            return this;
        }
        Map<String, Set<Descriptor>> successors = from.successorsIn(to);
        return new MigrationLog(
                migrations,
                freed.stream().flatMap(field -> field.in(successors)).toList(),
                names);
    }

    /** Returns whether a number of a message is freed. */
    public boolean frees(Descriptor type, int number) {
        return freedAt(type, number).findAny().isPresent();
    }

    /** Returns whether the values under a number of a message have gone to another field. */
    boolean hasMoved(Descriptor type, int number) {
        return freedAt(type, number).anyMatch(RemovedField::isMoved);
    }

    private Stream<RemovedField> freedAt(Descriptor type, int number) {
        return freed.stream()
                .filter(field -> field.number() == number && field.message().equals(type.getFullName()));
    }

    /** Returns whether a rewrite has taken the number from an enum value with that name and number. */
    public boolean hasRetired(EnumValueDescriptor value) {
        EnumValue old = EnumValue.newBuilder()
                .setName(value.getName())
                .setNumber(value.getNumber())
                .build();
        return rewrites().stream()
                .flatMap(Steps::of)
                .anyMatch(step -> step.getFrom().getValuesList().contains(old) && !Steps.keeps(step, old));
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
                    + ", but a migration has freed that number, and old commits have its values;"
                    + " delete the field, or give it an unused number");
        }
    }

    byte[] encode() {
        ByteWriter out = new ByteWriter().uvarint(migrations.size());
        for (Entry migration : migrations) {
            out.uvarint(migration.removed.size() + (migration.rewrite == null ? 0L : 1L));
            migration.removed.forEach(field -> write(field, out.u8(REMOVAL)));
            if (migration.rewrite != null) {
                out.u8(REWRITE).bytes(migration.rewrite.toByteArray());
            }
        }
        out.uvarint(freed.size());
        freed.forEach(field -> write(field, out));
        names.forEach(name -> out.string(name.text()).string(name.steps()));
        return out.toByteArray();
    }

    private static void write(RemovedField field, ByteWriter out) {
        out.string(field.message())
                .uvarint(field.number())
                .string(field.name())
                .u8((field.isSecret() ? IS_SECRET : 0) | (field.isMoved() ? IS_MOVED : 0));
    }

    /**
     * Decodes a log.
     *
     * @throws CorruptObjectException for other bytes
     * @throws UnreadableTreeException if it has a step of a later release
     */
    static MigrationLog parse(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        List<Entry> migrations = new ArrayList<>();
        for (int left = in.length(); left > 0; left--) {
            List<RemovedField> removed = new ArrayList<>();
            Rewrite rewrite = null;
            for (int count = in.length(); count > 0; count--) {
                int kind = in.u8();
                if (kind == REMOVAL) {
                    removed.add(read(in));
                } else if (kind == REWRITE && count == 1) {
                    rewrite = Steps.parse(in.bytes());
                } else {
                    throw Steps.ofLaterRelease();
                }
            }
            migrations.add(new Entry(removed, rewrite));
        }
        List<RemovedField> freed = new ArrayList<>();
        for (int left = in.length(); left > 0; left--) {
            freed.add(read(in));
        }
        List<Name> names = new ArrayList<>();
        while (!in.atEnd()) {
            names.add(new Name(in.string(), in.string()));
        }
        return new MigrationLog(migrations, freed, names);
    }

    private static RemovedField read(ByteReader in) {
        String message = in.string();
        long number = in.uvarint();
        if (number < 1 || number > Integer.MAX_VALUE) {
            throw in.damage("a removed field has the number " + number);
        }
        String name = in.string();
        int flags = in.u8();
        return new RemovedField(message, (int) number, name, (flags & IS_SECRET) != 0, (flags & IS_MOVED) != 0);
    }
}

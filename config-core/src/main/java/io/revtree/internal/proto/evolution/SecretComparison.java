package io.revtree.internal.proto.evolution;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.option.OwnerOption;
import io.revtree.internal.proto.option.SchemaTypes;
import io.revtree.internal.proto.option.SecretMarks;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Comparisons of the secrets of two versions of a schema. They cost nothing unless one of the two has secrets. */
public final class SecretComparison {

    private SecretComparison() {}

    /** Returns the marks that differ on the fields that both versions have, and whether the key differs. */
    public static SecretChanges changes(TreeSchema older, TreeSchema newer) {
        Set<String> marked = new TreeSet<>();
        Set<String> unmarked = new TreeSet<>();
        if (older != newer && (older.hasSecrets() || newer.hasSecrets())) {
            older.types.successorsIn(newer.types).forEach((name, versions) -> {
                for (FieldDescriptor was : type(older, name).getFields()) {
                    boolean wasSecret = older.secretFields().contains(was.getFullName());
                    versions.stream()
                            .map(version -> version.findFieldByNumber(was.getNumber()))
                            .filter(Objects::nonNull)
                            .map(FieldDescriptor::getFullName)
                            .filter(now -> newer.secretFields().contains(now) != wasSecret)
                            .forEach((wasSecret ? unmarked : marked)::add);
                }
            });
        }
        return new SecretChanges(
                List.copyOf(marked), List.copyOf(unmarked), !Objects.equals(older.sealingKey(), newer.sealingKey()));
    }

    private static Descriptor type(TreeSchema schema, String name) {
        return Objects.requireNonNull(schema.types.byName().get(name));
    }

    /**
     * Returns the fields and messages of a schema that can hold secrets, by the marks of either version, and that the
     * other version lacks. A tree with that version would store their values as unknown bytes, which nobody seals.
     *
     * @param keepsNames whether a renamed message is lacked too, if the tree can hold an Any, which finds its type by name
     */
    static List<GenericDescriptor> holdersLacked(TreeSchema schema, TreeSchema version, boolean keepsNames) {
        if (schema == version || !(schema.hasSecrets() || version.hasSecrets())) {
            return List.of();
        }
        SchemaTypes types = schema.types;
        List<FieldDescriptor> marks = marks(schema, version);
        Set<String> holders = SecretMarks.holders(types, marks);
        boolean needsNames = keepsNames && (types.canHoldAny() || version.types.canHoldAny());
        Predicate<FieldDescriptor> isSealed = sealedBy(marks);
        boolean coversAll = coversAll(marks);
        Map<String, Set<Descriptor>> successors = types.successorsIn(version.types);
        List<GenericDescriptor> lacked = new ArrayList<>();
        types.byName().forEach((name, type) -> {
            Set<Descriptor> versions = successors.get(name);
            if (SecretMarks.isProtobufsOwn(type) || type.getOptions().getMapEntry()) {
                return;
            }
            if (versions != null
                    && needsNames
                    && version.types.lacksNameOf(type)
                    && (coversAll || holders.contains(name))) {
                lacked.add(type);
            }
            if (versions != null) {
                type.getFields().stream()
                        .filter(field ->
                                versions.stream().anyMatch(each -> each.findFieldByNumber(field.getNumber()) == null))
                        .filter(field -> isSealed.test(field)
                                || (SchemaTypes.isMessage(field)
                                        && holders.contains(
                                                field.getMessageType().getFullName())))
                        .forEach(lacked::add);
            } else if (holders.contains(name)) {
                lacked.add(type);
            }
        });
        return Collections.unmodifiableList(lacked);
    }

    /** Returns the test for the fields whose values are secrets, or can hold some. It goes by full names. */
    static Predicate<FieldDescriptor> canHoldSecrets(TreeSchema schema) {
        if (!schema.hasSecrets()) {
            return field -> false;
        }
        List<FieldDescriptor> marks = marks(schema, schema);
        Set<String> holders = SecretMarks.holders(schema.types, marks);
        Predicate<FieldDescriptor> isSealed = sealedBy(marks);
        return given -> {
            FieldDescriptor field = Objects.requireNonNullElse(schema.types.field(given.getFullName()), given);
            return isSealed.test(field)
                    || (SchemaTypes.isMessage(field)
                            && holders.contains(field.getMessageType().getFullName()));
        };
    }

    /** Returns the fields of a schema that it marks, or that another version marks. */
    private static List<FieldDescriptor> marks(TreeSchema schema, TreeSchema version) {
        return version.options
                .only(OwnerOption.SECRET)
                .carried(version.types, schema.types)
                .overlaidBy(schema.options.only(OwnerOption.SECRET).set())
                .places(schema.types)
                .map(FieldDescriptor.class::cast)
                .toList();
    }

    /** Returns a line for each extension of a schema that can hold secrets, by the marks of either version. */
    private static List<String> holdingExtensions(TreeSchema schema, TreeSchema version) {
        return schema.hasSecrets() || version.hasSecrets()
                ? SecretMarks.holdingExtensions(
                        schema.files(), SecretMarks.holders(schema.types, marks(schema, version)))
                : List.of();
    }

    /** Throws {@link SchemaMismatchException} if a program could write secrets of a tree into an extension. */
    public static void checkExtensions(TreeSchema program, TreeSchema stored) {
        refuse(holdingExtensions(program, stored));
    }

    private static boolean coversAll(List<FieldDescriptor> marks) {
        return Stream.concat(marks.stream(), SecretMarks.below(marks).stream()).anyMatch(SecretMarks::isAny);
    }

    /** Returns the test for the fields that are marked or can stand below a mark. Below an Any, every type can. */
    private static Predicate<FieldDescriptor> sealedBy(List<FieldDescriptor> marks) {
        Set<FieldDescriptor> covered = new HashSet<>(marks);
        covered.addAll(SecretMarks.below(marks));
        boolean coversAll = coversAll(marks);
        return field ->
                (coversAll || covered.contains(field)) && (SecretMarks.isText(field) || SchemaTypes.isMessage(field));
    }

    /** Returns the names of the fields and messages of a program that can hold secrets, and that a tree's schema lacks. */
    public static List<String> unsealable(TreeSchema program, TreeSchema stored) {
        return names(holdersLacked(program, stored, stored.hasSecrets()));
    }

    private static List<String> names(List<GenericDescriptor> declarations) {
        return declarations.stream().map(GenericDescriptor::getFullName).toList();
    }

    /**
     * Checks a schema that was made of stored ones and others.
     *
     * @throws SchemaMismatchException if it has no place for a stored mark or for what can hold secrets, or a mark contradicts its other options
     */
    static void checkMadeOf(TreeSchema made, TreeSchema... stored) {
        for (TreeSchema each : stored) {
            List<String> lost = each.options.only(OwnerOption.SECRET).lostIn(each.types, made.types);
            if (!lost.isEmpty()) {
                throw new SchemaMismatchException("the tree would lose the " + SchemaProblems.firstOf(lost)
                        + ", for which the newer schema has no place; add the field to it, or remove the mark first,"
                        + " with revtree schema --no-secret");
            }
        }
        boolean keepsNames = Stream.of(stored).anyMatch(TreeSchema::hasSecrets);
        for (TreeSchema each : stored) {
            List<String> lost = names(holdersLacked(each, made, keepsNames));
            // Without an Any, only the types below the root have values, and these never lose a field.
            if (!lost.isEmpty() && made.types.canHoldAny()) {
                throw new SchemaMismatchException("the tree would lose " + SchemaProblems.firstOf(lost)
                        + ", which can hold secrets in an Any; keep each such field and message in the newer schema");
            }
        }
        refuse(SecretMarks.problems(made.types, made.options));
        refuse(holdingExtensions(made, made));
    }

    private static void refuse(List<String> problems) {
        if (!problems.isEmpty()) {
            throw new SchemaMismatchException(
                    "the secrets do not fit the tree's schema: " + String.join("; ", problems));
        }
    }

    /** Throws {@link SchemaMismatchException} if an explicit change leaves secrets without their place or their key. */
    static void checkUpgrade(TreeSchema stored, TreeSchema upgraded) {
        checkMadeOf(upgraded, stored);
        if (upgraded.hasSecrets() && upgraded.sealingKey() == null && stored.sealingKey() != null) {
            throw new SchemaMismatchException(
                    "the new schema removes the key of a tree with secrets; keep the key, or give another one");
        }
    }

    /** Throws {@link SchemaMismatchException} if a program's types would make stored values secrets. */
    static void checkSameMarks(TreeSchema stored, TreeSchema made) {
        List<String> marked = changes(stored, made).marked();
        if (!marked.isEmpty()) {
            throw new SchemaMismatchException(
                    "the newer schema joins fields that are secrets and fields that are not, in "
                            + SchemaProblems.firstOf(marked) + "; mark them alike first, with revtree schema --secret");
        }
    }
}

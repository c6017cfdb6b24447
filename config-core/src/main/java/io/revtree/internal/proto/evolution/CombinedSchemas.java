package io.revtree.internal.proto.evolution;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.DynamicMessage;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.internal.proto.descriptor.AnyTypes;
import io.revtree.internal.proto.descriptor.SchemaFiles;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.option.OptionMerge;
import io.revtree.internal.proto.option.OwnerOption;
import io.revtree.internal.proto.option.OwnerOptions;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.MigrationLog;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The schemas that are made of several versions: the types of one, completed by what only the others have, with the
 * owner's options and the migrations that an upgrade, a commit or a merge gives them. Where nothing changes, the given schema is returned.
 */
public final class CombinedSchemas {

    private CombinedSchemas() {}

    /**
     * Returns the schema that an explicit change stores. It keeps the older one's types for an Any, and Revtree's options
     * that the newer one does not state, and its key unless code replaces it. The rules on values are those of the newer
     * one, unless it knows nothing of rules.
     */
    public static TreeSchema upgraded(TreeSchema older, TreeSchema newer) {
        boolean keepsRules = older.hasRules()
                && !newer.options.states(OwnerOption.RULES)
                && !newer.types.rules().isPresent();
        TreeSchema all = withAnyTypesOf(newer, older);
        TreeSchema ruled = keepsRules ? withRuledTypesOf(all, older) : all;
        TreeSchema both = (older.hasSecrets() || newer.hasSecrets()) && newer.extendsOrEquals(older)
                ? withSecretHoldersOf(ruled, older, true)
                : ruled;
        OwnerOptions stated = older.sealingKey() == null || newer.replacesKey
                ? both.options
                : both.options.without(both.options.only(OwnerOption.SEALING_KEY));
        return withMigrationsOf(
                withRuleDeclarationsOf(
                        with(both, optionsFor(older, both, keepsRules).overlaidBy(stated)), older),
                older);
    }

    /**
     * Returns a schema with the owner's options as a stored one has them. Only declarations that the stored one lacks
     * keep their own.
     *
     * @throws SchemaMismatchException if a stored rule or secret has no place in the schema
     */
    public static TreeSchema withOptionsOf(TreeSchema schema, TreeSchema stored) {
        if (stored == schema) {
            return schema;
        }
        TreeSchema both = withSecretHoldersOf(withRuledTypesOf(schema, stored), stored, stored.hasSecrets());
        refuseLoss(rulesLost(stored, both));
        OwnerOptions options = optionsNewTo(both, List.of(stored), stored.hasRules())
                .overlaidBy(optionsFor(stored, both, stored.hasRules()));
        TreeSchema made = withRuleDeclarationsOf(with(both, options), stored);
        refuseLoss(stored.inheritance().pairsLackedBy(made.inheritance()));
        SecretComparison.checkMadeOf(made, stored);
        SecretComparison.checkSameMarks(stored, made);
        return withMigrationsOf(made, stored);
    }

    /**
     * Returns a schema with each of the owner's options from the side of a merge that changed it. Only declarations
     * that both sides lack keep their own.
     *
     * @throws SchemaMismatchException if both sides changed an option differently, or a new rule or a secret has no place in the schema
     */
    public static TreeSchema withMergedOptions(
            TreeSchema schema, List<TreeSchema> bases, TreeSchema ours, TreeSchema theirs) {
        boolean mergesRules =
                ours.hasRules() || theirs.hasRules() || bases.stream().anyMatch(TreeSchema::hasRules);
        TreeSchema ruled = withRuledTypesOf(withRuledTypesOf(schema, ours), theirs);
        boolean keepsNames = ours.hasSecrets() || theirs.hasSecrets();
        TreeSchema all = withSecretHoldersOf(withSecretHoldersOf(ruled, ours, keepsNames), theirs, keepsNames);
        List<String> lost = new ArrayList<>(rulesLost(ours, all));
        lost.addAll(rulesLost(theirs, all));
        bases.forEach(base -> lost.removeAll(Set.copyOf(rulesLost(base, all))));
        refuseLoss(lost);
        OwnerOptions merged = OptionMerge.of(
                bases.stream().map(base -> optionsFor(base, all, mergesRules)).toList(),
                optionsFor(ours, all, mergesRules),
                optionsFor(theirs, all, mergesRules),
                ours.types,
                theirs.types);
        TreeSchema made =
                with(all, optionsNewTo(all, List.of(ours, theirs), mergesRules).overlaidBy(merged));
        SecretComparison.checkMadeOf(made, ours, theirs);
        TreeSchema whole = withRuleDeclarationsOf(withRuleDeclarationsOf(made, ours), theirs);
        return whole.withMigrations(migrationsFor(ours, whole).joinedWith(migrationsFor(theirs, whole)));
    }

    /**
     * Returns the older schema as a rewrite leaves it: with the newer types, its own options at their new places, and the newer secrets
     * among the fields that have no older values. The newer schema is an ordinary upgrade of that.
     */
    static TreeSchema rewritten(TreeSchema older, TreeSchema newer, FieldPairing pairing) {
        OwnerOptions carried =
                older.options.canonical(older.types).carriedBy(older.types, newer.types, pairing::successorsOf);
        Set<String> filled = pairing.filled();
        for (String secret : newer.secretFields()) {
            carried = filled.contains(secret) ? carried : carried.withSecret(secret, true);
        }
        return withRuleDeclarationsOf(with(newer, carried), older);
    }

    private static TreeSchema withMigrationsOf(TreeSchema schema, TreeSchema stored) {
        return schema.withMigrations(migrationsFor(stored, schema));
    }

    private static MigrationLog migrationsFor(TreeSchema schema, TreeSchema version) {
        return schema.migrations().carried(schema.types, version.types);
    }

    /** Returns a schema with the types for an Any that only another one has. */
    public static TreeSchema withAnyTypesOf(TreeSchema schema, TreeSchema other) {
        TreeSchema both = withFurther(
                schema,
                other.anyTypes.lackedBy(SchemaFiles.messages(schema.files()).keySet(), other.files()));
        return both == schema ? schema : withRuleDeclarationsOf(both, other);
    }

    /**
     * Returns a schema with the fields and messages of another one that can hold secrets, as far as they fit it.
     *
     * @param keepsNames whether it also gains, with the marks of both, those that it has under other names and that an Any can hold
     */
    public static TreeSchema withSecretHoldersOf(TreeSchema schema, TreeSchema other, boolean keepsNames) {
        List<GenericDescriptor> lacked = SecretComparison.holdersLacked(other, schema, keepsNames);
        if (lacked.isEmpty()) {
            return schema;
        }
        boolean addsNames = keepsNames && (schema.types.canHoldAny() || other.types.canHoldAny());
        return withRuleDeclarationsOf(completed(schema, other, lacked, addsNames), other);
    }

    /** Returns the set options of a schema in the names of another version, with or without the rules on values. */
    private static OwnerOptions optionsFor(TreeSchema schema, TreeSchema version, boolean withValueRules) {
        return (withValueRules ? schema.options.canonical(schema.types) : schema.options.withoutValueRules())
                .carried(schema.types, version.types);
    }

    /** Returns the options of the declarations that all others lack, and all rules on values unless these move apart. */
    private static OwnerOptions optionsNewTo(TreeSchema schema, List<TreeSchema> others, boolean movesValueRules) {
        OwnerOptions left = movesValueRules ? schema.options : schema.options.withoutValueRules();
        for (TreeSchema other : others) {
            left = left.newTo(schema.types, other.types);
        }
        left = others.stream().anyMatch(TreeSchema::inherits) ? left : left.withoutInheritance();
        return movesValueRules ? left : left.overlaidBy(schema.options.valueRules());
    }

    private static List<String> rulesLost(TreeSchema schema, TreeSchema version) {
        List<String> lost = new ArrayList<>(rulesAltered(schema, version));
        lost.addAll(schema.hasRules() ? schema.options.rules().lostIn(schema.types, version.types) : List.of());
        return lost;
    }

    /** Returns the rules of a schema that would mean something else with the types of another version. */
    static List<String> rulesAltered(TreeSchema schema, TreeSchema version) {
        return schema.hasRules()
                ? new RuleComparison(schema.types, schema.options, version.types).altered()
                : List.of();
    }

    private static void refuseLoss(List<String> rules) {
        if (!rules.isEmpty()) {
            throw new SchemaMismatchException("the tree would lose the " + SchemaProblems.firstOf(rules)
                    + ", for which the newer schema has no equivalent place; store a schema that fits both first, with"
                    + " revtree schema");
        }
    }

    static TreeSchema with(TreeSchema schema, OwnerOptions wanted) {
        return wanted.normal(schema.types).set().equals(schema.options.set())
                ? schema
                : TreeSchema.of(schema.root(), schema.imported, schema.anyTypes, (annotated, same) -> wanted);
    }

    /** Returns a schema with those declarations of another one that its rules need and its files lack. */
    static TreeSchema withRuleDeclarationsOf(TreeSchema schema, TreeSchema other) {
        return schema.hasRules()
                ? withFurther(schema, other.types.rules().lackedBy(schema.types.rules(), schema.options.valueRules()))
                : schema;
    }

    /** Returns a schema with the types of another one with rules, where it lacks them or has older versions. */
    private static TreeSchema withRuledTypesOf(TreeSchema schema, TreeSchema other) {
        if (!other.hasRules()) {
            return schema;
        }
        Stream<Descriptor> holders = other
                .types
                .reaching(other.options.rulesByType(other.types).keySet())
                .stream()
                .map(other.types.byName()::get)
                .filter(Objects::nonNull);
        return completed(
                schema,
                other,
                Stream.concat(other.options.places(other.types), holders).toList(),
                false);
    }

    /** Returns a schema with the newer versions of its types that another one has, and with some declarations of that. */
    private static TreeSchema completed(
            TreeSchema schema, TreeSchema other, List<GenericDescriptor> wanted, boolean addsNames) {
        FileDescriptorSet files = schema.files();
        FileDescriptorSet all = CompletedTypes.add(files, schema.types, other.files(), other.types, wanted, addsNames);
        if (all.equals(files)) {
            return schema;
        }
        OwnerOptions marks = addsNames
                ? schema.options
                        .only(OwnerOption.SECRET)
                        .carried(schema.types, other.types)
                        .absentFrom(schema.types)
                : OwnerOptions.NONE;
        try {
            return TreeSchema.compile(
                    DynamicMessage.getDefaultInstance(
                            TreeSchema.find(all, schema.root().fullName())),
                    Declarations.NONE,
                    all,
                    (annotated, both) -> annotated
                            .overlaidBy(marks)
                            .overlaidBy(schema.options)
                            .fitting(both));
        } catch (InvalidSchemaException e) {
            return schema; // The files do not fit together. The caller refuses if that costs a rule or a secret.
        }
    }

    /** Returns a schema with further files, which are given with their imports. */
    private static TreeSchema withFurther(TreeSchema schema, FileDescriptorSet lacked) {
        if (lacked.getFileCount() == 0) {
            return schema;
        }
        FileDescriptorSet files = schema.files();
        // If a file has another name here, the types import it under this name.
        for (FileDescriptorSet further : List.of(SchemaFiles.withoutCopies(lacked, files), lacked)) {
            try {
                Map<String, FileDescriptorProto> all = SchemaFiles.byName(further);
                all.putAll(SchemaFiles.byName(files));
                FileDescriptorSet given =
                        FileDescriptorSet.newBuilder().addAllFile(all.values()).build();
                return TreeSchema.of(
                        schema.root(),
                        schema.imported,
                        AnyTypes.of(schema.root().descriptor().getFile(), schema.imported, given),
                        (annotated, both) ->
                                annotated.overlaidBy(schema.options).fitting(both));
            } catch (InvalidSchemaException e) {
                // The files of the two schemas do not fit together.
            }
        }
        return schema; // Without the type of its message, an Any shows its bytes.
    }
}

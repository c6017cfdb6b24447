package io.revtree.internal.commit.repository;

import static io.revtree.internal.proto.evolution.CombinedSchemas.withAnyTypesOf;
import static io.revtree.internal.proto.evolution.CombinedSchemas.withOptionsOf;
import static io.revtree.internal.proto.evolution.CombinedSchemas.withSecretHoldersOf;

import com.google.protobuf.Descriptors.GenericDescriptor;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.evolution.FieldRemoval;
import io.revtree.internal.proto.evolution.LackedFields;
import io.revtree.internal.proto.evolution.SchemaCompatibility;
import io.revtree.internal.proto.evolution.SchemaUnion;
import io.revtree.internal.proto.evolution.SecretComparison;
import io.revtree.internal.proto.option.OwnerOptions;
import io.revtree.internal.proto.schema.OutdatedTypes;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.store.BlobId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of the program's schema with one schema that commits link. Every commit asks for some of the answers, so each is computed
 * at its first need and then kept. Thread-safe: two threads may compute the same answer.
 */
public final class ProgramFit {

    private final Schemas schemas;
    private final TreeSchema program;
    private final ProgramEra era;
    private final SchemaWarnings warnings;
    private final BlobId linked;

    private volatile @Nullable BlobId combined;
    private volatile boolean keepsNumbers;
    private volatile @Nullable LackedFields unstored;
    private volatile @Nullable LackedFields unknown;
    private volatile @Nullable LackedFields dropped;
    private volatile @Nullable LackedFields renumbered;
    private volatile @Nullable LackedFields unsealed;
    private volatile @Nullable Boolean joinsFields;
    private volatile @Nullable Boolean hasFurtherRules;

    ProgramFit(Schemas schemas, ProgramEra era, SchemaWarnings warnings, BlobId linked) {
        this.schemas = schemas;
        this.program = schemas.program();
        this.era = era;
        this.warnings = warnings;
        this.linked = linked;
        if (schemas.isProgram(linked)) {
            unstored = LackedFields.NONE;
            unknown = LackedFields.NONE;
            dropped = LackedFields.NONE;
            renumbered = LackedFields.NONE;
            unsealed = LackedFields.NONE;
            joinsFields = false;
            hasFurtherRules = false;
        }
    }

    /** Returns the program's fields that the linked schema lacks, other than those that migrations have removed. */
    public LackedFields unstored() {
        LackedFields known = unstored;
        if (known == null) {
            TreeSchema theirs = schemas.read(linked);
            known = new LackedFields(FieldRemoval.caughtUp(program, theirs), theirs);
            unstored = known;
        }
        return known;
    }

    /** Returns the fields of the linked schema that the program cannot read. */
    public LackedFields unknown() {
        LackedFields known = unknown;
        if (known == null) {
            known = new LackedFields(schemas.read(linked), program);
            unknown = known;
        }
        return known;
    }

    /** Returns the program's fields that migrations have removed from the linked schema, if that has a named migration. */
    public LackedFields dropped() {
        LackedFields known = dropped;
        if (known == null) {
            TreeSchema theirs = schemas.read(linked);
            known = theirs.migrations().names().isEmpty()
                    ? LackedFields.NONE
                    : new LackedFields(program, FieldRemoval.withoutDropped(program, theirs));
            dropped = known;
        }
        return known;
    }

    /** Returns the program's fields that the linked schema has only under numbers which the program lacks. */
    public LackedFields renumbered() {
        LackedFields known = renumbered;
        if (known == null) {
            known = unstored().namedIn(unknown());
            renumbered = known;
        }
        return known;
    }

    /** Returns the fields that the program marks as secrets, and that the linked schema has without the mark. */
    public LackedFields unsealed() {
        LackedFields known = unsealed;
        if (known == null) {
            known = program.hasSecrets()
                    ? LackedFields.named(
                            program,
                            SecretComparison.changes(schemas.read(linked), program)
                                    .marked())
                    : LackedFields.NONE;
            unsealed = known;
        }
        return known;
    }

    /** Returns whether the program has switched on rules that the linked schema does not enforce. */
    boolean hasFurtherRules() {
        Boolean known = hasFurtherRules;
        if (known == null) {
            known = program.hasRules()
                    && !furtherRules(program, schemas.read(linked)).isEmpty();
            hasFurtherRules = known;
        }
        return known;
    }

    /** Returns the full names of the fields and messages on which a program has other rules than a stored schema enforces. */
    static List<String> furtherRules(TreeSchema program, TreeSchema stored) {
        OwnerOptions enforced = stored.hasRules() ? stored.options.canonical(stored.types) : OwnerOptions.NONE;
        return program.options
                .canonical(program.types)
                .rules()
                .carried(program.types, stored.types)
                .differingFrom(enforced)
                .places(stored.types)
                .map(GenericDescriptor::getFullName)
                .distinct()
                .toList();
    }

    /** Returns whether the program puts fields of the linked schema into one oneof. */
    public boolean joinsFields() {
        Boolean known = joinsFields;
        if (known == null) {
            known = SchemaCompatibility.joinsFieldsInOneof(program, schemas.read(linked));
            joinsFields = known;
        }
        return known;
    }

    /**
     * Returns the id of the linked schema with the program's additions, and warns of the differences that remain.
     *
     * @throws SchemaMismatchException if the two contradict each other
     */
    BlobId combined() {
        BlobId known = combined;
        if (known == null) {
            boolean isOpening = !era.isKnown(); // later schemas may be those of old commits
            known = combine();
            warnings.ofPlainFields(schemas.read(known));
            if (isOpening) {
                warnings.ofOtherNames(schemas.read(linked));
                warnings.ofOtherNumbers(schemas.read(linked));
                warnings.ofIdleRules(schemas.read(known));
            }
            combined = known;
        }
        return known;
    }

    /** Returns the {@link #combined} schema for a commit, which must not give a stored name another number. */
    BlobId combinedForCommit() {
        BlobId next = combined();
        if (!keepsNumbers && !next.equals(linked)) {
            SchemaCompatibility.checkKeepsNumbers(schemas.read(next), schemas.read(linked));
            keepsNumbers = true;
        }
        return next;
    }

    private BlobId combine() {
        TreeSchema theirs = schemas.read(linked);
        if (schemas.isOwn()) {
            era.require(linked, schemas.eraOf(linked));
        }
        OutdatedTypes.check(program, theirs);
        // An older program never brings a removed field back.
        TreeSchema own = FieldRemoval.withoutDropped(program, theirs);
        List<String> differences = TreeSchema.differences(theirs, own);
        if (!differences.isEmpty()) {
            throw new SchemaMismatchException(
                    "the program's schema contradicts that of the tree: " + String.join("; ", differences)
                            + "; declare these as the tree has them. To change the type of a field, stop the programs with the old"
                            + " schema, and open the tree with a builder's migration(Migration.to(schema).named(NAME))");
        }
        SecretComparison.checkExtensions(own, theirs);
        if (!SchemaCompatibility.replaces(own, theirs)) {
            TreeSchema known = withAnyTypesOf(theirs, own);
            TreeSchema sealable = withSecretHoldersOf(known, own, theirs.hasSecrets());
            TreeSchema kept = schemas.isOwn() ? SchemaUnion.of(sealable, own) : sealable;
            List<String> unsealable = SecretComparison.unsealable(own, kept);
            if (unsealable.isEmpty()) {
                return schemas.idOf(withOptionsOf(kept, theirs), theirs, linked);
            }
            // Only the program's own types can seal all that it writes.
            if (!own.extendsOrEquals(theirs)) {
                throw new SchemaMismatchException("the tree's schema lacks " + String.join(", ", unsealable)
                        + ", which can hold secrets, and the program's lacks " + own.lacks(theirs)
                        + "; store a schema that has both first, with revtree schema --schema FILE");
            }
        }
        return schemas.idOf(withOptionsOf(withAnyTypesOf(own, theirs), theirs), program, schemas.programId());
    }
}

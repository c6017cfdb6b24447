package io.revtree.internal.commit.repository;

import static io.revtree.internal.proto.evolution.CombinedSchemas.withAnyTypesOf;
import static io.revtree.internal.proto.evolution.CombinedSchemas.withMergedOptions;

import io.revtree.SchemaChange;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.evolution.FieldRemoval;
import io.revtree.internal.proto.evolution.SchemaChanges;
import io.revtree.internal.proto.evolution.SchemaCompatibility;
import io.revtree.internal.proto.evolution.SchemaMigration;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.store.BlobId;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The three-way merge of schemas. It does not mix the types of the two sides, but takes those of a side that has the changes of both. The
 * owner's options and the types for an Any do come from both. Thread-safe.
 *
 * <p>Suppose {@code main} has renamed a field, and {@code work} has added one. Neither schema has both changes, so the merge is refused
 * until one branch gets a schema that has. A side counts together with the additions of the merging program.
 */
public final class SchemaMerge {

    private final Schemas schemas;
    private final ProgramSchema program;

    SchemaMerge(Schemas schemas, ProgramSchema program) {
        this.schemas = schemas;
        this.program = program;
    }

    /**
     * Returns the schema that a merge links if its parents link these two: one that has everything that both have,
     * and the changes that each has made since the merge base.
     *
     * @param bases the schemas of the merge bases, the newest first
     * @throws SchemaMismatchException if neither the program's schema nor one of the two has, or if the two changed
     *     one of the owner's options differently, or have different migrations
     */
    public BlobId of(List<BlobId> bases, BlobId ours, BlobId theirs) {
        BlobId newer = schemas.bringsMigration(ours, theirs) ? theirs : ours;
        BlobId older = newer.equals(ours) ? theirs : ours;
        TreeSchema migrated = schemas.read(newer);
        if (migrated.migrations().isEmpty()) {
            return withSameMigrations(bases, ours, theirs);
        }
        if (schemas.bringsMigration(older, newer) && bases.stream().allMatch(older::equals)) {
            return program.readable(newer);
        }
        if (schemas.eraOf(older) != schemas.eraOf(newer)) {
            SchemaMigration.checkIncludes(migrated, schemas.read(older));
            if (!bases.contains(older)) {
                throw new SchemaMismatchException(
                        "one side has changed the schema, and the other has converted values by a migration;"
                                + " run the same revtree migrate on the first side, with its own additions, and merge then. If"
                                + " these hold a message that the migration converts, make them again on a new branch instead");
            }
            return program.readable(newer);
        }
        SchemaMigration.checkMerges(schemas.read(bases.get(0)), schemas.read(older), migrated);
        UnaryOperator<BlobId> caughtUp =
                id -> schemas.bringsMigration(id, newer) && schemas.eraOf(id) == schemas.eraOf(newer)
                        ? schemas.idOf(FieldRemoval.caughtUp(schemas.read(id), migrated))
                        : id;
        return withSameMigrations(bases.stream().map(caughtUp).toList(), caughtUp.apply(ours), caughtUp.apply(theirs));
    }

    /** Merges schemas that have the same migrations. */
    private BlobId withSameMigrations(List<BlobId> bases, BlobId ours, BlobId theirs) {
        BlobId merged = choose(bases, ours, theirs);
        if (!merged.equals(ours)) {
            SchemaCompatibility.checkKeepsNumbers(
                    schemas.read(merged), schemas.read(ours), schemas.read(bases.get(0)), schemas.read(theirs));
        }
        if (!merged.equals(theirs)) {
            SchemaCompatibility.checkKeepsNumbers(
                    schemas.read(merged), schemas.read(theirs), schemas.read(bases.get(0)), schemas.read(ours));
        }
        return merged;
    }

    /** Returns the types of the side that loses no change of the other, with the options of both. */
    private BlobId choose(List<BlobId> bases, BlobId ours, BlobId theirs) {
        boolean needsProgram = schemas.isOwn() || (!isOrdered(ours, theirs) && schemas.eraOf(ours) == program.era());
        BlobId ourCandidate = needsProgram ? program.combinedWith(ours) : ours;
        BlobId theirCandidate = needsProgram ? program.combinedWith(theirs) : theirs;
        if (ourCandidate.equals(theirCandidate)) {
            return ourCandidate;
        }
        TreeSchema ourTypes = schemas.read(ourCandidate);
        TreeSchema theirTypes = schemas.read(theirCandidate);
        List<String> differences = TreeSchema.differences(ourTypes, theirTypes);
        if (!differences.isEmpty()) {
            throw new SchemaMismatchException(
                    "the schemas of the two sides contradict each other: " + String.join("; ", differences));
        }
        boolean oursHasAllFields = ourTypes.extendsOrEquals(theirTypes);
        boolean theirsHasAllFields = theirTypes.extendsOrEquals(ourTypes);
        if (!oursHasAllFields && !theirsHasAllFields) {
            throw new SchemaMismatchException("each of the two schemas has what the other one lacks: ours "
                    + theirTypes.lacks(ourTypes) + ", theirs " + ourTypes.lacks(theirTypes)
                    + "; merge with a program whose schema has both, or store such a schema first, with revtree schema"
                    + " --schema FILE");
        }

        BlobId base = bases.get(0);
        List<SchemaChange> lostByOurs = oursHasAllFields ? lost(ourTypes, theirs, base) : List.of();
        List<SchemaChange> lostByTheirs = theirsHasAllFields ? lost(theirTypes, ours, base) : List.of();
        boolean canTakeOurs = oursHasAllFields && lostByOurs.isEmpty();
        boolean canTakeTheirs = theirsHasAllFields && lostByTheirs.isEmpty();
        if (!canTakeOurs && !canTakeTheirs) {
            throw oursHasAllFields ? wouldLose("theirs", lostByOurs) : wouldLose("ours", lostByTheirs);
        }

        UnaryOperator<TreeSchema> withOptions = types -> withMergedOptions(
                types, bases.stream().map(schemas::read).toList(), schemas.read(ours), schemas.read(theirs));
        boolean hasNewerRules = theirTypes.hasRules() && ours.equals(base);
        return canTakeTheirs && (SchemaCompatibility.replaces(theirTypes, ourTypes) || hasNewerRules || !canTakeOurs)
                ? schemas.idOf(withOptions.apply(withAnyTypesOf(theirTypes, ourTypes)), theirTypes, theirCandidate)
                : schemas.idOf(withOptions.apply(withAnyTypesOf(ourTypes, theirTypes)), ourTypes, ourCandidate);
    }

    private List<SchemaChange> lost(TreeSchema kept, BlobId dropped, BlobId base) {
        return SchemaChanges.lostInMerge(kept, schemas.read(dropped), schemas.read(base));
    }

    private static SchemaMismatchException wouldLose(String side, List<SchemaChange> lost) {
        return new SchemaMismatchException("both sides have changed the schema, and the merge would lose " + side + ": "
                + SchemaProblems.firstOf(lost.stream().map(SchemaChange::text).toList())
                + "; give one branch a schema with the changes of both first, with revtree schema --schema FILE."
                + " Two new fields with one number cannot be merged");
    }

    /** Returns whether one of two schemas has all that the other has. */
    private boolean isOrdered(BlobId one, BlobId other) {
        return one.equals(other)
                || schemas.read(one).extendsOrEquals(schemas.read(other))
                || schemas.read(other).extendsOrEquals(schemas.read(one));
    }
}

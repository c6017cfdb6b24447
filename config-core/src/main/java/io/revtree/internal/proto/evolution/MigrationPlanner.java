package io.revtree.internal.proto.evolution;

import io.revtree.internal.proto.schema.MigrationLog;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.List;
import java.util.function.Supplier;

/** Decides how much of a requested migration a branch still needs. It is asked again whenever the branch gets another schema. */
public sealed interface MigrationPlanner permits NamedMigrations, UnnamedMigration {

    /**
     * The decision for one stored schema.
     *
     * @param names the names that the migration records
     * @param isRepetition whether the migration only repeats mappings, and so needs no commit unless a value changes
     */
    record Plan(
            SchemaMigration migration, List<MigrationLog.Name> names, boolean isRepetition, List<String> warnings) {}

    /**
     * Plans the migration of a branch.
     *
     * @param earlierResults searches history for the schemas that the branch's migrations have stored
     * @throws io.revtree.SchemaMismatchException if the migration does not fit the stored schema
     */
    Plan plan(TreeSchema stored, Supplier<List<TreeSchema>> earlierResults);
}

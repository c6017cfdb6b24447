package io.revtree.internal.proto.evolution;

import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.schema.MigrationLog;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.List;

/** The sentences about a newer schema that the warnings of a migration share with the advice of the service. */
public final class SchemaHazards {

    /** The warning of a migration that rewrites values. */
    public static final String CONVERSION =
            "this is a conversion, even if no value changes; running programs with a schema of their own fail on this branch until they are started again with the new one";

    static final String FIRST_NAME = unreadable("release 0.4 and earlier", "named migrations");

    private SchemaHazards() {}

    /** Returns the warning for stored fields that become secrets. */
    public static String plainHistory(List<String> fields) {
        return "history, tags and backups keep any plain values of " + SchemaProblems.firstOf(fields)
                + "; change these secrets where they are used, and see docs/operations/removing-secrets.md";
    }

    /** Returns a warning for each kind of program that can use only the older one of two stored schemas. */
    public static List<String> lockOuts(TreeSchema older, TreeSchema newer) {
        MigrationLog had = older.migrations();
        MigrationLog has = newer.migrations();
        List<String> warnings = new ArrayList<>();
        if (has.era() > had.era()) {
            warnings.add(CONVERSION);
        }
        if (had.names().isEmpty() && !has.names().isEmpty()) {
            warnings.add(FIRST_NAME);
        } else if (had.isEmpty() && !has.isEmpty()) {
            warnings.add(unreadable("release 0.3 and earlier", "migrations"));
        }
        boolean gainsRules = newer.hasRules() && !older.hasRules();
        boolean gainsSecrets = newer.sealingKey() != null && older.sealingKey() == null && !older.hasSecrets();
        if (gainsRules || gainsSecrets || (newer.isDeepMerge() && !older.isDeepMerge())) {
            warnings.add(
                    unreadable("releases 0.1 and 0.2", gainsRules ? "rules" : gainsSecrets ? "secrets" : "deep merges")
                            + (gainsRules ? ". Later programs need config-rules to commit" : "")
                            + (gainsSecrets ? ". Writing a secret needs config-secrets" : ""));
        }
        return warnings;
    }

    private static String unreadable(String releases, String feature) {
        return "programs of " + releases + " cannot read a schema with " + feature
                + ", and fail on a branch that has it; upgrade any that still runs";
    }
}

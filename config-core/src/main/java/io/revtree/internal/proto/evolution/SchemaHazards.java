package io.revtree.internal.proto.evolution;

import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.List;

/** The sentences about a newer schema that the warnings of a migration share with the advice of the service. */
public final class SchemaHazards {

    /** The warning of a migration that rewrites values. */
    public static final String CONVERSION =
            "this is a conversion, even if no value changes; running programs with a schema of their own fail on this branch until they are started again with the new one";

    private SchemaHazards() {}

    /** Returns the warning for stored fields that become secrets. */
    public static String plainHistory(List<String> fields) {
        return "history, tags and backups keep any plain values of " + SchemaProblems.firstOf(fields)
                + "; change these secrets where they are used, and see docs/operations/removing-secrets.md";
    }

    /** Returns a warning for each kind of program that can use only the older one of two stored schemas. */
    public static List<String> lockOuts(TreeSchema older, TreeSchema newer) {
        List<String> warnings = new ArrayList<>();
        if (newer.migrations().era() > older.migrations().era()) {
            warnings.add(CONVERSION);
        }
        if (newer.hasRules() && !older.hasRules()) {
            warnings.add("programs need config-rules to commit to a branch with rules; add it to any that lacks it");
        }
        if (newer.sealingKey() != null && older.sealingKey() == null && !older.hasSecrets()) {
            warnings.add("programs need config-secrets to write a secret; add it to any that lacks it");
        }
        return warnings;
    }
}

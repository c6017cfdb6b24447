package io.revtree.service.request;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.Schema;
import io.revtree.internal.bridge.SentSchemas;
import io.revtree.internal.fault.InvalidSchemaException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to give a branch another schema.
 *
 * @param schema the newer schema
 * @param migration the steps that convert the data; null for an upgrade, which converts nothing
 * @param edits the edits that an upgrade stores in the same commit, with the newer types and a base; null for none
 */
public record SchemaWrite(Schema schema, @Nullable MigrationSteps migration, Write.@Nullable Edits edits) {

    /** Refuses edits that cannot go with the schema. */
    public SchemaWrite {
        if (edits != null && (migration != null || edits.base() == null)) {
            throw RequestException.malformed(
                    "edits need base, the commit whose schema is extended, and cannot go with a migration");
        }
    }

    /** Creates a request without edits. */
    public SchemaWrite(Schema schema, @Nullable MigrationSteps migration) {
        this(schema, migration, null);
    }

    /**
     * The steps of a migration that do not follow from the two schemas. They name fields as the stored schema does.
     *
     * @param drops the removed fields whose values may be lost
     * @param name the name by which the migration runs once; null for none
     */
    public record MigrationSteps(
            List<String> drops,
            List<FieldMove> moves,
            List<ValueMapping> maps,
            @Nullable String name) {}

    /** Another place in the same node for the values of a field. */
    public record FieldMove(String field, String to) {}

    /** The new value for one old value of a field. */
    public record ValueMapping(String field, String from, String to) {}

    /**
     * Returns the request that a client has sent.
     *
     * @param files the newer files with all their imports; null for the stored ones
     * @param root the full name of the root's message; null for that of the stored schema
     * @param replacesKey whether the sealing key in the files also holds for a tree that has another one
     */
    public static SchemaWrite of(
            Schema stored,
            @Nullable FileDescriptorSet files,
            @Nullable String root,
            boolean replacesKey,
            @Nullable MigrationSteps migration) {
        Schema.Builder builder = builder(stored, files == null ? stored.files() : files, root);
        Schema schema = builder.build();
        if (!replacesKey) {
            return new SchemaWrite(schema, migration);
        }
        String key = schema.sealingKey();
        if (key == null) {
            throw RequestException.malformed("replaces_key needs a key; give the root the option revtree.sealing_key");
        }
        return new SchemaWrite(builder.sealWith(key).build(), migration);
    }

    /**
     * Begins the newer version of a stored schema, whose children stay children.
     *
     * @param root the full name of the root's message; null for that of the stored schema
     */
    public static Schema.Builder builder(Schema stored, FileDescriptorSet files, @Nullable String root) {
        String name = stored.root().getFullName();
        if (root == null && !SentSchemas.messageNames(files).contains(name)) {
            throw new InvalidSchemaException(lackOfRoot(stored, namesakeOfRoot(stored, files)));
        }
        return Schema.builder(files, root == null ? name : root).anyTypes(files).childrenOf(stored);
    }

    /** Returns the full name of a new message with the simple name of the stored root; null if some files have none. */
    public static @Nullable String namesakeOfRoot(Schema stored, FileDescriptorSet files) {
        var known = SentSchemas.messageNames(stored.files());
        return SentSchemas.messageNames(files).stream()
                .filter(name -> !known.contains(name)
                        && ("." + name).endsWith("." + stored.root().getName()))
                .sorted()
                .findFirst()
                .orElse(null);
    }

    /** Returns the words for new files without the stored root, with the remedy. */
    public static String lackOfRoot(Schema stored, @Nullable String namesake) {
        return "the new files lack the root message " + stored
                + "; if it has another name, run revtree migrate --schema FILE --root "
                + (namesake == null ? "NEW" : namesake);
    }
}

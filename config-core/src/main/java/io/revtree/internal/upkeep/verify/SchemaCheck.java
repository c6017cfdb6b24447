package io.revtree.internal.upkeep.verify;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Schemas;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.internal.proto.evolution.FieldRemoval;
import io.revtree.internal.proto.schema.MigrationLog;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.internal.tree.prolly.ChunkRules;
import io.revtree.store.BlobId;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@code verify} that checks the stored schemas of commits. Each schema is read and checked once, as long as only a few are in use at
 * the same time. For one thread.
 */
final class SchemaCheck {

    private static final int KEPT_MAX = 64;
    private static final CheckedObjects.Role SCHEMA = due -> due.u8(6);

    private final CheckingReader objects;
    private final CheckedObjects checkedObjects;
    private final FaultList faults;
    private final @Nullable ChunkRules rules;
    private boolean hasRequiredFeatures;

    private final Map<BlobId, Checked> kept = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<BlobId, Checked> eldest) {
            return size() > KEPT_MAX;
        }
    };

    /**
     * Schema that was checked.
     *
     * @param schema null if it is damaged
     * @param faultSet the set of its faults
     */
    private record Checked(@Nullable SchemaContext schema, int faultSet) {}

    SchemaCheck(CheckingReader objects, CheckedObjects checkedObjects, FaultList faults, @Nullable ChunkRules rules) {
        this.objects = objects;
        this.checkedObjects = checkedObjects;
        this.faults = faults;
        this.rules = rules;
    }

    /** Returns the link to the root of a commit's tree. */
    ExpectedObject root(CommitObject commit) {
        SchemaContext schema = checked(commit.schema()).schema;
        return schema == null
                ? new ExpectedObject.ToAny(commit.root(), TreePosition.ROOT)
                : new ExpectedObject.ToNode(
                        commit.root(),
                        TreePosition.ROOT,
                        schema,
                        schema.schema().root(),
                        null,
                        null,
                        true);
    }

    /** Returns whether any schema that was checked needs format version 2. */
    boolean hasRequiredFeatures() {
        return hasRequiredFeatures;
    }

    /** Returns the set of faults of a schema. */
    int faultSet(BlobId schema) {
        return checked(schema).faultSet;
    }

    /** Reports a commit whose schema contradicts that of its parent, or lacks something that no migration has removed. */
    void checkSuccession(CommitObject commit, CommitObject parent, boolean isFirst, Consumer<String> problems) {
        if (commit.schema().equals(parent.schema())) {
            return;
        }
        SchemaContext own = checked(commit.schema()).schema;
        SchemaContext parents = checked(parent.schema()).schema;
        if (own == null || parents == null) {
            return;
        }
        String which = isFirst ? "its first parent" : "its second parent";
        MigrationLog log = own.schema().migrations();
        if (!log.names().containsAll(parents.schema().migrations().names())) {
            problems.accept("its schema lacks the name of a migration of " + which);
        }
        if (log.era() > parents.schema().migrations().era()
                && log.includes(parents.schema().migrations())) {
            return; // a rewrite can change any type
        }
        List<String> differences = TreeSchema.differences(parents.schema(), own.schema());
        if (!differences.isEmpty()) {
            problems.accept("its schema contradicts that of " + which + ": " + String.join("; ", differences));
        } else if (!own.schema().migrations().includes(parents.schema().migrations())
                || !own.schema().extendsOrEquals(FieldRemoval.caughtUp(parents.schema(), own.schema()))) {
            problems.accept("its schema lacks a part of the schema of " + which);
        }
    }

    private Checked checked(BlobId id) {
        Checked known = kept.get(id);
        if (known == null) {
            known = check(id);
            kept.put(id, known);
        }
        return known;
    }

    private Checked check(BlobId id) {
        SchemaContext context = null;
        int faultSet = FaultSets.NONE;
        long bytes = 0;
        try {
            StoredObject object = objects.load(id, ObjectKind.SCHEMA);
            bytes = object.stored().length;
            TreeSchema schema = Schemas.decode(object);
            hasRequiredFeatures |= !schema.required().isEmpty();
            byte[] body = Arrays.copyOfRange(object.body(), object.bodyFrom(), object.bodyTo());
            if (object.linkCount() > 0) {
                throw new CorruptObjectException("a schema has links");
            }
            if (!TreeSchema.isCanonical(body)) {
                faultSet = faults.of(faults.add(null, id, "the schema is not in canonical form"));
            }
            context = rules == null ? null : new SchemaContext(id, schema, objects.reader(), rules);
        } catch (CorruptObjectException | UnreadableTreeException e) {
            faultSet = faults.of(faults.add(null, id, String.valueOf(e.getMessage())));
        }
        CheckedObjects.Fingerprint fingerprint = checkedObjects.of(id, SCHEMA);
        if (!checkedObjects.contains(fingerprint) && checkedObjects.add(fingerprint, faultSet)) {
            faults.read(bytes);
        }
        return new Checked(context, faultSet);
    }
}

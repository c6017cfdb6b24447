package io.revtree.internal.commit.repository;

import static io.revtree.internal.proto.evolution.CombinedSchemas.withAnyTypesOf;
import static io.revtree.internal.proto.evolution.CombinedSchemas.withMergedOptions;
import static io.revtree.internal.proto.evolution.CombinedSchemas.withOptionsOf;
import static io.revtree.internal.proto.evolution.CombinedSchemas.withSecretHoldersOf;

import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.SchemaChange;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.check.gate.SchemaPair;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.evolution.CombinedSchemas;
import io.revtree.internal.proto.evolution.FieldRemoval;
import io.revtree.internal.proto.evolution.LackedFields;
import io.revtree.internal.proto.evolution.SchemaChanges;
import io.revtree.internal.proto.evolution.SchemaCompatibility;
import io.revtree.internal.proto.evolution.SchemaMigration;
import io.revtree.internal.proto.evolution.SchemaUnion;
import io.revtree.internal.proto.evolution.SecretComparison;
import io.revtree.internal.proto.schema.MigrationLog;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.OutdatedTypes;
import io.revtree.internal.proto.schema.SchemaBody;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.store.BlobId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decides which schema a commit links. It is that of the head, unless the schema of the program has more. If each has
 * fields that the other lacks, it is their {@linkplain SchemaUnion union}. So a program
 * with an older schema never replaces a newer one, and programs whose schemas differ only in names do not keep
 * replacing each other's. A program that was opened by the stored schema brings none to its commits.
 *
 * <p>The owner's options, such as deep merges, rules and secrets, stay as the head has them, unless the commit is an upgrade of the schema
 * or a merge. Thread-safe.
 */
public final class Schemas {

    private final ObjectReader reader;
    private final TreeSchema program;
    private final StoredObject stored;
    private final boolean isOwn;
    private final SchemaCache cache;
    private final ConcurrentMap<BlobId, BlobId> next = new ConcurrentHashMap<>();
    private final Set<BlobId> withSameNumbers = ConcurrentHashMap.newKeySet();
    private final SchemaWarnings warnings;
    private final ConcurrentMap<BlobId, MigrationLog> logs = new ConcurrentHashMap<>();
    private final ConcurrentMap<BlobId, LackedFields> unstored = new ConcurrentHashMap<>();
    private final ConcurrentMap<BlobId, LackedFields> unknown = new ConcurrentHashMap<>();
    private final ConcurrentMap<BlobId, LackedFields> dropped = new ConcurrentHashMap<>();
    private final ConcurrentMap<BlobId, LackedFields> renumbered = new ConcurrentHashMap<>();
    private final ConcurrentMap<BlobId, Boolean> joined = new ConcurrentHashMap<>();

    /** Negative until a program with its own schema has opened a branch. */
    private final AtomicInteger programEra;

    /** Schemas that were combined from two others. They may not be in the store yet. */
    private final ConcurrentMap<BlobId, StoredObject> combined = new ConcurrentHashMap<>();

    /**
     * Starts with the schema of the program.
     *
     * @param program the schema
     * @param stored its object, which may not be in the store yet
     * @param isOwn false if the program has no schema, and this is the one that the tree had when it was opened
     */
    Schemas(ObjectReader reader, TreeSchema program, StoredObject stored, boolean isOwn) {
        this.isOwn = isOwn;
        this.programEra = new AtomicInteger(isOwn ? -1 : program.migrations().era());
        this.cache = new SchemaCache(isOwn ? null : program);
        this.warnings = new SchemaWarnings(program);
        this.reader = reader;
        this.program = program;
        this.stored = stored;
    }

    /** Encodes a schema as an object. */
    static StoredObject encode(TreeSchema schema) {
        return StoredObject.encode(ObjectKind.SCHEMA, List.of(), schema.storedBody());
    }

    /** Decodes a schema from its object. */
    public static TreeSchema decode(StoredObject object) {
        return TreeSchema.ofStored(body(object));
    }

    /** Returns whether the object of a schema names required features, without compiling the schema. */
    static boolean needsVersionTwo(StoredObject object) {
        return !SchemaBody.parse(body(object)).required().isEmpty();
    }

    private static byte[] body(StoredObject object) {
        return Arrays.copyOfRange(object.body(), object.bodyFrom(), object.bodyTo());
    }

    /**
     * Returns the schema that a commit links if its parent links {@code head}.
     *
     * @throws SchemaMismatchException if the program's schema contradicts that one, with all differences
     */
    public BlobId next(BlobId head) {
        BlobId linked = readable(head);
        if (!linked.equals(head) && !withSameNumbers.contains(head)) {
            SchemaCompatibility.checkKeepsNumbers(read(linked), read(head));
            withSameNumbers.add(head);
        }
        return linked;
    }

    /**
     * Checks that the program can read and merge a commit that links a schema. The program may have reused names of that schema.
     *
     * @throws SchemaMismatchException if the program's schema contradicts that one
     */
    public void checkReadable(BlobId schema) {
        BlobId unused = readable(schema);
    }

    private BlobId readable(BlobId schema) {
        return isOwn ? withProgram(schema) : schema;
    }

    /**
     * Returns the schema whose ways to merge hold for a commit on a head that links {@code head}. They are the tree's,
     * whatever the program was compiled with.
     */
    public TreeSchema effective(BlobId head) {
        return read(next(head));
    }

    /** Returns the program's fields that the schema of its next commit lacks, other than those that migrations have removed. */
    public LackedFields unstoredIn(BlobId linked) {
        return lacked(unstored, linked, theirs -> new LackedFields(FieldRemoval.caughtUp(program, theirs), theirs));
    }

    /** Returns the fields of a schema that the program cannot read. */
    public LackedFields unknownIn(BlobId linked) {
        return lacked(unknown, linked, theirs -> new LackedFields(theirs, program));
    }

    /** Returns the program's fields that migrations have removed from a schema, if that has a named one. */
    public LackedFields droppedFrom(BlobId linked) {
        return lacked(
                dropped,
                linked,
                theirs -> theirs.migrations().names().isEmpty()
                        ? LackedFields.NONE
                        : new LackedFields(program, FieldRemoval.withoutDropped(program, theirs)));
    }

    /** Returns the program's fields that a schema has only under numbers which the program lacks. */
    public LackedFields renumberedIn(BlobId linked) {
        return lacked(renumbered, linked, theirs -> unstoredIn(linked).namedIn(unknownIn(linked)));
    }

    /** Returns whether the program puts fields of a schema into one oneof. */
    public boolean joinsFieldsOf(BlobId linked) {
        return compared(joined, linked, false, theirs -> SchemaCompatibility.joinsFieldsInOneof(program, theirs));
    }

    private LackedFields lacked(
            Map<BlobId, LackedFields> known, BlobId linked, Function<TreeSchema, LackedFields> comparison) {
        return compared(known, linked, LackedFields.NONE, comparison);
    }

    /** Compares the program's schema with another one, once. */
    private <T> T compared(Map<BlobId, T> known, BlobId linked, T ifEqual, Function<TreeSchema, T> comparison) {
        T result = !isOwn || isProgram(linked) ? ifEqual : known.get(linked);
        if (result == null) {
            result = comparison.apply(read(linked));
            known.put(linked, result);
        }
        return result;
    }

    /** Returns the schema with which the tree was opened. */
    public TreeSchema program() {
        return program;
    }

    /** Returns whether this is the schema with which the tree was opened. */
    boolean isProgram(BlobId schema) {
        return schema.equals(stored.id());
    }

    private BlobId withProgram(BlobId head) {
        if (head.equals(stored.id())) {
            if (isOwn && programEra.get() != 0) {
                checkEra(head);
            }
            return head;
        }
        BlobId known = next.get(head);
        if (known == null) {
            boolean isOpening = programEra.get() < 0; // later schemas may be those of old commits
            known = compare(head);
            warnings.ofPlainFields(read(known));
            if (isOpening) {
                warnings.ofOtherNames(read(head));
                warnings.ofOtherNumbers(read(head));
                warnings.ofIdleRules(read(known));
            }
            next.put(head, known);
        }
        return known;
    }

    private BlobId compare(BlobId head) {
        TreeSchema theirs = read(head);
        if (isOwn) {
            checkEra(head);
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
            TreeSchema kept = isOwn ? SchemaUnion.of(sealable, own) : sealable;
            List<String> unsealable = SecretComparison.unsealable(own, kept);
            if (unsealable.isEmpty()) {
                return idOf(withOptionsOf(kept, theirs), theirs, head);
            }
            // Only the program's own types can seal all that it writes.
            if (!own.extendsOrEquals(theirs)) {
                throw new SchemaMismatchException("the tree's schema lacks " + String.join(", ", unsealable)
                        + ", which can hold secrets, and the program's lacks " + own.lacks(theirs)
                        + "; store a schema that has both first, with revtree schema --schema FILE");
            }
        }
        return idOf(withOptionsOf(withAnyTypesOf(own, theirs), theirs), program, stored.id());
    }

    /** Returns the id of a schema that was made from another one, whose id is known. */
    private BlobId idOf(TreeSchema made, TreeSchema from, BlobId id) {
        return made == from ? id : idOf(made);
    }

    /** Returns the id of a schema that this process has made, and keeps it for commits that link it. */
    public BlobId idOf(TreeSchema made) {
        return keep(encode(made));
    }

    /** Returns the id of a side branch's schema with just these required features. */
    public BlobId requiring(BlobId schema, List<String> features) {
        SchemaBody body = SchemaBody.parse(body(isProgram(schema) ? stored : object(schema)));
        return body.required().equals(features)
                ? schema
                : keep(StoredObject.encode(
                        ObjectKind.SCHEMA, List.of(), body.requiring(features).encode()));
    }

    private BlobId keep(StoredObject object) {
        combined.put(object.id(), object);
        return object.id();
    }

    /**
     * Returns the schema that a commit links if it replaces the schema {@code head} by a newer one, which may differ
     * in names alone.
     *
     * @throws SchemaMismatchException if the newer schema contradicts that one or lacks something that it has
     */
    public BlobId upgraded(BlobId head, TreeSchema newer) {
        if (newer == program && head.equals(stored.id())) {
            return head;
        }
        TreeSchema theirs = read(head);
        SchemaCompatibility.checkReplaces(newer, theirs);
        return idOf(CombinedSchemas.upgraded(theirs, newer), program, stored.id());
    }

    /**
     * Returns the type of the root in the schema that a commit on {@code head} links; null if that is the program's
     * schema.
     *
     * @throws SchemaMismatchException if the program's schema contradicts that of the head
     */
    @Nullable
    NodeType beyondProgram(BlobId head) {
        BlobId linked = readable(head);
        return linked.equals(stored.id()) ? null : read(linked).root();
    }

    /**
     * Returns the schema that a merge links if its parents link these two: one that has everything that both have,
     * and the changes that each has made since the merge base.
     *
     * @param bases the schemas of the merge bases, the newest first
     * @throws SchemaMismatchException if neither the program's schema nor one of the two has, or if the two changed
     *     one of the owner's options differently, or have different migrations
     */
    public BlobId merged(List<BlobId> bases, BlobId ours, BlobId theirs) {
        BlobId newer = bringsMigration(ours, theirs) ? theirs : ours;
        BlobId older = newer.equals(ours) ? theirs : ours;
        TreeSchema migrated = read(newer);
        if (migrated.migrations().isEmpty()) {
            return mergedAlike(bases, ours, theirs);
        }
        if (bringsMigration(older, newer) && bases.stream().allMatch(older::equals)) {
            return readable(newer);
        }
        if (eraOf(older) != eraOf(newer)) {
            SchemaMigration.checkIncludes(migrated, read(older));
            if (!bases.contains(older)) {
                throw new SchemaMismatchException(
                        "one side has changed the schema, and the other has converted values by a migration;"
                                + " run the same revtree migrate on the first side, with its own additions, and merge then. If"
                                + " these hold a message that the migration converts, make them again on a new branch instead");
            }
            return readable(newer);
        }
        SchemaMigration.checkMerges(read(bases.get(0)), read(older), migrated);
        UnaryOperator<BlobId> caughtUp = id -> bringsMigration(id, newer) && eraOf(id) == eraOf(newer)
                ? idOf(FieldRemoval.caughtUp(read(id), migrated))
                : id;
        return mergedAlike(bases.stream().map(caughtUp).toList(), caughtUp.apply(ours), caughtUp.apply(theirs));
    }

    /** Returns whether a schema has a migration that another one lacks. Without migrations, it does not read that one. */
    public boolean bringsMigration(BlobId from, BlobId to) {
        if (from.equals(to)) {
            return false;
        }
        MigrationLog log = logOf(to);
        return !log.isEmpty() && !logOf(from).includes(log);
    }

    /** Returns the {@linkplain MigrationLog era} of a schema that commits link. It compiles only one that has migrations. */
    public int eraOf(BlobId schema) {
        return logOf(schema).era();
    }

    private MigrationLog logOf(BlobId schema) {
        MigrationLog known = schema.equals(stored.id()) ? program.migrations() : logs.get(schema);
        if (known == null) {
            boolean hasLog = SchemaBody.parse(body(object(schema))).required().contains(MigrationLog.FEATURE);
            known = hasLog ? read(schema).migrations() : MigrationLog.NONE;
            logs.put(schema, known);
        }
        return known;
    }

    /** Returns the era of the program's types: that of the first branch that it has opened. */
    int programEra() {
        return Math.max(0, programEra.get());
    }

    /** Refuses a schema of another era than the program's. Types that fit both would not know which values were converted. */
    private void checkEra(BlobId schema) {
        int era = eraOf(schema);
        int own = programEra.updateAndGet(known -> known < 0 ? era : known);
        if (era != own) {
            throw new SchemaMismatchException(
                    era > own
                            ? "a migration converts the values of this branch, and a program with a schema of its own does not follow that;"
                                    + " start it again with the new schema. To make or merge such a migration, use the shell, or a"
                                    + " root without a schema"
                            : "this branch lacks a migration that has converted the values of the program's branch; merge it with"
                                    + " the shell first. If an older backup was restored, run the migration again, and restart the program");
        }
    }

    /** Merges schemas that have the same migrations. */
    private BlobId mergedAlike(List<BlobId> bases, BlobId ours, BlobId theirs) {
        BlobId merged = combine(bases, ours, theirs);
        if (!merged.equals(ours)) {
            SchemaCompatibility.checkKeepsNumbers(read(merged), read(ours), read(bases.get(0)), read(theirs));
        }
        if (!merged.equals(theirs)) {
            SchemaCompatibility.checkKeepsNumbers(read(merged), read(theirs), read(bases.get(0)), read(ours));
        }
        return merged;
    }

    private BlobId combine(List<BlobId> bases, BlobId ours, BlobId theirs) {
        boolean needsProgram = isOwn || (!isOrdered(ours, theirs) && eraOf(ours) == programEra());
        BlobId one = needsProgram ? withProgram(ours) : ours;
        BlobId other = needsProgram ? withProgram(theirs) : theirs;
        if (one.equals(other)) {
            return one;
        }
        TreeSchema mine = read(one);
        TreeSchema their = read(other);
        List<String> differences = TreeSchema.differences(mine, their);
        if (!differences.isEmpty()) {
            throw new SchemaMismatchException(
                    "the schemas of the two sides contradict each other: " + String.join("; ", differences));
        }
        boolean canBeMine = mine.extendsOrEquals(their);
        boolean canBeTheirs = their.extendsOrEquals(mine);
        if (!canBeMine && !canBeTheirs) {
            throw new SchemaMismatchException("each of the two schemas has what the other one lacks: ours "
                    + their.lacks(mine) + ", theirs " + mine.lacks(their)
                    + "; merge with a program whose schema has both, or store such a schema first, with revtree schema"
                    + " --schema FILE");
        }
        BlobId base = bases.get(0);
        List<SchemaChange> lostByMine =
                canBeMine ? SchemaChanges.lostInMerge(mine, read(theirs), read(base)) : List.of();
        List<SchemaChange> lostByTheirs =
                canBeTheirs ? SchemaChanges.lostInMerge(their, read(ours), read(base)) : List.of();
        boolean isMineComplete = canBeMine && lostByMine.isEmpty();
        boolean isTheirsComplete = canBeTheirs && lostByTheirs.isEmpty();
        UnaryOperator<TreeSchema> withOptions =
                types -> withMergedOptions(types, bases.stream().map(this::read).toList(), read(ours), read(theirs));
        boolean hasNewerRules = their.hasRules() && ours.equals(base);
        if (isTheirsComplete && (SchemaCompatibility.replaces(their, mine) || hasNewerRules || !isMineComplete)) {
            return idOf(withOptions.apply(withAnyTypesOf(their, mine)), their, other);
        }
        if (isMineComplete) {
            return idOf(withOptions.apply(withAnyTypesOf(mine, their)), mine, one);
        }
        List<SchemaChange> lost = canBeMine ? lostByMine : lostByTheirs;
        throw new SchemaMismatchException("both sides have changed the schema, and the merge would lose "
                + (canBeMine ? "theirs: " : "ours: ")
                + SchemaProblems.firstOf(lost.stream().map(SchemaChange::text).toList())
                + "; give one branch a schema with the changes of both first, with revtree schema --schema FILE."
                + " Two new fields with one number cannot be merged");
    }

    /** Returns whether one of two schemas has all that the other has. */
    private boolean isOrdered(BlobId one, BlobId other) {
        return one.equals(other)
                || read(one).extendsOrEquals(read(other))
                || read(other).extendsOrEquals(read(one));
    }

    /** Returns two schemas that commits link, which are read when they are needed. */
    public SchemaPair pair(BlobId before, BlobId after) {
        return new SchemaPair(this::read, before, after);
    }

    /** Returns the schema that a commit links. It may not be in any store yet. */
    public TreeSchema read(BlobId id) {
        if (id.equals(stored.id())) {
            return program;
        }
        return cache.get(id, () -> {
            TreeSchema schema = decode(object(id));
            logs.put(id, schema.migrations());
            if (isOwn) {
                schema.rememberNamesOf(program);
            }
            return schema;
        });
    }

    private StoredObject object(BlobId schema) {
        StoredObject known = combined.get(schema);
        return known != null ? known : reader.read(schema, ObjectKind.SCHEMA);
    }

    /**
     * Returns the stored schema that a message type was read with.
     *
     * @param head the schema of the branch; it stands for types that are not those of a stored schema
     */
    public TreeSchema declaring(Descriptor type, BlobId head) {
        TreeSchema found = isOwn ? null : program.declares(type) ? program : cache.declaring(type);
        return found != null ? found : effective(head);
    }

    /** Adds the schema of the program to the objects of a first commit, and returns its id. */
    public BlobId collectProgram(ObjectBatch batch) {
        stored.addTo(batch);
        return stored.id();
    }

    /** Adds a schema to the objects of a commit if this process made it; any other one is in the store already. */
    public void collect(BlobId schema, ObjectBatch batch) {
        StoredObject known = combined.get(schema);
        if (schema.equals(stored.id())) {
            stored.addTo(batch);
        } else if (known != null) {
            known.addTo(batch);
        }
    }
}

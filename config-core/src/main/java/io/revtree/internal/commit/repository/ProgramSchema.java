package io.revtree.internal.commit.repository;

import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.evolution.CombinedSchemas;
import io.revtree.internal.proto.evolution.SchemaCompatibility;
import io.revtree.internal.proto.evolution.SchemaUnion;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.store.BlobId;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/**
 * The effect of the program's schema on its commits. A commit links the schema of its parent, unless the program's schema has more. If each
 * has fields that the other lacks, it links their {@linkplain SchemaUnion union}. So a program with an older schema never replaces a newer
 * one, and programs whose schemas differ only in names do not keep replacing each other's. A program that was opened by the stored schema
 * brings none to its commits.
 *
 * <p>The owner's options, such as deep merges, rules and secrets, stay as the head has them, unless the commit is an upgrade of the schema
 * or a {@linkplain SchemaMerge merge}. Thread-safe.
 */
public final class ProgramSchema {

    private final Schemas schemas;
    private final ProgramEra era;
    private final SchemaWarnings warnings;
    private final ProgramFit exactFit;
    private final ConcurrentMap<BlobId, ProgramFit> fits = new ConcurrentHashMap<>();

    ProgramSchema(Schemas schemas) {
        this.schemas = schemas;
        this.era = schemas.isOwn()
                ? new ProgramEra()
                : new ProgramEra(schemas.program().migrations().era());
        this.warnings = new SchemaWarnings(schemas.program());
        this.exactFit = new ProgramFit(schemas, era, warnings, schemas.programId());
    }

    /**
     * Returns the schema that a commit links if its parent links {@code head}.
     *
     * @throws SchemaMismatchException if the program's schema contradicts that one, with all differences
     */
    public BlobId next(BlobId head) {
        return !schemas.isOwn() || schemas.isProgram(head)
                ? readable(head)
                : comparedWith(head).combinedForCommit();
    }

    /**
     * Returns the schema whose ways to merge hold for a commit on a head that links {@code head}. They are the tree's,
     * whatever the program was compiled with.
     */
    public TreeSchema effective(BlobId head) {
        return schemas.read(next(head));
    }

    /**
     * Returns the schema that a commit links if it replaces the schema {@code head} by a newer one, which may differ
     * in names alone.
     *
     * @throws SchemaMismatchException if the newer schema contradicts that one or lacks something that it has
     */
    public BlobId upgraded(BlobId head, TreeSchema newer) {
        if (newer == schemas.program() && schemas.isProgram(head)) {
            return head;
        }
        TreeSchema theirs = schemas.read(head);
        SchemaCompatibility.checkReplaces(newer, theirs);
        return schemas.idOf(CombinedSchemas.upgraded(theirs, newer), schemas.program(), schemas.programId());
    }

    /** Returns how the program's schema fits one that commits link. A program without a schema of its own fits all exactly. */
    public ProgramFit fitTo(BlobId linked) {
        return !schemas.isOwn() || schemas.isProgram(linked) ? exactFit : comparedWith(linked);
    }

    /**
     * Checks that the program can read and merge a commit that links a schema. The program may have reused names of that schema.
     *
     * @throws SchemaMismatchException if the program's schema contradicts that one
     */
    public void checkReadable(BlobId schema) {
        BlobId _ = readable(schema);
    }

    /**
     * Returns the stored schema that a message type was read with.
     *
     * @param head the schema of the branch; it stands for types that are not those of a stored schema
     */
    public TreeSchema declaring(Descriptor type, BlobId head) {
        TreeSchema found = schemas.isOwn() ? null : schemas.declaring(type);
        return found != null ? found : effective(head);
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
        return schemas.isProgram(linked) ? null : schemas.read(linked).root();
    }

    int era() {
        return era.get();
    }

    /** See {@link ProgramEra#schema}. */
    @Nullable
    BlobId ofOwnEra() {
        return era.schema();
    }

    /** Returns the schema by which the program reads a commit that links {@code linked}. */
    BlobId readable(BlobId linked) {
        return schemas.isOwn() ? combinedWith(linked) : linked;
    }

    /** Returns a schema with the additions of the one with which the tree was opened, even if that is a stored one. */
    BlobId combinedWith(BlobId linked) {
        if (!schemas.isProgram(linked)) {
            return comparedWith(linked).combined();
        }
        if (schemas.isOwn() && !era.isFirst()) {
            era.require(linked, schemas.eraOf(linked));
        }
        return linked;
    }

    private ProgramFit comparedWith(BlobId linked) {
        ProgramFit known = fits.get(linked); // unlike computeIfAbsent, it never locks
        return known != null ? known : fits.computeIfAbsent(linked, id -> new ProgramFit(schemas, era, warnings, id));
    }
}

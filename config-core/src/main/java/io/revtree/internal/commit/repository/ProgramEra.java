package io.revtree.internal.commit.repository;

import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.schema.MigrationLog;
import io.revtree.store.BlobId;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain MigrationLog era} of a program's types, which is that of the first branch that it opens. Types that fit two eras would
 * not know which values were converted, so the program stays in one. Thread-safe.
 */
final class ProgramEra {

    private static final int UNKNOWN = -1;

    private final AtomicInteger era;
    private final AtomicReference<@Nullable BlobId> schema = new AtomicReference<>();

    /** Creates the era of a program with a schema of its own, which has not opened a branch yet. */
    ProgramEra() {
        this(UNKNOWN);
    }

    ProgramEra(int era) {
        this.era = new AtomicInteger(era);
    }

    boolean isKnown() {
        return era.get() != UNKNOWN;
    }

    /** Returns whether it is known to be the era before all rewrites. */
    boolean isFirst() {
        return era.get() == 0;
    }

    /** Returns the era; 0 while it is not known. */
    int get() {
        return Math.max(0, era.get());
    }

    /** Returns a stored schema of this era, which has the migrations that lead to it; null for a program without a schema of its own. */
    @Nullable
    BlobId schema() {
        return schema.get();
    }

    /** Takes the era of the first schema that it is given, and from then on refuses any other. */
    void require(BlobId linked, int ofSchema) {
        int own = era.updateAndGet(known -> known == UNKNOWN ? ofSchema : known);
        if (ofSchema != own) {
            throw new SchemaMismatchException(
                    ofSchema > own
                            ? "a migration converts the values of this branch, and a program with a schema of its own does not follow that;"
                                    + " start it again with the new schema. To make or merge such a migration, use the shell, or a"
                                    + " root without a schema"
                            : "this branch lacks a migration that has converted the values of the program's branch; merge it with"
                                    + " the shell first. If an older backup was restored, run the migration again, and restart the program");
        }
        schema.compareAndSet(null, linked);
    }
}

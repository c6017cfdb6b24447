package io.revtree.internal.upkeep.verify;

import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reader for {@code verify} that checks each object against its id. It repairs a damaged or missing object if
 * another store has an intact copy. For one thread.
 */
final class CheckingReader {

    private final KvStore store;
    private final ObjectReader reader;
    private final @Nullable Repairer repairer;

    CheckingReader(KvStore store, @Nullable Repairer repairer) {
        this.store = store;
        this.reader = new ObjectReader(store, 0);
        this.repairer = repairer;
    }

    /** Reads the objects that exist, in one call. */
    Map<BlobId, byte[]> read(Collection<BlobId> ids) {
        return store.readBlobs(ids);
    }

    byte @Nullable [] read(BlobId id) {
        return store.readBlobs(List.of(id)).get(id);
    }

    /** Returns a reader without a cache. */
    ObjectReader reader() {
        return reader;
    }

    /**
     * Checks the bytes of an object that were read. If they are damaged or missing and another store has the object,
     * the object is repaired.
     *
     * @param kind the expected kind; null for any
     * @param stored null if the object is missing
     * @throws CorruptObjectException if the object is missing, damaged, or of another kind
     */
    StoredObject check(BlobId id, @Nullable ObjectKind kind, byte @Nullable [] stored) {
        try {
            return reader.check(id, kind, stored);
        } catch (CorruptObjectException damage) {
            byte[] repaired = repairer == null ? null : repairer.repair(id);
            if (repaired == null) {
                throw damage;
            }
            return reader.check(id, kind, repaired);
        }
    }

    /**
     * Returns the parts that are the reason why an object cannot be read, each with its fault. Empty if the object
     * itself is the reason.
     */
    Map<BlobId, String> badParts(BlobId id, byte @Nullable [] stored) {
        Map<BlobId, String> bad = new LinkedHashMap<>();
        try {
            for (BlobId part : stored == null ? List.<BlobId>of() : ObjectReader.parts(id, stored)) {
                try {
                    var _ = reader.read(part, ObjectKind.PART);
                } catch (CorruptObjectException e) {
                    bad.put(part, String.valueOf(e.getMessage()));
                }
            }
        } catch (CorruptObjectException e) {
            bad.clear();
        }
        return bad;
    }

    StoredObject load(BlobId id, ObjectKind kind) {
        return check(id, kind, read(id));
    }
}

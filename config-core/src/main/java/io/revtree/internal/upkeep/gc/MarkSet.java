package io.revtree.internal.upkeep.gc;

import io.revtree.internal.util.collection.FingerprintTable;
import io.revtree.internal.util.collection.SipHash;
import io.revtree.store.BlobId;
import java.security.SecureRandom;

/**
 * Set of object ids that takes about 30 bytes for each. It stores a 128-bit fingerprint of the id, made by two hashes
 * with random keys of this set. Not thread-safe.
 *
 * <p>Because of the keys, nobody can choose ids that the set confuses, as would be possible with a prefix of the id.
 * Two of ten million ids are confused by chance with a probability of 10^-25.
 */
final class MarkSet {

    private final long[] keys = new SecureRandom().longs(4).toArray();
    private final FingerprintTable marks = new FingerprintTable();

    /** Adds an id. Returns false if the set has it already. */
    boolean add(BlobId id) {
        return marks.putIfAbsent(high(id), low(id), 0) == FingerprintTable.ABSENT;
    }

    boolean contains(BlobId id) {
        return marks.get(high(id), low(id)) != FingerprintTable.ABSENT;
    }

    long size() {
        return marks.size();
    }

    private long high(BlobId id) {
        return SipHash.hash(keys[0], keys[1], id);
    }

    private long low(BlobId id) {
        return SipHash.hash(keys[2], keys[3], id);
    }
}

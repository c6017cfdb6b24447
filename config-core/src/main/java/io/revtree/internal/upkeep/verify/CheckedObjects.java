package io.revtree.internal.upkeep.verify;

import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.internal.util.collection.FingerprintTable;
import io.revtree.internal.util.collection.SipHash;
import io.revtree.store.BlobId;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/**
 * Set of the objects that {@code verify} has checked and can skip. For each id it keeps a 128-bit SipHash fingerprint under secret
 * random keys, so that nobody who writes to the store can choose objects that the set confuses. For one thread.
 *
 * <p>The same object can be valid in one role and invalid in another, so the expected role is stored with it: for the
 * first role, 31 bits beside the fingerprint; for each further one, which is rare, a fingerprint of id and role
 * together. This takes about 30 bytes for each object.
 *
 * <p>Trees of successive commits share most of their objects, so most look-ups ask for an object of the previous
 * tree. The most recent objects are therefore kept as they are, and found without hashing.
 */
final class CheckedObjects {

    /** Limit for damaged objects and those that lead to them. Beyond it, fewer commits are counted as affected. */
    private static final long FAULTY_MAX = 2_000_000;

    /** Number of recent objects; a power of two. */
    private static final int RECENT_COUNT = 4096;

    private final long[] keys = new SecureRandom().longs(6).toArray();
    private final FingerprintTable roles = new FingerprintTable();
    private final FingerprintTable faultSets = new FingerprintTable();

    /** Recent objects that were checked, each in the slot that its id determines. */
    private final @Nullable Fingerprint[] recent = new Fingerprint[RECENT_COUNT];

    private final ByteWriter due = new ByteWriter();
    private final byte[] id = new byte[BlobId.BYTES];
    private long count;
    private boolean hasForgottenFaults;

    /** Role in which an object is used. */
    interface Role {

        /**
         * Writes what the role expects of the object. An object is valid either for all roles that write the same, or
         * for none of them.
         */
        void writeTo(ByteWriter due);

        /** Returns whether the other role is known to write the same. */
        @SuppressWarnings("ReferenceEquality") // a role is known only to write the same as itself
        default boolean isSame(Role other) {
            return this == other;
        }
    }

    /** Object in a role, with the fingerprint of its id. */
    static final class Fingerprint {

        private final BlobId object;
        private final Role role;
        private final long high;
        private final long low;
        private boolean checked;

        private Fingerprint(BlobId object, Role role, long high, long low) {
            this.object = object;
            this.role = role;
            this.high = high;
            this.low = low;
        }
    }

    Fingerprint of(BlobId object, Role role) {
        Fingerprint kept = recent[slot(object)];
        if (kept != null && kept.object.equals(object) && kept.role.isSame(role)) {
            return kept;
        }
        long high = SipHash.hash(keys[0], keys[1], object);
        return new Fingerprint(object, role, high, SipHash.hash(keys[2], keys[3], object));
    }

    private static int slot(BlobId object) {
        return object.hashCode() & (RECENT_COUNT - 1);
    }

    private void keep(Fingerprint object) {
        object.checked = true;
        recent[slot(object.object)] = object;
    }

    /** Returns 31 bits of the fingerprint of the role. */
    private int shortRole(Fingerprint object) {
        return (int) hashOfRole(object, 4, 0) & Integer.MAX_VALUE;
    }

    private long highOfRole(Fingerprint object) {
        return hashOfRole(object, 0, 1);
    }

    private long lowOfRole(Fingerprint object) {
        return hashOfRole(object, 2, 1);
    }

    /** Returns a hash of the role and the id. */
    private long hashOfRole(Fingerprint object, int key, int first) {
        object.role.writeTo(due.clear());
        object.object.writeTo(id, 0);
        due.raw(id);
        return SipHash.hash(keys[key], keys[key + 1], first, due.array(), 0, due.size());
    }

    /** Returns whether this object was checked in this role. */
    boolean contains(Fingerprint object) {
        if (!object.checked && isInTable(object)) {
            keep(object);
        }
        return object.checked;
    }

    private boolean isInTable(Fingerprint object) {
        int role = roles.get(object.high, object.low);
        return role != FingerprintTable.ABSENT
                && (role == shortRole(object)
                        || roles.get(highOfRole(object), lowOfRole(object)) != FingerprintTable.ABSENT);
    }

    /**
     * Adds an object that was checked.
     *
     * @param faultSet number of the set of faults that the object leads to
     * @return whether this is the first role of the object
     */
    boolean add(Fingerprint object, int faultSet) {
        boolean first = roles.putIfAbsent(object.high, object.low, shortRole(object)) == FingerprintTable.ABSENT;
        if (first) {
            count++;
        } else {
            roles.put(highOfRole(object), lowOfRole(object), 0);
        }
        if (faultSet != FaultSets.NONE) {
            if (faultSets.size() < FAULTY_MAX) {
                faultSets.put(highOfRole(object), lowOfRole(object), faultSet);
            } else {
                hasForgottenFaults = true;
            }
        }
        keep(object);
        return first;
    }

    /** Returns the number of the set of faults that an object leads to. */
    int faultSet(Fingerprint object) {
        int found =
                faultSets.size() == 0 ? FingerprintTable.ABSENT : faultSets.get(highOfRole(object), lowOfRole(object));
        return found == FingerprintTable.ABSENT ? FaultSets.NONE : found;
    }

    /** Returns the number of different objects. */
    long count() {
        return count;
    }

    boolean hasForgottenFaults() {
        return hasForgottenFaults;
    }
}

package io.revtree.internal.commit.repository;

import io.revtree.NoTreeException;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.refs.WriteTries;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.store.KvStore;
import io.revtree.store.UnacknowledgedWriteException;
import io.revtree.store.UnknownOutcomeException;
import java.util.Arrays;
import java.util.function.UnaryOperator;

/** The ref {@code meta} of an existing tree, with the two settings that can change: format version and compression. */
public final class MetaRef {

    private static final int TRIES_MAX = 10;

    private final KvStore store;

    public MetaRef(KvStore store) {
        this.store = store;
    }

    /**
     * Returns the format version.
     *
     * @throws NoTreeException if the store holds no tree
     */
    public int formatVersion() {
        return StoreMeta.parse(value()).formatVersion();
    }

    /**
     * Sets the newest format version.
     *
     * @return false if the tree had it already
     * @throws NoTreeException if the store holds no tree
     */
    public boolean upgrade() {
        return change(value -> StoreMeta.withFormatVersion(value, StoreMeta.VERSION_NEWEST));
    }

    /**
     * Switches compression of new objects on or off, for every process that opens the tree from now on.
     *
     * @throws NoTreeException if the store holds no tree
     */
    public void compress(boolean compress) {
        boolean _ = change(value -> StoreMeta.withCompression(value, compress));
    }

    /**
     * Checks that the format version was not set back, as a repair by release 0.2 may do. On version 1, that takes one
     * call of the store.
     *
     * @param known a value that the ref had a moment ago
     * @return that value, or a later one if the tree was upgraded meanwhile
     * @throws UnreadableTreeException if the tree has version 1 and side branches
     */
    public byte[] checked(byte[] known) {
        if (StoreMeta.parse(known).formatVersion() > StoreMeta.VERSION_FIRST
                || store.listRefs(SideRefs.HEADS).isEmpty()) {
            return known;
        }
        byte[] now = value();
        if (StoreMeta.parse(now).formatVersion() == StoreMeta.VERSION_FIRST) {
            throw setBack("side branches");
        }
        return now;
    }

    /**
     * Checks that the format version was not set back below that of a stored schema with required features.
     *
     * @throws UnreadableTreeException if the tree has version 1
     */
    public void checkForRequiredFeatures() {
        if (formatVersion() == StoreMeta.VERSION_FIRST) {
            throw setBack("a schema");
        }
    }

    private static UnreadableTreeException setBack(String found) {
        return new UnreadableTreeException("the tree has format version 1, but " + found + " of version 2; a repair"
                + " by an older release may have set the version back. Run revtree upgrade to mend it");
    }

    /** Returns the exception for a store without a tree, where a new tree may be what the caller wants. */
    static NoTreeException missingIn(KvStore store) {
        return missing(
                store,
                "the store",
                ", or create the tree with revtree init or ConfigRoot.create; if it had a tree, restore a backup instead");
    }

    /**
     * Returns the exception for a store that should have a tree, as for a verification or a copy. A copy writes
     * {@code meta} last, so a backup that was cut short looks like this. A new tree would only hide the loss.
     *
     * @param role what the message calls the store
     */
    public static NoTreeException lostIn(KvStore store, String role) {
        return missing(
                store,
                role,
                ". If that is right, the tree is lost, or it is a damaged or unfinished copy; use an intact backup");
    }

    private static NoTreeException missing(KvStore store, String role, String remedy) {
        String details = store.describeMissingTree();
        return new NoTreeException(
                role + " holds no tree" + (details.isEmpty() ? "" : " (" + details + ")") + "; check its URL" + remedy);
    }

    private byte[] value() {
        byte[] value = store.readRef(StoreMeta.REF);
        if (value == null) {
            throw lostIn(store, "the store");
        }
        return value;
    }

    /** Changes the value by one compare-and-set; returns false if the change has no effect on it. */
    private boolean change(UnaryOperator<byte[]> change) {
        WriteTries tries = new WriteTries(StoreMeta.REF, TRIES_MAX);
        while (tries.next()) {
            byte[] value = value();
            byte[] next = change.apply(value);
            if (Arrays.equals(value, next)) {
                return tries.made() > 1;
            }
            try {
                if (store.compareAndSetRef(StoreMeta.REF, value, next)) {
                    return true;
                }
            } catch (UnacknowledgedWriteException e) {
                throw e;
            } catch (UnknownOutcomeException e) {
                tries.unconfirmed(e);
            }
        }
        throw tries.exhausted();
    }
}

package io.revtree.service.live;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.Region;
import io.revtree.Registration;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.ReaderTypes;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.service.FixedMemory;
import io.revtree.service.TreeState;
import io.revtree.service.Unrevealed;
import io.revtree.service.access.Permit;
import io.revtree.service.filter.ReadFilter;
import io.revtree.service.root.RootService;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The newest values of the nodes of the served branch. A caller gets a value whole or not at all. Thread-safe. */
public final class LiveNodes {
    private static final int VALUE_BYTES_MAX = 4 << 20;

    /** Ends the read of a far larger value early. */
    private static final WorkMemory MEMORY =
            new FixedMemory(Math.min(16L * VALUE_BYTES_MAX, Runtime.getRuntime().maxMemory() / 8));

    private final ConfigRoot root;
    private final RootService service;

    /** A node, and the form in which a reader wants it. */
    public record Query(String path, boolean hasChildren, boolean isEffective) {
        private int depth() {
            return hasChildren ? -1 : 0;
        }
    }

    /** A short stand-in for a value. Equal versions have equal values. */
    public record Version(ReaderTypes types, Object contentHash) {}

    public LiveNodes(ConfigRoot root, RootService service) {
        this.root = root;
        this.service = service;
    }

    /** Runs an action after each commit that changes a node. */
    public Registration onCommit(Runnable action) {
        return WorkMemory.call(MEMORY, () -> root.watch("/**", event -> action.run()));
    }

    /** Returns the newest state that this process knows. */
    public State known() {
        return new State(root.head());
    }

    /** Returns the newest state of the store. */
    public State refreshed() {
        return new State(root.refresh());
    }

    /** The values at one commit. Callers who may read the same region get the same versions and sealed values. */
    public final class State {
        private final ConfigSnapshot whole;

        private State(ConfigSnapshot whole) {
            this.whole = whole;
        }

        public Commit commit() {
            return whole.commit();
        }

        public Version version(Query query, Permit permit) {
            // The tree has the hashes of own values alone.
            Object hash = query.isEffective && !whole.schema().layers().isEmpty()
                    ? sha256(sealed(query, permit))
                    : readable(query, permit).revision(query.path, query.depth());
            return new Version(ReaderTypes.of(whole, query.path, query.hasChildren, query.isEffective), hash);
        }

        /** Returns the encoded message of a node, with sealed secrets. */
        public byte[] sealed(Query query, Permit permit) {
            ConfigSnapshot own = readable(query, permit);
            ConfigSnapshot state = query.isEffective ? Bridge.CORE.effective(own, permit::refusal) : own;
            Message node = WorkMemory.call(MEMORY, () -> state.get(query.path, query.depth()));
            if (node.getSerializedSize() > VALUE_BYTES_MAX) {
                throw new LimitExceededException(
                        query.path,
                        "a live value has at most " + VALUE_BYTES_MAX
                                + " bytes; watch smaller nodes, or this one without its children");
            }
            return node.toByteArray();
        }

        /** Returns a message that {@link #sealed} has returned, with plain secrets. The audit log records the call. */
        public byte[] revealed(Query query, Permit permit) {
            TreeState own = service.as(permit).at(commit().id().toString());
            return (query.isEffective ? own.effective() : own)
                    .revealing(new Unrevealed())
                    .get(query.path, query.depth())
                    .toByteArray();
        }

        private ConfigSnapshot readable(Query query, Permit permit) {
            ReadFilter filter = new ReadFilter(root, permit);
            filter.requireFields(whole, query.path);
            if (query.hasChildren && filter.hides() && filter.extent(whole, query.path) != Region.Extent.ALL) {
                throw permit.refusal("read all nodes below " + query.path + ", which a watch with children needs");
            }
            return filter.state(whole);
        }
    }

    private static ByteString sha256(byte[] bytes) {
        try {
            return ByteString.copyFrom(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // every JDK has it
        }
    }
}

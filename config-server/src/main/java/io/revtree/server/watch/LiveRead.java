package io.revtree.server.watch;

import io.revtree.CommitId;
import io.revtree.service.access.Permit;
import io.revtree.service.live.LiveNodes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The read of one node at one commit, which streams with equal rights share. Each part is made at its first use. Used by one thread. */
final class LiveRead {
    static final byte[] HEARTBEAT = frame('H', 0).array();
    static final byte[] STALE = frame('S', 0).array();

    private final LiveNodes.State state;
    private final LiveNodes.Query query;
    private final Permit permit;
    private LiveNodes.@Nullable Version version;
    private byte @Nullable [] types;
    private byte @Nullable [] sealed;

    LiveRead(LiveNodes.State state, LiveNodes.Query query, Permit permit) {
        this.state = state;
        this.query = query;
        this.permit = permit;
    }

    LiveRead as(Permit other) {
        return new LiveRead(state, query, other);
    }

    CommitId commit() {
        return state.commit().id();
    }

    LiveNodes.Version version() {
        if (version == null) {
            version = state.version(query, permit);
        }
        return version;
    }

    byte[] typesFrame() {
        if (types == null) {
            byte[] encoded = version().types().encode();
            types = frame('T', encoded.length).put(encoded).array();
        }
        return types;
    }

    /** @param revealer the caller for whom secrets are revealed, which is never shared; null to leave them sealed */
    byte[] valueFrame(@Nullable Permit revealer) {
        if (sealed == null) {
            sealed = framed(state.sealed(query, permit));
        }
        return revealer == null ? sealed : framed(state.revealed(query, revealer));
    }

    private byte[] framed(byte[] value) {
        return frame('V', Long.BYTES + value.length)
                .putLong(state.commit().sequence())
                .put(value)
                .array();
    }

    private static ByteBuffer frame(char kind, int length) {
        return ByteBuffer.allocate(1 + Integer.BYTES + length).put((byte) kind).putInt(length);
    }
}

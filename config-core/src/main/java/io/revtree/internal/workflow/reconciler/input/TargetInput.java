package io.revtree.internal.workflow.reconciler.input;

import com.google.protobuf.ByteString;
import java.util.List;

/**
 * The digests of everything that one call gets. A target needs no call while the head has the input of its last successful one.
 *
 * @param digest the digest of the target's node; empty for a removed target
 * @param reads the other nodes that the driver has read
 */
public record TargetInput(ByteString digest, List<ReadResult> reads) {

    /** The input of a target that does not exist. */
    public static final TargetInput NONE = new TargetInput(Read.ABSENT, List.of());
}

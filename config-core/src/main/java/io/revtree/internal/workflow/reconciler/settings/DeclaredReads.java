package io.revtree.internal.workflow.reconciler.settings;

import io.revtree.ledger.LedgerProtos.HeaderOrBuilder;
import io.revtree.ledger.LedgerProtos.Reads;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reads that options give to every call of a program or an agent.
 *
 * @param paths the nodes and containers of {@code --read}
 * @param hasReferences whether a call also reads the nodes that its target refers to
 */
public record DeclaredReads(List<String> paths, boolean hasReferences) {

    /** Returns those of the next calls; null for a driver that chooses its own, or that only an earlier release has run. */
    public static @Nullable DeclaredReads of(HeaderOrBuilder header) {
        if (header.hasAgents()) {
            return new DeclaredReads(
                    header.getAgents().getReadList(), header.getAgents().getRefs());
        }
        return header.hasReads()
                ? new DeclaredReads(
                        header.getReads().getReadList(), header.getReads().getRefs())
                : null;
    }

    public Reads stored() {
        return Reads.newBuilder().addAllRead(paths).setRefs(hasReferences).build();
    }
}

package io.revtree.internal.workflow.reconciler.settings;

import java.time.Duration;
import java.util.List;

/**
 * The stored settings of a reconciler that the servers run for agents.
 *
 * @param reads the nodes and containers that every call reads
 * @param readsReferences whether a call also reads the nodes that its target refers to
 * @param isSealed whether calls get secrets as sealed texts
 */
public record AgentSettings(List<String> reads, boolean readsReferences, boolean isSealed, CallLimits limits) {

    /** The time without a request after which the target of an agent is absent. */
    public static final Duration ABSENCE = Duration.ofSeconds(90);

    public DeclaredReads declaredReads() {
        return new DeclaredReads(reads, readsReferences);
    }

    public boolean hasReads() {
        return readsReferences || !reads.isEmpty();
    }
}

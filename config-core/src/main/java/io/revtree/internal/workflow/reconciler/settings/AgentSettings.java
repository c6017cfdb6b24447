package io.revtree.internal.workflow.reconciler.settings;

import io.revtree.ledger.LedgerProtos.Agents;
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

    public static AgentSettings of(Agents stored) {
        return new AgentSettings(
                stored.getReadList(),
                stored.getRefs(),
                stored.getSealed(),
                new CallLimits(
                        stored.getConcurrency(),
                        Duration.ofMillis(stored.getTimeoutMillis()),
                        Duration.ofMillis(stored.getBackoffFirstMillis()),
                        Duration.ofMillis(stored.getBackoffMaxMillis()),
                        stored.getCallsPerSecond(),
                        stored.getPauseAfter(),
                        stored.getAllowMassRemoval(),
                        !stored.getNoGc()));
    }

    public Agents.Builder stored() {
        return Agents.newBuilder()
                .addAllRead(reads)
                .setRefs(readsReferences)
                .setSealed(isSealed)
                .setConcurrency(limits.concurrency())
                .setTimeoutMillis(limits.timeout().toMillis())
                .setBackoffFirstMillis(limits.backoffFirst().toMillis())
                .setBackoffMaxMillis(limits.backoffMax().toMillis())
                .setCallsPerSecond(limits.callsPerSecond())
                .setPauseAfter(limits.failuresMax())
                .setAllowMassRemoval(limits.allowsMassRemoval())
                .setNoGc(!limits.collectsGarbage());
    }

    public boolean hasReads() {
        return readsReferences || !reads.isEmpty();
    }
}

package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import io.revtree.internal.workflow.reconciler.settings.StoredSettings;
import io.revtree.internal.workflow.reconciler.settings.WavePolicy;
import io.revtree.ledger.LedgerProtos.Agents;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.HeaderOrBuilder;
import io.revtree.ledger.LedgerProtos.Policy;
import java.time.Duration;
import java.util.List;

/** The mapping between {@link StoredSettings} and their fields in the header. */
final class SettingsCodec {

    private SettingsCodec() {}

    static StoredSettings decode(HeaderOrBuilder header) {
        Policy policy = header.getStaging().getPolicy();
        return new StoredSettings(
                header.getPattern(),
                header.getBranch(),
                header.hasAgents()
                        ? new StoredSettings.ForAgents(
                                decode(header.getAgents()),
                                header.getAgents().getRegistered(),
                                header.getHasPredecessor())
                        : null,
                new WavePolicy(
                        policy.getWaves(),
                        policy.getWaveBy(),
                        policy.getCanaryPer(),
                        policy.getSoak(),
                        policy.getHasCheck(),
                        policy.getTolerate(),
                        policy.getWaveTimeout(),
                        policy.getWindow()),
                header.getExcusesAbsent(),
                header.getIdentity(),
                List.copyOf(header.getIgnoredList()),
                header.getNativeForm(),
                List.copyOf(header.getSafeguardsList()));
    }

    private static AgentSettings decode(Agents stored) {
        return new AgentSettings(
                List.copyOf(stored.getReadList()),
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

    /** Returns settings as they will be read again, with the times of agents in whole milliseconds. */
    static StoredSettings rounded(StoredSettings settings) {
        Header.Builder header = Header.newBuilder();
        write(settings, header);
        return decode(header);
    }

    /** Sets the fields. Without waves, this also deletes the counters and times of the roll-outs, which are stored beside the policy. */
    static void write(StoredSettings settings, Header.Builder header) {
        header.setPattern(settings.pattern())
                .setBranch(settings.branch())
                .setExcusesAbsent(settings.excusesAbsent())
                .setIdentity(settings.identity())
                .clearIgnored()
                .addAllIgnored(settings.ignored())
                .setNativeForm(settings.isNativeForm())
                .clearSafeguards()
                .addAllSafeguards(settings.safeguards());
        StoredSettings.ForAgents agents = settings.agents();
        if (agents != null) {
            header.setAgents(encode(agents.settings()).setRegistered(agents.since()))
                    .setHasPredecessor(agents.hasPredecessor());
        }
        WavePolicy waves = settings.waves();
        if (settings.hasWaves()) {
            header.getStagingBuilder()
                    .getPolicyBuilder()
                    .setWaves(waves.sizes())
                    .setWaveBy(waves.waveBy())
                    .setCanaryPer(waves.canaryPer())
                    .setSoak(waves.soakMicros())
                    .setHasCheck(waves.hasCheck())
                    .setTolerate(waves.tolerance())
                    .setWaveTimeout(waves.timeoutMicros())
                    .setWindow(waves.window());
        } else {
            header.clearStaging();
        }
    }

    private static Agents.Builder encode(AgentSettings settings) {
        CallLimits limits = settings.limits();
        return Agents.newBuilder()
                .addAllRead(settings.reads())
                .setRefs(settings.readsReferences())
                .setSealed(settings.isSealed())
                .setConcurrency(limits.concurrency())
                .setTimeoutMillis(limits.timeout().toMillis())
                .setBackoffFirstMillis(limits.backoffFirst().toMillis())
                .setBackoffMaxMillis(limits.backoffMax().toMillis())
                .setCallsPerSecond(limits.callsPerSecond())
                .setPauseAfter(limits.failuresMax())
                .setAllowMassRemoval(limits.allowsMassRemoval())
                .setNoGc(!limits.collectsGarbage());
    }
}

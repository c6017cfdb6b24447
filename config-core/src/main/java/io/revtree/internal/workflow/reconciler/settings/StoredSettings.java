package io.revtree.internal.workflow.reconciler.settings;

import io.revtree.internal.workflow.reconciler.plan.WaveRules;
import io.revtree.internal.workflow.reconciler.plan.WaveSizes;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * All settings of a reconciler that its ledger keeps, so that they hold for every instance. {@link InstanceOptions#mergeInto} changes them, and
 * {@link OptionList} shows and compares them.
 *
 * @param pattern the pattern of the targets; empty until the reconciler is registered
 * @param agents null if the instances have a driver
 * @param waves {@link WavePolicy#NONE} without waves
 * @param identity the field by which the driver finds a device; empty for none
 * @param ignored the fields that make no target due, sorted
 * @param isNativeForm whether programs are to get their input in the native form
 * @param safeguards the options for drift, absence and brakes with which the command line was last started. They are only shown
 */
public record StoredSettings(
        String pattern,
        String branch,
        @Nullable ForAgents agents,
        WavePolicy waves,
        boolean excusesAbsent,
        String identity,
        List<String> ignored,
        boolean isNativeForm,
        List<String> safeguards) {

    /**
     * The part that only a reconciler for agents has.
     *
     * @param since the time of the first registration, which tells the reconciler from a forgotten one of the same name
     * @param hasPredecessor whether there was such a reconciler, whose calls the agents may still name
     */
    public record ForAgents(AgentSettings settings, long since, boolean hasPredecessor) {}

    public boolean isRegistered() {
        return !pattern.isEmpty();
    }

    public boolean hasWaves() {
        return !waves.sizes().isEmpty();
    }

    /** Returns the part of the settings that the planner needs. There must be waves. */
    public WaveRules waveRules() {
        return new WaveRules(
                new WaveSizes(waves.sizes()), waves.tolerance(), excusesAbsent, WavePolicy.text(waves.timeoutMicros()));
    }

    /** Returns the settings for agents, which there must be. */
    public ForAgents requireAgents() {
        return Objects.requireNonNull(agents, "the reconciler has a driver");
    }

    public boolean hasIdentity() {
        return !identity.isEmpty();
    }

    public StoredSettings withTargets(String otherPattern, String otherBranch) {
        return new StoredSettings(
                otherPattern, otherBranch, agents, waves, excusesAbsent, identity, ignored, isNativeForm, safeguards);
    }

    public StoredSettings withAgents(ForAgents other) {
        return new StoredSettings(
                pattern, branch, other, waves, excusesAbsent, identity, ignored, isNativeForm, safeguards);
    }
}

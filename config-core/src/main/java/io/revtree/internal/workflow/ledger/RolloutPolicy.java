package io.revtree.internal.workflow.ledger;

import io.revtree.FaultKind;
import io.revtree.ReconcilerException;
import io.revtree.internal.workflow.due.CommitState;
import io.revtree.internal.workflow.due.Records;
import io.revtree.internal.workflow.due.TargetPattern;
import io.revtree.internal.workflow.due.WaveField;
import io.revtree.internal.workflow.rollout.CallWindow;
import io.revtree.internal.workflow.rollout.RolloutReport;
import io.revtree.internal.workflow.rollout.WaveSizes;
import io.revtree.ledger.LedgerProtos.Policy;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The options for roll-outs that one instance was given. Each method throws {@link IllegalArgumentException} for a bad value. Immutable. */
public final class RolloutPolicy {

    /** The options of an instance that follows the stored policy. */
    public static final RolloutPolicy STORED =
            new RolloutPolicy(Policy.newBuilder().setWaveTimeout(TimeUnit.MINUTES.toMicros(10)));

    private static final String NONE = "none";

    private final Policy policy;

    private RolloutPolicy(Policy.Builder policy) {
        this.policy = policy.build();
    }

    public RolloutPolicy withWaves(String sizes) {
        if (sizes.strip().equalsIgnoreCase(NONE)) {
            return new RolloutPolicy(policy.toBuilder().setWaves(NONE));
        }
        var unused = new WaveSizes(sizes);
        return new RolloutPolicy(policy.toBuilder().setWaves(sizes.replaceAll("\\s", "")));
    }

    public RolloutPolicy withWaveBy(String field) {
        return new RolloutPolicy(policy.toBuilder().setWaveBy(filled("the field", field)));
    }

    public RolloutPolicy withSoak(Duration time) {
        return new RolloutPolicy(policy.toBuilder().setSoak(TimeUnit.MICROSECONDS.convert(time)));
    }

    public RolloutPolicy withCheck() {
        return new RolloutPolicy(policy.toBuilder().setHasCheck(true));
    }

    public RolloutPolicy withTolerance(long targets) {
        if (targets < 0) {
            throw new IllegalArgumentException("the number of tolerated targets is at least 0, not " + targets);
        }
        return new RolloutPolicy(policy.toBuilder().setTolerate(targets));
    }

    public RolloutPolicy withWaveTimeout(Duration time) {
        return new RolloutPolicy(policy.toBuilder().setWaveTimeout(TimeUnit.MICROSECONDS.convert(time)));
    }

    public RolloutPolicy withWindow(String text) {
        var unused = CallWindow.parse(text);
        return new RolloutPolicy(policy.toBuilder().setWindow(filled("the window", text)));
    }

    /** An unset variable of a script must not switch a safeguard off. */
    private static String filled(String what, String text) {
        if (text.isBlank()) {
            throw new IllegalArgumentException(what + " is empty; give one, or leave out the option");
        }
        return text.strip();
    }

    /** Checks that the options fit each other and the targets. */
    void check(TargetPattern pattern, CommitState head) {
        if (!hasWaves() && !policy.toBuilder().clearWaves().build().equals(STORED.policy)) {
            throw new IllegalArgumentException(
                    "the options of a roll-out need waves; give their sizes too, such as 1,10%,100%, or 100% for a single wave");
        }
        var unused = new WaveField(policy.getWaveBy(), pattern, head);
    }

    private boolean hasWaves() {
        return !policy.getWaves().isEmpty() && !policy.getWaves().equals(NONE);
    }

    /**
     * Stores the policy, if there is one.
     *
     * @throws ReconcilerException if the instance cannot follow the stored one
     */
    void storeIn(String name, Records records) {
        Policy stored = records.header().getStaging().getPolicy();
        if (!policy.getWaves().isEmpty()) {
            records.setPolicy(hasWaves() ? policy : null);
        } else if (stored.getHasCheck()) {
            throw new ReconcilerException(
                    FaultKind.CONFLICT,
                    "the waves of the reconciler " + name + " need a check, and this instance has none; start it with "
                            + RolloutReport.text(stored) + ", or remove the waves with --waves none");
        }
    }
}

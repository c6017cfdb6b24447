package io.revtree.internal.workflow.reconciler.ledger;

import io.revtree.FaultKind;
import io.revtree.ReconcilerException;
import io.revtree.internal.workflow.reconciler.device.IdentityField;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.WaveField;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.plan.WaveSizes;
import io.revtree.internal.workflow.reconciler.report.StoredOptions;
import io.revtree.internal.workflow.reconciler.settings.CallWindow;
import io.revtree.internal.workflow.reconciler.settings.DeclaredReads;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.ledger.LedgerProtos.Policy;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The options of one instance that the records keep for all. Each method throws {@link IllegalArgumentException} for a bad value. Immutable. */
public final class InstanceOptions {

    /** The options of an instance that follows the stored policy. */
    public static final InstanceOptions STORED =
            new InstanceOptions(Policy.newBuilder().setWaveTimeout(TimeUnit.MINUTES.toMicros(10)), false, "", null, null);

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.reconciler.Reconciler.safeguards");

    private static final String NONE = "none";

    private final Policy policy;
    private final boolean excusesAbsent;

    /** Empty to follow the stored one. */
    private final String identity;

    private final @Nullable Program program;

    /** Null to follow the stored form. */
    private final @Nullable Boolean isNative;

    /** The options of a driver that the command line runs. */
    private record Program(DeclaredReads reads, List<String> safeguards) {}

    private InstanceOptions(
            Policy.Builder policy,
            boolean excusesAbsent,
            String identity,
            @Nullable Program program,
            @Nullable Boolean isNative) {
        this.isNative = isNative;
        this.policy = policy.build();
        this.excusesAbsent = excusesAbsent;
        this.identity = identity;
        this.program = program;
    }

    private InstanceOptions with(Policy.Builder other) {
        return new InstanceOptions(other, excusesAbsent, identity, program, isNative);
    }

    public InstanceOptions excusingAbsent(boolean excuses) {
        return new InstanceOptions(policy.toBuilder(), excuses, identity, program, isNative);
    }

    public InstanceOptions withIdentity(String field) {
        return new InstanceOptions(policy.toBuilder(), excusesAbsent, filled("the field", field), program, isNative);
    }

    public InstanceOptions withProgram(DeclaredReads reads, List<String> safeguards) {
        return new InstanceOptions(policy.toBuilder(), excusesAbsent, identity, new Program(reads, safeguards), isNative);
    }

    @Nullable
    DeclaredReads reads() {
        return program == null ? null : program.reads;
    }

    /** Returns whether an identity, or {@code none}, was given. */
    boolean decidesIdentity() {
        return !identity.isEmpty();
    }

    public InstanceOptions withNativeForm(boolean isOn) {
        return new InstanceOptions(policy.toBuilder(), excusesAbsent, identity, program, isOn);
    }

    boolean isNative() {
        return Objects.requireNonNullElse(isNative, false);
    }

    public boolean hasIdentity() {
        return !identity.isEmpty() && !identity.equals(NONE);
    }

    public InstanceOptions withWaves(String sizes) {
        if (sizes.strip().equalsIgnoreCase(NONE)) {
            return with(policy.toBuilder().setWaves(NONE));
        }
        var unused = new WaveSizes(sizes);
        return with(policy.toBuilder().setWaves(sizes.replaceAll("\\s", "")));
    }

    public InstanceOptions withWaveBy(String field) {
        return with(policy.toBuilder().setWaveBy(filled("the field", field)));
    }

    public InstanceOptions withSoak(Duration time) {
        return with(policy.toBuilder().setSoak(TimeUnit.MICROSECONDS.convert(time)));
    }

    public InstanceOptions withCheck() {
        return with(policy.toBuilder().setHasCheck(true));
    }

    public InstanceOptions withTolerance(long targets) {
        if (targets < 0) {
            throw new IllegalArgumentException("the number of tolerated targets is at least 0, not " + targets);
        }
        return with(policy.toBuilder().setTolerate(targets));
    }

    public InstanceOptions withWaveTimeout(Duration time) {
        return with(policy.toBuilder().setWaveTimeout(TimeUnit.MICROSECONDS.convert(time)));
    }

    public InstanceOptions withWindow(String text) {
        var unused = CallWindow.parse(text);
        return with(policy.toBuilder().setWindow(filled("the window", text)));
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
        if (hasIdentity()) {
            IdentityField.check(identity, pattern, head.nextSchema());
        }
        if (CallWindow.parse(policy.getWindow()).looksEmpty()) {
            LOG.warn(
                    "The window '{}' ends when it begins, so it is OPEN for 24 hours. To allow no calls, use revtree pause",
                    policy.getWindow());
        }
        if (new WaveField(policy.getWaveBy(), pattern, head).losesZero(pattern)) {
            LOG.warn(
                    "Targets whose {} is 0 go last, not first: protobuf cannot tell 0 from unset in that field. Count from 1, or make it optional",
                    policy.getWaveBy());
        }
    }

    private boolean hasWaves() {
        return !policy.getWaves().isEmpty() && !policy.getWaves().equals(NONE);
    }

    /**
     * Stores the policy, if there is one.
     *
     * @throws ReconcilerException if the instance cannot follow the stored one
     */
    void storeIn(String name, LedgerRecords records) {
        records.header().clearSafeguards().addAllSafeguards(program == null ? List.of() : program.safeguards);
        if (isNative != null) {
            records.header().setNativeForm(isNative);
        }
        String field = hasIdentity() ? identity : "";
        if (!identity.isEmpty() && !field.equals(records.header().getIdentity())) {
            records.header().setIdentity(field).clearHasClaims();
            records.claims().table().clear();
        }
        Policy stored = records.header().getStaging().getPolicy();
        boolean followsStored = policy.getWaves().isEmpty() && records.hasWaves();
        if (excusesAbsent != records.header().getExcusesAbsent() && (excusesAbsent || !followsStored)) {
            records.header().setExcusesAbsent(excusesAbsent);
            records.rolloutState().isChoiceCurrent = false;
        }
        if (!policy.getWaves().isEmpty()) {
            records.setPolicy(hasWaves() ? policy : null);

        } else if (stored.getHasCheck()) {
            throw new ReconcilerException(
                    FaultKind.CONFLICT,
                    "the waves of the reconciler " + name + " need a check, and this instance has none; start it with "
                            + StoredOptions.ofWaves(records.header()) + ", or remove the waves with --waves none");
        }
    }
}

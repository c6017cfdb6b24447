package io.revtree.internal.workflow.reconciler.settings;

import io.revtree.FaultKind;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.workflow.reconciler.plan.WaveSizes;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options with which one instance of a reconciler starts. Some of them replace the {@link StoredSettings}, and where the instance has
 * none, it follows those. Each method throws {@link IllegalArgumentException} for a bad value. Immutable.
 */
public final class InstanceOptions {

    private static final WavePolicy DEFAULTS =
            new WavePolicy("", "", "", 0, false, 0, TimeUnit.MINUTES.toMicros(10), "");

    /** The options of an instance that follows the stored settings. */
    public static final InstanceOptions STORED = new InstanceOptions(DEFAULTS, false, "", null, null, null);

    /** The value of {@code --waves}, {@code --identity} and {@code --ignoring} that removes the stored one. An empty value follows it. */
    private static final String NONE = "none";

    /** The options of a driver that the command line runs. */
    private record Program(DeclaredReads reads, List<String> safeguards) {}

    private final WavePolicy policy;
    private final boolean excusesAbsent;
    private final String identity;

    /** Null to follow the stored fields. */
    private final @Nullable List<String> ignored;

    private final @Nullable Program program;

    /** Null to follow the stored form. */
    private final @Nullable Boolean isNative;

    private InstanceOptions(
            WavePolicy policy,
            boolean excusesAbsent,
            String identity,
            @Nullable List<String> ignored,
            @Nullable Program program,
            @Nullable Boolean isNative) {
        this.policy = policy;
        this.excusesAbsent = excusesAbsent;
        this.identity = identity;
        this.ignored = ignored;
        this.program = program;
        this.isNative = isNative;
    }

    private InstanceOptions with(WavePolicy other) {
        return new InstanceOptions(other, excusesAbsent, identity, ignored, program, isNative);
    }

    public InstanceOptions excusingAbsent(boolean excuses) {
        return new InstanceOptions(policy, excuses, identity, ignored, program, isNative);
    }

    public InstanceOptions withIdentity(String field) {
        return new InstanceOptions(policy, excusesAbsent, filled("the field", field), ignored, program, isNative);
    }

    /** Adds fields that make no target due. */
    public InstanceOptions ignoring(List<String> fields) {
        List<String> all = Stream.concat(ignored().stream(), fields.stream().map(field -> filled("the field", field)))
                .distinct()
                .sorted()
                .toList();
        return new InstanceOptions(
                policy, excusesAbsent, identity, all.equals(List.of(NONE)) ? List.of() : all, program, isNative);
    }

    /** Returns the fields of {@code --ignoring}; none if the stored ones hold. */
    public List<String> ignored() {
        return Objects.requireNonNullElse(ignored, List.of());
    }

    public InstanceOptions withProgram(DeclaredReads reads, List<String> safeguards) {
        return new InstanceOptions(policy, excusesAbsent, identity, ignored, new Program(reads, safeguards), isNative);
    }

    public InstanceOptions withNativeForm(boolean isOn) {
        return new InstanceOptions(policy, excusesAbsent, identity, ignored, program, isOn);
    }

    public InstanceOptions withWaves(String sizes) {
        if (sizes.strip().equalsIgnoreCase(NONE)) {
            return with(policy.withSizes(NONE));
        }
        var _ = new WaveSizes(sizes);
        return with(policy.withSizes(sizes.replaceAll("\\s", "")));
    }

    public InstanceOptions withWaveBy(String field) {
        return with(policy.withWaveBy(filled("the field", field)));
    }

    public InstanceOptions withCanaryPer(String field) {
        return with(policy.withCanaryPer(filled("the field", field)));
    }

    public InstanceOptions withSoak(Duration time) {
        return with(policy.withSoakMicros(TimeUnit.MICROSECONDS.convert(time)));
    }

    public InstanceOptions withCheck() {
        return with(policy.withCheck());
    }

    public InstanceOptions withTolerance(long targets) {
        if (targets < 0) {
            throw new IllegalArgumentException("the number of tolerated targets is at least 0, not " + targets);
        }
        return with(policy.withTolerance(targets));
    }

    public InstanceOptions withWaveTimeout(Duration time) {
        return with(policy.withTimeoutMicros(TimeUnit.MICROSECONDS.convert(time)));
    }

    public InstanceOptions withWindow(String text) {
        var _ = CallWindow.parse(text);
        return with(policy.withWindow(filled("the window", text)));
    }

    /** An unset variable of a script must not switch a safeguard off. */
    private static String filled(String what, String text) {
        if (text.isBlank()) {
            throw new IllegalArgumentException(what + " is empty; give one, or leave out the option");
        }
        return text.strip();
    }

    /** Returns the reads of the instance's program; null for a driver in Java, which chooses its own. */
    public @Nullable DeclaredReads reads() {
        return program == null ? null : program.reads;
    }

    public boolean isNative() {
        return Objects.requireNonNullElse(isNative, false);
    }

    /** Returns the field of {@code --identity}; empty if there is none, or if the stored one holds. */
    public String identity() {
        return identity.equals(NONE) ? "" : identity;
    }

    public boolean hasIdentity() {
        return !identity().isEmpty();
    }

    /** Returns whether an identity, or {@code none}, was given. */
    public boolean decidesIdentity() {
        return !identity.isEmpty();
    }

    /** Returns the given policy; {@link WavePolicy#NONE} if there are no waves, or if the stored ones hold. */
    public WavePolicy waves() {
        if (!policy.sizes().isEmpty() && !policy.sizes().equals(NONE)) {
            return policy;
        } else if (!policy.withSizes("").equals(DEFAULTS)) {
            throw new IllegalArgumentException(
                    "the options of a roll-out need waves; give their sizes too, such as 1,10%,100%, or 100% for a single wave");
        }
        return WavePolicy.NONE;
    }

    /**
     * Returns the settings of a reconciler after this instance has started.
     *
     * @throws ReconcilerException if the instance would follow waves that need a check
     */
    public StoredSettings mergeInto(StoredSettings stored, String name) {
        boolean followsWaves = policy.sizes().isEmpty() && stored.hasWaves();
        StoredSettings merged = new StoredSettings(
                stored.pattern(),
                stored.branch(),
                stored.agents(),
                followsWaves ? stored.waves() : waves(),
                excusesAbsent || (followsWaves && stored.excusesAbsent()),
                decidesIdentity() ? identity() : stored.identity(),
                Objects.requireNonNullElse(ignored, stored.ignored()),
                Objects.requireNonNullElse(isNative, stored.isNativeForm()),
                program == null ? List.of() : program.safeguards);
        if (followsWaves && stored.waves().hasCheck()) {
            throw new ReconcilerException(
                    FaultKind.CONFLICT,
                    "the waves of the reconciler " + name + " need a check, and this instance has none; start it with "
                            + OptionList.ofWaves(merged) + ", or remove the waves with --waves none");
        }
        return merged;
    }
}

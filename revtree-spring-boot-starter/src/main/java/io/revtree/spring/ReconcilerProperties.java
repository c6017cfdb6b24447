package io.revtree.spring;

import io.revtree.reconciler.Reconciler;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;

/**
 * The properties {@code revtree.reconcilers.NAME.*} of one {@link ConfigReconciler}. A property that is not set has the default of
 * {@link Reconciler.Builder}. A time without a unit is in seconds.
 *
 * @param enabled whether this instance of the application runs the reconciler
 * @param branch branch to follow; by default that of the root
 * @param instance text by which the status names this instance; by default the host and the id of the process
 * @param concurrency number of calls at a time; 16 by default
 * @param timeout time after which a call has failed and is interrupted; 30s by default
 * @param backoff pause after a failure
 * @param callsPerSecond greatest rate at which calls begin; by default there is no limit
 * @param pauseAfterFailures number of failing targets at which the reconciler pauses; by default it does not
 * @param allowMassRemoval whether more than half of at least ten targets may be removed at once, without a pause
 * @param sealed whether calls get secrets as sealed texts
 * @param collectGarbage whether the reconciler collects the garbage of the store hourly
 * @param drift settings of the method with ConfigDriftCheck
 * @param waves cumulative sizes of the waves of a roll-out, such as 1,10%,100%, or none; by default the stored policy holds
 * @param waveBy field by which the targets of a roll-out are ordered
 * @param soak time for which a wave waits after its targets are applied; 0s by default
 * @param check name of the bean of the type WaveCheck that must pass each wave
 * @param tolerate number of targets that may fail without halting their roll-out; 0 by default
 * @param waveTimeout time for the calls of a wave, and again for its check; 10m by default
 * @param window hours in which calls begin, such as Sat 02:00-04:00 Europe/Lisbon; by default all
 * @param excuseAbsent whether confirmations, waits and the order of wave-by leave absent targets out
 * @param identity the field by which the method finds a device, so that replacing its node is a move; "none" removes it
 * @param canaryPer field whose values, or whose elements, each get a canary of their own
 * @param ignoring fields whose changes make no target due, such as a status that the method stores; "none" removes them
 */
public record ReconcilerProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable String branch,
        @Nullable String instance,
        @Nullable Integer concurrency,
        @DurationUnit(ChronoUnit.SECONDS) @Nullable Duration timeout,
        @Nullable Backoff backoff,
        @Nullable Double callsPerSecond,
        @Nullable Long pauseAfterFailures,
        @DefaultValue("false") boolean allowMassRemoval,
        @DefaultValue("false") boolean sealed,
        @DefaultValue("true") boolean collectGarbage,
        @Nullable Drift drift,
        @Nullable List<String> waves,
        @Nullable String waveBy,
        @DurationUnit(ChronoUnit.SECONDS) @Nullable Duration soak,
        @Nullable String check,
        @Nullable Long tolerate,
        @DurationUnit(ChronoUnit.SECONDS) @Nullable Duration waveTimeout,
        @Nullable String window,
        @DefaultValue("false") boolean excuseAbsent,
        @Nullable String identity,
        @Nullable String canaryPer,
        @Nullable List<String> ignoring) {

    static final ReconcilerProperties DEFAULTS = new ReconcilerProperties(
            true, null, null, null, null, null, null, null, false, false, true, null, null, null, null, null, null,
            null, null, false, null, null, null);

    /**
     * The pause after a failure, which doubles with each attempt.
     *
     * @param first pause after the first failure
     * @param max longest pause
     */
    public record Backoff(
            @DurationUnit(ChronoUnit.SECONDS) @DefaultValue("1s")
            Duration first,

            @DurationUnit(ChronoUnit.SECONDS) @DefaultValue("5m")
            Duration max) {}

    /**
     * The search for drift.
     *
     * @param interval time between two checks of a target; 10m by default
     * @param repair whether a target that has drifted is called again, instead of being reported
     */
    public record Drift(
            @DurationUnit(ChronoUnit.SECONDS) @DefaultValue("10m")
            Duration interval,

            @DefaultValue("false") boolean repair) {

        static final Drift DEFAULTS = new Drift(Duration.ofMinutes(10), false);
    }

    /** Gives a builder all settings but those of drift and the check. */
    void applyTo(Reconciler.Builder<?> builder) {
        builder.allowMassRemoval(allowMassRemoval)
                .sealed(sealed)
                .collectGarbage(collectGarbage)
                .excuseAbsent(excuseAbsent);
        Optional.ofNullable(branch).ifPresent(builder::branch);
        Optional.ofNullable(identity).ifPresent(builder::identity);
        Optional.ofNullable(ignoring).ifPresent(fields -> fields.forEach(builder::ignoring));
        Optional.ofNullable(instance).ifPresent(builder::instance);
        Optional.ofNullable(concurrency).ifPresent(builder::concurrency);
        Optional.ofNullable(timeout).ifPresent(builder::timeout);
        Optional.ofNullable(backoff).ifPresent(pause -> builder.backoff(pause.first(), pause.max()));
        Optional.ofNullable(callsPerSecond).ifPresent(builder::callsPerSecond);
        Optional.ofNullable(pauseAfterFailures).ifPresent(builder::pauseAfterFailures);
        Optional.ofNullable(waves).ifPresent(sizes -> builder.waves(String.join(",", sizes)));
        Optional.ofNullable(waveBy).ifPresent(builder::waveBy);
        Optional.ofNullable(canaryPer).ifPresent(builder::canaryPer);
        Optional.ofNullable(soak).ifPresent(builder::soak);
        Optional.ofNullable(tolerate).ifPresent(builder::tolerate);
        Optional.ofNullable(waveTimeout).ifPresent(builder::waveTimeout);
        Optional.ofNullable(window).ifPresent(builder::window);
    }
}

package io.revtree.reconciler.differential;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options with which an instance starts, or with which an admin describes agents. Null stands for an option that is not given.
 *
 * @param reads the declared reads; null for a driver in Java, which chooses its own
 */
record ScriptedOptions(
        String name,
        String pattern,
        String branch,
        @Nullable String waves,
        @Nullable String waveBy,
        @Nullable Duration soak,
        boolean hasCheck,
        long tolerated,
        @Nullable Duration waveTimeout,
        @Nullable String window,
        boolean excusesAbsent,
        @Nullable String identity,
        @Nullable Boolean isNative,
        @Nullable List<String> reads,
        boolean readsReferences,
        boolean hasAgents,
        boolean isSealed,
        int concurrency,
        long failuresMax,
        boolean allowsMassRemoval) {

    static final Duration TIMEOUT = Duration.ofMinutes(1);
    static final Duration BACKOFF_FIRST = Duration.ofSeconds(10);
    static final Duration BACKOFF_MAX = Duration.ofMinutes(2);

    /** Returns options of which most are refused, for a reconciler of another name or for that of the history. */
    static ScriptedOptions wrong(ScriptWorld world) {
        int fault = world.random.nextInt(6);
        return new ScriptedOptions(
                world.any(ScriptWorld.NAME, "other"),
                fault == 0
                        ? world.any("/sites/**", "/sites", "/sites/*/hosts/*", "/profiles/*", "/settings", "/*/*")
                        : ScriptWorld.PATTERN,
                world.branchName,
                fault == 1 ? world.any("0", "2,1", "x", "101%", "50%,10%", "none", "1,".repeat(120) + "1") : "1",
                fault == 2 ? world.any(" ", "nothing", "dns", "password", "ports") : "ring",
                null,
                false,
                fault == 3 ? -1 : 0,
                null,
                fault == 4
                        ? world.any(" ", "often", "25:00-26:00 UTC", "Xyz 01:00-02:00 UTC", "01:00-02:00 Nowhere")
                        : null,
                false,
                fault == 5 ? world.any(" ", "nothing", "peers") : null,
                null,
                null,
                false,
                false,
                false,
                1,
                1,
                false);
    }

    /** Draws options within the features of a history. */
    static ScriptedOptions draw(ScriptWorld world, String name, boolean hasAgents, boolean isFirst) {
        String waves = !world.has(Feature.WAVES)
                ? null
                : world.chance(isFirst && !world.has(Feature.POLICY_CHANGES) ? 0 : 25)
                        ? world.any("none", "")
                        : world.any("1", "1,2", "1,50%", "1,25%,100%", "2,4", "1,2,3", "30%", "100%");
        boolean hasWaves = waves != null && !waves.isEmpty() && !waves.equals("none");
        boolean declares = hasAgents || (world.has(Feature.DECLARED_READS) && (isFirst || world.chance(85)));
        boolean reads = declares && world.has(Feature.READS);
        List<String> declared = reads && world.chance(40)
                ? List.of(world.any("/profiles", "/profiles/p0", "/profiles/p3", "/settings", "/sites/a/switches/s1"))
                : List.of();
        return new ScriptedOptions(
                name,
                ScriptWorld.PATTERN,
                world.branchName,
                "".equals(waves) ? null : waves,
                hasWaves && world.has(Feature.RINGS)
                        ? world.any(
                                "ring",
                                "ring",
                                "ring",
                                "profile",
                                "labels.k0",
                                "tier",
                                world.has(Feature.FREE_JSON) ? "vars.a.b" : "ring")
                        : null,
                hasWaves && world.has(Feature.SOAKS) ? Duration.ofSeconds(world.any(10, 30, 120)) : null,
                hasWaves && !hasAgents && world.has(Feature.CHECKS),
                hasWaves && world.has(Feature.TOLERANCE) ? world.any(1, 1, 2, 5) : 0,
                hasWaves && world.chance(80) ? Duration.ofSeconds(world.any(60, 120, 300)) : null,
                hasWaves && world.has(Feature.WINDOWS)
                        ? world.any(
                                "00:00-00:20 UTC",
                                "Mon-Wed,Sun 23:00-01:15 Europe/Berlin",
                                "Mon 00:05-00:05 UTC",
                                "00:10-24:00 utc",
                                "02:30-03:10 America/New_York")
                        : null,
                world.has(Feature.EXCUSES) && (isFirst || world.chance(60)),
                world.has(Feature.IDENTITIES) && !hasAgents && (isFirst || world.chance(50))
                        ? world.any(
                                "address",
                                "address",
                                "address",
                                "address",
                                "vlan",
                                "none",
                                world.has(Feature.FREE_JSON) ? "vars.a.b" : "ring")
                        : null,
                (world.has(Feature.NATIVE_FORM) && world.chance(80)) ? world.chance(60) : null,
                declares ? declared : null,
                reads && world.chance(80),
                hasAgents,
                world.chance(20),
                world.any(2, 4, 16, 16),
                world.has(Feature.BRAKES) ? world.any(1, 2, 3) : Long.MAX_VALUE,
                !world.has(Feature.BRAKES) && world.chance(50));
    }
}

package io.revtree.simulation;

import java.time.Duration;
import java.util.List;
import java.util.Random;

/**
 * Settings of a run with reconcilers.
 *
 * @param instances number of concurrent instances; one that is gone is replaced
 * @param fences whether devices refuse a call whose number is below the highest that they have seen
 * @param concurrency calls at a time
 * @param timeout the time-out of a call, which is shorter or longer than a takeover
 * @param skew greatest error of a wall clock; above an hour, it makes reconcilers collect garbage
 * @param failures probability that a call fails
 * @param hangs probability that a call hangs before its write, and again after it
 * @param mishaps measure for the probability that an instance is killed, stopped, stalled or cut off from the store
 * @param faultRates probabilities of the faults of single store calls
 * @param sticky probability that a thread continues instead of another one
 * @param cacheBytes cache of each process: enough for everything, or nothing
 */
record ReconcilerPlan(
        int instances,
        boolean fences,
        int concurrency,
        Duration timeout,
        Duration skew,
        double failures,
        double hangs,
        double mishaps,
        FaultRates faultRates,
        double sticky,
        long cacheBytes) {

    static ReconcilerPlan of(Random random) {
        return new ReconcilerPlan(
                2 + random.nextInt(2),
                random.nextBoolean(),
                1 + random.nextInt(4),
                Duration.ofSeconds(random.nextBoolean() ? 4 : 25),
                Network.any(List.of(Duration.ofSeconds(1), Duration.ofMinutes(1), Duration.ofHours(2)), random),
                random.nextInt(3) * 0.15,
                random.nextInt(3) * 0.06,
                random.nextInt(4) * 0.002,
                random.nextInt(3) == 0 ? FaultRates.NONE : FaultRates.of(random),
                random.nextInt(3) * 0.4,
                random.nextInt(8) == 0 ? 0 : 64 << 20);
    }
}

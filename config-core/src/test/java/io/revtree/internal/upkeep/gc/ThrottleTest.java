package io.revtree.internal.upkeep.gc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The rate limit of a collection. A slow machine only waits longer, so the test has no upper bound. */
class ThrottleTest {

    @Test
    void eachBatchWaitsUntilAllEarlierOnesArePaidFor() {
        long began = System.nanoTime();
        Throttle throttle = new Throttle(1_000);

        for (int batch = 0; batch < 4; batch++) {
            throttle.take(50);
        }

        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(Duration.ofMillis(150));
    }
}

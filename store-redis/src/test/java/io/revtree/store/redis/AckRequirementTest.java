package io.revtree.store.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AckRequirementTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    @ParameterizedTest
    @CsvSource({"1, 1, 0, true", "1, 0, 1, false", "2, 1, 0, false", "2, 1, 1, true", "2, 1, 2, true"})
    void aofCountsTheMasterAndNeedsIt(int servers, long master, long replicas, boolean isMet) {
        assertThat(new AckRequirement(true, servers, TIMEOUT).isMetBy(List.of(master, replicas)))
                .isEqualTo(isMet);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true", "3, true"})
    void replicaCountsOnlyReplicas(long replicas, boolean isMet) {
        assertThat(new AckRequirement(false, 2, TIMEOUT).isMetBy(replicas)).isEqualTo(isMet);
    }
}

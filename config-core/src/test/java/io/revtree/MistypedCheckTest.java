package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A check whose pattern can match nothing accepts every commit. */
@Isolated("captures the log")
class MistypedCheckTest extends CheckedRoots {
    @Test
    void aMistypedPatternIsLoggedOnce() {
        try (CapturedLog log = new CapturedLog()) {
            ConfigRoot root = open((commit, out) -> {
                assertThat(commit.changed("/adaptres/*")).isEmpty();
                assertThat(commit.changed("/adapters/absent")).isEmpty();
            });
            Sample.set(root, "3", "a");
            Sample.set(root, "3", "b");

            assertThat(log.text())
                    .containsOnlyOnce("nothing in the schema matches")
                    .contains("/adaptres/*");
        }
    }
}

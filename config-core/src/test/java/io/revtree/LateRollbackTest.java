package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.status.DeadlineStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A rollback comes after an outage of any length, which looks like a restored snapshot. */
@Isolated("captures the log")
class LateRollbackTest extends WaitingCommits {
    @Test
    void aRollbackLongAfterItsDeadlineNamesTheWayBack() {
        try (CapturedLog log = new CapturedLog()) {
            bob().rollback(waitingVersion("2"));
            assertThat(log.text()).doesNotContain("snapshot");

            String id = waitingVersion("3");
            DeadlineStatus late = later(600).confirmations().settle().get(0);

            assertThat(version()).isEmpty();
            assertThat(log.text()).contains(id, "snapshot", "revtree revert " + late.result());
        }
    }
}

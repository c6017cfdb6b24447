package io.revtree.internal.commit.branch;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.TransactionId;
import io.revtree.internal.check.gate.CommitInfo;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DraftQueueTest {

    private final DraftQueue queue = new DraftQueue();

    /** Returns a commit of this thread that has waited for a second. */
    private static PendingCommit pending(long ticket) {
        long now = System.nanoTime();
        return new PendingCommit(
                new CommitInfo(new TransactionId(0, ticket), "anna", ""),
                head -> {
                    throw new AssertionError("nothing is drafted here");
                },
                ticket,
                now - TimeUnit.SECONDS.toNanos(1),
                now + TimeUnit.MINUTES.toNanos(1));
    }

    /** A thread can be held up between its arrival and its first look at the queue. */
    @Test
    void aCommitThatArrivedBeforeAllThatWaitGoesNext() {
        PendingCommit early = pending(1);
        PendingCommit late = pending(2);
        queue.add(late);
        queue.fallsAsleep(late);

        assertThat(queue.startDraft(early)).isTrue();
        assertThat(queue.endDraft(early)).isTrue();
        assertThat(queue.nextToWake()).isSameAs(late);
    }

    @Test
    void aCommitThatArrivedLaterLetsTheOneThatHasWaitedForLongGoNext() {
        PendingCommit early = pending(1);
        queue.add(early);
        queue.fallsAsleep(early);

        assertThat(queue.startDraft(pending(2))).isFalse();
        assertThat(queue.startDraft(early)).isTrue();
    }
}

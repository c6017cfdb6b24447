package io.revtree;

import static io.revtree.ContendedBranch.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.RefName;
import io.revtree.internal.commit.refs.WriterQueueRef;
import io.revtree.internal.fault.InvalidNameException;
import io.revtree.store.KvStore;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The ref in which writers queue is invisible to users, and disturbs nothing that lists refs. */
@Timeout(120)
class WriterQueueTest {

    private static final String NAME = QUEUE.substring(HeadRef.PREFIX.length());

    private final KvStore store = Sample.store();
    private final KvStore other = Sample.store();
    private final ConfigRoot root = ConfigRoot.create(store, Sample.base());

    @AfterEach
    void close() {
        root.close();
        store.close();
        other.close();
    }

    private void leaveQueueOfDeadWriter() {
        store.compareAndSetRef(
                QUEUE,
                null,
                WriterQueueRef.EMPTY.with(new WriterQueueRef.Writer(1, 1)).value());
    }

    @Test
    void verifyingPruningCollectingAndCopyingWorkWhileWritersTakeTurns() {
        try (ContendedBranch writers = new ContendedBranch(store)) {
            writers.awaitQueue();
            assertThat(ConfigRoot.verify(store).faults()).isEmpty();
            writers.awaitQueue();
            Maintenance.copy(store, other, progress -> {});
            writers.awaitQueue();
            root.prune(Retention.lastCommits(2).grace(Duration.ofHours(1)));
            writers.awaitQueue();
            root.collectGarbage();
        }
        assertThat(other.listRefs(HeadRef.PREFIX)).doesNotContainKey(QUEUE);
        assertThat(ConfigRoot.verify(store).faults()).isEmpty();
    }

    @Test
    void aUserNeitherSeesNorTakesItsName() {
        leaveQueueOfDeadWriter();

        assertThat(root.branches()).containsOnlyKeys("main");
        assertThatThrownBy(() -> root.branch(NAME)).isInstanceOf(RevisionNotFoundException.class);
        assertThatThrownBy(() -> root.at(NAME)).isInstanceOf(RevisionNotFoundException.class);
        assertThatThrownBy(() -> root.branch(NAME, "main"))
                .isInstanceOf(InvalidNameException.class)
                .hasMessageContaining("reserved");
    }

    @Test
    void aCollectionDeletesTheQueueOfDeadWriters() {
        leaveQueueOfDeadWriter();

        root.collectGarbage();

        assertThat(store.readRef(QUEUE)).isNull();
    }

    @Test
    void theQueueOfABranchWithTheLongestNameHasAnAllowedName() {
        String ref = WriterQueueRef.name("n".repeat(RefName.BYTES_MAX));

        assertThat(RefName.allowed(ref.substring(HeadRef.PREFIX.length()))).isTrue();
    }

    @Test
    void writersLeaveABranchAloneThatAnEarlierReleaseGaveTheNameOfTheQueue() {
        byte[] head = Objects.requireNonNull(store.readRef("heads/main"));
        store.compareAndSetRef(QUEUE, null, head);
        store.compareAndSetRef(
                "heads/main", head, HeadRef.parse("heads/main", head).claimedValue());

        Sample.set(root, "1", "without a turn");

        assertThat(store.readRef(QUEUE)).isEqualTo(head);
        assertThat(root.branches()).containsOnlyKeys("main", NAME);
    }
}

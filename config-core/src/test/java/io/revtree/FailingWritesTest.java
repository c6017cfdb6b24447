package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.internal.commit.repository.MetaRef;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.UnknownOutcomeException;
import io.revtree.store.tck.ForwardingStore;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A store answers reads, but every write ends in doubt, as with a full disk. */
class FailingWritesTest {

    private static final String REASON = "the disk is full";

    private volatile boolean isFull;

    private final KvStore store = new ForwardingStore(Sample.store()) {
        @Override
        public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
            return publish(Map.of(), name, expected, next);
        }

        @Override
        public boolean publish(
                Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
            if (isFull) {
                throw new UnknownOutcomeException(REASON);
            }
            return super.publish(blobs, ref, expected, next);
        }
    };
    private final ConfigRoot root = ConfigRoot.create(store, Sample.base());

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    @Test
    @Tag("ci")
    void everyWriteFailsWithTheReasonOfTheStore() {
        Sample.set(root, "0", "1");
        isFull = true;

        assertThat(List.<ThrowingCallable>of(
                        () -> Sample.set(root, "0", "2"),
                        () -> Sample.set(root.with(WaitingCommits.ANNA), "0", "2"),
                        () -> root.tag("t", "main"),
                        () -> root.prune(WaitingCommits.NEWEST),
                        () -> new MetaRef(store).compress(true),
                        root::collectGarbage))
                .allSatisfy(write -> assertThatThrownBy(write)
                        .hasMessageContaining(REASON)
                        .hasMessageNotContaining("others")
                        .message()
                        .doesNotContainPattern("may have been committed.*nothing was committed"));
    }
}

package io.revtree;

import static io.revtree.Sample.large;
import static io.revtree.Sample.set;
import static io.revtree.Sample.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.sample.Voltha;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import io.revtree.store.tck.FaultyStore.Fault;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A before hook that cannot read the tree has not vetoed the change. */
class FaultsInHooksTest {

    private final FaultyStore store = FaultyStore.over(Sample.store(), 1);

    /** Another process, without hooks. */
    @AutoClose
    private final ConfigRoot other = ConfigRoot.builder(store)
            .follow(false)
            .create(Sample.base().toBuilder().addAdapters(large("source", "1")).build());

    @AutoClose
    private final ConfigRoot root =
            ConfigRoot.builder(store).follow(false).cacheBytes(0).load(Voltha.getDefaultInstance());

    /** Registers a hook that copies a value from the store. Its first call causes a fault before it reads. */
    private void copyAfter(Runnable fault) {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        root.proxy("/adapters/3").before(ChangeKind.UPDATE, change -> {
            if (isFirst.getAndSet(false)) {
                fault.run();
            }
            set(root, "4", version(root, "source"));
        });
    }

    @Test
    void aSingleEditSurvivesOneFailedRead() {
        copyAfter(() -> store.fail(Call.READ_BLOBS, 1, Fault.UNAVAILABLE));
        set(root, "3", "new");
        assertThat(version(root, "4")).isEqualTo("1");
    }

    @Test
    void anEditOfATransactionCanBeRepeatedAfterAnOutage() {
        copyAfter(() -> store.chance(Call.READ_BLOBS, Fault.UNAVAILABLE, 1));
        try (ConfigTransaction tx = root.begin()) {
            assertThatThrownBy(() -> set(tx, "3", "new")).isInstanceOf(StoreUnavailableException.class);
            store.heal();
            assertThat(version(tx, "3")).isEmpty();
            set(tx, "3", "new");
            tx.commit();
        }
        assertThat(version(root, "4")).isEqualTo("1");
    }

    @Test
    void transactStartsOverIfItsBaseIsCollected() {
        copyAfter(() -> {
            set(other, "source", "2");
            other.prune(Retention.latestAndTagged().grace(Duration.ZERO));
            other.collectGarbage();
        });
        root.transactVoid(tx -> set(tx, "3", "new"));
        assertThat(version(root, "4")).isEqualTo("2");
    }

    @Test
    void aMissingObjectIsReportedAsDamage() {
        copyAfter(() -> store.deleteBlobs(store.scanBlobs().toList(), store.moment()));
        assertThatThrownBy(() -> set(root, "3", "new")).isInstanceOf(CorruptObjectException.class);
    }

    @Test
    void theUnknownOutcomeOfAnotherWriteIsNotThatOfTheChange() {
        copyAfter(() -> {
            throw new UnknownOutcomeException("no answer");
        });
        assertThatThrownBy(() -> set(root, "3", "new"))
                .isInstanceOf(RejectedChangeException.class)
                .hasCauseInstanceOf(UnknownOutcomeException.class);
    }
}

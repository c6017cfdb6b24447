package io.revtree;

import static io.revtree.Sample.large;
import static io.revtree.Sample.set;
import static io.revtree.Sample.version;
import static io.revtree.internal.util.thread.Latches.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.sample.Adapter;
import io.revtree.store.KvStore;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import io.revtree.store.tck.FaultyStore.Call;
import io.revtree.store.tck.FaultyStore.Fault;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that throw, hang, edit, or cannot read the tree. */
class FaultsInChecksTest extends CheckedRoots {

    private static CommitCheck throwing(Throwable fault) {
        return (commit, out) -> {
            if (fault instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) fault;
        };
    }

    @Test
    void aCheckThatThrowsRefusesTheCommitAndThePreview() {
        // A conflict or an unknown outcome within a check must not pass for that of the commit.
        for (Throwable fault : List.of(
                new IllegalStateException("broken"),
                new AssertionError("broken"),
                new ContentionException("broken"),
                new UnknownOutcomeException("broken"))) {
            PreparedCommit edit = open(NO_BAD_VERSION, throwing(fault)).prepare(tx -> set(tx, "1", "new"));
            assertThatThrownBy(edit::preview).isInstanceOf(RejectedChangeException.class);
            assertThatThrownBy(edit::submit)
                    .isInstanceOf(RejectedChangeException.class)
                    .hasMessageContaining("check 2 of 2 failed")
                    .cause()
                    .isSameAs(fault);
        }
        assertThat(other.refresh().log()).hasSize(1);
    }

    @Test
    void theTimeLimitHoldsForTheFirstCommit() {
        try (KvStore empty = Sample.store()) {
            ConfigRoot.Builder builder = ConfigRoot.builder(empty)
                    .follow(false)
                    .hookTimeout(Duration.ofNanos(1))
                    .check(NO_BAD_VERSION);
            assertThatThrownBy(() -> builder.create(Sample.base()))
                    .isInstanceOf(RejectedChangeException.class)
                    .hasMessageContaining("hookTimeout");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCheckThatHangsHoldsUpNoOtherCommitAndItsOwnNeverLands(boolean inAnOutage) {
        CountDownLatch began = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        AtomicBoolean isFirst = new AtomicBoolean(true);
        ConfigRoot root =
                open(ConfigRoot.builder(store).follow(false).hookTimeout(Duration.ofMillis(50)), (commit, out) -> {
                    if (isFirst.getAndSet(false)) {
                        began.countDown();
                        await(release);
                        if (inAnOutage) {
                            throw new StoreUnavailableException("no answer");
                        }
                    }
                });
        CompletableFuture<Void> slow =
                CompletableFuture.runAsync(() -> set(root, "1", "slow"), task -> new Thread(task).start());
        await(began);
        set(root, "2", ""); // waits for its turn, and has no check that a busy machine could make too slow
        release.countDown();

        assertThatThrownBy(slow::join)
                .cause()
                .isInstanceOf(inAnOutage ? StoreUnavailableException.class : RejectedChangeException.class);
        assertThat(root.refresh().log()).hasSize(1);
    }

    @Test
    void aCheckCannotEditOrCommitOnAnyBranch() {
        other.branch("lab", "main");
        List<Consumer<ConfigRoot>> edits = List.of(
                root -> set(root, "2", "by a check"),
                root -> set(root.branch("lab"), "2", "by a check"),
                root -> root.transactVoid(tx -> set(tx, "2", "by a check")),
                root -> root.merge("main", "lab"),
                root -> root.prepare(tx -> set(tx, "2", "by a check")).preview());
        for (Consumer<ConfigRoot> edit : edits) {
            AtomicReference<ConfigRoot> root = new AtomicReference<>();
            root.set(open((commit, out) -> edit.accept(root.get())));
            PreparedCommit commit = root.get().prepare(tx -> set(tx, "1", "new"));
            assertThatThrownBy(commit::preview).hasMessageContaining("can only read");
            assertThatThrownBy(commit::submit)
                    .isInstanceOf(RejectedChangeException.class)
                    .hasMessageContaining("can only read");
        }
        assertThat(other.branches().values()).allMatch(head -> head.sequence() == 0);
    }

    @Test
    void aCheckCannotJoinTheBeforeHookThatItsCommitComesFrom() {
        AtomicReference<ConfigRoot> root = new AtomicReference<>();
        root.set(open((commit, out) -> {
            if (commit.branch().equals("lab")) {
                assertThatThrownBy(() -> set(root.get(), "2", "by a check")).hasMessageContaining("can only read");
                assertThatThrownBy(() -> root.get().transactVoid(tx -> set(tx, "2", "by a check")))
                        .hasMessageContaining("can only read");
                assertThatThrownBy(() -> root.get().edit("/adapters/2", Adapter.class, old -> large("2", "")))
                        .hasMessageContaining("can only read");
            }
        }));
        ConfigBranch lab = root.get().branch("lab", "main");
        root.get().proxy("/adapters/1").before(ChangeKind.UPDATE, change -> set(lab, "1", "copied"));
        set(root.get(), "1", "new");
        assertThat(version(lab, "1")).isEqualTo("copied");
    }

    /** Opens a root whose check reads from the store. Its first call causes a fault before it reads. */
    private ConfigRoot readingAfter(Runnable fault) {
        other.add("/adapters", large("source", "1"));
        AtomicBoolean isFirst = new AtomicBoolean(true);
        return open(ConfigRoot.builder(store).follow(false).cacheBytes(0), (commit, out) -> {
            if (isFirst.getAndSet(false)) {
                fault.run();
            }
            assertThat(version(commit.after(), "source")).isNotEmpty();
        });
    }

    @Test
    void aCommitSurvivesOneFailedReadOfACheck() {
        ConfigRoot root = readingAfter(() -> store.fail(Call.READ_BLOBS, 1, Fault.UNAVAILABLE));
        set(root, "3", "new");
        assertThat(version(root, "3")).isEqualTo("new");
    }

    @Test
    void anOutageStaysAnOutage() {
        ConfigRoot root = readingAfter(() -> store.chance(Call.READ_BLOBS, Fault.UNAVAILABLE, 1));
        assertThatThrownBy(() -> root.prepare(tx -> set(tx, "3", "new")).preview())
                .isInstanceOf(StoreUnavailableException.class);
        store.heal();
        assertThatThrownBy(() -> set(open(throwing(new StoreUnavailableException("no answer"))), "3", "new"))
                .isInstanceOf(StoreUnavailableException.class);
    }

    @Test
    void aCommitStartsOverIfTheHeadIsCollectedUnderItsCheck() {
        ConfigRoot root = readingAfter(() -> {
            set(other, "source", "2");
            other.prune(Retention.latestAndTagged().grace(Duration.ZERO));
            other.collectGarbage();
        });
        set(root, "3", "new");
        assertThat(version(root, "3")).isEqualTo("new");
    }

    @Test
    void aPreviewWhoseHeadIsCollectedUnderItsCheckReportsNoDamage() {
        ConfigRoot root = readingAfter(() -> {
            set(other, "source", "2");
            other.prune(Retention.latestAndTagged().grace(Duration.ZERO));
            other.collectGarbage();
        });
        assertThatThrownBy(() -> root.prepare(tx -> set(tx, "3", "new")).preview())
                .isInstanceOf(PrunedRevisionException.class);
    }
}

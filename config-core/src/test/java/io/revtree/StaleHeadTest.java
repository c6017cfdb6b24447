package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls on a root that has not seen the commits of another one yet. */
class StaleHeadTest {

    private final String url = "memory:" + UUID.randomUUID();
    private final KvStore store = KvStores.open(url);
    private final ConfigRoot other = ConfigRoot.builder(store).follow(false).create(Sample.base());
    private final ConfigRoot root = ConfigRoot.builder(store).follow(false).load(Sample.base());

    @AfterEach
    void close() {
        root.close();
        other.close();
        store.close();
    }

    @Test
    void anEditEqualToTheKnownStateStillRevertsTheChangeOfAnotherRoot() {
        other.update("/adapters/1", Sample.adapter("1", "theirs"));
        root.update("/adapters/1", Sample.adapter("1"));
        assertThat(other.refresh().get("/adapters/1", Adapter.class).getVersion())
                .isEmpty();
        assertThat(root.log()).hasSize(3);
    }

    @Test
    void anEditEqualToTheNewestStateMakesNoCommit() {
        other.update("/adapters/1", Sample.adapter("1", "theirs"));
        root.update("/adapters/1", Sample.adapter("1", "theirs"));
        assertThat(root.log()).hasSize(2);
    }

    @Test
    void anEditThatOnlyAnOutdatedStateRefusesSucceeds() {
        other.add("/adapters", Sample.adapter("new"));
        root.update("/adapters/new", Sample.adapter("new", "2"));
        assertThat(root.get("/adapters/new", Adapter.class).getVersion()).isEqualTo("2");
        other.remove("/adapters/1");
        root.add("/adapters", Sample.adapter("1", "3"));
        assertThat(root.get("/adapters/1", Adapter.class).getVersion()).isEqualTo("3");
    }

    @Test
    void aTransactionThatConflictsOnlyWithAnOutdatedStateLands() {
        try (ConfigTransaction tx = root.begin()) {
            tx.update("/adapters/1", Sample.adapter("1", "ours"));
            root.update("/adapters/1", Sample.adapter("1", "between"));
            other.refresh();
            other.update("/adapters/1", Sample.adapter("1"));
            tx.commit();
        }
        assertThat(other.refresh().get("/adapters/1", Adapter.class).getVersion())
                .isEqualTo("ours");
    }

    @Test
    void aTransactionEditsTheContentThatItRequires() {
        other.update("/adapters/1", Sample.adapter("1", "theirs"));
        RevisionId read = other.head().revision("/adapters/1", 0);
        root.transactVoid(tx -> tx.require("/adapters/1", 0, read).update("/adapters/1", Sample.adapter("1")));
        assertThat(Sample.version(other.refresh(), "1")).isEmpty();
    }

    @Test
    void aTransactionFindsANodeWhoseContentItRequires() {
        other.add("/adapters", Sample.adapter("new"));
        RevisionId read = other.head().revision("/adapters/new", 0);
        root.transactVoid(tx -> tx.require("/adapters/new", 0, read).remove("/adapters/new"));
        assertThat(other.refresh().exists("/adapters/new")).isFalse();
    }

    @Test
    void outdatedContentThatOnlyThisRootStillKnowsIsAConflictWithoutFurtherTries() {
        RevisionId outdated = root.head().revision("/adapters/1", 0);
        Sample.set(other, "1", "theirs");
        AtomicInteger tries = new AtomicInteger();
        assertThatThrownBy(() -> root.transactVoid(tx -> {
                    tries.incrementAndGet();
                    tx.require("/adapters/1", 0, outdated).remove("/adapters/1");
                }))
                .isInstanceOf(MergeConflictException.class);
        assertThat(tries).hasValue(1);
    }

    @Test
    void requiredContentThatATransactionDidNotBeginWithIsAConflict() {
        try (ConfigTransaction tx = root.begin()) {
            other.update("/adapters/1", Sample.adapter("1", "theirs"));
            tx.require("/adapters/1", 0, other.head().revision("/adapters/1", 0));
            tx.update("/adapters/1", Sample.adapter("1"));
            assertThat(tx.preview().conflicts()).extracting(Conflict::path).containsExactly("/adapters/1");
            assertThatThrownBy(tx::commit).isInstanceOf(MergeConflictException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/adapters/1", "/adapters/new", "/adapters", "/"})
    void aTransactionRunsAgainIfARequiredPathChangedAlthoughItsEditsChangeNothing(String required) {
        AtomicInteger tries = new AtomicInteger();

        root.transactVoid(tx -> {
            if (tries.incrementAndGet() == 1) {
                Sample.set(other, "1", "theirs");
                other.add("/adapters", Sample.adapter("new"));
            }
            tx.require(required);
            Sample.set(tx, "1", "");
            if (tx.exists("/adapters/new")) {
                tx.remove("/adapters/new");
            }
        });
        assertThat(Sample.version(other.refresh(), "1")).isEmpty();
        assertThat(other.exists("/adapters/new")).isFalse();
    }

    @Test
    void aProxyReadsTheNewestStateIfTheKnownOneWasCollected() {
        other.put("/adapters/1", Sample.large("1", "old"));
        try (ConfigRoot cold = ConfigRoot.builder(store).follow(false).load(Sample.base());
                ConfigProxy proxy = cold.proxy("/")) {
            other.put("/adapters/1", Sample.large("1", "new"));
            other.prune(Retention.lastCommits(1).grace(Duration.ZERO));
            other.collectGarbage();

            assertThat(proxy.get("/adapters/1")).isEqualTo(other.get("/adapters/1"));
        }
    }

    @Test
    void aTagNamesTheCommitOfAnotherRoot() {
        other.remove("/adapters/1");

        assertThat(root.tag("good")).isEqualTo(other.head().commit());
    }

    @Test
    void anEditDoesNotReadTheHeadAndATransactionReadsItOnce() {
        try (FaultyStore counted = FaultyStore.over(KvStores.open(url), 1);
                ConfigRoot writer = ConfigRoot.builder(counted).follow(false).load(Sample.base())) {
            long before = headReads(counted);

            writer.update("/adapters/1", Sample.adapter("1", "edit"));
            assertThat(headReads(counted)).isEqualTo(before);

            writer.transactVoid(tx -> Sample.set(tx, "1", "transaction"));
            assertThat(headReads(counted)).isEqualTo(before + 1);
        }
    }

    private static long headReads(FaultyStore store) {
        return store.events().stream()
                .filter(event -> event.call() == Call.READ_REF && "heads/main".equals(event.subject()))
                .count();
    }

    @Test
    void aTransactionOutlastsAFailedReadOfTheHead() {
        try (FaultyStore faulty = FaultyStore.over(KvStores.open(url), 1);
                ConfigRoot writer = ConfigRoot.builder(faulty).follow(false).load(Sample.base())) {
            Sample.set(other, "1", "theirs");
            faulty.fail(Call.READ_REF, 1, FaultyStore.Fault.UNAVAILABLE);

            writer.transactVoid(tx -> Sample.set(tx, "1", ""));
        }

        assertThat(Sample.version(other.refresh(), "1")).isEmpty();
    }

    @Test
    void aPreviewIncludesTheCommitsOfAnotherRoot() {
        try (ConfigTransaction tx = root.begin()) {
            tx.update("/adapters/1", Sample.adapter("1", "ours"));
            other.update("/adapters/1", Sample.adapter("1", "theirs"));
            assertThat(tx.preview().conflicts()).extracting(Conflict::field).containsExactly("version");
        }
    }

    @Test
    void readsAfterARefreshSeeItsStateEvenWhileACommitIsUnderWay() throws Exception {
        FaultyStore slow = FaultyStore.over(KvStores.open(url), 1);
        CountDownLatch out = new CountDownLatch(1);
        CountDownLatch goOn = new CountDownLatch(1);
        slow.before(Call.PUBLISH, 1, () -> {
            out.countDown();
            try {
                goOn.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try (ConfigRoot busy = ConfigRoot.builder(slow).follow(false).load(Sample.base())) {
            Future<?> commit = thread.submit(() -> busy.remove("/adapters/0"));
            assertThat(out.await(1, TimeUnit.MINUTES)).isTrue();
            other.remove("/adapters/1");
            assertThat(busy.refresh().exists("/adapters/1")).isFalse();
            assertThat(busy.exists("/adapters/1")).isFalse();
            assertThat(busy.begin().exists("/adapters/1")).isFalse();
            goOn.countDown();
            commit.get();
            assertThat(busy.keys("/adapters")).containsExactly("2", "3", "4");
        } finally {
            goOn.countDown();
            thread.shutdown();
            slow.close();
        }
    }

    @Test
    void theStateAtATimeIncludesTheCommitsOfAnotherRoot() {
        other.remove("/adapters/1");
        assertThat(root.at(Instant.now().plusSeconds(1)).exists("/adapters/1")).isFalse();
    }

    @Test
    void aBranchThatAnotherRootDeletedIsCreatedWhereRequested() {
        root.branch("side", "main").remove("/adapters/0");
        other.deleteBranch("side");
        ConfigBranch side = root.branch("side", "main");
        assertThat(side.exists("/adapters/0")).isTrue();
        assertThat(side.log()).hasSize(1);
    }

    @Test
    void anUnchangedSmallTreeDoesNotBreakARequirement() {
        try (KvStore alone = Sample.store()) {
            ConfigRoot.builder(alone).follow(false).create(version("1")).close();
            try (ConfigRoot reader = ConfigRoot.builder(alone).follow(false).load(version("1"));
                    ConfigTransaction tx = reader.begin().require("/")) {
                tx.update("/", version("3"));
                reader.update("/", version("2"));
                reader.update("/", version("1"));
                tx.commit();
                assertThat(reader.get("/", Voltha.class).getVersion()).isEqualTo("3");
            }
        }
    }

    @Test
    void aTransactionOfAClosedRootCommitsNothing() {
        ConfigTransaction tx = root.begin();
        tx.remove("/adapters/1");
        root.close();
        assertThatThrownBy(tx::commit).isInstanceOf(IllegalStateException.class).hasMessageContaining("closed");
        tx.close();
        assertThat(other.refresh().exists("/adapters/1")).isTrue();
    }

    private static Voltha version(String version) {
        return Voltha.newBuilder().setVersion(version).build();
    }
}

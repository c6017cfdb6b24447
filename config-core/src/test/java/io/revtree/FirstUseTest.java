package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.TreeOpener;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.history.index.SpanSizes;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.proposal.ProposalProtos;
import io.revtree.store.KvStore;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two processes use a part of an empty store for the first time. One overtakes the other before each of its calls in turn. */
class FirstUseTest {

    private static void race(Consumer<KvStore> use, Consumer<ConfigRoot> check) {
        Thread racer = Thread.currentThread();
        for (Call call : List.of(Call.READ_REF, Call.LIST_REFS, Call.PUBLISH, Call.COMPARE_AND_SET_REF)) {
            for (int nth = 1; ; nth++) {
                KvStore shared = Sample.store();
                try (FaultyStore slow = FaultyStore.over(shared, 1)) {
                    AtomicBoolean isOvertaken = new AtomicBoolean();
                    use.accept(slow.before(call, nth, () -> {
                        if (Thread.currentThread() == racer) {
                            use.accept(shared);
                            isOvertaken.set(true);
                        }
                    }));
                    if (!isOvertaken.get()) {
                        break;
                    }
                    try (ConfigRoot root =
                            ConfigRoot.builder(shared).follow(false).load()) {
                        check.accept(root);
                    }
                }
            }
        }
    }

    private static Consumer<KvStore> opened(Consumer<ConfigRoot> use) {
        return store -> {
            try (ConfigRoot root = ConfigRoot.builder(store).follow(false).open(Sample.base())) {
                use.accept(root);
            }
        };
    }

    @Test
    void bothOpenTheSameTree() {
        race(
                opened(root ->
                        root.add("/adapters", Sample.adapter(UUID.randomUUID().toString()))),
                root -> assertThat(root.log()).hasSize(3));
    }

    @Test
    @Tag("ci")
    void bothRegisterTheSameReconcilerWhichIsNotTakenForACopy() {
        race(
                store -> {
                    ConfigRoot.builder(store).follow(false).open(Sample.base()).close();
                    Repository repository = new TreeOpener(store, TreeSettings.standard()).load(null);
                    RootParts.of(repository, SpanSizes.STANDARD)
                            .ledgers()
                            .register("push", "/adapters/*", "main", Message.class, InstanceOptions.STORED, null);
                    repository.close();
                },
                root -> assertThat(root.reconcilers().status("push").paused()).isNull());
    }

    @Test
    @Tag("ci")
    void bothRecordTheirDeadlines() {
        race(
                opened(root -> root.with(WaitingCommits.ANNA)
                        .add("/adapters", Sample.adapter(UUID.randomUUID().toString()))),
                root -> assertThat(root.confirmations().unconfirmed()).hasSize(2));
    }

    @Test
    @Tag("ci")
    void manyProcessesOnASlowStoreAllRecordTheirProposals() {
        int processes = 12;
        ExecutorService threads = Executors.newFixedThreadPool(processes);
        try (FaultyStore store = FaultyStore.over(Sample.store(), 1)) {
            Stream.of(Call.values()).forEach(call -> store.delay(call, Duration.ofMillis(5), Duration.ofMillis(5)));
            Consumer<KvStore> propose = opened(root -> Bridge.CORE
                    .proposalRecords(root)
                    .add(ProposalProtos.Entry.newBuilder()
                            .setState(ProposalProtos.Entry.State.OPEN)
                            .build()));

            Stream.generate(() -> CompletableFuture.runAsync(() -> propose.accept(store), threads))
                    .limit(processes)
                    .toList()
                    .forEach(CompletableFuture::join);

            opened(root -> assertThat(Bridge.CORE.proposalRecords(root).list()).hasSize(processes))
                    .accept(store);
        } finally {
            threads.shutdownNow();
        }
    }
}

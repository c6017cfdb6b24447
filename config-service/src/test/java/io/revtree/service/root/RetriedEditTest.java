package io.revtree.service.root;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigRoot;
import io.revtree.Region;
import io.revtree.ShiftedElementException;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.AdapterConfig;
import io.revtree.examples.access.Network;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.Write;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests for an edit by position whose first try loses to another commit. */
class RetriedEditTest {

    private static final String ADAPTER = "/adapters/a";

    private final KvStore store = KvStores.open("memory:");
    private final ConfigRoot root = ConfigRoot.create(
            store, Network.newBuilder().addAdapters(adapter("a", "b", "c")).build());

    private static Adapter adapter(String... endpoints) {
        return Adapter.newBuilder()
                .setId("a")
                .setConfig(AdapterConfig.newBuilder().addAllEndpoints(List.of(endpoints)))
                .build();
    }

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private void setSecondWhileAnotherCommits(Adapter other) {
        setSecondWhileAnotherCommits(1, other);
    }

    private void setSecondWhileAnotherCommits(int times, Adapter other) {
        Edit[] edits = Stream.generate(
                        () -> new Edit.Update(ADAPTER, new Patch.Assigned(List.of("config.endpoints[1]=mine"))))
                .limit(times)
                .toArray(Edit[]::new);
        EditRun run = new EditRun(
                Write.Edits.of(edits), root.head(), root::schemaOf, new JsonCodec(Network.getDescriptor()), Region.ALL);
        AtomicBoolean isFirstTry = new AtomicBoolean(true);
        var _ = root.prepare(transaction -> {
                    run.accept(transaction);
                    if (isFirstTry.getAndSet(false)) {
                        CompletableFuture.runAsync(() -> root.update(ADAPTER, other), Thread::startVirtualThread)
                                .join();
                    }
                })
                .submit();
    }

    @Test
    void itIsMadeAgainIfItsElementHasStayed() {
        setSecondWhileAnotherCommits(adapter("a", "b", "c", "d"));

        assertThat(root.get(ADAPTER)).isEqualTo(adapter("a", "mine", "c", "d"));
    }

    @Test
    void manyOfOneNodeAreRefusedAfterAnyChangeOfItSinceItsVersionsAreNotKept() {
        assertThatThrownBy(() -> setSecondWhileAnotherCommits(9, adapter("a", "b", "c", "d")))
                .isInstanceOf(ShiftedElementException.class);
    }

    @Test
    void itIsRefusedIfItsElementHasShifted() {
        assertThatThrownBy(() -> setSecondWhileAnotherCommits(adapter("b", "c")))
                .isInstanceOf(ShiftedElementException.class)
                .hasMessageContaining("config.endpoints[1] may be another element");
        assertThat(root.get(ADAPTER)).isEqualTo(adapter("b", "c"));
    }
}

package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.EarlierLibrary;
import io.revtree.reconciler.Reconciler;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The library of release 0.2 had the tree open before its upgrade, and cleans it beside a reconciler. */
@Tag("ci")
class EarlierCollectorIT {

    private final List<String> calls = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void itDestroysNeitherTheRecordsNorTheLease(int graceMinutes) throws Exception {
        try (EarlierLibrary earlier = new EarlierLibrary("0.2");
                KvStore store = KvStores.open("memory:" + UUID.randomUUID())) {
            ConfigRoot.builder(store)
                    .formatVersion(1)
                    .create(Voltha.getDefaultInstance())
                    .close();
            Object old = earlier.callStatic("ConfigRoot", "load", store);
            ConfigRoot.upgrade(store);
            Duration grace = Duration.ofMinutes(graceMinutes);

            try (ConfigRoot root = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
                try (Reconciler push = start(root)) {
                    for (int round = 0; round < 5; round++) {
                        root.put("/adapters/" + round, adapter(round, "applied"));
                        earlier.pruneAndCollect(old, grace);
                        awaitArrival(root);
                    }
                    assertThat(push.isActive()).isTrue();
                    assertThat(root.reconcilers().status("push").instance()).isNotNull();
                }
                // From here on, only the records have the applied state of these two.
                root.put("/adapters/0", adapter(0, "newer"));
                root.remove("/adapters/1");
                byte[] lease = Objects.requireNonNull(store.readRef("leases/reconciler/push"));
                earlier.pruneAndCollect(old, grace);
                earlier.call(old, "close");
                assertThat(store.readRef("leases/reconciler/push")).isEqualTo(lease);
            }

            assertThat(ConfigRoot.verify(store).faults()).isEmpty();
            calls.clear();
            try (ConfigRoot root = ConfigRoot.load(store, Voltha.getDefaultInstance());
                    Reconciler push = start(root)) {
                awaitArrival(root);
                assertThat(push.problem()).isNull();
            }
            assertThat(calls).containsExactlyInAnyOrder("/adapters/0 was applied", "/adapters/1 was applied");
        }
    }

    private Reconciler start(ConfigRoot root) {
        return Reconciler.builder(root, "push", "/adapters/*", Adapter.class).start(target -> {
            Adapter applied = target.applied();
            calls.add(target.path() + " was " + (applied == null ? "absent" : applied.getVersion()));
        });
    }

    private static void awaitArrival(ConfigRoot root) throws InterruptedException {
        assertThat(root.reconcilers()
                        .await("push", "main", Duration.ofMinutes(2))
                        .isComplete())
                .isTrue();
    }

    private static Adapter adapter(int id, String version) {
        return Adapter.newBuilder()
                .setId(Integer.toString(id))
                .setVersion(version)
                .build();
    }
}

package consumers.modules;

import consumers.modules.exported.Device;
import consumers.modules.exported.Inventory;
import io.revtree.ConfigRoot;
import io.revtree.reconciler.Reconciler;
import io.revtree.status.Arrival;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.time.Duration;
import java.util.UUID;

public final class Main {

    private Main() {}

    public static void main(String[] arguments) throws InterruptedException {
        try (KvStore store = KvStores.open("rocksdb:" + arguments[0] + "/" + UUID.randomUUID());
                ConfigRoot root = ConfigRoot.open(store, Inventory.getDefaultInstance())) {
            root.add(
                    "/devices",
                    Device.newBuilder().setId("olt-01").setSite("Faro").build());
            check("Faro".equals(root.get("/devices/olt-01", Device.class).getSite()), "the device is there");
            try (Reconciler push =
                    Reconciler.builder(root, "push", "/devices/*", Device.class).start(target -> {})) {
                Arrival arrival = root.reconcilers().await(push.name(), "main", Duration.ofMinutes(2));
                check(arrival.isComplete(), "the device is applied");
            }
        }
        try (KvStore store = KvStores.open("memory:hidden");
                ConfigRoot root = ConfigRoot.open(store, consumers.modules.hidden.Inventory.getDefaultInstance())) {
            throw new IllegalStateException("messages that protobuf cannot see were accepted by " + root);
        } catch (RuntimeException e) {
            check(
                    String.valueOf(e.getMessage()).contains("exports consumers.modules.hidden to com.google.protobuf"),
                    "the error says what to add to module-info.java: " + e);
        }
    }

    private static void check(boolean right, String what) {
        if (!right) {
            throw new AssertionError(what);
        }
    }
}

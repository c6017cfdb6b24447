package consumers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import consumers.inventory.Device;
import consumers.inventory.Inventory;
import io.revtree.ConfigRoot;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TreeTest {

    /** Returns the URLs that the project names, each with a tree of its own. */
    static String[] urls() {
        return System.getProperty("urls").split(" ");
    }

    @ParameterizedTest
    @MethodSource("urls")
    void commitsAreThereWhenTheTreeIsOpenedAgain(String pattern) {
        String url = pattern.replace("{tree}", "consumer-" + UUID.randomUUID());
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.open(store, Inventory.getDefaultInstance())) {
            root.add(
                    "/devices",
                    Device.newBuilder().setId("olt-01").setSite("Faro").build());
        }
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.open(store, Inventory.getDefaultInstance())) {
            assertEquals("Faro", root.get("/devices/olt-01", Device.class).getSite());
            assertEquals(2, root.log().count());
        }
    }
}

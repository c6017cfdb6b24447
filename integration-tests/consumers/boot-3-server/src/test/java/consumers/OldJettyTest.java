package consumers;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import consumers.inventory.Inventory;
import io.revtree.ConfigRoot;
import io.revtree.server.RevtreeServer;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import org.junit.jupiter.api.Test;

class OldJettyTest {

    @Test
    void anOldJettyIsNamedInTheError() {
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.open(store, Inventory.getDefaultInstance())) {
            String message = assertThrows(IllegalStateException.class, () -> RevtreeServer.builder(root).start().close())
                    .getMessage();
            assertTrue(message.contains("selects 12.0.") && message.contains("jetty.version"), message);
        }
    }
}

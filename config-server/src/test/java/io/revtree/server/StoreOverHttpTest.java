package io.revtree.server;

import io.revtree.ConfigRoot;
import io.revtree.examples.access.Network;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.tck.KvStoreContract;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

/** The server offers another store than that of its tree, since the contract wants an empty one. */
@DisplayName("The store of a server")
@Tag("ci")
class StoreOverHttpTest extends KvStoreContract {

    private final KvStore treeStore = KvStores.open("memory:");
    private final KvStore served = KvStores.open("memory:");
    private final ConfigRoot root = ConfigRoot.create(treeStore, Network.getDefaultInstance());

    @SuppressWarnings("NullAway.Init") // set before each test
    private RevtreeServer server;

    @BeforeEach
    void serve() throws IOException {
        server = RevtreeServer.builder(root)
                .store(served)
                .withoutLogin("anna")
                .stopIdleMillis(1)
                .start();
    }

    @AfterEach
    void stop() {
        server.close();
        root.close();
        served.close();
        treeStore.close();
    }

    @Override
    protected KvStore open() {
        return KvStores.open(server.uri().toString());
    }

    @Override
    protected boolean persists() {
        return false;
    }

    @Override
    protected boolean countsThreads() {
        return false;
    }
}

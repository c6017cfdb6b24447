package io.revtree.store.redis;

import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;

/** Connects to the master that holds a tree, which can be another server each time. To be used by one thread at a time. */
interface MasterConnector extends AutoCloseable {

    /**
     * Locates the master and connects to it.
     *
     * @throws StoreUnavailableException if there is no master at present
     * @throws StoreException if the servers are not as the URL or the client says
     */
    NodeClient connectToMaster();

    /** Closes what this object has opened, while any thread may use it. */
    @Override
    void close();
}

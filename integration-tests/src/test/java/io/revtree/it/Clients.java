package io.revtree.it;

import io.revtree.store.KvStores;

/** Client libraries of stores. */
public final class Clients {

    private Clients() {}

    /**
     * Opens and closes a store with long timeouts. The first connection of a JVM loads the client's classes, which on a
     * busy machine takes longer than the short timeouts of tests about faults.
     */
    public static void load(String url) {
        KvStores.open(UrlOptions.with(UrlOptions.with(url, "requestTimeout=1m"), "connectTimeout=1m"))
                .close();
    }
}

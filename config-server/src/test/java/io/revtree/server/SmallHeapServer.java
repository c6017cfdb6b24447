package io.revtree.server;

import io.revtree.ConfigRoot;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** Program that serves a network, prints its URL, and ends with its input. */
final class SmallHeapServer {

    static final Network NETWORK = Network.newBuilder()
            .addAdapters(Adapter.newBuilder().setId("a"))
            .addDevices(Device.newBuilder().setId("olt-01"))
            .build();

    private SmallHeapServer() {}

    public static void main(String[] arguments) throws IOException {
        KvStore store = KvStores.open("memory:");
        RevtreeServer server = RevtreeServer.builder(ConfigRoot.create(store, NETWORK))
                .store(store)
                .withoutLogin("anna")
                .memory(Runtime.getRuntime().maxMemory(), TimeUnit.MINUTES.toMillis(10))
                .start();
        System.out.println(server.uri());
        System.in.readAllBytes();
        System.exit(0);
    }
}

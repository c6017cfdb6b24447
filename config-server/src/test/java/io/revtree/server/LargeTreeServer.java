package io.revtree.server;

import io.revtree.ConfigRoot;
import io.revtree.store.KvStores;
import java.io.IOException;

/** Program that serves the tree in a store, prints its URL, and ends with its input. */
final class LargeTreeServer {

    private LargeTreeServer() {}

    public static void main(String[] arguments) throws IOException {
        ConfigRoot root = ConfigRoot.load(KvStores.open(arguments[0]));
        System.out.println(
                RevtreeServer.builder(root).withoutLogin("anna").start().uri());
        System.in.readAllBytes();
        System.exit(0);
    }
}

package io.revtree.server;

import io.revtree.ConfigRoot;

/** Servers that stop at once. Others wait a second for the idle connections of their clients. */
public final class TestServers {

    private TestServers() {}

    /** Returns the builder of such a server. */
    public static RevtreeServer.Builder builder(ConfigRoot root) {
        return RevtreeServer.builder(root).stopIdleMillis(1);
    }
}

package io.revtree.it.stand;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Unused ports, each returned once. They are below the range that systems use for outgoing connections, so the port of
 * a stopped server stays free. JVMs that run side by side share the range without overlap, so that none
 * takes the port of a server that another one has stopped.
 */
public final class Ports {

    private static final int FIRST = 20_000;
    private static final int COUNT = 12_000;

    private static final int JVMS = Integer.getInteger("revtree.it.jvms", 1);
    private static final int JVM = Integer.parseInt(System.getProperty("revtree.it.jvm", "0"));

    private static int next = ThreadLocalRandom.current().nextInt(COUNT);

    private Ports() {}

    public static synchronized int free() {
        for (int i = 0; i < COUNT; i++) {
            int port = FIRST + next;
            next = (next + 1) % COUNT;
            if (port % JVMS == JVM % JVMS && isFree(port)) {
                return port;
            }
        }
        throw new IllegalStateException("none of the " + COUNT + " ports from " + FIRST + " is free");
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}

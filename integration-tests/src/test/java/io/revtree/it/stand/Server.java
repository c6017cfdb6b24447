package io.revtree.it.stand;

/** One server process or container that a test may kill and pause. */
public interface Server {

    /** Address for local clients. It never changes, even after restarts. */
    String host();

    int port();

    /** Kills it (SIGKILL), and waits until it is gone. Unlike in a power failure, written files need no sync to survive. */
    void kill();

    /** Restarts it with the same port and data, and waits until it answers. */
    void start();

    /** Pauses it (SIGSTOP, or a paused container): connections stay open, but nothing answers. */
    void pause();

    /** Ends a pause. */
    void resume();
}

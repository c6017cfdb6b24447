package io.revtree.it.stand;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Server that the tests started. One thread at a time, except for {@link #close}. */
abstract class Node implements Server {

    final Launch launch;

    Node(Launch launch) {
        this.launch = launch;
    }

    @Override
    public final String host() {
        return "127.0.0.1";
    }

    @Override
    public final int port() {
        return launch.port();
    }

    @Override
    public final void start() {
        begin();
        await();
    }

    /** Starts it without waiting. */
    abstract void begin();

    abstract boolean isAlive();

    /** Returns the end of its log, for failure messages. */
    abstract String lastWords();

    /** Ends it and removes its files. */
    abstract void close();

    /** Waits until it answers. */
    final void await() {
        await("does not answer", launch.probe());
    }

    final void await(String otherwise, Probe probe) {
        long began = System.nanoTime();
        long deadline = began + launch.patience().toNanos();
        @Nullable IOException last = null;
        while (System.nanoTime() < deadline && isAlive()) {
            try {
                if (probe.answers()) {
                    return;
                }
            } catch (IOException e) {
                last = e;
            }
            try {
                // Servers do not announce that they are up, so this polls.
                TimeUnit.NANOSECONDS.sleep(Eventually.pauseNanos(began));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while waiting for " + this, e);
            }
        }
        throw new IllegalStateException(
                this + (isAlive() ? " " + otherwise + " in " + launch.patience().toSeconds() + " s" : " died")
                        + (last == null ? "" : " (" + last + ")") + "; it said last:\n" + lastWords(),
                last);
    }

    @Override
    public String toString() {
        return launch.engine().label() + " on " + host() + ":" + port();
    }
}

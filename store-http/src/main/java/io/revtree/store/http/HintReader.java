package io.revtree.store.http;

import io.revtree.store.RefHints;
import io.revtree.store.StoreException;
import io.revtree.store.internal.WatchThread;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the server's hints of changed refs in a thread of its own, and connects again when the connection breaks or
 * falls silent. Thread-safe.
 */
final class HintReader implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HintReader.class);

    /** Time in which the server would have said three times that the connection lives. */
    static final Duration SILENCE_MAX = Duration.ofSeconds(3 * StoreService.ALIVE_SECONDS);

    private static final long PAUSE_MILLIS_MAX = 5_000;

    private final StoreClient client;
    private final RefHints hints;
    private final Duration silenceMax;
    private final CountDownLatch connected = new CountDownLatch(1);
    private final WatchThread thread = new WatchThread();
    private volatile @Nullable DataInputStream stream;

    HintReader(StoreClient client, RefHints hints, Duration silenceMax) {
        this.client = client;
        this.hints = hints;
        this.silenceMax = silenceMax;
    }

    /** Starts to read, unless that has happened; returns when the server sends hints, or cannot be reached. */
    void start() {
        thread.start("revtree-hints", this::read);
        try {
            boolean _ = connected.await(client.requestTimeout().toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void read() {
        long pauseMillis = 10;
        while (!thread.isStopped()) {
            try (DataInputStream in = client.send(
                    StoreRoute.WATCH, out -> StoreFrames.write(out, ""), client.requestTimeout(), silenceMax)) {
                stream = in;
                if (thread.isStopped()) {
                    return;
                }
                pauseMillis = 10;
                boolean isFirst = connected.getCount() > 0;
                connected.countDown();
                if (!isFirst) {
                    hints.anyChanged(); // hints may have been lost with the connection before
                }
                while (StoreFrames.hasNext(in)) {
                    hints.changed(StoreFrames.readText(in));
                }
            } catch (IOException | StoreException e) {
                if (!thread.isStopped()) {
                    LOG.debug("No hints of refs from {} for now: {}", client.shown(), e.getMessage());
                }
            }
            connected.countDown();
            if (!thread.pause(Duration.ofMillis(pauseMillis))) {
                return;
            }
            pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
        }
    }

    @Override
    public void close() {
        thread.stop(); // first, so that the thread itself closes a later stream
        DataInputStream open = stream;
        connected.countDown();
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                LOG.debug("The stream of hints from {} was closed already", client.shown(), e);
            }
        }
    }
}

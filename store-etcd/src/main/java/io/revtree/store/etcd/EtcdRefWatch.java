package io.revtree.store.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Deadline;
import io.grpc.Status;
import io.revtree.store.RefHints;
import io.revtree.store.StoreException;
import io.revtree.store.internal.WatchThread;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watch on the refs of a tree in etcd, which tells the store's listeners of each ref that may have changed.
 *
 * <p>It remembers the next revision that it needs. When the connection or the server ends the watch, it opens another
 * one from that revision, on the server that is current then. If etcd has compacted revisions that it still needed, it
 * hints at all refs.
 */
final class EtcdRefWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.store.etcd.RefWatch");
    private static final long BACKOFF_MILLIS_MIN = 50;
    private static final int BACKOFF_DOUBLINGS_MAX = 6;
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(5);

    private final Cluster cluster;
    private final EtcdKeys keys;
    private final RefHints hints;
    private final WatchThread thread = new WatchThread();
    private long nextRevision; // the first revision not seen yet, 0 for the newest; only used by the thread
    private int failures; // since the last successful start; only used by the thread

    EtcdRefWatch(Cluster cluster, EtcdKeys keys, RefHints hints, long from) {
        this.cluster = cluster;
        this.keys = keys;
        this.hints = hints;
        this.nextRevision = from;
        thread.start("revtree-etcd-watch", this::run);
    }

    private void run() {
        try {
            long backoffMillis = 0;
            while (thread.pause(Duration.ofMillis(backoffMillis))) {
                follow();
                backoffMillis = BACKOFF_MILLIS_MIN << Math.min(failures++, BACKOFF_DOUBLINGS_MAX);
            }
        } catch (InterruptedException e) {
            LOG.debug("the watch of refs at {} has ended", cluster); // only close interrupts it
        }
    }

    /** Opens a watch and follows it to its end. */
    private void follow() throws InterruptedException {
        WatchCreateRequest request = WatchCreateRequest.newBuilder()
                .setKey(keys.refs())
                .setRangeEnd(EtcdKeys.endOfPrefix(keys.refs()))
                .setStartRevision(nextRevision)
                .setProgressNotify(true)
                .build();
        EtcdLogin.Token token;
        WatchStream newStream;
        try {
            token = cluster.token(Deadline.after(cluster.requestTimeout().toNanos(), TimeUnit.NANOSECONDS));
            newStream = cluster.watch(request, token);
        } catch (StoreException e) {
            LOG.debug("no watch of refs could be opened", e);
            return;
        }
        try (WatchStream stream = newStream) {
            WatchStream.Message message = stream.take();
            while (message.response() != null) {
                if (!handle(message.response(), token)) {
                    return;
                }
                message = stream.take();
            }
            ended(stream, message.status());
        }
    }

    private void ended(WatchStream stream, Status status) {
        if (thread.isStopped()) {
            return;
        }
        if (failures == 0) {
            LOG.info(
                    "The watch of refs at {} has ended and is opened again from revision {}: {}",
                    stream.endpoint(),
                    nextRevision,
                    EtcdFaults.textOf(status));
        }
        if (status.getCode() == Status.Code.RESOURCE_EXHAUSTED) {
            nextRevision = 0; // the changes since then do not fit into one message
        }
        cluster.leave(stream.endpoint(), stream.connection());
    }

    /** Handles a response. Returns false if this watch cannot continue and another must be opened. */
    private boolean handle(WatchResponse response, EtcdLogin.Token token) {
        long revision = response.getHeader().getRevision();
        if (response.getCanceled()) {
            cancelled(response, token);
            return false;
        }
        if (response.getCreated()) {
            return created(revision);
        }
        if (response.getEventsCount() == 0) {
            nextRevision = Math.max(
                    nextRevision, revision); // a progress notification: all events before that revision have been sent
            return true;
        }
        for (Event event : response.getEventsList()) {
            ByteString key = event.getKv().getKey();
            nextRevision = Math.max(nextRevision, event.getKv().getModRevision() + 1);
            hints.changed(keys.parseRef(key));
        }
        return true;
    }

    private boolean created(long revision) {
        failures = 0;
        if (nextRevision > revision + 1) {
            // The member is behind, or the cluster was restored from a backup. The revision may never come.
            nextRevision = 0;
            return false;
        }
        if (nextRevision == 0) {
            nextRevision = revision + 1;
            hints.anyChanged();
        }
        return true;
    }

    private void cancelled(WatchResponse response, EtcdLogin.Token token) {
        if (response.getCompactRevision() > 0) {
            LOG.debug("the changes of refs from revision {} are compacted at {}", nextRevision, cluster);
            nextRevision = 0;
            return;
        }
        if (failures == 0) {
            LOG.warn(
                    "The server cancelled the watch of refs at {}; trying again: {}",
                    cluster,
                    response.getCancelReason());
        }
        if (cluster.hasLogin()) {
            cluster.discard(token); // a refused token may be the reason, and its message varies
        }
    }

    /**
     * Ends the watch promptly. When this returns, no hint is being delivered, except one that called this method
     * itself.
     */
    @Override
    public void close() {
        thread.stop();
        thread.interrupt();
        thread.close(CLOSE_WAIT, () -> {});
    }
}

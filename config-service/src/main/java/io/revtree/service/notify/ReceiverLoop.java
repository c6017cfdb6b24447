package io.revtree.service.notify;

import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.internal.bridge.EventRecords;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.lease.LeaseKeeper;
import io.revtree.service.access.Permit;
import io.revtree.store.RefSubscription;
import io.revtree.store.StoreException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The thread that serves one receiver. It holds the receiver's lease only around its work. So idle servers write nothing, and during a
 * long backoff another server tries, which may have a better route. It keeps the lease during a pause that the receiver has
 * asked for, which thus binds all servers. Thread-safe.
 */
final class ReceiverLoop {

    private static final int IDLE_POLLS_MAX = 20;
    private static final long STOP_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final EventRecords records;
    private final String name;
    private final EventSender sender;
    private final List<EventCursor> cursors;
    private final Thread thread;
    private volatile boolean stopping;
    private volatile boolean isFailing;
    private volatile boolean isHinted;

    // Only the thread uses these.
    private @Nullable LeaseKeeper lease;
    private long neededNanos;
    private @Nullable RefSubscription hints;

    ReceiverLoop(
            ConfigRoot root,
            EventRecords records,
            EventReceiver receiver,
            EventOrigin origin,
            Supplier<Permit> server) {
        this.records = records;
        this.name = receiver.name();
        this.sender = new EventSender(receiver.endpoint(), origin);
        this.cursors = receiver.kinds().stream()
                .sorted()
                .map(kind -> new EventCursor(root, records, receiver, sender, kind, server))
                .toList();
        this.thread = SystemCalls.daemon(this::run, "revtree-notify-" + name);
    }

    String name() {
        return name;
    }

    boolean isFailing() {
        return isFailing;
    }

    void start() {
        thread.start();
    }

    void stop() {
        stopping = true;
        SystemCalls.unpark(thread);
    }

    /** Lets a delivery in progress end, which would be repeated otherwise, but does not wait for a receiver that hangs. */
    void awaitStop(long stoppedNanos) {
        SystemCalls.await(thread, Math.max(1, stoppedNanos + STOP_NANOS - SystemCalls.nanoTime()));
        thread.interrupt();
        SystemCalls.await(thread, STOP_NANOS);
    }

    private void run() {
        long pollNanos = records.pollInterval().toNanos();
        try {
            while (!stopping) {
                clearHint();
                boolean hasMoved = false;
                for (EventCursor cursor : cursors) {
                    hasMoved |= !stopping && cursor.advance(this::maySend);
                    isFailing = cursors.stream().anyMatch(EventCursor::isFailing)
                            || (lease != null && lease.problem() != null);
                    if (cursor.isGone()) {
                        return;
                    }
                }
                if (!hasMoved && !stopping) {
                    if ((SystemCalls.nanoTime() - neededNanos) / IDLE_POLLS_MAX > pollNanos
                            && sender.pauseNanos() == 0) {
                        release();
                    }
                    pause(pollNanos);
                }
            }
        } finally {
            boolean _ = Thread.interrupted();
            release();
            if (hints != null) {
                hints.close();
            }
        }
    }

    private void clearHint() {
        isHinted = false;
        try {
            if (hints == null) {
                hints = records.watch(() -> isHinted = true);
            }
        } catch (StoreException | ConfigException e) {
            isHinted = true; // the cursors report the fault
        }
    }

    /** A round takes several reads for each kind, so an idle receiver waits for a hint, and polls only in case that is lost. */
    private void pause(long pollNanos) {
        int polls = 0;
        do {
            SystemCalls.parkNanos(this, pollNanos);
        } while (++polls < IDLE_POLLS_MAX && !isHinted && !stopping && !isFailing && lease == null);
    }

    private boolean maySend() {
        while (!stopping && sender.pauseNanos() > 0) {
            SystemCalls.parkNanos(this, sender.pauseNanos());
        }
        neededNanos = SystemCalls.nanoTime();
        if (lease == null) {
            lease = records.lease(name, () -> SystemCalls.unpark(thread));
            lease.start();
        }
        return !stopping && lease.tenure() != 0;
    }

    private void release() {
        if (lease != null) {
            lease.stop();
            lease = null;
        }
    }
}

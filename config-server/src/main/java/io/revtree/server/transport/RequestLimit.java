package io.revtree.server.transport;

import io.revtree.server.transport.Refusal.Reason;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * Limit of what requests hold at once: places among those that are worked on, or bytes. Others wait in the order of their
 * arrival without a thread, so that a store which does not answer leaves threads for requests that do not need it.
 * Thread-safe.
 */
public final class RequestLimit {

    private static final int WAITING_MAX = 1_000;

    private final long waitMillisMax;
    private final Supplier<Server> server;

    // Guarded by this.

    /** The requests that wait, the oldest first. */
    private final Map<Runnable, Waiter> waiting = new LinkedHashMap<>();

    private long free;

    /** The amount that a request waits for, and the task that refuses it when it has waited for too long. */
    private record Waiter(long amount, Scheduler.Task expiry) {}

    /**
     * Creates a limit.
     *
     * @param amountMax how much requests hold together
     * @param waitMillisMax how long another one waits for its turn
     * @param server has the threads, once it has started
     */
    public RequestLimit(long amountMax, long waitMillisMax, Supplier<Server> server) {
        this.free = amountMax;
        this.waitMillisMax = waitMillisMax;
        this.server = server;
    }

    /**
     * Answers a request in this thread, or later in another one. It holds one place meanwhile.
     *
     * @param work answers it, and throws nothing
     * @param refuse called instead if too many requests wait, or this one has waited for too long
     */
    public void run(Runnable work, Consumer<Refusal> refuse) {
        Runnable inPlace = () -> {
            try {
                work.run();
            } finally {
                release(1);
            }
        };
        acquire(1, inPlace, refuse);
    }

    /**
     * Takes an amount, which {@link #release} gives back.
     *
     * @param granted called when it is taken, in this or another thread
     * @param refuse called instead if too many requests wait, or this one has waited for too long
     */
    public void acquire(long amount, Runnable granted, Consumer<Refusal> refuse) {
        boolean isFree;
        synchronized (this) {
            isFree = waiting.isEmpty() && amount <= free;
            if (isFree) {
                free -= amount;
            } else if (waiting.size() < WAITING_MAX) {
                Runnable expire = () -> expire(granted, refuse);
                Scheduler.Task expiry =
                        server.get().getScheduler().schedule(expire, waitMillisMax, TimeUnit.MILLISECONDS);
                waiting.put(granted, new Waiter(amount, expiry));
                return;
            }
        }
        if (isFree) {
            granted.run();
        } else {
            refuse.accept(tooBusy());
        }
    }

    /** Gives an amount to the requests that have waited for longest. */
    public void release(long amount) {
        List<Runnable> granted = new ArrayList<>();
        synchronized (this) {
            free += amount;
            Iterator<Map.Entry<Runnable, Waiter>> oldest = waiting.entrySet().iterator();
            while (oldest.hasNext()) {
                Map.Entry<Runnable, Waiter> next = oldest.next();
                if (next.getValue().amount > free) {
                    break;
                }
                free -= next.getValue().amount;
                next.getValue().expiry.cancel();
                granted.add(next.getKey());
                oldest.remove();
            }
        }
        // The server reads the next request of a connection only when this thread has returned.
        granted.forEach(next -> server.get().getThreadPool().execute(next));
    }

    private void expire(Runnable granted, Consumer<Refusal> refuse) {
        boolean isWaiting;
        synchronized (this) {
            isWaiting = waiting.remove(granted) != null;
        }
        if (isWaiting) {
            release(0); // those behind it may need less
            // What follows a refusal can take long, and the scheduler has one thread.
            server.get().getThreadPool().execute(() -> refuse.accept(tooBusy()));
        }
    }

    private static Refusal tooBusy() {
        return new Refusal(Reason.BUSY, "the server is too busy, or its store too slow; try again");
    }
}

package io.revtree.server.transport;

import io.revtree.ContentionException;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.server.transport.Refusal.Reason;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Part of the heap that all requests share. A request takes memory before it uses it, from three pools in this order, and
 * never waits for a pool that it holds a part of, so there is no deadlock:
 *
 * <ol>
 *   <li><em>Transit</em> has long headers, the beginnings of bodies, and short responses that the client has not read
 *       yet. Nobody waits for it.
 *   <li><em>Bodies</em> has room for the whole of each longer body. A request waits for it without a thread.
 *   <li><em>Work</em> has the parsed forms, as each protocol estimates them. A request takes more of it, without
 *       waiting, when its {@link WorkMemory} grows. Reads get at most half in that way, as their clients may be slow.
 * </ol>
 *
 * The pools have 8, 32 and 96 MiB in a heap of 256 MiB. Work gets more than half of any heap beyond that. The cache of
 * the tree has another quarter of the heap. Thread-safe.
 */
public final class MemoryBudget {

    /** Work that needs no reservation, since the number of requests that are worked on bounds its sum. */
    private static final long SMALL_WORK_BYTES = 128 << 10;

    /** Less than the time for which clients of the store wait by default. */
    public static final long WAIT_MILLIS_MAX = 20_000;

    private static final int KIB = 1 << 10;
    private static final long MIB = 1 << 20;

    /** Heap for each open request, of which it uses a part without asking: for its objects, its head and a response. */
    private static final int HEAP_BYTES_PER_REQUEST = 16 << 10;

    /** Length of a head, and of a response, that is included in {@link #HEAP_BYTES_PER_REQUEST}. */
    public static final int FREE_BYTES = 4 << 10;

    private static final String IN_USE = "other requests use the server's memory; try again";

    private static final String SHARE = Share.class.getName();

    private final int requestsMax;
    private final Semaphore requests;
    private final Semaphore transit;
    private final long bodiesBytes;
    private final RequestLimit bodies;
    private final long workBytes;
    private final Semaphore workKib;
    private final Semaphore readKib;
    private final long waitMillisMax;

    /**
     * Creates the budget for a heap.
     *
     * @param waitMillisMax how long a request waits for each pool
     * @param server has the threads, once it has started
     */
    public MemoryBudget(long heapBytes, long waitMillisMax, Supplier<Server> server) {
        long heap = Math.min(heapBytes, 1L << 40); // a heap can have no limit
        this.requestsMax = (int) (heap / HEAP_BYTES_PER_REQUEST);
        this.requests = new Semaphore(requestsMax);
        this.transit = new Semaphore((int) Math.min(Math.min(heap / 32, 4 * MIB + heap / 64), Integer.MAX_VALUE));
        this.bodiesBytes = Math.min(heap / 8, 16 * MIB + heap / 16);
        this.bodies = new RequestLimit(bodiesBytes, waitMillisMax, server);
        this.workBytes = Math.max(heap / 8 * 3, heap / 8 * 5 - 64 * MIB) / KIB * KIB;
        this.workKib = new Semaphore((int) (workBytes / KIB), true);
        this.readKib = new Semaphore((int) (workBytes / 2 / KIB));
        this.waitMillisMax = waitMillisMax;
    }

    /** Returns how many requests can be open at a time. */
    public int requestsMax() {
        return requestsMax;
    }

    /** Returns the size of the largest body that can be received. */
    public long bodyBytesMax() {
        return bodiesBytes / 2;
    }

    /** Returns the greatest cost of a request that can be worked on. */
    public long workBytesMax() {
        return workBytes;
    }

    /**
     * Returns an empty share for a request, which ends with it. If too many requests are open, it resets this one and
     * returns null: a response would be one more thing that a client can leave unread.
     */
    public @Nullable Share open(Request request, Callback callback) {
        if (!requests.tryAcquire()) {
            callback.failed(new Request.Handler.AbortException("too many requests are open"));
            return null;
        }
        request.addIdleTimeoutListener(timeout -> false); // clients can be too slow, but the work may take long
        Share share = new Share(request);
        request.setAttribute(SHARE, share);
        Request.addCompletionListener(request, fault -> {
            share.unhold(Integer.MAX_VALUE);
            share.shrinkRoom(0);
            requests.release();
        });
        return share;
    }

    /** Takes memory for a part of a response; returns false if there is none. */
    public static boolean tryHold(Request request, int bytes) {
        return !(request.getAttribute(SHARE) instanceof Share share) || share.tryHold(bytes);
    }

    /** Memory that one request holds. Thread-safe. */
    public final class Share {

        private final Request owner;

        // Guarded by this.
        private int transitBytes;
        private long bodyBytes;
        private int reservedKib;
        private int reservedReadKib;

        private Share(Request owner) {
            this.owner = owner;
        }

        /** Runs the work of the request, which reserves further memory as it needs it. */
        public void work(Runnable step) {
            WorkMemory growing = new WorkMemory() {
                @Override
                protected void reserve(long bytes) {
                    growTo(bytes);
                }
            };
            WorkMemory.run(growing, step);
        }

        private synchronized void growTo(long bytes) {
            if (bytes / KIB <= reservedKib) {
                return;
            }
            boolean isRead = !ReplyRoom.isOfWrite(owner);
            long bytesMax = isRead ? workBytes / 2 : workBytes;
            if (bytes > bytesMax) {
                throw new LimitExceededException(
                        "/",
                        "the request needs more than the " + (bytesMax >> 20)
                                + " MiB of memory that the server has for it; "
                                + (isRead
                                        ? "ask for a smaller part of the tree or of the change"
                                        : "make the change in smaller parts")
                                + ", run the command with --store, or give the server a larger heap with java -Xmx");
            }
            int kib = (int) (bytes / KIB) - reservedKib;
            int ofReads = isRead ? kib : 0;
            if (!readKib.tryAcquire(ofReads)) {
                throw new ContentionException(IN_USE);
            }
            if (!workKib.tryAcquire(kib)) {
                readKib.release(ofReads);
                throw new ContentionException(IN_USE);
            }
            reservedKib += kib;
            reservedReadKib += ofReads;
        }

        /**
         * Takes memory for the URL and the headers of the request.
         *
         * @throws Refusal if there is none
         */
        public void holdHead(Request request) {
            if (!tryHold(Math.max(0, HeadCost.of(request) - FREE_BYTES))) {
                throw new Refusal(Reason.BUSY, "the server has no memory left for long URLs and headers; try again");
            }
        }

        /** Takes memory for bytes in transit; returns false if there is none. */
        synchronized boolean tryHold(int bytes) {
            boolean isHeld = transit.tryAcquire(bytes);
            transitBytes += isHeld ? bytes : 0;
            return isHeld;
        }

        /** Gives back a part of what {@link #tryHold} has taken. */
        synchronized void unhold(int bytes) {
            int held = Math.min(bytes, transitBytes);
            transitBytes -= held;
            transit.release(held);
        }

        /**
         * Takes room for a whole body, once.
         *
         * @param granted called when there is room, in this or another thread
         * @param refuse called instead if there is none in time
         */
        void awaitRoom(long bytes, Runnable granted, Consumer<Refusal> refuse) {
            Runnable taken = () -> {
                synchronized (this) {
                    bodyBytes = bytes;
                }
                granted.run();
            };
            bodies.acquire(bytes, taken, refuse);
        }

        /** Gives back the room beyond the size that the body has turned out to have. */
        void shrinkRoom(long bytes) {
            long spare;
            synchronized (this) {
                spare = Math.max(0, bodyBytes - bytes);
                bodyBytes -= spare;
            }
            if (spare > 0) {
                bodies.release(spare);
            }
        }

        /**
         * Waits for memory to work in. This replaces the reservation before, whose objects must be garbage.
         *
         * @throws Refusal if there can never be that much, or there is not in time
         */
        public void reserve(long bytes) {
            endWork();
            if (bytes <= SMALL_WORK_BYTES) {
                return;
            }
            if (bytes > workBytes) {
                throw new Refusal(
                        Reason.TOO_LARGE,
                        "the request has too many or too long values: it needs about " + ((bytes >> 20) + 1)
                                + " MiB of memory, and the server has " + (workBytes >> 20)
                                + " MiB for requests; send smaller requests, or give the server a"
                                + " larger heap with java -Xmx");
            }
            int kib = (int) ((bytes + KIB - 1) / KIB);
            if (!awaitWork(kib)) {
                throw new Refusal(Reason.BUSY, IN_USE);
            }
            synchronized (this) {
                reservedKib = kib;
            }
        }

        private boolean awaitWork(int kib) {
            try {
                return workKib.tryAcquire(kib, waitMillisMax, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }

        /** Gives back what {@link #reserve} and {@link #work} have taken. */
        public synchronized void endWork() {
            workKib.release(reservedKib);
            reservedKib = 0;
            readKib.release(reservedReadKib);
            reservedReadKib = 0;
        }
    }
}

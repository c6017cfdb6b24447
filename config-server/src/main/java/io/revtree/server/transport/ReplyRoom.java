package io.revtree.server.transport;

import io.revtree.server.transport.Refusal.Reason;
import java.util.concurrent.Semaphore;
import org.eclipse.jetty.server.Request;

/**
 * Room for one response that its client has not read yet. A short response waits in memory. A long one, or one for which
 * there is no memory, needs a thread for as long as its client reads, so the number of these is limited. Used by one
 * thread.
 */
public final class ReplyRoom implements AutoCloseable {

    private static final String OF_WRITE = ReplyRoom.class.getName();
    private static final int SHORT_BYTES_MAX = 1 << 18;

    private final Request request;
    private final Semaphore longReplies;
    private long size;
    private boolean isLong;
    private boolean hasPermit;

    ReplyRoom(Request request, Semaphore longReplies) {
        this.request = request;
        this.longReplies = longReplies;
    }

    /** Marks a request that writes. Its response is never refused, which would say that nothing was changed. */
    public static void neverRefuse(Request request) {
        request.setAttribute(OF_WRITE, true);
    }

    /** Returns whether {@link #neverRefuse} has marked a request. */
    public static boolean isOfWrite(Request request) {
        return request.getAttribute(OF_WRITE) != null;
    }

    /**
     * Counts further bytes of the response.
     *
     * @throws Refusal if the response becomes long, and there are too many others
     */
    public void add(int length) {
        size += length;
        if (isLong
                || size <= MemoryBudget.FREE_BYTES
                || (size <= SHORT_BYTES_MAX && MemoryBudget.tryHold(request, length))) {
            return;
        }
        hasPermit = longReplies.tryAcquire();
        if (!hasPermit && !isOfWrite(request)) {
            throw new Refusal(Reason.BUSY, "too many clients read long responses; try again, or read less");
        }
        isLong = true;
    }

    /** Returns whether the thread that writes the response must wait for the client. */
    public boolean isLong() {
        return isLong;
    }

    /** Gives the permit for a long response back, also of one that has failed. */
    @Override
    public void close() {
        if (hasPermit) {
            hasPermit = false;
            longReplies.release();
        }
    }
}

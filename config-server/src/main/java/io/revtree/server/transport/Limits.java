package io.revtree.server.transport;

import java.util.concurrent.Semaphore;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;

/** The limits of one server, which its protocols share. Thread-safe. */
public final class Limits {

    // Together fewer than the server has threads.
    private static final int READS_MAX = 100;
    private static final int WRITES_MAX = 50;
    private static final int STORE_CALLS_MAX = 70;
    private static final int ARRIVING_AGENTS_MAX = 8;

    private static final int LONG_REPLIES_MAX = 50;
    private static final long WAIT_MILLIS_MAX = 10_000;

    private final MemoryBudget memory;
    private final BodyLimit body;
    private final RequestLimit reads;
    private final RequestLimit writes;
    private final RequestLimit storeCalls;
    private final RequestLimit arrivingAgents;
    private final Semaphore longReplies = new Semaphore(LONG_REPLIES_MAX);
    private final Semaphore discarding = UnreadBody.permits();

    /** @param body the limit for bodies, which a small budget lowers */
    public Limits(Server server, MemoryBudget memory, BodyLimit body) {
        this.memory = memory;
        this.body = body.atMost(memory.bodyBytesMax());
        this.reads = new RequestLimit(READS_MAX, WAIT_MILLIS_MAX, () -> server);
        this.writes = new RequestLimit(WRITES_MAX, WAIT_MILLIS_MAX, () -> server);
        this.arrivingAgents = new RequestLimit(ARRIVING_AGENTS_MAX, WAIT_MILLIS_MAX, () -> server);
        this.storeCalls = new RequestLimit(STORE_CALLS_MAX, WAIT_MILLIS_MAX, () -> server);
    }

    public MemoryBudget memory() {
        return memory;
    }

    public BodyLimit body() {
        return body;
    }

    /** Returns the places for requests without a body, and for the reads of gRPC. */
    public RequestLimit reads() {
        return reads;
    }

    /** Returns the places for requests whose body has been received. */
    public RequestLimit writes() {
        return writes;
    }

    /** Returns the places for calls of the store itself. */
    public RequestLimit storeCalls() {
        return storeCalls;
    }

    /** Returns the places for agents until they wait, so that a fleet which returns at once displaces no commit. */
    public RequestLimit arrivingAgents() {
        return arrivingAgents;
    }

    /** Returns new room for the response to a request. */
    public ReplyRoom replyRoom(Request request) {
        return new ReplyRoom(request, longReplies);
    }

    /** Returns the callback for the response to a refused request, whose body may still arrive. */
    public Callback afterRefusal(Request request, Callback completion) {
        return UnreadBody.discardBefore(completion, request, discarding);
    }
}

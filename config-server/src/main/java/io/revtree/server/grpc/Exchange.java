package io.revtree.server.grpc;

import io.grpc.Context;
import io.grpc.Status;
import io.revtree.server.login.Admission;
import io.revtree.server.login.AuditLog;
import io.revtree.server.login.Caller;
import io.revtree.server.message.RequestFields;
import io.revtree.server.transport.Limits;
import io.revtree.server.transport.MemoryBudget;
import io.revtree.server.transport.ReplyRoom;
import io.revtree.server.transport.RequestLimit;
import io.revtree.service.TreeHead;
import io.revtree.service.TreeService;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * The server's side of one gRPC call, which grpc-java does not know: its caller, and its share of the limits. A call
 * holds its place and its memory until its work is done, even if the client cancels it before. Thread-safe.
 */
final class Exchange {

    static final Context.Key<Exchange> KEY = Context.key(Exchange.class.getName());

    /** Bytes of a long response that wait in memory before its thread waits too. */
    private static final int UNWRITTEN_BYTES_MAX = 32 << 10;

    private final String method;
    private final Request request;
    private final CountedResponse response;
    private final MemoryBudget.Share memory;
    private final ReplyRoom room;
    private final AuditLog audit;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile @Nullable Admission admission;
    private volatile @Nullable TreeHead head;
    private volatile @Nullable Throwable refusal;

    private final Object sending = new Object();

    /** Guarded by {@link #sending}. */
    private boolean isSendingStopped;

    // Guarded by this.
    private @Nullable RequestLimit slot;
    private boolean isWorking;

    Exchange(
            String method,
            Request request,
            Response response,
            Callback callback,
            MemoryBudget.Share memory,
            Limits limits,
            AuditLog audit) {
        this.method = method;
        this.request = request;
        this.response = new CountedResponse(request, response, this::reset);
        this.memory = memory;
        this.audit = audit;
        this.room = limits.replyRoom(request);
        var _ = ended.whenComplete((nothing, fault) -> {
            this.response.end();
            releaseUnlessWorking();
            if (fault != null) {
                callback.failed(fault);
            } else {
                (refusal == null ? callback : limits.afterRefusal(request, callback)).succeeded();
            }
        });
    }

    /** Returns the exchange of the call that this thread works for. */
    static Exchange current() {
        return Objects.requireNonNull(KEY.get());
    }

    /** Returns the full name of the method, as the client has sent it. */
    String method() {
        return method;
    }

    Request request() {
        return request;
    }

    CountedResponse response() {
        return response;
    }

    MemoryBudget.Share memory() {
        return memory;
    }

    /** Returns the end of the response. A failure of it resets the stream. */
    CompletableFuture<Void> ended() {
        return ended;
    }

    /** Ends a call whose stream has failed or was cancelled. The servlet would leave it open if a write is pending. */
    void reset(Throwable cause) {
        ended.completeExceptionally(new EofException(cause));
    }

    /** Hands a part of the response to grpc-java, which takes one at a time. Drops it if the call has ended. */
    void send(Runnable part) {
        synchronized (sending) {
            if (!isSendingStopped && !ended.isDone()) {
                part.run();
            }
        }
    }

    /** Drops all further parts, and waits for one that is being handed over. */
    void stopSending() {
        synchronized (sending) {
            isSendingStopped = true;
        }
    }

    // Admission

    void logIn(Admission known) {
        admission = known;
    }

    /** Returns the caller with the permit, which all calls but those of the health service have. */
    Admission admission() {
        return Objects.requireNonNull(admission);
    }

    Caller caller() {
        return admission().caller();
    }

    /** Records the status that ends the call, if it is a refusal of the login or for want of rights. */
    void auditEnd(Status status) {
        boolean isUnknown = status.getCode() == Status.Code.UNAUTHENTICATED;
        if (isUnknown || status.getCode() == Status.Code.PERMISSION_DENIED) {
            audit.refusal(request, isUnknown ? 401 : 403, String.valueOf(status.getDescription()));
        }
    }

    /** Returns the tree as the caller sees it. */
    TreeService tree() {
        return admission().tree();
    }

    /**
     * Returns the state that the call edits. The store is asked once, for the estimate of memory and for the commit.
     *
     * @param branch the one branch that the call names; empty for that of the service
     */
    TreeHead head(String branch) {
        TreeHead known = head;
        if (known == null) {
            known = tree().head(RequestFields.optional(branch));
            head = known;
        }
        return known;
    }

    /** Takes over a place, to give it back with the memory. */
    synchronized void holdPlace(RequestLimit slots) {
        slot = slots;
    }

    void refuse(Throwable fault) {
        refusal = fault;
        releaseUnlessWorking();
    }

    /** Returns why the call was not admitted; null if it was. */
    @Nullable
    Throwable refusal() {
        return refusal;
    }

    // Work

    /** Runs a step of the method, unless the call has ended. */
    void work(Runnable step) {
        synchronized (this) {
            if (ended.isDone()) {
                return;
            }
            isWorking = true;
        }
        try {
            memory.work(step);
        } finally {
            synchronized (this) {
                isWorking = false;
            }
            if (ended.isDone()) {
                releaseUnlessWorking();
            }
        }
    }

    /**
     * Makes room for a message of the response, and waits for the client if the response is long.
     *
     * @throws io.revtree.server.transport.Refusal if there are too many long responses
     */
    void makeRoom(int messageBytes) {
        room.add(ReceivedMessage.PREFIX_BYTES + messageBytes);
        if (room.isLong() && response.unwritten() > UNWRITTEN_BYTES_MAX) {
            response.written().join();
        }
        if (ended.isDone()) {
            throw Status.CANCELLED.asRuntimeException();
        }
    }

    /** Gives the place and the memory back, once the client has read a long response. A watch stays open. */
    void endWork() {
        if (room.isLong()) {
            response.written().join();
        }
        releaseUnlessWorking();
    }

    private synchronized void releaseUnlessWorking() {
        if (isWorking) {
            return;
        }
        room.close();
        memory.endWork();
        if (slot != null) {
            slot.release(1);
            slot = null;
        }
    }
}

package io.revtree.server.watch;

import io.revtree.CommitId;
import io.revtree.server.login.Admission;
import io.revtree.server.login.Caller;
import io.revtree.server.transport.Refusal;
import io.revtree.service.access.Permit;
import io.revtree.service.live.LiveNodes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * One response with the values of a node. It has no queue: a slow client gets the newest value when it has read the previous one. One
 * thread at a time sends, and any thread may end the stream.
 */
final class LiveStream {
    private final LiveStreams owner;
    private final SharedEvents memory;
    private final LiveStreams.Wanted wanted;
    private final Caller caller;
    private final EventSink sink;
    private final AtomicBoolean isEnded = new AtomicBoolean();
    private volatile boolean isWriting;
    private volatile boolean wasSkipped;

    private Permit permit;
    private @Nullable CommitId checked;
    private LiveNodes.@Nullable Version sent;
    private int silentTicks;
    private boolean isStale;

    LiveStream(LiveStreams owner, SharedEvents memory, LiveStreams.Wanted wanted, Admission admission, EventSink sink) {
        this.owner = owner;
        this.memory = memory;
        this.wanted = wanted;
        this.caller = admission.caller();
        this.permit = admission.permit();
        this.sink = sink;
    }

    /** Returns a key that is equal for the streams that can share a read. */
    Object audience() {
        return List.of(wanted.query(), permit.readable());
    }

    LiveRead read(LiveNodes.State state) {
        return new LiveRead(state, wanted.query(), permit);
    }

    /**
     * Sends the value if the client lacks it, or a heartbeat if one is due. Throws only the faults of the shared read.
     *
     * @param isTick whether the store has just confirmed the state
     */
    void update(LiveRead shared, boolean isTick) {
        wasSkipped = true; // before the look, since the write can end at any moment
        if (isWriting) {
            return;
        }
        wasSkipped = false;
        boolean differs = !shared.commit().equals(checked) && !shared.version().equals(sent);
        checked = shared.commit();
        if (differs) {
            byte[] _ = shared.valueFrame(null); // so that a value which is too large fails once for all
        } else if (!isTick) {
            return;
        }
        try {
            Permit earlier = permit;
            permit = earlier.now();
            if (!caller.isLoggedIn()) {
                end();
            } else if (permit.readable() != earlier.readable() || permit.revealable() != earlier.revealable()) {
                sendValue(shared.as(permit));
            } else if (differs) {
                sendValue(shared);
            } else if (isStale || ++silentTicks >= wanted.heartbeatSeconds()) {
                send(List.of(LiveRead.HEARTBEAT));
            }
        } catch (RuntimeException e) { // the client meets it when it connects again
            end();
        }
    }

    /** Tells the client that the store does not confirm its value. The next confirmation then sends a frame at once. */
    void sendStale() {
        if (!isWriting) {
            send(List.of(LiveRead.STALE));
            isStale = true;
        }
    }

    void sendValue(LiveRead read) {
        byte[] value = read.valueFrame(wanted.reveals() ? permit : null);
        boolean knowsTypes = sent != null && sent.types().equals(read.version().types());
        sent = read.version();
        checked = read.commit();
        send(knowsTypes ? List.of(value) : List.of(read.typesFrame(), value));
    }

    private void send(List<byte[]> frames) {
        List<byte[]> held = new ArrayList<>();
        Runnable release = () -> held.forEach(memory::release);
        for (byte[] frame : frames) {
            if (!memory.tryHold(frame)) {
                release.run();
                throw new Refusal(Refusal.Reason.BUSY, "other watches use the server's memory; try again");
            }
            held.add(frame);
        }
        silentTicks = 0;
        isStale = false;
        isWriting = true;
        write(frames.iterator(), Callback.from(release, Callback.from(this::written, fault -> end())));
    }

    /** Writes frames singly, because joining them would copy a shared value. */
    private void write(Iterator<byte[]> frames, Callback done) {
        if (frames.hasNext() && !isEnded.get()) {
            sink.send(List.of(frames.next()), Callback.from(() -> write(frames, done), done::failed));
        } else {
            done.succeeded();
        }
    }

    private void written() {
        isWriting = false;
        if (wasSkipped) {
            owner.wake();
        }
    }

    boolean isEnded() {
        return isEnded.get();
    }

    /** Ends the response, and the connection too if it is in the middle of a frame. */
    void end() {
        if (isEnded.getAndSet(true)) {
            return;
        }
        if (isWriting) {
            sink.abort(new EofException("the live value ends"));
        } else {
            sink.end();
        }
    }
}

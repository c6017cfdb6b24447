package io.revtree.service.notify;

import io.revtree.internal.util.thread.SystemCalls;
import java.io.IOException;

/** The way of all kinds of events to one receiver. It names their origin, and remembers the receiver's pause. For one thread. */
final class EventSender {

    private final EventReceiver.Endpoint endpoint;
    private final EventOrigin origin;
    private long pauseEndNanos = SystemCalls.nanoTime();

    EventSender(EventReceiver.Endpoint endpoint, EventOrigin origin) {
        this.endpoint = endpoint;
        this.origin = origin;
    }

    /** Sends an event at once, and returns the HTTP status of the answer. */
    int send(String id, Notification event) throws IOException {
        EventReceiver.Answer answer = endpoint.send(id, event.from(origin));
        pauseEndNanos = SystemCalls.nanoTime() + answer.pause().toNanos();
        return answer.status();
    }

    /** Returns the time until the receiver wants the next event. */
    long pauseNanos() {
        return Math.max(0, pauseEndNanos - SystemCalls.nanoTime());
    }
}

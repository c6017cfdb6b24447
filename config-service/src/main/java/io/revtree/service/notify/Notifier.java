package io.revtree.service.notify;

import io.revtree.ConfigRoot;
import io.revtree.UnreadableTreeException;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.status.Reconcilers;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The notifications of one server. Each receiver has a thread of its own, so a dead one delays nothing else. Thread-safe. */
public final class Notifier implements AutoCloseable {

    private final List<ReceiverLoop> loops;

    /** Creates a notifier whose events do not name their origin. */
    public Notifier(ConfigRoot root, List<EventReceiver> receivers) {
        this(root, receivers, new EventOrigin("", "", ""), root::reconcilers);
    }

    /**
     * Stores the positions of new receivers, which thus hear of everything that happens after this call.
     *
     * @param reconcilers returns the status that explains halts, under the protections that are in force
     * @throws UnreadableTreeException if the tree has format version 1
     */
    public Notifier(
            ConfigRoot root, List<EventReceiver> receivers, EventOrigin origin, Supplier<Reconcilers> reconcilers) {
        if (!receivers.isEmpty() && !root.proposalRecords().areSupported()) {
            throw new UnreadableTreeException(
                    "notifications need format version 2, and the tree has version 1; run revtree upgrade");
        }
        loops = receivers.stream()
                .map(receiver -> new ReceiverLoop(root, Bridge.CORE.events(root), receiver, origin, reconcilers))
                .toList();
    }

    public void start() {
        loops.forEach(ReceiverLoop::start);
    }

    /** Returns, by the name of each receiver, a test whether its events wait because of a failure in this process. */
    public Map<String, BooleanSupplier> failing() {
        return loops.stream().collect(Collectors.toMap(ReceiverLoop::name, loop -> loop::isFailing));
    }

    @Override
    public void close() {
        long now = SystemCalls.nanoTime();
        loops.forEach(ReceiverLoop::stop);
        loops.forEach(loop -> loop.awaitStop(now));
    }
}

package io.revtree.service.notify;

import io.revtree.ConfigRoot;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.service.access.Access;
import io.revtree.service.access.Audit;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Permit;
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
        this(
                root,
                receivers,
                new EventOrigin("", "", ""),
                () -> Access.byRoles(root).permit(new Identity("", Identity.Ceiling.ADMIN), Audit.NONE));
    }

    /**
     * Stores the positions of new receivers, which thus hear of everything that happens after this call.
     *
     * @param server returns an admin's permit under the protections in force, which decide on remedies and approvals
     * @throws UnreadableTreeException if the tree has format version 1
     */
    public Notifier(ConfigRoot root, List<EventReceiver> receivers, EventOrigin origin, Supplier<Permit> server) {
        if (!receivers.isEmpty() && !Bridge.CORE.proposalRecords(root).areSupported()) {
            throw new UnreadableTreeException(
                    "notifications need format version 2, and the tree has version 1; run revtree upgrade");
        }
        loops = receivers.stream()
                .map(receiver -> new ReceiverLoop(root, Bridge.CORE.events(root), receiver, origin, server))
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

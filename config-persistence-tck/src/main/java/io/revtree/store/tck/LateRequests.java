package io.revtree.store.tck;

import io.revtree.store.StoreException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

/**
 * Queue of delayed store requests, which simulates writes that arrive after their callers have timed out. Thread-safe.
 */
final class LateRequests {

    private record Request(long due, Supplier<?> work) {}

    private final List<Request> pending = new ArrayList<>();

    /** Adds a request that is carried out right before the call with the given number, or before a later one. */
    synchronized void add(long due, Supplier<?> work) {
        pending.add(new Request(due, work));
    }

    /** Carries out all requests that are due at a call, in the order in which they became due. Returns their number. */
    int land(long call) {
        List<Request> due = take(call);
        for (Request request : due) {
            try {
                Object _ = request.work.get();
            } catch (StoreException e) {
                // The caller is no longer waiting for the result.
            }
        }
        return due.size();
    }

    private synchronized List<Request> take(long call) {
        List<Request> due = new ArrayList<>();
        for (Iterator<Request> each = pending.iterator(); each.hasNext(); ) {
            Request request = each.next();
            if (request.due <= call) {
                due.add(request);
                each.remove();
            }
        }
        due.sort(Comparator.comparingLong(Request::due));
        return due;
    }

    synchronized void drop() {
        pending.clear();
    }
}

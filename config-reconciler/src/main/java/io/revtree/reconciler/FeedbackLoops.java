package io.revtree.reconciler;

import com.google.protobuf.ByteString;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.reconciler.edit.Assignment;
import io.revtree.internal.workflow.reconciler.ledger.LedgerSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Finds the targets that only their own calls keep making due, as when a driver stores the time of each call. For the engine's thread.
 *
 * <p>A driver may commit in another thread, another process or through a server, so no commit tells that it is the driver's. An experiment does.
 * A target that has changed during nine calls in a row is held back, for as long as a call takes. Another writer would change it meanwhile,
 * which ends the hold and the suspicion. If it changes only during the tenth call, the driver is the cause.
 */
final class FeedbackLoops {

    static final String ERROR =
            "its driver has changed it in each of its last ten calls, which would never end; name the fields that the"
                    + " driver stores with ignoring(FIELD), or --ignoring FIELD";

    private static final int CALLS_MAX = 10;
    private static final long HOLD_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

    private record Ended(Assignment call, long nanos) {}

    /**
     * The calls in a row during which a target has changed.
     *
     * @param left the digests of the last one's input after it
     */
    private record Streak(int calls, Assignment last, List<ByteString> left, long heldUntilNanos) {}

    private final List<Ended> ended = new ArrayList<>();
    private final Map<String, Streak> streaks = new HashMap<>();

    /** Notes a call whose end is recorded. */
    void ended(Assignment call, long tookNanos) {
        ended.add(new Ended(call, tookNanos));
    }

    /** Looks at the head after a round. */
    void follow(LedgerSnapshot snapshot) {
        long now = SystemCalls.nanoTime();
        for (Ended each : ended) {
            Streak before = streaks.remove(each.call.path());
            List<ByteString> left = snapshot.digestsOf(each.call);
            if (!left.equals(each.call.digestsAt(each.call))) {
                int calls = before == null ? 1 : before.calls + 1;
                long hold = calls == CALLS_MAX - 1 ? Math.max(HOLD_NANOS_MIN, each.nanos) : 0;
                streaks.put(each.call.path(), new Streak(calls, each.call, left, now + hold));
            }
        }
        ended.clear();
        streaks.values()
                .removeIf(streak -> isHeld(streak, now) && !streak.left.equals(snapshot.digestsOf(streak.last)));
    }

    boolean holds(String path) {
        Streak streak = streaks.get(path);
        return streak != null && isHeld(streak, SystemCalls.nanoTime());
    }

    private static boolean isHeld(Streak streak, long now) {
        return streak.heldUntilNanos - now > 0;
    }

    /** Returns the time until a hold ends; {@link Long#MAX_VALUE} without one. */
    long nanosToNext() {
        long now = SystemCalls.nanoTime();
        return streaks.values().stream()
                .mapToLong(streak -> streak.heldUntilNanos - now)
                .filter(left -> left > 0)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Notes that a call begins, and returns whether it has to fail without the driver. A change between two calls is that of another writer. */
    boolean isLoop(Assignment call) {
        Streak streak = streaks.get(call.path());
        if (streak == null) {
            return false;
        }
        boolean isOwn = streak.left.equals(streak.last.digestsAt(call));
        if (!isOwn || streak.calls >= CALLS_MAX) {
            streaks.remove(call.path());
        }
        return isOwn && streak.calls >= CALLS_MAX;
    }
}

package io.revtree.internal.workflow.reconciler.device;

import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.DeviceClaims;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The questions about unfinished moves. The move of a device from {@code /a} to {@code /b} takes two calls: a removal at {@code /a}, its
 * <em>source</em>, and then a call at {@code /b}, its <em>destination</em>. Removals wait for nothing, so a swap cannot deadlock.
 */
public final class PendingMoves {

    private PendingMoves() {}

    /** Returns whether a path stands for a device: it has had a call, and its next call is not the removal for a move. */
    public static boolean holdsDevice(LedgerRecords records, String path) {
        TargetState target = records.pending(path);
        return target == null ? records.result(path) != null : !target.move().vacates() && target.hasBeenCalled();
    }

    /**
     * Returns the paths whose removals a destination has to wait for: its source, and any other path that leaves the device with the same
     * identity. A removal that has failed permanently is not waited for.
     */
    public static Stream<TargetState> sources(LedgerRecords records, TargetState destination) {
        String from = destination.move().from();
        return from.isEmpty()
                ? Stream.empty()
                : Stream.concat(
                                Stream.of(from),
                                records.claims().atDeviceOf(destination.path(), DeviceClaims.Role.LEAVES))
                        .distinct()
                        .map(records::state)
                        .filter(source -> source.move().to().equals(destination.path()) && !source.isStuck());
    }

    static boolean hasSource(LedgerRecords records, TargetState destination) {
        return sources(records, destination).findAny().isPresent();
    }

    /** Returns whether the next call of a target has to wait for a removal elsewhere. */
    public static boolean waitsForRemoval(LedgerRecords records, TargetState target) {
        return !target.move().vacates() && hasSource(records, target);
    }

    /** Returns a target, and then those that unfinished moves connect with it. */
    public static List<TargetState> connected(LedgerRecords records, String path) {
        TargetState first = records.state(path);
        if (!first.isPartOfMove()) {
            return List.of(first);
        }
        Map<String, TargetState> found = new LinkedHashMap<>();
        Deque<TargetState> open = new ArrayDeque<>(List.of(first));
        for (TargetState target = open.poll(); target != null; target = open.poll()) {
            if (found.putIfAbsent(target.path(), target) == null) {
                sources(records, target).forEach(open::add);
                if (!found.containsKey(target.move().to())) {
                    Stream.ofNullable(destination(records, target)).forEach(open::add);
                }
            }
        }
        return List.copyOf(found.values());
    }

    private static @Nullable TargetState destination(LedgerRecords records, TargetState source) {
        TargetState destination = source.move().to().isEmpty()
                ? null
                : records.pending(source.move().to());
        return destination != null && sources(records, destination).anyMatch(source::equals) ? destination : null;
    }
}

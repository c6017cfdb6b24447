package io.revtree.internal.workflow.reconciler.device;

import static io.revtree.internal.workflow.reconciler.due.MoveHistory.GONE;

import com.google.protobuf.ByteString;
import io.revtree.internal.workflow.reconciler.due.MoveHistory;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * The translation of moves in the tree into the states of targets; {@link PendingMoves} explains their two calls. For one use by one thread.
 *
 * <p>A node may move again before its calls are made. If it goes from {@code /a} to {@code /b} and on to {@code /c}, the device is still at
 * {@code /a}, so the result is one move from {@code /a} to {@code /c}, and {@code /b} gets no call.
 */
public final class MoveRecorder {

    private final LedgerRecords records;
    private final Function<String, TargetState> appliedStates;
    private final Map<String, TargetState> edited = new LinkedHashMap<>();

    /** @param appliedStates makes the state for a target that is not pending */
    public MoveRecorder(LedgerRecords records, Function<String, TargetState> appliedStates) {
        this.records = records;
        this.appliedStates = appliedStates;
    }

    /**
     * Records moves that happen all at once, and returns the paths whose states have changed.
     *
     * @param destinations the new path of each node that has moved, by its old path; {@link MoveHistory#GONE} if it was deleted afterwards
     * @param contents returns the state of a target before the moves; empty if it is unknown
     */
    public List<String> record(Map<String, String> destinations, Function<String, ByteString> contents) {
        // 1. An unfinished move whose destination has moved on gets the new destination.
        List<TargetState> underWay = records.targets()
                .all()
                .filter(target -> destinations.containsKey(target.move().to()))
                .toList();
        for (TargetState source : underWay) {
            note(
                    source.path(),
                    new TargetEvent.MovedTo(
                            destinations.getOrDefault(source.move().to(), GONE)));
        }

        // 2. All nodes leave before any arrives, since two may swap their paths.
        List<Runnable> arrivals = new ArrayList<>();
        destinations.forEach((path, to) -> {
            String from = leave(path, to, contents);
            if (!from.isEmpty() && !to.equals(GONE)) {
                CallResult last = PendingMoves.holdsDevice(records, path) ? records.result(path) : null;
                long added = last == null ? state(path).added() : last.added();
                // The new path takes over the commits that the device lacks, so that these keep waiting for it.
                arrivals.add(() -> note(
                        to,
                        new TargetEvent.MovedFrom(
                                from, added, state(path).since(), state(path).sinceTime())));
                if (state(path).mayHaveUnfinishedWork()) {
                    arrivals.add(() -> note(to, new TargetEvent.NoteMissed()));
                }
            }
        });
        arrivals.forEach(Runnable::run);

        edited.values().forEach(target -> records.put(target.after(new TargetEvent.MovesNoted())));
        return List.copyOf(edited.keySet());
    }

    /**
     * Lets a node leave a path for a destination, which may be {@link MoveHistory#GONE}. Returns the path that the driver is to be told as the
     * source of the move; empty if the destination needs no move.
     */
    private String leave(String path, String to, Function<String, ByteString> contents) {
        if (PendingMoves.holdsDevice(records, path)) {
            // The usual case. If the node had itself only just moved here, and its call has begun, that earlier move is
            // over.
            note(path, new TargetEvent.MovedTo(to));
            note(path, new TargetEvent.MovedOn(/* stray= */ null));
            return path;
        }
        String source = records.state(path).move().from();
        if (source.isEmpty()) {
            return ""; // the node has had no call, so it has no device yet
        }
        // The node was on its way here from a source, and has had no call here. The stored source tells how far that
        // move has come.
        if (records.state(source).move().to().equals(path)) {
            // The device is still at the source. It moves from there, or stays if the node has gone back.
            note(path, new TargetEvent.MovedOn(/* stray= */ null));
            return source.equals(to) ? "" : source;
        }
        // The driver has removed the source, and spared the device for this path. If the node is gone, the device must
        // still be wiped. If it has gone back, the driver sees a move from here.
        note(path, new TargetEvent.MovedOn(to.equals(GONE) ? contents.apply(path) : null));
        return source.equals(to) ? path : source;
    }

    private void note(String path, TargetEvent event) {
        edited.put(path, state(path).after(event));
    }

    private TargetState state(String path) {
        return edited.computeIfAbsent(
                path, absent -> Objects.requireNonNullElseGet(records.pending(path), () -> appliedStates.apply(path)));
    }
}

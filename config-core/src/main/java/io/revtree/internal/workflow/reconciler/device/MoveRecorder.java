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
     * @param destinations see {@link MoveHistory#since}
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
                // The commits that the device lacked at its old path have not arrived until the new path is applied.
                arrivals.add(() -> note(
                        to,
                        new TargetEvent.MovedFrom(
                                from, added, state(path).since(), state(path).sinceTime())));
            }
        });
        arrivals.forEach(Runnable::run);

        edited.values().forEach(target -> records.put(target.after(new TargetEvent.MovesNoted())));
        return List.copyOf(edited.keySet());
    }

    /** Lets a node leave a path. Returns the path by which the driver knows its device; empty if no device has to move. */
    private String leave(String path, String to, Function<String, ByteString> contents) {
        if (PendingMoves.holdsDevice(records, path)) {
            note(path, new TargetEvent.MovedTo(to));
            note(path, new TargetEvent.MovedOn(null));
            return path;
        }
        TargetState old = records.pending(path);
        if (old == null || old.move().from().isEmpty()) {
            return "";
        }
        // The node had not arrived here yet. If the removal at its source is done, the device is unwiped, and belongs
        // to no path.
        boolean isSourceRemoved = !records.state(old.move().from()).move().to().equals(path);
        note(path, new TargetEvent.MovedOn(isSourceRemoved && to.equals(GONE) ? contents.apply(path) : null));
        if (old.move().from().equals(to)) {
            return isSourceRemoved ? path : "";
        }
        return old.move().from();
    }

    private void note(String path, TargetEvent event) {
        edited.put(path, state(path).after(event));
    }

    private TargetState state(String path) {
        return edited.computeIfAbsent(
                path, absent -> Objects.requireNonNullElseGet(records.pending(path), () -> appliedStates.apply(path)));
    }
}

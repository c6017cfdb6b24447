package io.revtree.internal.workflow.reconciler.device;

import static io.revtree.internal.workflow.reconciler.due.MoveHistory.GONE;

import com.google.protobuf.ByteString;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.ledger.LedgerProtos.Result;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The passing of devices from one path to another in the records. Not thread-safe.
 *
 * <p>A path <em>holds</em> a device from its first call until a removal succeeds. If the device's node moves or is replaced by a move, the
 * path <em>vacates</em>: its next call is a removal, even if the tree has another node there. The new path waits for that removal.
 * Removals wait for nothing, so a swap cannot deadlock.
 */
public final class Handovers {

    private final LedgerRecords records;
    private final Function<String, TargetState> newRows;
    private final Map<String, TargetState> edited = new LinkedHashMap<>();

    /** @param newRows makes the record for a target that is not pending */
    public Handovers(LedgerRecords records, Function<String, TargetState> newRows) {
        this.records = records;
        this.newRows = newRows;
    }

    /** Returns whether a target waits for a removal. One that has failed permanently has ended. */
    public static boolean isWaiting(LedgerRecords records, TargetState row) {
        return !row.move().vacates() && records.hasGiver(row);
    }

    /** Returns a target, and then those that unfinished moves connect with it. */
    public static List<TargetState> connected(LedgerRecords records, String path) {
        TargetState first = records.state(path);
        if (!first.isInvolved()) {
            return List.of(first);
        }
        Map<String, TargetState> found = new LinkedHashMap<>();
        Deque<TargetState> open = new ArrayDeque<>(List.of(first));
        for (TargetState row = open.poll(); row != null; row = open.poll()) {
            if (found.putIfAbsent(row.path(), row) == null) {
                records.givers(row).forEach(open::add);
                if (!found.containsKey(row.move().to())) {
                    Stream.ofNullable(taker(records, row)).forEach(open::add);
                }
            }
        }
        return List.copyOf(found.values());
    }

    private static @Nullable TargetState taker(LedgerRecords records, TargetState row) {
        TargetState taker =
                row.move().to().isEmpty() ? null : records.pending(row.move().to());
        return taker != null && records.givers(taker).anyMatch(row::equals) ? taker : null;
    }

    /**
     * LedgerRecords moves that happen all at once, and returns the paths whose records have changed.
     *
     * @param destinations see {@code MoveHistory.since}
     * @param contents returns the state of a target before the moves; empty if it is unknown
     */
    public List<String> record(Map<String, String> destinations, Function<String, ByteString> contents) {
        List<TargetState> underWay = records.pending()
                .filter(row -> destinations.containsKey(row.move().to()))
                .toList();
        for (TargetState source : underWay) {
            note(
                    source.path(),
                    new TargetEvent.MovedTo(
                            destinations.getOrDefault(source.move().to(), GONE)));
        }
        List<Runnable> arrivals = new ArrayList<>();
        destinations.forEach((path, to) -> {
            String from = leave(path, to, contents);
            if (!from.isEmpty() && !to.equals(GONE)) {
                Result last = holds(records, path) ? records.result(path) : null;
                long added = last == null ? row(path).added() : last.getAdded();
                // The commits that the device lacked at its old path have not arrived until the new path is applied.
                arrivals.add(() -> note(
                        to,
                        new TargetEvent.MovedFrom(
                                from, added, row(path).since(), row(path).sinceTime())));
            }
        });
        arrivals.forEach(Runnable::run);
        edited.values().forEach(row -> records.put(row.after(new TargetEvent.MovesNoted())));
        return List.copyOf(edited.keySet());
    }

    /** Lets a node leave a path. Returns the path by which the driver knows its device; empty if no device needs a handover. */
    private String leave(String path, String to, Function<String, ByteString> contents) {
        TargetState old = records.pending(path);
        if (holds(records, path)) {
            note(path, new TargetEvent.MovedTo(to));
            note(path, new TargetEvent.MovedOn(null));
            return path;
        }
        if (old == null || old.move().from().isEmpty()) {
            return "";
        }
        boolean isSpared = records.source(old) == null;
        note(path, new TargetEvent.MovedOn(isSpared && to.equals(GONE) ? contents.apply(path) : null));
        if (old.move().from().equals(to)) {
            return isSpared ? path : "";
        }
        return old.move().from();
    }

    /** Returns whether a path holds a device, and does not vacate. */
    public static boolean holds(LedgerRecords records, String path) {
        TargetState row = records.pending(path);
        return row == null ? records.result(path) != null : !row.move().vacates() && row.hasBeenCalled();
    }

    private void note(String path, TargetEvent event) {
        edited.put(path, row(path).after(event));
    }

    private TargetState row(String path) {
        return edited.computeIfAbsent(
                path, absent -> Objects.requireNonNullElseGet(records.pending(path), () -> newRows.apply(path)));
    }
}

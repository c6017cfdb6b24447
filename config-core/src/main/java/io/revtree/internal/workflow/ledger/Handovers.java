package io.revtree.internal.workflow.ledger;

import static io.revtree.internal.workflow.due.Lineage.GONE;

import com.google.protobuf.ByteString;
import io.revtree.internal.workflow.due.PendingRows;
import io.revtree.internal.workflow.due.Records;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.PendingOrBuilder;
import io.revtree.ledger.LedgerProtos.Result;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The passing of devices from one path to another in the records. Not thread-safe.
 *
 * <p>A path <em>holds</em> a device from its first call until a removal succeeds. If the device's node moves or is replaced by a move, the
 * path <em>vacates</em>: its next call is a removal, even if the tree has another node there. The new path waits for that removal.
 * Removals wait for nothing, so a swap cannot deadlock.
 */
final class Handovers {

    private final Records records;
    private final Function<String, Pending.Builder> newRows;
    private final Map<String, Pending.Builder> edited = new LinkedHashMap<>();

    /** @param newRows makes the record for a target that is not pending */
    Handovers(Records records, Function<String, Pending.Builder> newRows) {
        this.records = records;
        this.newRows = newRows;
    }

    /** Returns the removal for which a target waits; null for none. One that has failed permanently has ended. */
    static @Nullable Pending awaited(Records records, Pending row) {
        return row.getVacates() ? null : giver(records, row);
    }

    /** Returns the same, also for a target that has to vacate first. */
    static @Nullable Pending giver(Records records, Pending row) {
        Pending source = source(records, row);
        return source == null || source.getWaits() ? null : source;
    }

    /** Returns a pending target, and then those that unfinished moves connect with it; none if the path is not pending. */
    static List<Pending> connected(Records records, String path) {
        Pending first = records.pending(path);
        if (first == null || !PendingRows.isInvolved(first)) {
            return first == null ? List.of() : List.of(first);
        }
        Map<String, Pending> found = new LinkedHashMap<>();
        Pending row = first;
        while (row != null && found.putIfAbsent(row.getKey(), row) == null) {
            row = giver(records, row);
        }
        row = taker(records, first);
        while (row != null && found.putIfAbsent(row.getKey(), row) == null) {
            row = taker(records, row);
        }
        return List.copyOf(found.values());
    }

    private static @Nullable Pending taker(Records records, Pending row) {
        Pending taker = row.getMovedTo().isEmpty() ? null : records.pending(row.getMovedTo());
        return taker != null && row.equals(giver(records, taker)) ? taker : null;
    }

    /** Returns the path that has yet to hand its device over to a target; null for none. */
    private static @Nullable Pending source(Records records, Pending row) {
        Pending source = row.getMovedFrom().isEmpty() ? null : records.pending(row.getMovedFrom());
        return source != null && source.getMovedTo().equals(Records.path(row)) ? source : null;
    }

    /**
     * Records moves that happen all at once, and returns the paths whose records have changed.
     *
     * @param destinations see {@code Lineage.since}
     * @param contents returns the state of a target before the moves; empty if it is unknown
     */
    List<String> record(Map<String, String> destinations, Function<String, ByteString> contents) {
        List<Pending> underWay = records.pending()
                .filter(row -> destinations.containsKey(row.getMovedTo()))
                .toList();
        for (Pending source : underWay) {
            String to = destinations.getOrDefault(source.getMovedTo(), GONE);
            boolean isBack = to.equals(Records.path(source));
            due(Records.path(source)).setVacates(!isBack).setMovedTo(isBack ? "" : to);
        }
        List<Runnable> arrivals = new ArrayList<>();
        destinations.forEach((path, to) -> {
            String from = leave(path, to, contents);
            if (!from.isEmpty() && !to.equals(GONE)) {
                Result last = holds(records, path) ? records.result(path) : null;
                long added = last == null ? Records.added(row(path)) : last.getAdded();
                arrivals.add(() -> arrive(due(to).setAdded(added), from, row(path)));
            }
        });
        arrivals.forEach(Runnable::run);
        // A stray needs the path for its removal, so a device that has come back must leave once more.
        edited.values()
                .forEach(row -> row.setVacates(row.getVacates() || (hasBeenCalled(row) && row.getStraysCount() > 0)));
        edited.forEach((path, row) -> records.putPending(path, withNextStray(row)));
        return List.copyOf(edited.keySet());
    }

    /** Lets a node leave a path. Returns the path by which the driver knows its device; empty if no device needs a handover. */
    private String leave(String path, String to, Function<String, ByteString> contents) {
        Pending old = records.pending(path);
        if (holds(records, path)) {
            due(path).setVacates(true).setMovedTo(to).clearMovedFrom();
            return path;
        }
        if (old == null || old.getMovedFrom().isEmpty()) {
            return "";
        }
        row(path).clearMovedFrom();
        boolean isBack = old.getMovedFrom().equals(to);
        if (source(records, old) != null) {
            return isBack ? "" : old.getMovedFrom();
        }
        if (to.equals(GONE)) {
            row(path).addStrays(contents.apply(path)); // the driver has spared the device for a move that never ends
        }
        return isBack ? path : old.getMovedFrom();
    }

    /** Returns whether a path holds a device, and does not vacate. */
    static boolean holds(Records records, String path) {
        Pending row = records.pending(path);
        return row == null ? records.result(path) != null : !row.getVacates() && hasBeenCalled(row);
    }

    private static boolean hasBeenCalled(PendingOrBuilder row) {
        return row.getHasResult() || row.hasOpen() || !row.getTried().isEmpty();
    }

    /** The commits that the device lacked at its old path have not arrived until the new path is applied. */
    private static void arrive(Pending.Builder row, String from, PendingOrBuilder left) {
        row.setMovedFrom(from)
                .setSince(Math.min(row.getSince(), left.getSince()))
                .setSinceTime(Math.min(row.getSinceTime(), left.getSinceTime()));
    }

    /** Copies the part of a move that a successful call has not done to the next record of its target. */
    static void carryOver(Assignment call, Pending old, Pending.Builder next) {
        if (!call.isRemoved()) {
            next.setVacates(old.getVacates()).setMovedTo(old.getMovedTo());
        }
        if (call.isRemoved() || old.getVacates() || old.getOpen().getAgain()) {
            next.setMovedFrom(old.getMovedFrom()).setAdded(old.getAdded());
        }
        withNextStray(next.addAllStrays(old.getStraysList()));
    }

    private static Pending.Builder withNextStray(Pending.Builder row) {
        if (row.getStraysCount() > 0 && !row.getVacates()) {
            List<ByteString> strays = List.copyOf(row.getStraysList());
            row.setVacates(true).setUncertain(true).setTried(strays.get(0));
            row.clearStrays().addAllStrays(strays.subList(1, strays.size()));
        }
        return row;
    }

    private Pending.Builder due(String path) {
        Pending.Builder row = row(path);
        return row.hasOpen() ? row : PendingRows.dueAtOnce(row);
    }

    private Pending.Builder row(String path) {
        return edited.computeIfAbsent(path, absent -> {
            Pending old = records.pending(path);
            return old == null ? newRows.apply(path) : old.toBuilder();
        });
    }
}

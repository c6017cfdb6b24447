package io.revtree.internal.workflow.reconciler.due;

import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.List;
import java.util.stream.Stream;

/** The paths of a ledger's targets at or below a place, in the order of their rows. A target is pending, has a result, or both. */
public final class TargetListing {

    private TargetListing() {}

    public static List<String> all(LedgerRecords records, String place) {
        return page(records, place, "", false, Long.MAX_VALUE);
    }

    public static List<String> pending(LedgerRecords records, String place) {
        return page(records, place, "", true, Long.MAX_VALUE);
    }

    public static boolean hasAny(LedgerRecords records, String place) {
        return !page(records, place, "", false, 1).isEmpty();
    }

    /** Returns the first targets that follow a path, which may be empty. */
    static List<String> page(LedgerRecords records, String place, String after, boolean isPendingOnly, long limit) {
        String prefix = place.equals("/") ? place : place + "/";
        Stream<String> own = Stream.of(place)
                .filter(path -> TargetKeys.compare(path, after) > 0)
                .filter(path -> records.pending(path) != null || (!isPendingOnly && records.result(path) != null));
        Stream<String> due = records.targets().paths(prefix, after);
        Stream<String> called = isPendingOnly
                ? Stream.empty()
                : records.results().range(prefix, after).map(CallResult::path);
        return Stream.concat(own, Stream.concat(due.limit(limit), called.limit(limit)))
                .distinct()
                .sorted(TargetKeys::compare)
                .limit(limit)
                .toList();
    }
}
